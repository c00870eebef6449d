/** The guards of reads outside the log. `../../raft/reads.test.ts` has the rules R36 to R40. */
import { expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { leaderRoleOf } from '#protocols/shared/log/state.ts';
import {
  appendAck,
  append,
  RaftTestBench,
  messagesSentTo,
} from '../../fixtures/raft-test-bench.ts';
import { c, r } from '../../fixtures/ids.ts';
import {
  sendQueries,
  leaderBench,
  readQuery,
  readReplyLines,
  readRefusalLines,
} from '../../fixtures/raft-reads.ts';

const ben = r(1);
const eva = r(2);
const question = (number: number, read: 'index' | 'lease' = 'index') =>
  ({ type: 'ReadIndex', context: { incarnation: 1, number }, read }) as const;
const given = (number: number, served: 'index' | 'lease', index = 1) => {
  const { context } = question(number);
  return { type: 'ReadIndexResponse', success: true, context, served, index } as const;
};

function following(): RaftTestBench {
  const bench = new RaftTestBench();
  bench.receive(ben, append(1, [0, 0], [1], 1));
  return bench;
}

test('[R38] each read mode has its own question, and an answer says how the read was served', () => {
  const bench = following();
  const effects = sendQueries(
    bench,
    readQuery(1, 'lease'),
    readQuery(2, 'index'),
    readQuery(3, 'local'),
  );
  expect(messagesSentTo(effects, ben)).toEqual([question(1), question(2, 'lease')]);
  expect(readReplyLines(effects)).toEqual(['3 local 1']);
  expect(readReplyLines(bench.receive(ben, given(2, 'index')))).toEqual(['1 index 1']);
});

test('[R40] the leader’s index does not lower what the client has seen', () => {
  const bench = following();
  sendQueries(bench, readQuery(1, 'index', 2));
  expect(readReplyLines(bench.receive(ben, given(1, 'index')))).toEqual([]);
  expect(readReplyLines(bench.receive(ben, append(1, [1, 1], [1], 2)))).toEqual(['1 index 2']);
});

test('[R41] a query that has its index is not asked again, and a repeated answer changes nothing', () => {
  const bench = following();
  sendQueries(bench, readQuery(1, 'index'));
  bench.receive(ben, given(1, 'index', 2));
  bench.receive(ben, given(1, 'index', 9));
  const effects = bench.receive(eva, append(2, [1, 1], [2], 2));
  expect(readReplyLines(effects)).toEqual(['1 index 2']);
  expect(messagesSentTo(effects, eva)).toHaveLength(1);
});

test('[R41] a query that the leader refused gets no answer from the old state, and waits for the next leader', () => {
  const bench = following();
  sendQueries(bench, readQuery(1, 'index'));
  const { context } = question(1);
  const refused = bench.receive(ben, { type: 'ReadIndexResponse', success: false, context });
  expect([readRefusalLines(refused), readReplyLines(refused)]).toEqual([['1 not-leader'], []]);
  expect(messagesSentTo(bench.receive(eva, append(2, [1, 1])), eva)).toContainEqual(question(2));
});

test('[K11] if too many queries wait, the member with the most loses its oldest', () => {
  const bench = following();
  const never = limits.integerMax;
  sendQueries(bench, { ...readQuery(7, 'local', never), client: c(1) });
  const many = Array.from({ length: limits.queriesWaitingMax + 1 }, (_, i) =>
    readQuery(i + 1, 'local', never),
  );
  expect(readRefusalLines(sendQueries(bench, ...many))).toEqual(['1 overloaded', '2 overloaded']);
});

/** A leader that owes `to` one read index less than half of all that it may owe. */
function owing(to: ReplicaId): RaftTestBench {
  const bench = leaderBench();
  const { context, read } = question(0);
  const pendingReads = Array.from({ length: limits.pendingReadsMax / 2 - 1 }, () => {
    return { to, context, read, index: null, startRound: 0 };
  });
  leaderRoleOf(bench.state)?.pendingReads.push(...pendingReads);
  return bench;
}

test('[K11] one replica is owed at most half of the read indices', () => {
  const bench = owing(eva);
  const isRefused = (from: ReplicaId): boolean =>
    messagesSentTo(bench.receive(from, question(1)), from).some((message) => 'success' in message);
  expect([eva, eva, ben].map(isRefused)).toEqual([false, true, false]);
});

test('[K11] the leader’s own clients have a quota like any replica', () => {
  const bench = owing(r(0));
  expect(readRefusalLines(sendQueries(bench, readQuery(1, 'index')))).toEqual([]);
  expect(readRefusalLines(sendQueries(bench, readQuery(2, 'index')))).toEqual(['2 overloaded']);
});

test('[R36] the read index is the commit index when the read came, not a later one', () => {
  const bench = leaderBench();
  bench.receive(eva, question(1));
  bench.loopback(bench.request());
  bench.receive(ben, appendAck(1, 3, 0));
  expect(messagesSentTo(bench.receive(ben, appendAck(1, 3, 1)), eva)).toEqual([
    given(1, 'index', 2),
  ]);
});
