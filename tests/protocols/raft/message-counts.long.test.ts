/** Messages per decision between distinct replicas, exactly. */
import { describe, expect, test } from 'vitest';
import type { ReadMode } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { expectedMessageCounts } from '#protocols/raft/summary.ts';
import { countByKind, sumCounts, type MessageCounts } from '../fixtures/message-counts.ts';
import type { RaftMessage } from '#protocols/raft/messages.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { c, r, request } from '../fixtures/ids.ts';
import {
  networkDelays,
  RaftTestCluster,
  noTimeouts,
  diskDelays,
  type RaftEvent,
} from '../fixtures/raft-test-cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { nonEmpty } from '../../setup/present.ts';

const sizes = [3, 4, 5, 7];
const leader = r(0);

class Counted {
  readonly sent: { readonly to: ReplicaId; readonly message: RaftMessage }[] = [];
  readonly world: RaftTestCluster;
  replies = 0;
  #seq = 0;

  constructor(nodes: number, timing = noTimeouts) {
    const trace = this.#count.bind(this);
    const quick = { ...networkDelays(2, 0), ...diskDelays(0, 0) };
    this.world = new RaftTestCluster({ nodes, seed: nodes, ...quick, timing, trace });
    this.world.run(1);
  }

  elect(): this {
    this.world.endTimer(leader, 'election');
    this.world.run(100);
    return this;
  }

  request(): void {
    this.world.deliver(leader, [request(++this.#seq)]);
  }

  read(read: ReadMode, count: number, at = leader): void {
    const query = { client: c(0), key: 'x', read, minIndex: 0 };
    const requests = Array.from({ length: count }, () => ({ ...query, query: ++this.#seq }));
    this.world.deliver(at, requests);
  }

  #count({ replica, effects }: RaftEvent): void {
    for (const effect of effects) {
      if (effect.type === 'reply') this.replies++;
      if (effect.type !== 'send') continue;
      const { to, message } = effect;
      for (const other of to) if (other !== replica) this.sent.push({ to: other, message });
    }
  }

  count(type?: RaftMessage['type']): number {
    if (type === undefined) return this.sent.length;
    return this.sent.filter(({ message }) => message.type === type).length;
  }
}

describe.each(sizes)('%i replicas', (n) => {
  test('an election costs 2(n-1), its pre-vote as much, and its no-op as much as a command', () => {
    const counted = new Counted(n).elect();
    const asked = counted.sent.filter(({ message }) => 'preVote' in message && message.preVote);
    expect(asked).toHaveLength(2 * (n - 1));
    expect(counted.count('RequestVote') + counted.count('RequestVoteResponse')).toBe(4 * (n - 1));
    expect(counted.count()).toBe(4 * (n - 1) + 4 * (n - 1));
  });

  test('[R20] an isolated command costs 4(n-1)', () => {
    const counted = new Counted(n).elect();
    counted.sent.length = 0;
    const commands = bySuiteSize({ quick: 20, full: 200 });
    for (let i = 1; i <= commands; i++) {
      counted.request();
      counted.world.run(50);
      expect(counted.replies).toBe(i);
      expect(counted.count()).toBe(i * 4 * (n - 1));
    }
    expect(counted.count('AppendEntries')).toBe(commands * 2 * (n - 1));
    expect(counted.count('AppendEntriesResponse')).toBe(commands * 2 * (n - 1));
    const states = counted.world.states();
    expect(nonEmpty(states).every(({ commitIndex }) => commitIndex === commands + 1)).toBe(true);
  });

  test('[R20] one of a stream costs 2(n-1), and the end of the stream 2(n-1) more', () => {
    const counted = new Counted(n).elect();
    counted.sent.length = 0;
    const commands = bySuiteSize({ quick: 100, full: 1_000 });
    for (let i = 0; i < commands; i++) {
      counted.request();
      counted.world.run(1);
    }
    counted.world.run(50);
    expect(counted.replies).toBe(commands);
    expect(counted.count()).toBe((commands + 1) * 2 * (n - 1));
  });

  test('handing over costs 1 + 2(n-1), and the no-op of the new leader', () => {
    const counted = new Counted(n).elect();
    counted.sent.length = 0;
    counted.world.transfer(leader, r(1));
    counted.world.run(50);
    expect(counted.world.state(r(1)).role.name).toBe('leader');
    expect(counted.count('TimeoutNow')).toBe(1);
    expect(counted.count('RequestVote') + counted.count('RequestVoteResponse')).toBe(2 * (n - 1));
    expect(counted.count()).toBe(1 + 2 * (n - 1) + 4 * (n - 1));
  });

  test('[R36] a round costs 2(n-1), shared by all reads of a turn; [R39] lease reads cost nothing', () => {
    const counted = new Counted(n).elect();
    counted.sent.length = 0;
    counted.read('index', 7);
    counted.world.run(50);
    expect(counted.replies).toBe(7);
    expect(counted.count()).toBe(2 * (n - 1));
    counted.read('lease', 1);
    counted.world.run(50);
    expect(counted.count()).toBe(2 * 2 * (n - 1));
    counted.read('lease', 5);
    counted.read('local', 5);
    counted.world.run(50);
    expect(counted.replies).toBe(18);
    expect(counted.count()).toBe(2 * 2 * (n - 1));
  });

  test('[R38] a read at a follower costs two messages more', () => {
    const counted = new Counted(n).elect();
    counted.sent.length = 0;
    counted.read('index', 7, r(1));
    counted.world.run(50);
    expect(counted.replies).toBe(7);
    expect(counted.count()).toBe(2 + 2 * (n - 1));
  });

  test('a crashed follower takes exactly its acknowledgements away', () => {
    const counted = new Counted(n).elect();
    counted.world.crash(r(n - 1));
    counted.sent.length = 0;
    for (let i = 0; i < 10; i++) {
      counted.request();
      counted.world.run(50);
    }
    expect(counted.count('AppendEntriesResponse')).toBe(10 * 2 * (n - 2));
  });

  test('[R21] without loss nothing is sent twice', () => {
    // Links are slower than the heartbeat interval: answers are late, but they arrive.
    const counted = new Counted(n, { ...profiles.fast, heartbeatTicks: 1 });
    counted.elect();
    const commands = 100;
    for (let i = 0; i < commands; i++) {
      counted.request();
      counted.world.run(3);
    }
    counted.world.run(50);
    expect(counted.replies).toBe(commands);
    const entries = counted.sent.flatMap(({ to, message }) => {
      if (message.type !== 'AppendEntries') return [];
      return message.entries.map((_, i) => `${to} ${message.prevLogIndex + 1 + i}`);
    });
    expect(entries).toHaveLength((commands + 1) * (n - 1));
    expect(new Set(entries).size).toBe(entries.length);
  });
});

test('the leader commits after one round trip; the others one hop after the longest wait for an append', () => {
  const counted = new Counted(5).elect();
  const { world: cluster } = counted;
  const { now } = cluster;
  counted.request();
  const commits = (at: number) => {
    cluster.runUntil(now + at);
    return cluster.states().filter(({ commitIndex }) => commitIndex === 2).length;
  };
  // A hop takes two ticks, and the news of a commit waits two ticks for an append.
  expect([commits(3), commits(4), commits(7), commits(8)]).toEqual([0, 1, 1, 5]);
});

describe('theory and measurement over many decisions', () => {
  /** The usual sizes and the largest get a long run. */
  const decisionsOf = (n: number): number =>
    n <= 7 || n === limits.votersMax ? bySuiteSize({ quick: 100, full: 1_000 }) : 100;
  const every = bySuiteSize({
    quick: [1, 2, 3, 4, 5, limits.votersMax],
    full: Array.from({ length: limits.votersMax }, (_, i) => i + 1),
  });

  /** Counts the messages sent since the last call, and checks that no replica got an entry twice. */
  function takeCounts(counted: Counted, entriesExpected: number): MessageCounts {
    const sent = counted.sent.splice(0);
    const places = new Set<string>();
    let entries = 0;
    for (const { to, message } of sent) {
      if (message.type !== 'AppendEntries') continue;
      for (const i of message.entries.keys()) places.add(`${to} ${message.prevLogIndex + 1 + i}`);
      entries += message.entries.length;
    }
    expect(entries - places.size).toBe(0);
    expect(entries).toBe(entriesExpected);
    return countByKind(sent.map(({ message }) => message));
  }
  /** Kinds that are not sent have no count. */
  const named = (counts: MessageCounts) =>
    Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));

  test.each(every)('[R20] [R21] n = %i: measured = theory, and nothing is sent twice', (n) => {
    const lonely = decisionsOf(n) / 5;
    const streaming = decisionsOf(n) - lonely;
    const counted = new Counted(n).elect();
    const noop = expectedMessageCounts('lone command', n);
    const election = sumCounts([expectedMessageCounts('election', n), 1], [noop, 1]);
    expect(takeCounts(counted, n - 1)).toEqual(named(election));

    for (let i = 0; i < lonely; i++) {
      counted.request();
      counted.world.run(12);
    }
    expect(counted.replies).toBe(lonely);
    const lone = sumCounts([expectedMessageCounts('lone command', n), lonely]);
    expect(takeCounts(counted, lonely * (n - 1))).toEqual(named(lone));

    for (let i = 0; i < streaming; i++) {
      counted.request();
      counted.world.run(1);
    }
    counted.world.run(50);
    expect(counted.replies).toBe(lonely + streaming);
    const streamed = expectedMessageCounts('streamed command', n);
    // No append follows the last one to carry the news of its commit.
    const stream = sumCounts(
      [streamed, streaming - 1],
      [expectedMessageCounts('lone command', n), 1],
    );
    expect(takeCounts(counted, streaming * (n - 1))).toEqual(named(stream));
  });
});
