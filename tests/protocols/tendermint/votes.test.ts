/** The guards on proposals, votes, proofs and timers. The replica is replica 3 of four, unless a test says otherwise. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import type { Prevote, TendermintMessage } from '#protocols/tendermint/messages.ts';
import { tendermint } from '#protocols/tendermint/protocol.ts';
import {
  isCertificate,
  isProven,
  matches,
  mayLock,
  timeoutOf,
} from '#protocols/tendermint/rules.ts';
import { missingBatches, relevanceOf } from '#protocols/tendermint/votes.ts';
import { r, roster, putSummary } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { signedBy, checkpoint } from '../pbft/forensic-statements.ts';
import {
  A,
  addressedMessages,
  B,
  TendermintTestBench,
  decision,
  messagesIn,
  noteEffectsIn,
  precommit,
  prevote,
  proofOf,
  proposal,
  noteReasonsIn,
  sentLines,
  emptyStatusMessage,
  timersIn,
} from './test-bench.ts';
import { nonEmpty } from '../../setup/present.ts';

const four = { voters: roster(4) };
const relay = (...statements: Extract<TendermintMessage, { type: 'RELAY' }>['statements']) =>
  ({ type: 'RELAY', statements }) as const;
const atHeight = (height: number, votes = proofOf(0, A)) =>
  votes.map(({ body }, i) => signedBy<Prevote>(i, { ...body, height }));
const cancelled = (effects: ReturnType<TendermintTestBench['step']>) =>
  effects.flatMap((effect) => (effect.type === 'cancelTimer' ? effect.timer : []));

describe('rules', () => {
  test('[TM13] votes count together only if kind, height, round, value and vr are equal', () => {
    const { body } = prevote(0, 1, A, 0);
    const others = [{}, { height: 2 }, { round: 2 }, { digest: null }, { validRound: null }];
    expect(others.map((change) => matches(body, { ...body, ...change }))).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
    expect(matches(precommit(0, 1, A).body, body)).toBe(false);
  });

  test('[TM13] no votes, and votes for nil, are no certificate', () => {
    const nils = [0, 1, 2].map((i) => prevote(i, 0, null));
    expect([[], nils, proofOf(0, A)].map((votes) => isCertificate(votes, four))).toEqual([
      false,
      false,
      true,
    ]);
  });

  test.each([
    ['prevotes for a new value', proposal(1, A, proofOf(0, A), { validRound: null })],
    ['prevotes of another round than vr', proposal(3, A, proofOf(0, A), { validRound: 1 })],
    ['prevotes of another height', proposal(1, A, atHeight(2))],
  ])('[TM4] %s prove nothing', (_, { body }) => {
    expect(isProven(body, four)).toBe(false);
  });

  test('[TM7] only a proof of the current round locks, and only in step prevote', () => {
    const bench = new TendermintTestBench();
    bench.drawInto(1);
    bench.offer(1, A);
    const locks = (round: number) =>
      mayLock(
        { round, digest: digestOf(A), prevotes: proofOf(round, A) },
        bench.state.currentHeight,
      );
    expect([0, 1, 2].map(locks)).toEqual([false, true, false]);
    bench.prevotes([0, 1, 2], 1, null);
    expect(locks(1)).toBe(false);
  });

  test('[TM15] the forecast counts one round for each absent proposer in a row', () => {
    const waitFor = (...absent: number[]) =>
      tendermint.outageDelayTicks?.({
        voters: roster(7),
        failedVoters: new Set(absent.map(r)),
        leader: null,
        timing: profiles.fast,
        switches: [],
      });
    expect([waitFor(), waitFor(1, 3), waitFor(6, 0)]).toEqual([0, 450, 900]);
  });

  test('[TM15] the timers grow with every f + 1 rounds, by half an election timeout for each', () => {
    const waits = (step: 'propose' | 'prevote', n: number) =>
      [0, 1, 2, 3, 4].map((round) => timeoutOf(step, round, profiles.fast, { voters: roster(n) }));
    expect(waits('propose', 4)).toEqual([300, 300, 600, 600, 900]);
    expect(waits('prevote', 7)).toEqual([150, 150, 150, 600, 600]);
  });
});

describe('[TM2] proposals', () => {
  test('a refusal names the signer and the place; a copy is not refused', () => {
    const bench = new TendermintTestBench();
    const message = {
      type: 'PROPOSAL',
      statement: proposal(2, A, [], { by: 1 }),
      batch: A,
    } as const;
    expect(noteEffectsIn(bench.receive(0, message))).toEqual([
      { note: 'proposalRefused', from: r(1), height: 1, round: 2, reason: 'not-proposer' },
    ]);
    bench.offer(0, A);
    expect(bench.offer(0, A)).toEqual([]);
  });

  test('the first proposal stays, also if a second has the same value', () => {
    const bench = new TendermintTestBench();
    bench.offer(1, A);
    bench.offer(1, A, proofOf(0, A));
    expect(bench.state.currentHeight.rounds.get(1)?.proposal?.body.validRound).toBeNull();
  });

  test('a second proposal brings the batch that a proof lacks', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    bench.prevotes([0, 1, 2], 0, B);
    expect(sentLines(bench.offer(0, B))).toEqual(['PRECOMMIT 0 B']);
  });

  test('a proposal counts without its batch if the batch is here already', () => {
    const bench = new TendermintTestBench();
    bench.offer(1, A);
    expect(
      sentLines(bench.receive(2, { type: 'PROPOSAL', statement: proposal(0, A), batch: [] })),
    ).toEqual(['PREVOTE 0 A']);
  });

  test('[TM6] a prevote for nil says why', () => {
    const bench = new TendermintTestBench();
    expect(noteEffectsIn(bench.proposed(proposal(0, A), B))).toEqual([
      {
        note: 'prevotedNil',
        height: 1,
        round: 0,
        proposer: r(0),
        lockedRound: null,
        reason: 'wrong-digest',
      },
    ]);
    const locked = new TendermintTestBench().lock(1, A);
    locked.drawInto(2);
    const effects = locked.proposed(proposal(2, A, [], { validRound: 1 }), A);
    expect(noteEffectsIn(effects)).toMatchObject([{ reason: 'unproven', lockedRound: 1 }]);
  });

  test('[TM4] a proof for the locked value opens no lock, and neither does one without a lock', () => {
    for (const bench of [new TendermintTestBench().lock(0, A), new TendermintTestBench()]) {
      bench.drawInto(2);
      expect(noteEffectsIn(bench.offer(2, A, proofOf(1, A)))).toEqual([]);
      expect(bench.state.currentHeight.valid?.round).toBe(1);
    }
  });

  test('[TM1] the proposer stores its batch before it sends it, and proposes once in a round', () => {
    const bench = new TendermintTestBench(0);
    const effects = bench.request();
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'proposed', height: 1, round: 0, validRound: null, batch: putSummary('x', '1') },
    ]);
    expect([timersIn(effects), sentLines(bench.request(B))]).toEqual([[], ['REQUEST']]);
    expect(messagesIn(bench.restarted().startEffects)[0]).toMatchObject({
      type: 'PROPOSAL',
      batch: A,
    });
  });

  test('[TM1] it proposes a value whose proof arrives together with its round', () => {
    const bench = new TendermintTestBench(1);
    bench.receive(0, { type: 'PROPOSAL', statement: proposal(2, A), batch: A });
    bench.prevotes([0, 2, 3], 0, A);
    const effects = bench.drawInto(1);
    expect(messagesIn(effects)[0]).toMatchObject({
      batch: A,
      statement: { body: { validRound: 0, proof: proofOf(0, A, [0, 2, 3]) } },
    });
    expect(noteEffectsIn(effects).at(-1)).toMatchObject({ note: 'proposed', validRound: 0 });
  });

  test('[TM17] without a request it proposes an empty batch once f + 1 have begun', () => {
    const effects = new TendermintTestBench(0).prevotes([1, 2], 0, null);
    expect(messagesIn(effects)[0]).toMatchObject({ type: 'PROPOSAL', batch: [] });
  });

  test('a replica that prevotes another value is shown the proposal, but not by the proposer, and not for nil', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    expect(addressedMessages(bench.prevotes([1], 0, B))).toEqual([
      { type: 'PROPOSAL', statement: proposal(0, A), batch: A, to: [1] },
    ]);
    expect(
      sentLines([
        ...bench.prevotes([1], 0, B),
        ...bench.prevotes([2], 0, null),
        ...bench.precommits([2], 0, B),
      ]),
    ).toEqual([]);
    const proposer = new TendermintTestBench(0);
    proposer.request();
    const withoutBatch = new TendermintTestBench();
    withoutBatch.proposed(proposal(0, A), B);
    for (const other of [proposer, withoutBatch])
      expect(sentLines(other.prevotes([1], 0, B))).toEqual([]);
  });
});

describe('[TM16] votes', () => {
  test('[K9] [K10] a stranger’s vote and a copy do not count; a second vote is noted', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    expect(bench.prevotes([7, 0, 0], 0, A)).toEqual([]);
    expect(noteEffectsIn(bench.prevotes([0], 0, null))).toEqual([
      { note: 'voteIgnored', from: r(0), kind: 'PREVOTE', height: 1, round: 0 },
    ]);
  });

  test('[TM7] a lock is noted, and its precommit of round 0 carries no proof; one for nil never does', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    const effects = bench.prevotes([0, 1], 0, A);
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'locked', height: 1, round: 0, batch: putSummary('x', '1') },
    ]);
    expect(addressedMessages(effects)).toMatchObject([
      { type: 'PRECOMMIT', proof: [], to: [0, 1, 2, 3] },
    ]);
    const later = new TendermintTestBench().lock(1, A);
    later.drawInto(2);
    later.expire('propose');
    const nil = later.prevotes([0, 1], 2, null);
    expect([messagesIn(nil), noteReasonsIn(nil)]).toMatchObject([[{ proof: [] }], ['quorum-nil']]);
  });

  test('[TM7] in step propose a proof neither locks nor becomes the valid value; nor does one of a later round', () => {
    const bench = new TendermintTestBench();
    bench.offer(1, A);
    bench.prevotes([0, 1, 2], 0, A);
    expect([bench.lockedOn, bench.state.currentHeight.valid]).toEqual([null, null]);
    expect(sentLines(bench.expire('propose'))).toEqual(['PREVOTE 0 nil', 'PRECOMMIT 0 A']);
  });

  test('[TM11] only equal precommits decide', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    bench.precommits([0, 1], 0, A);
    bench.precommits([2], 0, B);
    expect([bench.state.currentHeight.decidingPrecommits, bench.state.executed]).toEqual([null, 0]);
  });

  test('[K11] beyond eight rounds it keeps the highest vote of each signer, and counts it when the round comes near', () => {
    const bench = new TendermintTestBench();
    for (const round of [8, 9, 11, 10]) bench.prevotes([0], round, null);
    bench.precommits([0], 11, null);
    bench.prevotes([1], 30, null);
    const { rounds, futureVotes } = bench.state.currentHeight;
    expect([[...rounds.keys()], [...futureVotes.values()]]).toEqual([
      [0, 8],
      [prevote(0, 11, null), prevote(1, 30, null)],
    ]);
    bench.precommits([1, 2], 4, null);
    expect([rounds.get(11)?.prevotes.size, [...futureVotes.keys()]]).toEqual([1, [r(1)]]);
  });

  test.each([
    ['of a height far ahead', atHeight(3)],
    ['of a round far ahead', proofOf(9, A)],
    ['of too few', proofOf(0, A, [0, 1])],
    ['for nil', [0, 1, 2].map((i) => prevote(i, 0, null))],
  ])('[TM13] a proof %s is not kept', (_, proof) => {
    const bench = new TendermintTestBench();
    bench.precommits([0], 0, null, proof);
    const { currentHeight, nextHeight } = bench.state;
    expect(
      [...currentHeight.rounds.values(), ...nextHeight.rounds.values()].filter(
        (round) => round.proofOfLock,
      ),
    ).toEqual([]);
  });

  test('[TM13] the first proof of a round stays', () => {
    const bench = new TendermintTestBench();
    bench.precommits([0], 0, null, proofOf(0, A));
    bench.precommits([1], 0, null, proofOf(0, B));
    bench.prevotes([0, 1, 2], 0, B);
    expect(bench.state.currentHeight.rounds.get(0)?.proofOfLock?.digest).toBe(digestOf(A));
  });

  test('[TM13] a relayed proof counts as a whole; a relayed proposal is no vote', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    bench.prevotes([0], 0, null);
    bench.prevotes([1], 0, null);
    expect(sentLines(bench.receive(2, relay(...proofOf(0, A))))).toEqual(['PRECOMMIT 0 A']);
    bench.receive(2, relay(proposal(0, A)));
    expect([
      bench.receive(2, relay()),
      [...(bench.state.currentHeight.rounds.get(0)?.precommits.keys() ?? [])],
    ]).toEqual([[], [r(3)]]);
  });
});

describe('[TM12] later rounds', () => {
  test.each([
    ['one signer twice', [prevote(0, 20, null), precommit(0, 20, null)]],
    ['a stranger', [prevote(0, 20, null), prevote(7, 20, null)]],
    ['two rounds', [prevote(0, 20, null), prevote(1, 21, null)]],
    ['another height', [precommit(0, 20, null), precommit(1, 20, null, 2)]],
  ])('a relay with %s moves nobody', (_, statements) => {
    const bench = new TendermintTestBench();
    bench.receive(0, relay(...statements));
    expect(bench.state.currentHeight.round).toBe(0);
  });

  test('f + 1 in one far round move it, although another replica is in another far round', () => {
    const bench = new TendermintTestBench();
    bench.prevotes([0], 20, null);
    bench.prevotes([1, 2], 30, null);
    expect(bench.state.currentHeight.round).toBe(30);
  });

  test('a proof of a later round moves it there; the round is on the disk, and never begins again', () => {
    const bench = new TendermintTestBench();
    expect(noteEffectsIn(bench.precommits([0], 2, A, proofOf(2, A)))).toEqual([
      { note: 'roundBegan', height: 1, round: 2, proposer: r(2), reason: 'others-ahead' },
    ]);
    expect(bench.restarted().state.currentHeight.round).toBe(2);
    for (const round of [1, 2])
      expect(noteEffectsIn(bench.receive(0, relay(...proofOf(round, A))))).toEqual([]);
  });
});

describe('timers', () => {
  test('[TM6] [TM9] the timer of a step ends with the step, and does nothing afterwards', () => {
    const bench = new TendermintTestBench();
    bench.request();
    expect(cancelled(bench.offer(0, A))).toEqual(['propose']);
    bench.prevotes([0], 0, A);
    bench.prevotes([1], 0, null);
    expect(cancelled(bench.prevotes([2], 0, A))).toEqual(['prevote']);
    for (const timer of ['propose', 'prevote', 'precommit'])
      expect(bench.expire(timer)).toEqual([]);
  });

  test('[TM9] no prevote timer runs before its own prevote; at its end, the reason is the missing quorum', () => {
    const bench = new TendermintTestBench();
    expect(timersIn([...bench.prevotes([0, 1], 0, A), ...bench.prevotes([2], 0, B)])).toEqual([
      'propose 300',
    ]);
    expect(timersIn(bench.expire('propose'))).toEqual(['prevote 150']);
    expect(noteEffectsIn(bench.expire('prevote'))).toEqual([
      { note: 'precommittedNil', height: 1, round: 0, reason: 'no-quorum' },
    ]);
  });

  test('[TM10] the timers of a round end with it, and with its height', () => {
    for (const end of [
      (bench: TendermintTestBench) => bench.drawInto(2),
      (bench: TendermintTestBench) => bench.receive(0, decision(1)),
    ]) {
      const bench = new TendermintTestBench();
      bench.precommits([0, 1, 2], 0, null);
      expect(cancelled(end(bench))).toEqual(['propose', 'precommit']);
    }
  });

  test('[K13] after a sleep it sets its timers again, repeats its statements, and asks', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    bench.precommits([0, 1, 2], 0, null);
    bench.receive(1, emptyStatusMessage);
    const effects = bench.step({ type: 'wake', elapsedTicks: 9_000 });
    expect([sentLines(effects), timersIn(effects)]).toEqual([
      ['PREVOTE 0 A', 'STATUS'],
      ['precommit 150'],
    ]);
    expect(effects.filter(({ type }) => type === 'persist')).toEqual([]);
    expect(addressedMessages(effects).at(-1)).toMatchObject({ reply: false, to: [0, 1, 2] });
    expect(sentLines(bench.receive(1, emptyStatusMessage))).toContain('PROPOSAL 0 A');
  });
});

describe('missing batches', () => {
  test('[TM7] are those of newer proofs, each once; or only that of the decision', () => {
    const bench = new TendermintTestBench().lock(1, A);
    const missing = () => missingBatches(bench.state.currentHeight);
    bench.receive(0, relay(...proofOf(0, batch(3))));
    expect(missing()).toEqual([]);
    for (const [round, value] of [
      [2, B],
      [3, A],
      [4, B],
    ] as const)
      bench.receive(0, relay(...proofOf(round, value)));
    expect(missing()).toEqual([digestOf(B)]);
    bench.precommits([0, 1, 2], 0, batch(3));
    expect(missing()).toEqual([digestOf(batch(3))]);
  });

  test('[K11] a batch that is not missing is not kept', () => {
    const bench = new TendermintTestBench();
    bench.receive(0, { type: 'BATCH', batch: A });
    bench.prevotes([0, 1, 2], 0, B);
    bench.receive(0, { type: 'BATCH', batch: A });
    expect(bench.state.currentHeight.batches.size).toBe(0);
  });
});

describe('which votes are verified', () => {
  const of = (bench: TendermintTestBench, statement: ReturnType<typeof precommit>) =>
    relevanceOf(bench.state, { type: 'PRECOMMIT', statement, proof: [] });

  test('as many equal precommits as the quorum lacks; its own counts once', () => {
    const bench = new TendermintTestBench();
    expect(of(bench, precommit(0, 0, A))).toMatchObject({ votesNeeded: 3 });
    bench.lock(0, A);
    bench.precommits([0], 0, A);
    bench.precommits([1], 0, B);
    expect([A, B].map((value) => of(bench, precommit(2, 0, value)))).toMatchObject([
      { votesNeeded: 1 },
      { votesNeeded: 2 },
    ]);
  });

  test('a vote of round 0 counts also in a later round', () => {
    const bench = new TendermintTestBench();
    bench.drawInto(1);
    expect(of(bench, precommit(0, 0, A))).toMatchObject({ votesNeeded: 3 });
  });

  test('votes count for one thing only if they match', () => {
    const { state } = new TendermintTestBench();
    const prevotes = [prevote(0, 0, A), prevote(1, 0, A), prevote(0, 0, B), prevote(0, 0, A, 0)];
    const relevances = [
      of(new TendermintTestBench(), precommit(0, 0, A)),
      ...prevotes.map((statement) => relevanceOf(state, { type: 'PREVOTE', statement })),
    ];
    expect(new Set(relevances.map((one) => JSON.stringify(one))).size).toBe(4);
  });

  test('none of a decided height, all of later ones, and all other messages', () => {
    const bench = new TendermintTestBench().decideUpTo(1);
    expect([1, 3].map((height) => of(bench, precommit(0, 0, A, height)))).toEqual([
      'settled',
      'needed',
    ]);
    expect(relevanceOf(bench.state, decision(1))).toBe('needed');
    expect(
      relevanceOf(bench.state, { type: 'CHECKPOINT', statement: signedBy(0, checkpoint(16, 's')) }),
    ).toMatchObject({ votesNeeded: 3 });
  });
});

describe('[K7] the schema', () => {
  const digest = digestOf(A);

  test.each<TendermintMessage>([
    { type: 'PROPOSAL', statement: proposal(1, A, proofOf(0, A)), batch: A },
    { type: 'PREVOTE', statement: prevote(0, 1, A, 0) },
    { type: 'PRECOMMIT', statement: precommit(0, 1, null), proof: proofOf(0, A) },
    relay(proposal(0, A), prevote(0, 0, A), precommit(0, 0, A)),
    decision(1),
    emptyStatusMessage,
    { type: 'FETCH-BATCH', height: 1, digest },
    { type: 'BATCH', batch: A },
    { type: 'REQUEST', requests: A },
  ])('takes a $type, but not with a wrong or an extra field', (message) => {
    const fits = (value: unknown) => v.is(tendermint.message, value);
    expect([fits(message), fits({ ...message, more: 1 })]).toEqual([true, false]);
    for (const field of nonEmpty(Object.keys(message)))
      expect(fits({ ...message, [field]: -1 })).toBe(false);
  });

  test('a relay has at most two votes of each voter', () => {
    const fits = (count: number) =>
      v.is(tendermint.message, relay(...Array(count).fill(prevote(0, 0, A))));
    expect([fits(2 * limits.votersMax), fits(2 * limits.votersMax + 1)]).toEqual([true, false]);
  });
});
