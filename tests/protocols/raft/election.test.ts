/** Terms and votes, rule by rule (§5.1, §5.2, §5.4.1). */
import { describe, expect, test } from 'vitest';
import { isUpToDate } from '#protocols/raft/rules.ts';
import {
  append,
  requestVote,
  RaftTestBench,
  noteEffectsOf,
  messagesSentTo,
  staleTerm,
  effectTypes,
  voteResponse,
} from '../fixtures/raft-test-bench.ts';
import { r } from '../fixtures/ids.ts';
import { networkDelays, RaftTestCluster } from '../fixtures/raft-test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);

const no = { voteGranted: false };

/** Stands for election, gets no answer, and begins the next pre-vote. */
const askNewLeader = (bench: RaftTestBench) => [...bench.stand(), ...bench.timeout('election')];

describe('terms', () => {
  test.each([
    // A leader ignores any other vote request (R24).
    ['RequestVote', requestVote(5, [9, 4], { transfer: true })],
    ['RequestVoteResponse', voteResponse(5, no)],
    ['AppendEntries', append(5, [0, 0])],
    ['StaleTerm', staleTerm(5)],
    [
      'AppendEntriesResponse',
      { type: 'AppendEntriesResponse', success: true, term: 5, matchIndex: 0, round: 0 } as const,
    ],
  ])('[R1] a newer term in %s makes a leader a follower and frees its vote', (_name, message) => {
    const bench = new RaftTestBench({ term: 1 });
    bench.lead();
    expect(bench.state.role.name).toBe('leader');
    const effects = bench.receive(ben, message);
    expect(bench.state.role.name).toBe('follower');
    expect(bench.state.currentTerm).toBe(5);
    expect(bench.state.votedFor).toBe(message.type === 'RequestVote' ? ben : null);
    expect(effects[0]).toMatchObject({ type: 'persist' });
    expect(effectTypes(effects)).toContain('setTimer');
  });

  test('[R2, RS1] a stale AppendEntries is refused with the current term and changes nothing', () => {
    const bench = new RaftTestBench({ term: 3, terms: [1, 2] });
    const effects = bench.receive(ben, append(2, [2, 2], [2], 2));
    expect(messagesSentTo(effects, ben)).toEqual([staleTerm(3)]);
    expect(effectTypes(effects).sort()).toEqual(['note', 'send']);
    expect(bench.terms).toEqual([1, 2]);
    expect(bench.state).toMatchObject({ currentTerm: 3, leaderId: null, commitIndex: 0 });
  });

  test('[R2] a stale RequestVote is refused with the current term', () => {
    const effects = new RaftTestBench({ term: 3 }).receive(ben, requestVote(2, [9, 2]));
    expect(messagesSentTo(effects, ben)).toEqual([staleTerm(3)]);
    expect(noteEffectsOf(effects)).toMatchObject([{ note: 'voteRefused', reason: 'stale-term' }]);
  });

  test.each([
    ['a vote', requestVote(2), (bench: RaftTestBench) => bench.stand(), 'candidate'],
    ['a pre-vote', requestVote(3, [0, 0], { preVote: true }), askNewLeader, 'preCandidate'],
  ])(
    '[R2, R9] the late refusal of %s does not count in a later election',
    (_, old, begin, role) => {
      const candidate = new RaftTestBench({ term: 2 });
      begin(candidate);
      for (const self of [ben, eva]) {
        const voter = new RaftTestBench({ self, term: 3, terms: [1] });
        const refusals = messagesSentTo(voter.receive(ana, old), ana);
        expect(refusals).toHaveLength(1);
        for (const refusal of refusals) candidate.receive(self, refusal);
      }
      expect(candidate.state).toMatchObject({ currentTerm: 3, role: { name: role } });
    },
  );

  test('[R3, RS4] a candidate that hears the leader of its term follows it and keeps its vote', () => {
    const bench = new RaftTestBench({ term: 1 });
    bench.stand();
    const effects = bench.receive(ben, append(2, [0, 0]));
    expect(bench.state).toMatchObject({ role: { name: 'follower' }, votedFor: ana, leaderId: ben });
    expect(noteEffectsOf(effects)).toMatchObject([
      { note: 'steppedDown', from: 'candidate', reason: 'leader-heard' },
      { note: 'leaderLearned', leader: ben },
    ]);
    expect(messagesSentTo(bench.receive(eva, requestVote(2, [9, 2])), eva)).toEqual([
      voteResponse(2, no),
    ]);
  });
});

describe('voting', () => {
  test('[R4, RS3] the first candidate gets the vote, also if it asks again; the second is refused', () => {
    const bench = new RaftTestBench({ term: 1 });
    expect(messagesSentTo(bench.receive(ben, requestVote(2)), ben)).toEqual([voteResponse(2)]);
    const effects = bench.receive(eva, requestVote(2));
    expect(messagesSentTo(effects, eva)).toEqual([voteResponse(2, no)]);
    expect(noteEffectsOf(effects)).toMatchObject([
      { note: 'voteRefused', to: eva, reason: 'already-voted', votedFor: ben },
    ]);
    expect(messagesSentTo(bench.receive(ben, requestVote(2)), ben)).toEqual([voteResponse(2)]);
  });

  test('[R4] nobody gets a vote in a term whose leader is known', () => {
    const bench = new RaftTestBench({ term: 1 });
    bench.receive(ben, append(2, [0, 0]));
    expect(messagesSentTo(bench.receive(eva, requestVote(2, [9, 2])), eva)).toEqual([
      voteResponse(2, no),
    ]);
  });

  test.each([
    [[1], 1, 1, true],
    [[1], 2, 1, true],
    [[1, 1], 1, 1, false],
    [[1], 1, 2, true],
    [[1, 1], 1, 2, true],
    [[2], 1, 1, false],
    [[2], 2, 1, false],
    [[1, 1], 0, 0, false],
  ])('[R4, RS10] a voter with log %j asked by (%i, %i): %s', (terms, index, term, granted) => {
    const bench = new RaftTestBench({ term: 2, terms });
    expect(messagesSentTo(bench.receive(ben, requestVote(3, [index, term])), ben)).toEqual([
      voteResponse(3, { voteGranted: granted }),
    ]);
    expect(isUpToDate({ index, term }, { index: terms.length, term: terms.at(-1) ?? 0 })).toBe(
      granted,
    );
  });

  test('[R5] term and vote are written before the answer leaves', () => {
    const effects = new RaftTestBench({ term: 1 }).receive(ben, requestVote(2));
    const last = effects.findLast(({ type }) => type === 'persist');
    expect(last).toEqual({
      type: 'persist',
      writes: [
        { type: 'put', key: 'term', value: 2 },
        { type: 'put', key: 'vote', value: ben },
      ],
    });
    const lastPersist = effectTypes(effects).lastIndexOf('persist');
    expect(lastPersist).toBeLessThan(effectTypes(effects).indexOf('send'));
  });

  test('[R5] a candidate writes its vote for itself before it asks anyone', () => {
    const effects = new RaftTestBench({ term: 1 }).timeout('election');
    expect(effectTypes(effects).indexOf('persist')).toBeLessThan(
      effectTypes(effects).indexOf('send'),
    );
  });

  test('[R6] only an append of the leader, a granted vote and an election re-arm the timer', () => {
    const bench = new RaftTestBench({ term: 1, terms: [1] });
    expect(effectTypes(bench.receive(ben, requestVote(2, [0, 0])))).not.toContain('setTimer');
    expect(effectTypes(bench.receive(ben, append(1, [0, 0])))).not.toContain('setTimer');
    expect(effectTypes(bench.receive(ben, requestVote(2, [1, 1])))).toContain('setTimer');
    expect(effectTypes(bench.stand())).toContain('setTimer');
    expect(effectTypes(bench.receive(ben, append(3, [1, 1])))).toContain('setTimer');
    // An append that does not match is still from the leader.
    expect(effectTypes(bench.receive(ben, append(3, [9, 3])))).toContain('setTimer');
    expect(effectTypes(bench.receive(eva, append(3, [1, 1])))).not.toContain('setTimer');
  });

  test('[R7] the timer is drawn from [T, 2T]', () => {
    const { startEffects } = new RaftTestBench();
    const { electionTicksMin: ticksMin, electionTicksMax: ticksMax } = new RaftTestBench().timing;
    expect(startEffects).toContainEqual({
      type: 'setTimer',
      timer: 'election',
      ticksMin,
      ticksMax,
    });
    expect(ticksMax).toBe(2 * ticksMin);
  });
});

describe('winning', () => {
  test.each([
    [1, [], 'leader'],
    [3, [true], 'leader'],
    [3, [false], 'candidate'],
    [3, [false, false], 'follower'],
    [3, [], 'candidate'],
    [5, [true, true], 'leader'],
    [5, [true, false, false], 'candidate'],
    [5, [false, false, false], 'follower'],
    [4, [true, false], 'candidate'],
    [4, [false, false], 'follower'],
  ])('[R8, RS2] of %i voters %j answer: %s', (n, answers, role) => {
    const bench = new RaftTestBench({ n });
    bench.stand();
    answers.forEach((granted, i) =>
      bench.receive(r(i + 1), voteResponse(1, { voteGranted: granted })),
    );
    expect(bench.state.role.name).toBe(role);
  });

  test('[R8, K10] a repeated vote counts once, a stranger’s not at all', () => {
    const bench = new RaftTestBench({ n: 5 });
    bench.stand();
    for (const from of [ben, ben, ben, r(99)]) bench.receive(from, voteResponse(1));
    expect(bench.state.role.name).toBe('candidate');
  });

  test('[R9] a vote of another term does not count', () => {
    const bench = new RaftTestBench();
    bench.stand();
    bench.stand();
    bench.receive(ben, voteResponse(1));
    expect(bench.state).toMatchObject({ currentTerm: 2, role: { name: 'candidate' } });
    bench.receive(ben, voteResponse(2));
    expect(bench.state.role.name).toBe('leader');
  });

  test('a leader has a heartbeat timer and no election timer; a follower the other way round', () => {
    const bench = new RaftTestBench();
    const timers = (effects: ReturnType<RaftTestBench['step']>) =>
      effects.flatMap((effect) => {
        if (effect.type !== 'setTimer' && effect.type !== 'cancelTimer') return [];
        return [`${effect.type} ${effect.timer}`];
      });
    bench.stand();
    expect(timers(bench.receive(ben, voteResponse(1)))).toEqual([
      'cancelTimer election',
      'setTimer heartbeat',
      'setTimer check quorum',
    ]);
    expect(timers(bench.timeout('heartbeat'))).toEqual(['setTimer heartbeat']);
    const deposed = bench.receive(ben, voteResponse(2, no));
    expect(timers(deposed)).toEqual([
      'cancelTimer heartbeat',
      'cancelTimer check quorum',
      'cancelTimer transfer',
      'cancelTimer lease',
      'setTimer election',
    ]);
    expect(bench.timeout('heartbeat')).toEqual([]);
  });

  test('[RS2] a candidate without an answer stands again in the next term', () => {
    const bench = new RaftTestBench();
    bench.stand();
    const effects = bench.stand();
    expect(bench.state.currentTerm).toBe(2);
    expect(messagesSentTo(effects, ben)).toEqual([
      requestVote(2, [0, 0], { preVote: true }),
      requestVote(2),
    ]);
  });

  test('[RS6] drawn timeouts seldom collide', () => {
    const seeds = bySuiteSize({ quick: 20, full: 100 });
    let votesSplit = 0;
    for (let seed = 0; seed < seeds; seed++) {
      const cluster = new RaftTestCluster({ nodes: 5, seed, ...networkDelays(5, 5) });
      cluster.run(600 + 100);
      if (!cluster.states().some(({ role }) => role.name === 'leader')) votesSplit++;
    }
    expect(votesSplit / seeds).toBeLessThan(0.3);
  });

  test('[RS13] of duelling candidates the one with the short log never wins', () => {
    const seeds = bySuiteSize({ quick: 5, full: 40 });
    for (let seed = 0; seed < seeds; seed++) {
      const cluster = new RaftTestCluster({ seed });
      // Eva hears nothing while the others commit, and keeps standing for election.
      cluster.part([ana, ben], [eva]);
      cluster.run(2_000);
      cluster.writeAs(0, 3);
      cluster.run(2_000);
      const committed = cluster.invariants.committedEntries.length;
      expect(committed).toBeGreaterThan(3);
      cluster.mend();
      cluster.notes.length = 0;
      cluster.crash(cluster.leader().self);
      cluster.run(5_000);
      const elected = cluster.notes.filter(({ note }) => note.note === 'becameLeader');
      expect(elected.map(({ self }) => self)).not.toContain(eva);
      expect(elected.length).toBeGreaterThan(0);
      expect(cluster.invariants.committedEntries.length).toBeGreaterThan(committed);
    }
  });
});
