/** What screens get to see of a Paxos replica and of its messages, and what the wire accepts. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { logTailMax } from '#protocols/shared/contract/display/summary.ts';
import { Reader, Writer } from '#protocols/shared/kit/encoding/binary.ts';
import { paxosEvents, type PaxosNote } from '#protocols/paxos/events.ts';
import { codec, noop, type PaxosMessage } from '#protocols/paxos/messages.ts';
import { fastPaxos, multiPaxos, paxos } from '#protocols/paxos/protocol.ts';
import { ballotActionsMax, timers } from '#protocols/paxos/state.ts';
import { detailOf, summarize, summarizeMessage, summarizeValue } from '#protocols/paxos/summary.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { c, r, request, roster, firstClientOwner, putSummary } from '../fixtures/ids.ts';
import {
  accept,
  accepted,
  decided,
  followerBench,
  leaderBench,
  ownValue,
  prepare,
  promise,
  refused,
  PaxosTestBench,
  valueOf,
  vote,
  X,
  Y,
} from './test-bench.ts';
import { nonEmpty, present } from '../../setup/present.ts';

const shown = (bench: PaxosTestBench) => summarize(bench.state);
const details = (bench: PaxosTestBench) => detailOf(shown(bench));

describe('the summary of a replica', () => {
  test('a value is named by its first command', () => {
    const three = { taker: 0, requests: [X, Y, ownValue].flatMap(({ requests }) => requests) };
    const said = [noop, X, three].map((value) => {
      const note = { note: 'chosen', slot: 1, ballot: 1, value: summarizeValue(value) } as const;
      const line = paxosEvents.describe(note, { who: r(0), nameOf: () => 'Ana', waited: '' });
      return /: (.*) is chosen/.exec(line?.text ?? '')?.[1];
    });
    expect(said).toEqual(['a no-op', 'put k = x', 'put k = x and 2 more']);
  });

  test('a follower shows its leader, its decisions and its votes, with gaps', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [X, noop]));
    bench.receive(2, accept(2, 5, [Y], { decidedUpTo: 1 }));
    bench.receive(2, decided(vote(4, 0, ownValue)));
    expect(shown(bench)).toEqual({
      role: 'follower',
      term: 2,
      leader: r(2),
      votedFor: r(2),
      votes: [],
      commitIndex: 1,
      lastIndex: 5,
      log: [
        {
          index: 1,
          term: 2,
          kind: 'command',
          batch: putSummary('k', 'x'),
          writer: firstClientOwner,
        },
        { index: 2, term: 2, kind: 'noop', batch: {} },
        {
          index: 4,
          term: 0,
          kind: 'command',
          batch: putSummary('k', 'own'),
          writer: expect.any(String),
        },
        {
          index: 5,
          term: 2,
          kind: 'command',
          batch: putSummary('k', 'y'),
          writer: expect.any(String),
        },
      ],
      match: {},
      snapshotIndex: 0,
      configuration: { voters: roster(3), votersOld: [], learners: [] },
      assumptionBroken: null,
      detail: expect.objectContaining({
        steps: 1,
        quorum: 2,
        fastQuorum: 3,
        promised: 2,
        known: [4],
        backsOff: false,
      }),
    });
  });

  test('a vote of an older ballot shows only until a new leader is known', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [X]));
    bench.receive(2, prepare(5));
    expect(shown(bench).lastIndex).toBe(1);
    bench.receive(2, accept(5, 1, []));
    expect(shown(bench).lastIndex).toBe(0);
  });

  test('a candidate shows who has answered in its present phase', () => {
    const bench = new PaxosTestBench(multiPaxos, { n: 5 });
    expect(shown(bench)).toMatchObject({ role: 'follower', term: 0, votedFor: null });
    bench.timeout(timers.election);
    bench.receive(4, { type: 'PreVoteResponse', ballot: 1, promised: 0 });
    expect(shown(bench)).toMatchObject({ role: 'candidate', votes: [r(1), r(4)] });
    bench.stand();
    bench.receive(3, promise(1));
    expect(shown(bench).votes).toEqual([r(1), r(3)]);
    expect(shown(leaderBench())).toMatchObject({ role: 'leader', votes: [] });
  });

  test('a proposer shows its promise for the next slot, its deeds, its acceptors, and its wait', () => {
    const bench = new PaxosTestBench(paxos, { n: 5 });
    bench.receive(0, decided(vote(1, 5, X)));
    bench.write();
    bench.fromMajority(promise(1, [], { slot: 2 }));
    bench.receive(4, accepted(1, 2));
    expect(shown(bench)).toMatchObject({ role: 'candidate', term: 1, votes: [r(1), r(4)] });
    const place = { slot: 2, ballot: 1, step: 0 };
    const value = { key: expect.stringMatching(/./), batch: putSummary('k', 'own') };
    expect(details(bench)).toMatchObject({ steps: 0, promised: 0, backsOff: false });
    expect(details(bench)?.deeds).toEqual([
      { did: 'promise', ...place, key: '', batch: {} },
      { did: 'want', ...place, ...value },
      { did: 'accept', ...place, ...value },
    ]);
    expect(v.is(paxos.detail ?? v.never(), details(bench))).toBe(true);
    bench.receive(2, refused(1, 2, 2));
    expect(details(bench)?.backsOff).toBe(true);
    bench.timeout(timers.retry);
    expect(details(bench)?.backsOff).toBe(false);
  });

  test('different values have different keys', () => {
    const bench = followerBench();
    const otherClient = { ...X, requests: [request(1, undefined, clientId(r(0), 'ffffffff'))] };
    const longer = { ...X, requests: [...X.requests, ...Y.requests] };
    bench.receive(
      2,
      accept(2, 1, [X, { ...X, taker: 2 }, otherClient, valueOf(0, 2), longer, noop]),
    );
    const keys = details(bench)?.deeds.flatMap(({ key }) => key || []);
    expect(new Set(keys).size).toBe(6);
  });

  test('a long history is cut to its newest part, which the schema accepts', () => {
    const bench = followerBench(fastPaxos, { snapshots: { every: 50, kept: 50 } });
    bench.receive(2, accept(2, 1, Array(100).fill(X)));
    bench.receive(2, { type: 'Commit', ballot: 2, decidedUpTo: 60 });
    const { log, snapshotIndex, detail } = shown(bench);
    expect([log.length, log.at(-1)?.index, snapshotIndex]).toEqual([logTailMax, 100, 60]);
    expect(details(bench)?.deeds.map(({ slot }) => slot)).toEqual(
      Array.from({ length: ballotActionsMax }, (_, i) => 101 - ballotActionsMax + i),
    );
    expect([
      details(bench)?.steps,
      bench.state.ballotActions.length <= 2 * ballotActionsMax,
    ]).toEqual([2, true]);
    expect(v.parse(fastPaxos.detail ?? v.never(), detail)).toEqual(detail);
  });

  test('a stopped replica says why', () => {
    const bench = new PaxosTestBench(paxos, { disk: new Map([['decided', 1]]) });
    expect(shown(bench)).toMatchObject({
      role: 'stopped',
      assumptionBroken: expect.stringContaining('slot 1'),
    });
  });
});

const one = vote(1, 2, X);
const context = { incarnation: 1, number: 1 };

/** A message; its name, ballot, shape and weight on screens; and how each of the three forms counts it. */
const messages: [PaxosMessage, string, string][] = [
  [prepare(2), 'Prepare 2 request heavy', 'Prepare ballot ballot'],
  [promise(2, [one]), 'Promise 2 granted heavy', 'Promise ballot ballot'],
  [accept(2, 1, [X]), 'Accept 2 request heavy', 'Accept Accept classic'],
  [accepted(2, 1), 'Accepted 2 granted heavy', 'Accepted Accepted classic'],
  [accept(2, 1, []), 'Heartbeat 2 request light', 'heartbeat heartbeat heartbeat'],
  [
    accepted(2, 1, { count: 0 }),
    'HeartbeatResponse 2 granted light',
    'heartbeat heartbeat heartbeat',
  ],
  [refused(2, 3), 'Refused 2 refused heavy', 'ballot ballot ballot'],
  [decided(one), 'Decided null request heavy', 'fetch fetch fetch'],
  [
    { type: 'Fetch', slot: 1, of: 0, offset: 0, size: anySize },
    'Fetch null request light',
    'fetch fetch fetch',
  ],
  [{ type: 'Help', slot: 1, value: X }, 'Help null request heavy', 'client client client'],
  [{ type: 'PreVote', ballot: 2 }, 'PreVote null request heavy', 'ballot ballot ballot'],
  [
    { type: 'PreVoteResponse', ballot: 2, promised: 1 },
    'PreVoteResponse null granted heavy',
    'ballot ballot ballot',
  ],
  [
    { type: 'Commit', ballot: 2, decidedUpTo: 1 },
    'Commit 2 request light',
    'classic Commit classic',
  ],
  [{ type: 'Propose', vote: one }, 'Propose 2 request heavy', 'client client Propose'],
  [{ type: 'Vote', vote: one }, 'Vote 2 granted heavy', 'client client Vote'],
  [
    { type: 'ForwardRequests', requests: X.requests },
    'ForwardRequests null request heavy',
    'client client client',
  ],
  [
    { type: 'ReadIndexResponse', success: false, context },
    'ReadIndexResponse null granted heavy',
    'client client client',
  ],
];
const forms = [paxos, multiPaxos, fastPaxos];

describe('messages', () => {
  test.each(messages)('%# on screens and in counts', (message, summary, kinds) => {
    const { name, term, shape, heavy } = summarizeMessage(message);
    expect(`${name} ${term} ${shape} ${heavy ? 'heavy' : 'light'}`).toBe(summary);
    expect(
      forms
        .map(({ messageCounts }) => messageCounts?.createClassifier().classify(r(0), message))
        .join(' '),
    ).toBe(kinds);
  });

  test.each(messages)('%# comes back from its binary form as it was', (message) => {
    const out = new Writer();
    codec.write(out, message);
    const hasForm = ['Accept', 'Accepted', 'Commit', 'ForwardRequests'].includes(message.type);
    const read = out.hasFailed ? null : codec.read(new Reader(out.bytes.slice(0, out.length)));
    expect(read).toEqual(hasForm ? message : null);
  });

  test('the formulas of the three forms', () => {
    expect(
      forms.map(({ messageCounts }) => messageCounts?.formulas.map(({ text }) => text)),
    ).toEqual([['5(n − 1)'], ['3(n − 1)', '2(n − 1)'], ['(n − 1)(n + 1)']]);
  });

  test('a Decided belongs to its decision only if an acceptance caused it', () => {
    const sorter = paxos.messageCounts?.createClassifier();
    const kinds = [accepted(2, 1), prepare(2), null].map((message) => {
      sorter?.beginStep(message && { from: r(0), message });
      return sorter?.classify(r(0), decided(one));
    });
    expect(kinds).toEqual(['Decided', 'fetch', 'fetch']);
  });

  test('each form lists the kinds that it counts, and counts slots as decisions', () => {
    const ids = forms.map(({ messageCounts }) =>
      [messageCounts?.kinds, messageCounts?.overheadKinds].map((list) =>
        list?.map(({ id }) => id).join(' '),
      ),
    );
    expect(ids).toEqual([
      ['Prepare Promise Accept Accepted Decided', 'ballot heartbeat fetch client'],
      ['Accept Accepted Commit', 'ballot heartbeat fetch client'],
      ['Propose Vote', 'ballot heartbeat classic fetch client'],
    ]);
    expect(paxos.messageCounts?.decisionCount({ ...shown(leaderBench()), commitIndex: 7 })).toBe(7);
  });

  test.each(messages)('[K7] %# passes the schema, but not with a field more or less', (message) => {
    const fits = (value: unknown) => v.is(paxos.message, value);
    expect([fits(message), fits({ ...message, more: 1 })]).toEqual([true, false]);
    for (const field of nonEmpty(Object.keys(message)))
      expect(fits({ ...message, [field]: -1 })).toBe(false);
  });

  test.each<[string, number, (count: number) => PaxosMessage]>([
    ['values', limits.slotsUndecidedMax, (count) => accept(2, 1, Array(count).fill(noop))],
    ['votes', limits.slotsUndecidedMax, (count) => decided(...Array(count).fill(one))],
    [
      'requests',
      limits.requestsPerMessageMax,
      (count) => accept(2, 1, [{ taker: 0, requests: Array(count).fill(X.requests[0]) }]),
    ],
    ['the contact', limits.votersMax, (contact) => accept(2, 1, [{ ...X, taker: contact }])],
  ])('[K7] the limit of %s', (_, max, messageWith) => {
    expect([max, max + 1].map((count) => v.is(paxos.message, messageWith(count)))).toEqual([
      true,
      false,
    ]);
  });
});

test('the three forms: unsigned, one answer is enough, and only Multi-Paxos reads outside the log', () => {
  const query = { client: c(0), query: 1, key: 'k', read: 'index', minIndex: 0 };
  for (const form of forms) {
    const readsOutside = form === multiPaxos;
    expect(form).toMatchObject({
      signed: false,
      accountability: null,
      operations: [],
      votersMin: 1,
      variant: { familyTitle: 'Paxos' },
    });
    expect([form.repliesNeeded(5, []), form.quorum(5), form.readModes([])]).toEqual([
      1,
      3,
      readsOutside ? ['index', 'lease', 'local'] : [],
    ]);
    expect([v.is(form.clientMessage, X.requests[0]), v.is(form.clientMessage, query)]).toEqual([
      true,
      readsOutside,
    ]);
  }
  expect(forms.map(({ variant }) => variant?.title)).toEqual([
    'Single-decree',
    'Multi-Paxos',
    'Fast Paxos',
  ]);
  expect(forms.map(({ name }) => name)).toEqual(['paxos', 'multipaxos', 'fastpaxos']);
  expect(forms.map(({ switches }) => switches.map(({ name }) => name))).toEqual([
    [],
    [],
    ['uncoordinated'],
  ]);
});

const place = { slot: 4, ballot: 2 };

test.each<[PaxosNote, string]>([
  [{ note: 'prepared', ...place, wanted: putSummary('k', 'x') }, 'election 4 null'],
  [{ note: 'proposed', ...place, value: putSummary('k', 'x') }, 'plain 4 null'],
  [
    {
      note: 'inherited',
      ...place,
      wanted: putSummary('k', 'x'),
      value: putSummary('k', 'y'),
      acceptedIn: 1,
    },
    'warning 4 null',
  ],
  [{ note: 'accepted', ...place }, 'plain 4 null'],
  [{ note: 'chosen', ...place, value: putSummary('k', 'x') }, 'commit 4 null'],
  [{ note: 'ballotRefused', from: r(0), ballot: 2, promised: 3 }, 'election 2 null'],
  [{ note: 'ballotLost', ...place, by: 3 }, 'election 4 null'],
  [
    { note: 'slotLost', slot: 4, wanted: putSummary('k', 'x'), value: putSummary('k', 'y') },
    'plain 4 null',
  ],
  [{ note: 'preVoteStarted', ballot: 2 }, 'election null null'],
  [{ note: 'electionStarted', ballot: 2 }, 'election null null'],
  [{ note: 'becameLeader', ballot: 2, kept: 0, gaps: 0 }, 'election null null'],
  [{ note: 'steppedDown', ballot: 2, reason: 'slept' }, 'election null null'],
  [{ note: 'collided', ...place, needed: 3 }, 'warning null collided 4 2'],
  [{ note: 'fastPathClosed', slots: 100, reason: 'too-slow' }, 'warning null null'],
  [{ note: 'recovered', slot: 4, votes: 0 }, 'fault null null'],
  [{ note: 'operationRefused', operation: 'toss' }, 'warning null null'],
])('the event %j has a whole sentence, a tone, a decision and a topic', (note, expected) => {
  const told = paxosEvents.describe(note, { who: r(1), nameOf: () => 'Ana', waited: '' });
  expect(`${told?.tone} ${told?.decisionKey} ${told?.dedupeKey}`).toBe(expected);
  expect(present(told).text).not.toMatch(/[{}]|undefined/);
});
