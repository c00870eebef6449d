/** The guards of elections, of the leader and of its followers in Multi-Paxos. */
import { describe, expect, test } from 'vitest';
import type { ReadMode } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { noop } from '#protocols/paxos/messages.ts';
import { fastPaxos, multiPaxos, paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { c, r } from '../fixtures/ids.ts';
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
  groupEffects,
  valueOf,
  vote,
  X,
  Y,
} from './test-bench.ts';

const timeout = [300, 600];
const consent = (ballot: number, promised = 0) =>
  ({ type: 'PreVoteResponse', ballot, promised }) as const;
const commit = (ballot: number, decidedUpTo: number) =>
  ({ type: 'Commit', ballot, decidedUpTo }) as const;
const beatAnswer = (round: number) => accepted(1, 1, { count: 0, round });

function candidate(n = 3): PaxosTestBench {
  const bench = new PaxosTestBench(multiPaxos, { n });
  bench.stand();
  return bench;
}

describe('[MP10] asking first', () => {
  test('a replica that hears no leader forgets it and asks, without a write', () => {
    const bench = followerBench();
    const step = bench.timeout(timers.election);
    expect([step.sent, step.writes]).toEqual([[{ type: 'PreVote', ballot: 4, to: [0, 2] }], []]);
    expect(step.notes).toEqual([{ note: 'preVoteStarted', ballot: 4 }]);
    expect(step.timers).toEqual({ election: timeout, [timers.leaderHeard]: null });
    expect(bench.state.leaderId).toBeNull();
  });

  test('only a replica that hears no leader consents, and it tells its promise', () => {
    const bench = followerBench();
    const question = { type: 'PreVote', ballot: 3 } as const;
    expect([bench.receive(0, question).sent, leaderBench().receive(0, question).sent]).toEqual([
      [],
      [],
    ]);
    bench.timeout(timers.leaderHeard);
    expect(bench.receive(0, question).sent).toEqual([{ ...consent(3, 2), to: [0] }]);
  });

  test('a majority of distinct replicas must consent to this ballot; it then outbids all their promises', () => {
    const bench = new PaxosTestBench(multiPaxos, { n: 5 });
    expect(bench.receive(0, consent(1)).effects).toEqual([]);
    bench.timeout(timers.election);
    const early = [
      bench.receive(3, consent(6)),
      bench.receive(0, consent(1, 12)),
      bench.receive(0, consent(1)),
    ];
    expect(early.flatMap(({ sent }) => sent)).toEqual([]);
    const { sent, notes } = bench.receive(2, consent(1, 3));
    expect([sent[0], notes]).toMatchObject([
      prepare(16),
      [{ note: 'electionStarted', ballot: 16 }],
    ]);
    expect([bench.receive(3, consent(16)).effects, bench.receive(4, consent(16)).effects]).toEqual([
      [],
      [],
    ]);
  });

  test('a candidate that hears its leader again gives up', () => {
    const bench = followerBench();
    bench.timeout(timers.election);
    const step = bench.receive(2, accept(2, 1, []));
    expect([step.notes, step.timers]).toEqual([
      [],
      { election: timeout, [timers.leaderHeard]: [300, 300] },
    ]);
    expect([bench.receive(0, consent(4)).effects, bench.state.leaderId]).toEqual([[], r(2)]);
  });

  test('[K7] it asks for no ballot beyond the largest number', () => {
    const bench = candidate();
    bench.receive(0, refused(1, limits.integerMax));
    expect(bench.timeout(timers.election).sent).toEqual([]);
  });
});

describe('a new leader', () => {
  test('[MP4] proposes the reported values and no-ops, and then runs its timers', () => {
    const bench = candidate();
    const step = bench.receive(0, promise(1, [vote(4, 0, Y), vote(1, 0, X), vote(2, 0, X)]));
    expect(step.of('Accept')).toEqual([{ ...accept(1, 1, [X, X, noop, Y]), to: [0, 1, 2] }]);
    expect(step.notes).toEqual([{ note: 'becameLeader', ballot: 1, kept: 3, gaps: 1 }]);
    expect(step.timers).toEqual({
      election: null,
      heartbeat: [50, 50],
      [timers.checkQuorum]: [600, 600],
    });
    expect(bench.write().of('Accept')).toMatchObject([{ slot: 5 }]);
  });

  test('[MP4] sends a heartbeat if nothing is reported', () => {
    expect(candidate().receive(0, promise(1)).sent).toEqual([
      { ...accept(1, 1, [], { round: 1 }), to: [0, 2] },
    ]);
  });

  test('[MP3] first fetches what a promiser knows to be decided', () => {
    const bench = candidate();
    expect(bench.receive(0, promise(1, [], { decidedUpTo: 1 })).sent).toMatchObject([
      { type: 'Fetch', slot: 1, to: [0] },
    ]);
    expect(bench.receive(0, decided(vote(1, 0, X))).of('Accept')).toMatchObject([
      { slot: 2, decidedUpTo: 1 },
    ]);
  });

  test('[MP2] does not mix the pieces of two answers to one Prepare', () => {
    const bench = candidate();
    bench.receive(2, decided(vote(1, 0, X)));
    const piece = (decidedUpTo: number, slot: number) =>
      bench.receive(0, promise(1, [vote(slot, 0, Y)], { decidedUpTo, count: 2 })).of('Accept');
    expect([piece(0, 2), piece(1, 3), piece(0, 2), piece(1, 3)]).toEqual([[], [], [], []]);
    piece(0, 3);
    expect(piece(1, 2)).toMatchObject([{ slot: 2, values: [Y, Y] }]);
  });
});

describe('the leader', () => {
  test('[MP6] one acceptance covers consecutive slots, and each counts once', () => {
    const bench = leaderBench(multiPaxos, { n: 5 });
    for (const seq of [1, 2, 3]) bench.write(valueOf(1, seq));
    for (const from of [0, 0]) bench.receive(from, accepted(1, 1, { count: 3 }));
    expect(bench.state.decidedUpTo).toBe(0);
    expect(bench.receive(2, accepted(1, 1, { count: 2 })).replies).toMatchObject([
      { seq: 1, leader: r(1) },
      { seq: 2 },
    ]);
  });

  test('[MP8] tells the contacts of a decision at once, and all others a little later, once', () => {
    const bench = leaderBench();
    for (const { requests } of [Y, valueOf(2, 2)])
      bench.receive(2, { type: 'ForwardRequests', requests });
    bench.write();
    const first = bench.receive(0, accepted(1, 1, { count: 2 }));
    expect([first.sent, first.replies]).toEqual([[{ ...commit(1, 2), to: [2] }], []]);
    expect(first.timers).toEqual({ [timers.commitNews]: [2, 2] });
    const second = bench.receive(0, accepted(1, 3));
    expect([second.sent, second.timers]).toEqual([[], {}]);
    expect(bench.timeout(timers.commitNews).sent).toEqual([{ ...commit(1, 3), to: [0, 2] }]);
  });

  test.each(['an Accept', 'a heartbeat'])('[MP8] sends no news that %s has carried', (carrier) => {
    const bench = leaderBench();
    bench.write();
    bench.receive(0, accepted(1, 1));
    const { of } =
      carrier === 'an Accept' ? bench.write(valueOf(1, 2)) : bench.timeout(timers.heartbeat);
    expect([of('Accept'), bench.timeout(timers.commitNews).sent]).toMatchObject([
      [{ decidedUpTo: 1 }],
      [],
    ]);
  });

  test('[MP8] a no-op has no contact', () => {
    const bench = candidate();
    bench.receive(0, promise(1, [vote(1, 0, noop)]));
    expect(bench.receive(0, accepted(1, 1)).sent).toEqual([]);
  });

  test('[K25] repeats an undecided proposal only for those that have answered a later heartbeat', () => {
    const bench = leaderBench(multiPaxos, { n: 5 });
    for (const seq of [1, 2]) bench.write(valueOf(1, seq));
    bench.receive(0, accepted(1, 1, { count: 2 }));
    bench.receive(2, accepted(1, 2));
    const fourBeats = () => Array.from({ length: 4 }, () => bench.timeout(timers.heartbeat));
    expect(fourBeats().map(({ sent }) => sent.length)).toEqual([1, 1, 1, 1]);

    for (const from of [0, 3]) bench.receive(from, accepted(1, 1, { count: 0, round: 2 }));
    const beats = fourBeats();
    expect(beats.map(({ sent }) => sent.length)).toEqual([1, 2, 1, 1]);
    expect(beats[1]?.sent).toMatchObject([
      { values: [], slot: 1, round: 7, to: [0, 2, 3, 4] },
      { values: [valueOf(1, 1)], slot: 1, to: [3] },
    ]);
    expect(beats[0]?.timers).toEqual({ heartbeat: [50, 50] });

    // A repeat for one acceptor does not put off that for a slower one.
    bench.receive(4, accepted(1, 1, { count: 0, round: 2 }));
    expect(fourBeats()[1]?.sent[1]).toMatchObject({ values: [valueOf(1, 1)], to: [4] });
  });

  test('[MP10] needs the answers of a majority in each period', () => {
    const bench = leaderBench();
    bench.receive(0, beatAnswer(1));
    expect(bench.timeout(timers.checkQuorum).timers).toEqual({ [timers.checkQuorum]: [600, 600] });
    bench.receive(0, accepted(0, 1));
    const step = bench.timeout(timers.checkQuorum);
    expect(step.notes).toEqual([{ note: 'steppedDown', ballot: 1, reason: 'quorum-lost' }]);
    expect([step.timers, bench.state.leaderId]).toEqual([{ election: timeout }, null]);
  });

  test('[MP9] after it has stepped down, its timers do nothing', () => {
    const bench = leaderBench();
    bench.write();
    bench.receive(0, accepted(1, 1));
    expect(bench.receive(0, refused(1, 3, 9)).notes).toEqual([
      { note: 'steppedDown', ballot: 1, reason: 'outbid' },
    ]);
    for (const timer of [timers.heartbeat, timers.commitNews, timers.checkQuorum])
      expect(bench.timeout(timer).effects).toEqual([]);
  });

  test.each([
    ['its own value', ownValue, true, 'leader'],
    ['another value', X, true, 'follower'],
    ['a value in a slot that it has not proposed', X, false, 'follower'],
  ])('[MP8] learns of %s from another replica', (_, value, hasProposed, role) => {
    const bench = leaderBench();
    if (hasProposed) bench.write();
    bench.receive(0, decided(vote(1, 3, value)));
    expect(bench.state.role.name).toBe(role);
  });

  test('[MP5] forgets the proposals of executed slots', () => {
    const bench = leaderBench();
    bench.write();
    bench.receive(0, accepted(1, 1));
    expect(bench.state.multiProposer?.proposals.size).toBe(0);
  });
});

describe('[MP8] a follower', () => {
  test('executes its votes of the leader’s ballot as far as the news go', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [X, Y, ownValue]));
    expect([bench.receive(2, commit(2, 1)).sent, bench.state.decidedUpTo]).toEqual([[], 1]);
    bench.receive(2, accept(2, 4, [], { decidedUpTo: 2 }));
    expect(bench.state.decidedUpTo).toBe(2);
  });

  test('goes on behind a slot that it knows from elsewhere', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [X]));
    bench.receive(2, accept(2, 3, [Y]));
    bench.receive(0, decided(vote(2, 0, noop)));
    expect([bench.receive(2, commit(2, 3)).sent, bench.state.decidedUpTo]).toEqual([[], 3]);
  });

  test.each([
    ['a gap', 2, commit(2, 2)],
    ['a vote of another ballot', 1, commit(5, 1)],
  ])('fetches %s', (_, slot, news) => {
    const bench = followerBench();
    bench.receive(2, accept(2, slot, [X]));
    expect([bench.receive(2, news).names, bench.state.decisions.size]).toEqual([['Fetch'], 0]);
  });

  test('takes news only from the owner of their ballot', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [X]));
    expect(bench.receive(0, commit(2, 1)).effects).toEqual([]);
  });

  test('does not take its fast vote for the decision', () => {
    const bench = followerBench(fastPaxos);
    bench.receive(0, { type: 'Propose', vote: vote(1, 2, X) });
    expect([bench.receive(2, commit(2, 1)).names, bench.state.decidedUpTo]).toEqual([['Fetch'], 0]);
  });
});

describe('reads', () => {
  const read = (bench: PaxosTestBench, mode: ReadMode, query = 1) =>
    bench.on({
      type: 'request',
      requests: [{ client: c(1), query, key: 'k', read: mode, minIndex: 0 }],
    });

  test('[MP13] only the answer to a round that began after the read confirms it', () => {
    const bench = leaderBench();
    const { sent, timers: set } = read(bench, 'index');
    expect([sent, set]).toMatchObject([[{ round: 2 }], {}]);
    expect(set).not.toHaveProperty(timers.lease);
    for (const answer of [beatAnswer(1), beatAnswer(3), { ...beatAnswer(2), ballot: 0 }])
      expect(bench.receive(0, answer).replies).toEqual([]);
    expect(bench.receive(0, beatAnswer(2)).replies).toMatchObject([
      { type: 'read', served: 'index' },
    ]);
  });

  test('[MP13] a late answer does not take back a newer one', () => {
    const bench = leaderBench(multiPaxos, { n: 5 });
    read(bench, 'index');
    bench.receive(0, beatAnswer(2));
    bench.receive(0, beatAnswer(1));
    expect(bench.receive(2, beatAnswer(2)).replies).toHaveLength(1);
  });

  test('[MP13] a new leader answers no read before the slots that it has recovered are decided', () => {
    const bench = candidate();
    bench.receive(0, promise(1, [vote(1, 0, X)]));
    expect(read(bench, 'index').sent).toEqual([]);
    bench.receive(0, accepted(1, 1));
    expect(bench.receive(0, beatAnswer(1)).replies).toMatchObject([{ result: { value: 'x' } }]);
  });

  test('[MP14] a lease begins with a confirmed round, and ends half an election timeout after that round began', () => {
    const bench = leaderBench();
    bench.receive(0, beatAnswer(1));
    const first = read(bench, 'lease');
    expect([first.replies, first.timers]).toEqual([[], { lease: [150, 150] }]);
    expect(read(bench, 'lease', 2).replies).toEqual([]);
    expect(bench.receive(0, beatAnswer(2)).replies).toHaveLength(2);
    expect(read(bench, 'lease', 3).replies).toMatchObject([{ served: 'lease' }]);
    read(bench, 'index', 4);
    bench.timeout(timers.lease);
    expect(read(bench, 'lease', 5).replies).toEqual([]);
  });

  test('[MP14] the lease of an earlier ballot is none', () => {
    const bench = leaderBench();
    read(bench, 'lease');
    bench.receive(0, refused(1, 3));
    bench.timeout(timers.election);
    bench.receive(0, consent(4));
    bench.receive(0, promise(4));
    const { replies, timers: set } = read(bench, 'lease', 2);
    expect([replies, set]).toEqual([[], {}]);
  });

  test('a follower asks its leader, and waits until it has executed as far', () => {
    const bench = followerBench();
    const [question] = read(bench, 'index').of('ReadIndex');
    const context = { incarnation: 1, number: 1 };
    expect(question).toMatchObject({ context, to: [2] });
    const answer = {
      type: 'ReadIndexResponse',
      success: true,
      context,
      served: 'index',
      index: 1,
    } as const;
    expect(bench.receive(2, answer).replies).toEqual([]);
    bench.receive(2, accept(2, 1, [X]));
    expect(bench.receive(2, commit(2, 1)).replies).toMatchObject([{ result: { value: 'x' } }]);
  });

  test('the leader gives a follower the number of executed commands', () => {
    const bench = leaderBench();
    bench.write();
    bench.receive(0, accepted(1, 1));
    bench.receive(2, { type: 'ReadIndex', context: { incarnation: 1, number: 1 }, read: 'index' });
    expect(bench.receive(0, beatAnswer(2)).sent).toMatchObject([
      { type: 'ReadIndexResponse', index: 1, to: [2] },
    ]);
  });
});

describe('timers', () => {
  const wake = (bench: PaxosTestBench, elapsedTicks: number) =>
    bench.on({ type: 'wake', elapsedTicks });

  test('a new replica waits for a leader, or polls', () => {
    expect(groupEffects(new PaxosTestBench(multiPaxos).startEffects).timers).toEqual({
      election: timeout,
    });
    expect(groupEffects(new PaxosTestBench(paxos).startEffects).timers).toEqual({ poll: timeout });
  });

  test('a timer that does not run does nothing', () => {
    expect(leaderBench().timeout(timers.election).effects).toEqual([]);
  });

  test('[K13] after a short sleep a leader sends a heartbeat, and has no lease', () => {
    const bench = leaderBench();
    bench.on({
      type: 'request',
      requests: [{ client: c(1), query: 1, key: 'k', read: 'lease', minIndex: 0 }],
    });
    const { names, timers: set } = wake(bench, 299);
    expect([names, set]).toEqual([
      ['Accept'],
      { heartbeat: [50, 50], [timers.checkQuorum]: timeout },
    ]);
    expect(bench.state.activeTimers.has(timers.lease)).toBe(false);
  });

  test('[K13] after an election timeout of sleep it steps down', () => {
    const { sent, notes } = wake(leaderBench(), 300);
    expect([sent, notes]).toEqual([[], [{ note: 'steppedDown', ballot: 1, reason: 'slept' }]]);
  });

  test('[K13] a follower and a proposer begin their waits again', () => {
    expect(wake(followerBench(), 9_000).timers).toEqual({
      election: timeout,
      [timers.leaderHeard]: [300, 300],
    });
    const bench = new PaxosTestBench(paxos);
    bench.write();
    const { sent, timers: set } = wake(bench, 9_000);
    expect([sent, set]).toEqual([[], { retry: timeout, poll: timeout }]);
  });
});

test('a person cannot hand over the leadership', () => {
  const operation = { type: 'transferLeadership', to: r(0) } as const;
  expect(leaderBench().on({ type: 'operate', operation }).notes).toEqual([
    { note: 'operationRefused', operation: 'transferLeadership' },
  ]);
});
