/** Checks of a message's sender, age and content that no scenario shows, and what a replica reports about them. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import { type InstallSnapshot, messageSchema, type RaftMessage } from '#protocols/raft/messages.ts';
import * as rules from '#protocols/raft/rules.ts';
import { configurationOf, type RaftEffect } from '#protocols/raft/state.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import {
  appendAck,
  append,
  requestVote,
  RaftTestBench,
  noteEffectsOf,
  progressOf,
  appendRefusal,
  messagesSentTo,
  effectTypes,
  voteResponse,
} from '../fixtures/raft-test-bench.ts';
import { r, roster } from '../fixtures/ids.ts';
import { sendQueries as askToRead, leaderBench, readQuery } from '../fixtures/raft-reads.ts';
import { testService } from '../fixtures/service.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);
const leo = r(3);
const configuration = { voters: roster(3), votersOld: [], learners: [] };
const no = { voteGranted: false };

const piece = (other: Partial<InstallSnapshot> = {}): InstallSnapshot => ({
  type: 'InstallSnapshot',
  term: 2,
  lastIncludedIndex: 9,
  lastIncludedTerm: 1,
  configuration,
  offset: 0,
  data: 'abc',
  done: false,
  ...other,
});
const whole = piece({ data: JSON.stringify(testService().checkpoint()), done: true });

const holds = (term: number, lastIncludedIndex: number, offset: number | 'all'): RaftMessage => ({
  type: 'InstallSnapshotResponse',
  term,
  lastIncludedIndex,
  offset: offset === 'all' ? 0 : offset,
  installed: offset === 'all',
});

const timersIn = (effects: readonly RaftEffect[], type: 'setTimer' | 'cancelTimer'): string[] =>
  effects.flatMap((effect) => (effect.type === type ? [effect.timer] : [])).sort();

describe('any replica', () => {
  test('starts once, and reports what it found only if its disk was not empty', () => {
    expect(noteEffectsOf(new RaftTestBench().startEffects)).toEqual([]);
    const bench = new RaftTestBench({ term: 2, terms: [1] });
    expect(noteEffectsOf(bench.startEffects)).toEqual([
      { note: 'recovered', term: 2, lastIndex: 1 },
    ]);
    expect(() => bench.step({ type: 'start', durable: new Map(), incarnation: 2 })).toThrow('once');
  });

  test('reports the snapshot on its disk', () => {
    const disk = new Map<string, Json>();
    for (const effect of new RaftTestBench().receive(ben, whole)) {
      if (effect.type === 'persist') applyWrites(disk, effect.writes);
    }
    const restored = { note: 'snapshotRestored', lastIncludedIndex: 9, from: null };
    expect(noteEffectsOf(new RaftTestBench({ disk: [...disk] }).startEffects)).toContainEqual(
      restored,
    );
  });

  test.each([voteResponse(5, no), voteResponse(5), voteResponse(5, { ...no, preVote: true })])(
    '[R1, R5] writes a newer term even if it had not voted: %j',
    (answer) => {
      const writes = rules.hardStateWrites(5, null);
      expect(new RaftTestBench({ term: 1 }).receive(ben, answer)).toEqual([
        { type: 'persist', writes },
      ]);
    },
  );

  test('[K9] takes no request from itself, and nothing unverified', () => {
    const bench = new RaftTestBench();
    expect(bench.receive(ana, append(5, [0, 0]))).toEqual([]);
    expect(bench.step({ type: 'unverified', from: ben, message: requestVote(5) })).toEqual([]);
    expect(bench.state.currentTerm).toBe(0);
  });

  test.each(['heartbeat', 'commit news', 'check quorum', 'transfer', 'lease'] as const)(
    'that does not lead ignores the timer %s',
    (timer) => expect(new RaftTestBench().timeout(timer)).toEqual([]),
  );

  test.each<RaftMessage>([appendAck(1, 1), holds(1, 1, 'all')])(
    'that does not lead ignores an $type',
    (answer) => expect(new RaftTestBench({ term: 1, terms: [1] }).receive(ben, answer)).toEqual([]),
  );

  test.each<RaftMessage>([holds(5, 1, 0), { type: 'TimeoutNow', term: 5 }, piece({ term: 5 })])(
    '[R1] adopts the newer term of an $type',
    (message) => {
      const bench = leaderBench();
      bench.receive(ben, message);
      expect(bench.state).toMatchObject({ currentTerm: 5, role: { name: 'follower' } });
    },
  );

  test('that stops cancels its timers, forgets its leader, and sleeps without effect', () => {
    const bench = new RaftTestBench();
    bench.receive(ben, append(1, [0, 0], [1], 1));
    const effects = bench.receive(eva, append(2, [1, 2]));
    expect(timersIn(effects, 'cancelTimer')).toEqual(['election']);
    expect(bench.state).toMatchObject({ leaderId: null, role: { name: 'stopped' } });
    expect(bench.step({ type: 'wake', elapsedTicks: 1 })).toEqual([]);
    expect(bench.timeout('election')).toEqual([]);
    const context = { incarnation: 1, number: 1 };
    const answer = messagesSentTo(
      bench.receive(ben, { type: 'ReadIndex', context, read: 'index' }),
      ben,
    );
    expect(answer).toMatchObject([{ success: false }]);
  });

  test.each<[string, object]>([
    ['a piece that is too long', piece({ data: 'x'.repeat(limits.chunkCharactersMax + 1) })],
    ['a piece that is no Unicode', piece({ data: '\ud800' })],
    ['an acknowledgement with a hint', { ...appendRefusal(1, 1, [0, 0]), success: true }],
    ['a refusal with a match index', { ...appendAck(1, 1), success: false }],
  ])('[K7] never sees %s', (_what, message) => expect(v.is(messageSchema, message)).toBe(false));

  test.each<RaftMessage>([
    requestVote(1),
    voteResponse(1),
    append(1, [0, 0], [1]),
    appendAck(1, 1),
    appendRefusal(1, 1, [0, 0]),
    piece(),
    holds(1, 1, 0),
    { type: 'TimeoutNow', term: 1 },
    { type: 'StaleTerm', term: 1 },
  ])('[K7] sees an honest $type', (message) => expect(v.is(messageSchema, message)).toBe(true));
});

describe('an election', () => {
  test.each([
    ['already-voted', { term: 1, vote: eva }, null],
    ['leader-known', { term: 1 }, append(1, [0, 0])],
    ['log-behind', { term: 1, terms: [1] }, null],
  ] as const)('[R4] a refusal gives its reason: %s', (reason, setup, before) => {
    const bench = new RaftTestBench(setup);
    if (before) bench.receive(eva, before);
    expect(noteEffectsOf(bench.receive(ben, requestVote(1)))).toMatchObject([
      { note: 'voteRefused', reason },
    ]);
    expect(rules.reasonToRefuseVote(ben, requestVote(1), bench.state)).toBe(reason);
  });

  test('a vote is reported, and a repeated one is not written again', () => {
    const bench = new RaftTestBench({ term: 1 });
    const granted = { note: 'voteGranted', to: ben, term: 1, preVote: false };
    expect(noteEffectsOf(bench.receive(ben, requestVote(1)))).toEqual([granted]);
    expect(effectTypes(bench.receive(ben, requestVote(1)))).not.toContain('persist');
  });

  test('[R8] the winner reports its voters, and changes its timers', () => {
    const bench = new RaftTestBench();
    expect(noteEffectsOf(bench.stand())).toEqual([
      { note: 'preVoteStarted', term: 1 },
      { note: 'electionStarted', term: 1 },
    ]);
    expect(noteEffectsOf(bench.receive(leo, voteResponse(1)))).toEqual([
      { note: 'strangerIgnored', from: leo },
    ]);
    const won = bench.receive(eva, voteResponse(1));
    expect(noteEffectsOf(won)).toEqual([{ note: 'becameLeader', term: 1, votes: [ana, eva] }]);
    expect(timersIn(won, 'setTimer')).toEqual(['check quorum', 'heartbeat']);
    expect(bench.timeout('election')).toEqual([]);
  });

  test.each([
    ['electionLost', (bench: RaftTestBench) => bench.stand(), voteResponse(1, no)],
    [
      'preVoteLost',
      (bench: RaftTestBench) => bench.timeout('election'),
      voteResponse(0, { ...no, preVote: true }),
    ],
  ])('[R8] the loser reports who refused: %s', (note, begin, refusal) => {
    const bench = new RaftTestBench();
    begin(bench);
    const effects = [ben, eva].flatMap((voter) => bench.receive(voter, refusal));
    expect(noteEffectsOf(effects)).toEqual([{ note, term: 1, refusedBy: [ben, eva] }]);
  });

  test('a single voter asks nobody', () => {
    const effects = new RaftTestBench({ n: 1 }).timeout('election');
    expect(effects.filter((one) => one.type === 'send').map(({ to }) => to)).toEqual([[ana]]);
  });

  test('a follower reports its leader once; a learner that hears nothing forgets it, and waits on', () => {
    const bench = new RaftTestBench({ self: leo });
    const heard = [1, 2].flatMap(() => bench.receive(ben, append(1, [0, 0])));
    expect(noteEffectsOf(heard)).toEqual([{ note: 'leaderLearned', leader: ben, term: 1 }]);
    expect(timersIn(bench.timeout('election'), 'setTimer')).toEqual(['election']);
    expect(bench.state.leaderId).toBeNull();
  });

  test('a leader that steps down cancels the timers of a leader', () => {
    const cancelled = timersIn(leaderBench().receive(ben, voteResponse(5, no)), 'cancelTimer');
    expect(cancelled).toEqual(['check quorum', 'heartbeat', 'lease', 'transfer']);
  });

  test('[R24, K13] a follower that slept only a little stays with its leader', () => {
    const bench = new RaftTestBench();
    bench.receive(ben, append(1, [0, 0]));
    const woken = bench.step({ type: 'wake', elapsedTicks: bench.timing.electionTicksMin - 1 });
    expect(timersIn(woken, 'setTimer')).toEqual(['election', 'leader heard']);
    bench.step({ type: 'wake', elapsedTicks: bench.timing.electionTicksMin });
    expect(bench.state.hasHeardLeader).toBe(false);
  });
});

describe('a leader', () => {
  test.each<[string, ReplicaId, RaftMessage, boolean]>([
    ['an acknowledgement', ben, appendAck(1, 2), true],
    ['an answer to a piece', ben, holds(1, 2, 0), true],
    ['an answer to a piece of an older term', ben, holds(0, 2, 'all'), false],
    ['an answer to a snapshot beyond its log', ben, holds(1, 3, 'all'), false],
    ['an acknowledgement beyond its log', ben, appendAck(1, 3), false],
    ['an acknowledgement of an older term', ben, appendAck(0, 2), false],
    ['a stranger’s acknowledgement', leo, appendAck(1, 2), false],
    ['a stranger’s answer to a piece', leo, holds(1, 2, 0), false],
  ])('[R25] stays the leader, or not, after %s', (_what, from, answer, stays) => {
    const bench = leaderBench();
    bench.timeout('check quorum');
    bench.receive(from, answer);
    bench.timeout('check quorum');
    expect(bench.state.role.name === 'leader').toBe(stays);
  });

  test.each([
    [appendAck(1, 3), [{ note: 'acknowledgementIgnored', from: ben, matchIndex: 3 }], 1],
    [appendAck(0, 3), [], 0],
    [holds(1, 2, 0), [], 1],
  ])('reports only false acknowledgements, and hears only its own term', (answer, notes, round) => {
    const bench = leaderBench();
    bench.timeout('heartbeat');
    expect(noteEffectsOf(bench.receive(ben, answer))).toEqual(notes);
    expect(progressOf(bench, ben).lastActiveRound).toBe(round);
  });

  test('[R20] tells no commit to a follower that it still probes, or whose window is full', () => {
    const bench = new RaftTestBench({ n: 5 });
    bench.lead();
    for (const id of [ben, eva, leo]) bench.receive(id, appendAck(1, 1));
    for (let last = 2; last <= limits.appendsInFlightMax + 2; last++) {
      bench.loopback(bench.request());
      for (const id of [ben, eva]) bench.receive(id, appendAck(1, last));
    }
    const news = bench.timeout('commit news');
    expect([ben, leo, r(4)].map((id) => messagesSentTo(news, id).length)).toEqual([1, 0, 0]);
  });

  test('[R20] sets the timer for the news only if a follower lacks it', () => {
    const bench = leaderBench();
    expect(timersIn(bench.receive(ben, appendAck(1, 2)), 'setTimer')).toEqual(['commit news']);
    bench.timeout('commit news');
    expect(bench.receive(ben, appendAck(1, 2))).toEqual([]);
    bench.request();
    expect(bench.timeout('commit news')).toEqual([]);
  });

  test('[R20] tells all followers of a commit, but an answer that commits nothing concerns only its sender', () => {
    const bench = leaderBench();
    bench.timeout('commit news');
    bench.loopback(bench.request());
    bench.receive(ben, appendAck(1, 3));
    progressOf(bench, ben).sentCommitIndex = 3;
    expect(bench.receive(ben, appendAck(1, 3))).toEqual([]);
    bench.loopback(bench.request());
    progressOf(bench, ben).sentCommitIndex = 4;
    expect(timersIn(bench.receive(ben, appendAck(1, 4)), 'setTimer')).toEqual(['commit news']);
  });

  test('[R17] never lowers its commit index', () => {
    const { state } = leaderBench();
    expect([1, 2].map((index) => rules.mayCommit(index, state))).toEqual([false, false]);
  });

  test('[R21] probes on after an acknowledgement that is older than its probe', () => {
    const bench = new RaftTestBench({ term: 1, terms: [1, 1, 1] });
    bench.lead();
    expect(bench.receive(ben, appendAck(2, 1))).toEqual([]);
    expect(progressOf(bench, ben)).toMatchObject({ mode: 'probe', appendsInFlight: [4] });
  });

  test('[R21] an acknowledgement settles only the appends up to its index', () => {
    const bench = leaderBench();
    for (let i = 0; i < 3; i++) bench.request();
    bench.receive(ben, appendAck(1, 4));
    expect(progressOf(bench, ben).appendsInFlight).toEqual([5]);
    bench.receive(ben, appendAck(1, 5));
    expect(progressOf(bench, ben).appendsInFlight).toEqual([]);
  });

  test('[R39] begins a lease with the round that a lease read waits for, and not with a heartbeat', () => {
    const bench = leaderBench();
    askToRead(bench, readQuery(1, 'index'));
    askToRead(bench, readQuery(2, 'lease'));
    expect(timersIn(bench.receive(ben, appendAck(1, 2, 1)), 'setTimer')).toContain('lease');
    expect(bench.state.role).toMatchObject({ leaseRound: 2 });
    bench.timeout('heartbeat');
    expect(bench.state.role).toMatchObject({ leaseRound: 2 });
  });

  test('[R31] in a joint configuration commits only what the old voters hold too', () => {
    const joint = { voters: [ana, leo], votersOld: roster(3), learners: [] };
    expect(rules.quorumIndex((id) => (id === ana || id === leo ? 5 : 2), joint)).toBe(2);
  });

  test.each([
    ['answers', 0, 1],
    ['has been silent for the longest timeout', 12, 1],
    ['has been silent for longer', 13, 6],
  ])('keeps entries, or not, for a follower that %s', (_how, heartbeats, baseIndex) => {
    const bench = new RaftTestBench({
      rules: withSnapshotInterval(rules, { every: 6, kept: 0 }),
      term: 1,
      terms: [1],
    });
    bench.lead();
    for (let i = 0; i < 20; i++) bench.timeout('heartbeat');
    bench.receive(ben, holds(2, 1, 0));
    for (let i = 0; i < heartbeats; i++) bench.timeout('heartbeat');
    bench.loopback(bench.request(4));
    bench.receive(eva, appendAck(2, 6));
    expect(bench.state).toMatchObject({ snapshot: { lastIncludedIndex: 6 }, log: { baseIndex } });
  });
});

describe('a change of members', () => {
  const change = (bench: RaftTestBench, voters: readonly ReplicaId[], learners: ReplicaId[] = []) =>
    noteEffectsOf(bench.operate({ type: 'changeMembership', voters, learners }));

  test('[R29] is refused while a newcomer catches up', () => {
    const bench = leaderBench();
    change(bench, roster(4));
    for (const id of [ana, ben]) bench.receive(id, appendAck(1, 3));
    expect(change(bench, roster(2))).toMatchObject([{ reason: 'change-under-way' }]);
  });

  test('[R30] that a new leader finds committed is finished only after an entry of its own', () => {
    const joint = { voters: [ana, ben, leo], votersOld: roster(3), learners: [] };
    const entries = [{ kind: 'config', term: 1, configuration: joint }] as const;
    const bench = new RaftTestBench();
    bench.receive(ben, { ...append(1, [0, 0], [], 1), entries });
    bench.lead();
    expect(configurationOf(bench.state)).toEqual(joint);
    bench.receive(ben, appendAck(2, 2));
    expect(configurationOf(bench.state).votersOld).toEqual([]);
  });

  test('may name as many replicas as a cluster can have', () => {
    const learners = roster(limits.votersMax).slice(3);
    expect(change(leaderBench(), roster(3), learners)).toMatchObject([{ learners }]);
  });

  test('[R32] is given up only after four longest timeouts without an answer', () => {
    const bench = leaderBench();
    const { electionTicksMax, heartbeatTicks } = bench.timing;
    bench.timeout('heartbeat');
    expect(change(bench, roster(4))).toContainEqual({ note: 'learnersAdded', learners: [leo] });
    const beats = Array.from({ length: (4 * electionTicksMax) / heartbeatTicks });
    expect(noteEffectsOf(beats.flatMap(() => bench.timeout('heartbeat')))).toEqual([]);
    const abandoned = { note: 'changeAbandoned', newcomer: leo, reason: 'no-answer' };
    expect(noteEffectsOf(bench.timeout('heartbeat'))).toEqual([abandoned]);
  });

  test('that replaces a voter by a learner which is level needs no entry for learning', () => {
    const bench = leaderBench();
    change(bench, roster(3), [leo]);
    for (const id of [ana, ben, leo]) bench.receive(id, appendAck(1, 3));
    change(bench, [ana, ben, leo]);
    const joint = { voters: [ana, ben, leo], votersOld: roster(3), learners: [] };
    expect(configurationOf(bench.state)).toEqual(joint);
    const notes = [4, 5].flatMap((last) =>
      noteEffectsOf([ana, ben].flatMap((id) => bench.receive(id, appendAck(1, last)))),
    );
    expect(notes.filter(({ note }) => note === 'membershipChanged')).toEqual([
      { note: 'membershipChanged', index: 5, promoted: [leo], removed: [eva], learners: [] },
    ]);
  });
});

describe('a follower that is sent a snapshot', () => {
  test.each<[string, ReplicaId, InstallSnapshot, number]>([
    ['stale-term', eva, piece({ term: 1 }), 1],
    ['second-leader', eva, piece(), 0],
    ['impossible', ben, piece({ lastIncludedIndex: 0 }), 0],
  ])('refuses it, and says why: %s', (reason, from, message, answers) => {
    const bench = new RaftTestBench();
    bench.receive(ben, append(2, [0, 0]));
    const effects = bench.receive(from, message);
    expect(noteEffectsOf(effects)).toEqual([{ note: 'snapshotRefused', from, term: 2, reason }]);
    expect(messagesSentTo(effects, from)).toHaveLength(answers);
    expect(bench.state).toMatchObject({ incomingSnapshot: null, leaderId: ben });
  });

  test.each<[string, Partial<InstallSnapshot>, number]>([
    ['the same snapshot', {}, 6],
    ['a later term', { term: 3 }, 0],
    ['another index', { lastIncludedIndex: 10 }, 0],
    ['another last term', { lastIncludedTerm: 2 }, 0],
    ['no length', { data: '' }, 3],
  ])('joins only pieces that belong together: one of %s', (_what, other, offset) => {
    const bench = new RaftTestBench();
    bench.receive(ben, piece());
    const answers = messagesSentTo(bench.receive(ben, piece({ offset: 3, ...other })), ben);
    expect(answers).toMatchObject([{ offset, installed: false }]);
  });

  test('takes an older snapshot of a new leader instead of the one that it has begun', () => {
    const bench = new RaftTestBench();
    bench.receive(ben, piece());
    bench.receive(eva, piece({ term: 3, lastIncludedIndex: 5 }));
    expect(bench.state.incomingSnapshot).toMatchObject({ from: eva, position: { index: 5 } });
  });

  test.each([
    [1, true],
    [2, false],
  ])('keeps its pieces only while they lead beyond its commit index %i', (commit, isKept) => {
    const bench = new RaftTestBench();
    bench.receive(ben, piece({ lastIncludedIndex: 2 }));
    bench.receive(ben, append(2, [0, 0], [1, 1], commit));
    bench.receive(ben, piece({ lastIncludedIndex: 1 }));
    expect(bench.state.incomingSnapshot !== null).toBe(isKept);
  });

  test('[K2] writes it before it answers, and reports where it came from', () => {
    const effects = new RaftTestBench({ term: 2 }).receive(ben, whole);
    expect(effectTypes(effects).filter((type) => type === 'persist' || type === 'send')).toEqual([
      'persist',
      'send',
    ]);
    const restored = { note: 'snapshotRestored', lastIncludedIndex: 9, from: ben };
    expect(noteEffectsOf(effects)).toContainEqual(restored);
  });
});
