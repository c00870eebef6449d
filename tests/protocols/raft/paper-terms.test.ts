/** One test for each statement of §5.1 and §5.2 of the paper. Some are tested elsewhere. */
import { describe, expect, test } from 'vitest';
import type { RaftMessage } from '#protocols/raft/messages.ts';
import type { RaftEffect } from '#protocols/raft/state.ts';
import {
  appendAck,
  append,
  requestVote,
  RaftTestBench,
  noteEffectsOf,
  messagesSentTo,
  effectTypes,
  voteResponse,
} from '../fixtures/raft-test-bench.ts';
import { r } from '../fixtures/ids.ts';
import { nonEmpty } from '../../setup/present.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);
const rpcs = (effects: readonly RaftEffect[]): RaftMessage[] =>
  effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));

describe('§5.1 basics', () => {
  test('[§5.1] a follower sends nothing by itself: it only answers requests', () => {
    const bench = new RaftTestBench({ term: 1, terms: [1] });
    for (const message of [
      append(1, [1, 1], [1], 2),
      append(1, [9, 1]),
      requestVote(1),
      requestVote(0),
    ]) {
      const effects = bench.receive(ben, message);
      expect(effects.filter(({ type }) => type === 'send')).toMatchObject([{ to: [ben] }]);
    }
    for (const answer of [appendAck(1, 1), voteResponse(1)]) {
      expect(rpcs(bench.receive(eva, answer))).toEqual([]);
    }
    expect(rpcs(bench.timeout('heartbeat'))).toEqual([]);
    expect(rpcs(bench.timeout('commit news'))).toEqual([]);
  });

  test('[§5.1] terms have consecutive numbers: an election begins the next one', () => {
    const bench = new RaftTestBench({ term: 6 });
    bench.stand();
    expect(bench.state.currentTerm).toBe(7);
    bench.stand();
    expect(bench.state.currentTerm).toBe(8);
  });

  test('[§5.1] the winner leads for the rest of its term: commits, heartbeats and time do not end it', () => {
    const bench = new RaftTestBench({ term: 2 });
    bench.lead();
    for (let i = 0; i < 5; i++) {
      bench.loopback(bench.request());
      bench.receive(ben, appendAck(3, i + 2));
      bench.timeout('heartbeat');
      bench.timeout('check quorum');
    }
    expect(bench.state).toMatchObject({ role: { name: 'leader' }, currentTerm: 3 });
  });

  test('[§5.1] a replica may miss whole terms: it goes from 1 to 7 with the first message of 7', () => {
    const bench = new RaftTestBench({ term: 1, vote: ben });
    bench.receive(eva, append(7, [0, 0]));
    expect(bench.state).toMatchObject({ currentTerm: 7, votedFor: null, leaderId: eva });
  });

  test('[§5.1] every request and answer of elections and replication carries the current term', () => {
    const candidate = new RaftTestBench({ term: 4 });
    for (const message of nonEmpty(rpcs(candidate.stand())))
      expect(message).toHaveProperty('term', 5);
    const leader = new RaftTestBench({ term: 4 });
    leader.lead();
    for (const message of nonEmpty(rpcs(leader.timeout('heartbeat')))) {
      expect(message).toHaveProperty('term', 5);
    }
    const voter = new RaftTestBench({ term: 4 });
    for (const asked of [requestVote(5), requestVote(3), append(5, [0, 0]), append(2, [0, 0])]) {
      for (const message of nonEmpty(rpcs(voter.receive(ben, asked)))) {
        expect(message).toHaveProperty('term', 5);
      }
    }
  });

  test.each(['preCandidate', 'candidate'] as const)(
    '[§5.1] a %s whose term is out of date is a follower at once, whatever tells it',
    (role) => {
      for (const message of [
        append(9, [0, 0]),
        requestVote(9),
        voteResponse(9, { voteGranted: false }),
      ]) {
        const bench = new RaftTestBench({ term: 1 });
        if (role === 'candidate') bench.stand();
        else bench.timeout('election');
        expect(bench.state.role.name).toBe(role);
        bench.receive(ben, message);
        expect(bench.state).toMatchObject({ role: { name: 'follower' }, currentTerm: 9 });
      }
    },
  );

  test('[§5.1] the current term never decreases, whatever order messages come in', () => {
    const bench = new RaftTestBench({ term: 3 });
    const terms = [5, 2, 7, 4, 6].map((term) => {
      bench.receive(ben, append(term, [0, 0]));
      bench.receive(eva, requestVote(term - 1));
      return bench.state.currentTerm;
    });
    expect(terms).toEqual([5, 5, 7, 7, 7]);
  });
});

describe('§5.2 elections', () => {
  test('[§5.2] a replica begins as a follower, with nothing but its timer', () => {
    const bench = new RaftTestBench();
    expect(bench.state.role.name).toBe('follower');
    expect(effectTypes(bench.startEffects)).toEqual(['setTimer']);
  });

  test('[§5.2] heartbeats go to every follower, without entries, and again after each interval', () => {
    const bench = new RaftTestBench({ n: 5 });
    bench.loopback(bench.lead());
    for (const id of [1, 2, 3, 4]) bench.receive(r(id), appendAck(1, 1));
    const effects = bench.timeout('heartbeat');
    const told = [1, 2, 3, 4].map((id) => messagesSentTo(effects, r(id)));
    for (const messages of told) {
      expect(messages).toMatchObject([{ type: 'AppendEntries', term: 1, entries: [] }]);
    }
    const { heartbeatTicks: ticks } = bench.timing;
    expect(effects).toContainEqual({
      type: 'setTimer',
      timer: 'heartbeat',
      ticksMin: ticks,
      ticksMax: ticks,
    });
  });

  test('[§5.2] a follower that hears nothing raises its term, votes for itself and asks all others at once', () => {
    const bench = new RaftTestBench({ n: 5, term: 2, terms: [1, 2] });
    const effects = bench.stand();
    expect(bench.state).toMatchObject({ currentTerm: 3, votedFor: ana });
    const asked = effects.filter(
      (effect) => effect.type === 'send' && 'preVote' in effect.message && !effect.message.preVote,
    );
    expect(asked).toEqual([
      { type: 'send', to: [1, 2, 3, 4].map(r), message: requestVote(3, [2, 2]) },
    ]);
  });

  test('[§5.2] a candidate starts a new timer, and stands again in the next term when it ends', () => {
    const bench = new RaftTestBench({ term: 1 });
    const { electionTicksMin: ticksMin, electionTicksMax: ticksMax } = bench.timing;
    const timer = { type: 'setTimer', timer: 'election', ticksMin, ticksMax };
    expect(bench.stand()).toContainEqual(timer);
    const again = bench.stand();
    expect(again).toContainEqual(timer);
    expect(noteEffectsOf(again)).toContainEqual({ note: 'electionStarted', term: 3 });
  });

  test('[§5.2] a candidate rejects the leader of an older term, tells it so, and stays a candidate', () => {
    const bench = new RaftTestBench({ term: 4 });
    bench.stand();
    const effects = bench.receive(ben, append(4, [0, 0], [4]));
    expect(bench.state).toMatchObject({
      role: { name: 'candidate' },
      currentTerm: 5,
      leaderId: null,
    });
    expect(bench.terms).toEqual([]);
    expect(messagesSentTo(effects, ben)).toEqual([{ type: 'StaleTerm', term: 5 }]);
  });

  test('[§5.2] two candidates split the votes of four: neither wins, and the next term decides', () => {
    const first = new RaftTestBench({ n: 4 });
    const second = new RaftTestBench({ n: 4, self: ben });
    first.stand();
    second.stand();
    const no = { voteGranted: false };
    first.receive(eva, voteResponse(1));
    second.receive(r(3), voteResponse(1));
    for (const id of [ben, r(3)]) first.receive(id, voteResponse(1, no));
    for (const id of [ana, eva]) second.receive(id, voteResponse(1, no));
    expect([first, second].map(({ state }) => state.role.name)).toEqual(['follower', 'follower']);
    first.lead();
    expect(first.state).toMatchObject({ role: { name: 'leader' }, currentTerm: 2 });
    second.receive(ana, append(2, [0, 0]));
    expect(second.state).toMatchObject({ leaderId: ana, currentTerm: 2 });
  });

  test('[§5.2] an election won is made known to all at once', () => {
    const bench = new RaftTestBench({ n: 5 });
    const effects = bench.lead();
    for (const id of [1, 2, 3, 4]) {
      expect(messagesSentTo(effects, r(id))).toContainEqual(
        expect.objectContaining({ type: 'AppendEntries', term: 1 }) as unknown,
      );
    }
  });

  test('[§5.2] a former leader may be elected again once its followers have not heard it for a while', () => {
    const follower = new RaftTestBench({ term: 1 });
    follower.receive(ben, append(1, [0, 0]));
    const again = requestVote(2, [0, 0], { preVote: true });
    expect(messagesSentTo(follower.receive(ben, again), ben)).toMatchObject([
      { voteGranted: false },
    ]);
    follower.timeout('leader heard');
    expect(messagesSentTo(follower.receive(ben, again), ben)).toMatchObject([
      { voteGranted: true },
    ]);
  });
});
