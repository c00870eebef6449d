/** What screens get to see of a Tendermint replica, of its messages and of its statements. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { logTailMax } from '#protocols/shared/contract/display/summary.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import type { TendermintNote } from '#protocols/tendermint/events.ts';
import { tendermintAccountability as accountability } from '#protocols/tendermint/evidence.ts';
import type { TendermintMessage } from '#protocols/tendermint/messages.ts';
import { tendermint } from '#protocols/tendermint/protocol.ts';
import {
  counts,
  detailOf,
  detailSchema,
  summarize,
  summarizeMessage,
} from '#protocols/tendermint/summary.ts';
import { r, roster, firstClientOwner, putSummary } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { signedBy, checkpoint } from '../pbft/forensic-statements.ts';
import {
  A,
  B,
  TendermintTestBench,
  decision,
  precommit,
  prevote,
  proofOf,
  proposal,
  emptyStatusMessage,
} from './test-bench.ts';
import { present } from '../../setup/present.ts';

const short = (value: typeof A) => shortDigest(digestOf(value));
const heightsOf = (bench: TendermintTestBench) => detailOf(summarize(bench.state))?.heights ?? [];

describe('the summary of a replica', () => {
  test('has its lock, and the proposal and the votes of each round that it has reached', () => {
    const bench = new TendermintTestBench().lock(0, A);
    bench.drawInto(1);
    bench.offer(1, B);
    bench.prevotes([2], 1, batch(3));
    bench.prevotes([2], 2, null);
    const lock = { round: 0, value: 'a' };
    expect(summarize(bench.state)).toEqual({
      role: 'follower',
      term: 1,
      leader: r(1),
      votedFor: null,
      votes: [],
      commitIndex: 0,
      lastIndex: 1,
      log: [
        {
          index: 1,
          term: 1,
          kind: 'command',
          batch: putSummary('x', '1'),
          writer: firstClientOwner,
        },
      ],
      match: {},
      snapshotIndex: 0,
      configuration: { voters: roster(4), votersOld: [], learners: [] },
      assumptionBroken: null,
      executed: { n: 0, history: expect.any(String) },
      detail: { quorum: 3, heights: [expect.anything()] },
    });
    expect(heightsOf(bench)[0]).toEqual({
      n: 1,
      round: 1,
      values: [
        { letter: 'a', digest: short(A), batch: putSummary('x', '1') },
        { letter: 'b', digest: short(B), batch: putSummary('x', '2') },
        { letter: 'c', digest: short(batch(3)), batch: null },
      ],
      locked: lock,
      valid: lock,
      decided: null,
      rounds: [
        {
          round: 0,
          proposal: { value: 'a', validRound: null },
          prevotes: 'aaaa',
          precommits: '...a',
          refusal: null,
        },
        {
          round: 1,
          proposal: { value: 'b', validRound: null },
          prevotes: '..c-',
          precommits: '--..',
          refusal: 'locked',
        },
      ],
    });
  });

  test('shows its own statements before they are durable, in their round only', () => {
    const bench = new TendermintTestBench(1);
    bench.request();
    for (const i of [0, 2])
      bench.replica.step({
        type: 'receive',
        from: r(i),
        message: { type: 'PREVOTE', statement: prevote(i, 1, null) },
      });
    expect(heightsOf(bench)[0]?.rounds).toMatchObject([
      { proposal: null },
      { proposal: { value: 'a' }, prevotes: '-.-.' },
    ]);
    const voter = new TendermintTestBench();
    voter.replica.step({
      type: 'receive',
      from: r(0),
      message: { type: 'PROPOSAL', statement: proposal(0, A), batch: A },
    });
    expect(heightsOf(voter)[0]?.rounds).toMatchObject([{ prevotes: '...a', precommits: '....' }]);
    expect(summarize(voter.state).log).toMatchObject([{ index: 1, batch: putSummary('x', '1') }]);
  });

  test('of the proposer has the positions of the others, and the last decided height', () => {
    const bench = new TendermintTestBench(1);
    bench.receive(0, decision(1, []));
    bench.receive(0, decision(3));
    bench.receive(2, { ...emptyStatusMessage, height: 2 });
    const summary = summarize(bench.state);
    expect(summary).toMatchObject({
      role: 'leader',
      term: 2,
      lastIndex: 1,
      log: [{ index: 1, kind: 'noop' }],
    });
    expect(summary.match).toEqual({ [r(0)]: 0, [r(2)]: 1, [r(3)]: 0 });
    expect(heightsOf(bench)).toMatchObject([
      { n: 1, decided: { round: 0, value: 'a' } },
      { n: 2, decided: null },
    ]);
    expect(counts.decisionCount(summary)).toBe(1);
  });

  test('has only the newest heights, and those below the stable checkpoint only until four more are decided', () => {
    const bench = new TendermintTestBench().decideUpTo(16);
    bench.confirm(16);
    const indices = () => summarize(bench.state).log.map(({ index }) => index);
    expect(summarize(bench.state)).toMatchObject({ lastIndex: 16, snapshotIndex: 16 });
    expect(indices()).toEqual([13, 14, 15, 16]);
    bench.decideUpTo(20);
    expect(indices()).toEqual([17, 18, 19, 20]);
    const { log } = summarize(bench.decideUpTo(46).state);
    expect([log.length, log.at(-1)?.index]).toEqual([logTailMax, 46]);
  });

  test('has the newest six rounds in order, and letters for sixteen values', () => {
    const bench = new TendermintTestBench();
    bench.drawInto(6);
    for (let round = 6; round >= 0; round--)
      for (const i of [0, 1, 2]) bench.prevotes([i], round, batch(10 * round + i + 1));
    const [height] = heightsOf(bench);
    expect(height?.rounds.map(({ round }) => round)).toEqual([1, 2, 3, 4, 5, 6]);
    expect([height?.values.length, height?.rounds.at(-1)?.prevotes]).toEqual([16, '9??.']);
    const { detail } = summarize(bench.state);
    expect(v.parse(detailSchema, detail)).toEqual(detail);
  });

  test('of a stopped replica says why', () => {
    const summary = summarize(new TendermintTestBench(3, new Map([['voting', 7]])).state);
    expect(summary).toMatchObject({
      role: 'stopped',
      assumptionBroken: expect.stringContaining('voting'),
    });
  });
});

describe('messages', () => {
  const voted = { type: 'PREVOTE', statement: prevote(0, 0, A) } as const;

  test.each<[TendermintMessage, string]>([
    [{ type: 'PROPOSAL', statement: proposal(0, A), batch: A }, '1 request heavy PROPOSAL'],
    [voted, '1 granted heavy PREVOTE'],
    [{ type: 'PRECOMMIT', statement: precommit(0, 0, null, 2), proof: [] }, '2 refused heavy nil'],
    [emptyStatusMessage, '1 request light help'],
    [{ type: 'FETCH-BATCH', height: 3, digest: digestOf(A) }, '3 request light help'],
    [{ type: 'RELAY', statements: [] }, 'null request heavy help'],
    [decision(1), 'null request heavy help'],
    [{ type: 'BATCH', batch: A }, 'null request heavy help'],
    [{ type: 'REQUEST', requests: A }, 'null request heavy client'],
    [
      { type: 'CHECKPOINT', statement: signedBy(0, checkpoint(16, 's')) },
      'null granted light checkpoint',
    ],
  ])('%# on screens and in counts', (message, expected) => {
    const { name, term, shape, heavy } = summarizeMessage(message);
    const kind = counts.createClassifier().classify(r(1), message);
    expect([name, `${term} ${shape} ${heavy ? 'heavy' : 'light'} ${kind}`]).toEqual([
      message.type,
      expected,
    ]);
  });

  test('a vote counts for its decision once for each receiver, and not as the answer to a STATUS', () => {
    const sorter = counts.createClassifier();
    sorter.beginStep({ from: r(1), message: emptyStatusMessage });
    expect(sorter.classify(r(1), voted)).toBe('help');
    sorter.beginStep(null);
    expect([1, 2, 1].map((to) => sorter.classify(r(to), voted))).toEqual([
      'PREVOTE',
      'PREVOTE',
      'again',
    ]);
  });

  test('the counts list all kinds, and the formula of a decision', () => {
    expect([...counts.kinds, ...counts.overheadKinds].map(({ id }) => id).join(' ')).toBe(
      'PROPOSAL PREVOTE PRECOMMIT nil again checkpoint help client',
    );
    expect(counts.formulas.map((formula) => formula.perDecision(4))).toEqual([
      { PROPOSAL: 3, PREVOTE: 12, PRECOMMIT: 12 },
    ]);
  });
});

describe('statements', () => {
  const bodies = [
    proposal(2, A),
    prevote(0, 2, A),
    precommit(0, 2, A),
    precommit(0, 2, null),
    signedBy(0, checkpoint(16, 's')),
  ].map(({ body }) => body);

  test('a proposal and a vote for a value have a subject', () => {
    const subject = {
      place: 'height 1, round 2',
      digest: digestOf(A),
      position: { field: 'index', value: 1 },
    };
    const acts = ['proposal', 'vote', 'vote'].map((act) => ({ act, ...subject }));
    expect(bodies.map((body) => accountability.subjectOf(body))).toEqual([...acts, null, null]);
  });

  test('only precommits for a value decide', () => {
    expect(bodies.map((body) => accountability.decisionKeyOf(body))).toEqual([
      null,
      null,
      `1 2 ${digestOf(A)}`,
      null,
      null,
    ]);
  });

  test('a replica holds the proposals that it got, and the value that it decided', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, B);
    bench.prevotes([0], 0, batch(3));
    bench.drawInto(1);
    bench.receive(0, decision(1, A));
    const place = 'height 1, round 0';
    expect(accountability.proposalsIn(summarize(bench.state))).toEqual([
      { place, digest: short(A), batch: putSummary('x', '1'), isReceived: false },
      { place, digest: short(B), batch: putSummary('x', '2'), isReceived: true },
    ]);
  });

  test('a proposal contains its prevotes', () => {
    const part = proposal(1, A, proofOf(0, A));
    expect([...accountability.statementsIn(part)]).toEqual([...proofOf(0, A), part]);
    expect(v.is(accountability.statement, part)).toBe(true);
  });
});

test('Tendermint signs, needs f + 1 answers, and has no switches, operations or reads outside the log', () => {
  expect(tendermint).toMatchObject({
    name: 'tendermint',
    signed: true,
    votersMin: 4,
    switches: [],
    operations: [],
  });
  expect([tendermint.repliesNeeded(7, []), tendermint.readModes([])]).toEqual([3, []]);
});

const place = { height: 4, round: 2 };

test.each<[TendermintNote, string]>([
  [{ note: 'proposed', ...place, validRound: 1, batch: putSummary('x', '1') }, 'plain 4 2'],
  [{ note: 'proposalRefused', ...place, from: r(0), reason: 'not-proposer' }, 'warning null'],
  [
    { note: 'prevotedNil', ...place, proposer: r(0), lockedRound: 1, reason: 'locked' },
    'warning null',
  ],
  [
    { note: 'lockOpened', ...place, lockedRound: 0, validRound: 1, batch: putSummary('x', '1') },
    'election null',
  ],
  [{ note: 'locked', ...place, batch: putSummary('x', '1') }, 'plain 4 2'],
  [{ note: 'precommittedNil', ...place, reason: 'no-quorum' }, 'plain null'],
  [{ note: 'roundBegan', ...place, proposer: r(0), reason: 'undecided' }, 'election null'],
  [{ note: 'voteIgnored', ...place, from: r(0), kind: 'PRECOMMIT' }, 'warning null'],
  [{ note: 'signingRefused', ...place, kind: 'PROPOSAL' }, 'warning null'],
  [{ note: 'recovered', ...place, lockedRound: null }, 'plain null'],
])('the event %j has a whole sentence, a tone and a decision', (note, expected) => {
  const told = tendermint.events.describe(note, { who: r(1), nameOf: () => 'Ana', waited: '' });
  expect(`${told?.tone} ${told?.decisionKey}`).toBe(expected);
  expect(present(told).text).not.toMatch(/[{}]|undefined/);
});
