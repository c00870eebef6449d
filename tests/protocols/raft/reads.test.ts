/** Reads without the log (dissertation §6.4; R36 to R40). */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import * as honest from '#protocols/raft/rules.ts';
import {
  appendAck,
  append,
  RaftTestBench,
  noteEffectsOf,
  appendRefusal,
  messagesSentTo,
  effectTypes,
} from '../fixtures/raft-test-bench.ts';
import { c, r } from '../fixtures/ids.ts';
import {
  sendQueries,
  leaderBench,
  readQuery,
  readReplyLines,
  readRefusalLines,
  heartbeatRounds,
} from '../fixtures/raft-reads.ts';

const ben = r(1);
const eva = r(2);

describe('index', () => {
  test('[R36] a read waits for a round begun after it came, and shows what was committed then', () => {
    const bench = leaderBench();
    const effects = sendQueries(bench, readQuery(1, 'index'));
    expect(heartbeatRounds(effects)).toEqual([1]);
    expect(effectTypes(effects)).not.toContain('persist');
    // An answer from before the round proves nothing.
    expect(readReplyLines(bench.receive(ben, appendAck(1, 2, 0)))).toEqual([]);
    expect(readReplyLines(bench.receive(ben, appendAck(1, 2, 1)))).toEqual(['1 index 2']);
    expect(readReplyLines(bench.receive(eva, appendAck(1, 2, 1)))).toEqual([]);
  });

  test('[R36] a round begun before the read is not enough; the next heartbeat is', () => {
    const bench = leaderBench();
    bench.timeout('heartbeat');
    expect(heartbeatRounds(sendQueries(bench, readQuery(1, 'index')))).toEqual([2]);
    expect(readReplyLines(bench.receive(ben, appendAck(1, 2, 1)))).toEqual([]);
    // Its own round is lost, but a later one confirms it.
    bench.timeout('heartbeat');
    expect(readReplyLines(bench.receive(eva, appendAck(1, 2, 3)))).toEqual(['1 index 2']);
  });

  test('[R36] reads that arrive during a round share the next one', () => {
    const bench = leaderBench();
    expect(
      heartbeatRounds(sendQueries(bench, readQuery(1, 'index'), readQuery(2, 'index'))),
    ).toEqual([1]);
    for (const number of [3, 4])
      expect(heartbeatRounds(sendQueries(bench, readQuery(number, 'index')))).toEqual([]);
    const effects = bench.receive(ben, appendAck(1, 2, 1));
    expect(readReplyLines(effects)).toEqual(['1 index 2', '2 index 2']);
    expect(heartbeatRounds(effects)).toEqual([2]);
    expect(readReplyLines(bench.receive(eva, appendAck(1, 2, 2)))).toEqual([
      '3 index 2',
      '4 index 2',
    ]);
  });

  test('[R36] a refusal in the same term also confirms: its sender still follows', () => {
    const bench = leaderBench();
    sendQueries(bench, readQuery(1, 'index'));
    const effects = bench.receive(ben, appendRefusal(1, 2, [0, 0], 1));
    expect(readReplyLines(effects)).toEqual(['1 index 2']);
  });

  test.each(['index', 'lease'] as const)(
    '[R2, R36] the refusal of a heartbeat of an older term confirms no round: %s',
    (read) => {
      const bench = new RaftTestBench({ term: 1 });
      bench.lead();
      bench.receive(ben, appendAck(2, 1));
      expect(heartbeatRounds(sendQueries(bench, readQuery(1, read)))).toEqual([1]);
      const follower = new RaftTestBench({ self: ben, term: 2 });
      const late = messagesSentTo(follower.receive(r(0), { ...append(1, [0, 0]), round: 1 }), r(0));
      expect(late).toHaveLength(1);
      expect(readReplyLines(late.flatMap((refusal) => bench.receive(ben, refusal)))).toEqual([]);
      expect(readReplyLines(sendQueries(bench, readQuery(2, read)))).toEqual([]);
    },
  );

  test('[R37] a majority of voters confirms, each counted once, and only rounds that were begun', () => {
    const bench = leaderBench(5);
    sendQueries(bench, readQuery(1, 'index'));
    for (const from of [ben, ben, r(99)]) bench.receive(from, appendAck(1, 2, 1));
    expect(readReplyLines(bench.receive(eva, appendAck(1, 2, 99)))).toEqual([]);
    expect(readReplyLines(bench.receive(r(3), appendAck(1, 2, 1)))).toEqual(['1 index 2']);
  });

  test('[RS28, R36] a fresh leader waits for an entry of its own term', () => {
    const bench = new RaftTestBench({ term: 1, terms: [1, 1] });
    bench.lead();
    expect(heartbeatRounds(sendQueries(bench, readQuery(1, 'index')))).toEqual([]);
    const effects = bench.receive(ben, appendAck(2, 3));
    expect(heartbeatRounds(effects).at(-1)).toBe(1);
    expect(readReplyLines(bench.receive(ben, appendAck(2, 3, 1)))).toEqual(['1 index 3']);
  });

  test('a single voter answers at once', () => {
    const bench = new RaftTestBench({ n: 1 });
    bench.loopback(bench.timeout('election'));
    expect(readReplyLines(sendQueries(bench, readQuery(1, 'index')))).toEqual(['1 index 1']);
  });

  test('[R25] a leader that steps down refuses: nothing executed, so nothing is unknown', () => {
    const bench = leaderBench();
    sendQueries(bench, readQuery(1, 'index'));
    // There were answers in the first period.
    expect(readRefusalLines(bench.timeout('check quorum'))).toEqual([]);
    expect(readRefusalLines(bench.timeout('check quorum'))).toEqual(['1 no-leader']);
    expect(readRefusalLines(sendQueries(bench, readQuery(2, 'index')))).toEqual(['2 no-leader']);
    // Their clients may try elsewhere, but the next leader is asked all the same.
    expect(messagesSentTo(bench.receive(ben, append(2, [2, 1])), ben)).toContainEqual(
      expect.objectContaining({ type: 'ReadIndex' }),
    );
  });

  test('[RS37] a leader that slept for minutes steps down before it answers', () => {
    const bench = leaderBench();
    sendQueries(bench, readQuery(1, 'index'));
    const woken = bench.step({ type: 'wake', elapsedTicks: 180_000 });
    expect(readRefusalLines(woken)).toEqual(['1 no-leader']);
    expect(readReplyLines(bench.receive(ben, appendAck(1, 2, 1)))).toEqual([]);
  });

  test('after a stop no value is read: the next epoch may have a newer one', () => {
    const bench = leaderBench();
    bench.service.execute(
      { client: c(0), seq: 9, ackedBelow: 1, command: { op: 'stop', successor: 'x' } },
      3,
    );
    sendQueries(bench, readQuery(1, 'index'));
    expect(bench.receive(ben, appendAck(1, 2, 1))).toContainEqual(
      expect.objectContaining({
        reply: expect.objectContaining({
          result: { ok: false, error: 'epoch-ended', value: null },
        }),
      }),
    );
  });

  test('notes tell what was refused', () => {
    const bench = new RaftTestBench();
    expect(noteEffectsOf(sendQueries(bench, readQuery(1, 'index'), readQuery(2, 'index')))).toEqual(
      [{ note: 'queriesRefused', reason: 'no-leader', count: 2 }],
    );
  });
});

describe('at a follower', () => {
  const context = { incarnation: 1, number: 1 };
  const given = (index: number, number = 1, incarnation = 1) =>
    ({
      type: 'ReadIndexResponse',
      success: true,
      context: { incarnation, number },
      served: 'index',
      index,
    }) as const;

  function following(): RaftTestBench {
    const bench = new RaftTestBench({ term: 1 });
    bench.receive(ben, append(1, [0, 0], [1], 1));
    return bench;
  }

  test('[R38] it asks the leader once per turn, and answers when it has applied the index', () => {
    const bench = following();
    const effects = sendQueries(bench, readQuery(1, 'index'), readQuery(2, 'index'));
    expect(messagesSentTo(effects, ben)).toEqual([{ type: 'ReadIndex', context, read: 'index' }]);
    expect(readReplyLines(bench.receive(ben, given(2)))).toEqual([]);
    expect(readReplyLines(bench.receive(ben, append(1, [1, 1], [1], 2)))).toEqual([
      '1 index 2',
      '2 index 2',
    ]);
  });

  test('[R38] the leader confirms a round for it, as for its own reads', () => {
    const bench = leaderBench();
    const effects = bench.receive(eva, { type: 'ReadIndex', context, read: 'index' });
    expect(heartbeatRounds(effects)).toEqual([1]);
    expect(messagesSentTo(bench.receive(ben, appendAck(1, 2, 1)), eva)).toContainEqual(given(2));
  });

  test('[R38] a replica that does not lead says so, and the query is refused', () => {
    const effects = new RaftTestBench().receive(eva, { type: 'ReadIndex', context, read: 'index' });
    const none = { type: 'ReadIndexResponse', success: false, context } as const;
    expect(messagesSentTo(effects, eva)).toEqual([none]);
    const bench = following();
    sendQueries(bench, readQuery(1, 'index'));
    expect(readRefusalLines(bench.receive(ben, none))).toEqual(['1 not-leader']);
  });

  test('an index for an earlier incarnation or another question, or from another replica, is ignored', () => {
    const bench = following();
    sendQueries(bench, readQuery(1, 'index'));
    expect(bench.receive(ben, given(1, 1, 0))).toEqual([]);
    expect(bench.receive(ben, given(1, 2))).toEqual([]);
    expect(bench.receive(eva, given(1))).toEqual([]);
    expect(readReplyLines(bench.receive(ben, given(1)))).toEqual(['1 index 1']);
  });

  test('without a leader, the query is refused at once', () => {
    const bench = following();
    sendQueries(bench, readQuery(1, 'index'));
    expect(readRefusalLines(bench.timeout('election'))).toEqual(['1 no-leader']);
  });

  test.each([ben, eva])(
    '[R41] the leader of a new term is asked, and only its answer counts',
    (next) => {
      const bench = following();
      sendQueries(bench, readQuery(1, 'index'));
      const effects = bench.receive(next, append(2, [1, 1]));
      expect(readRefusalLines(effects)).toEqual([]);
      const again = { type: 'ReadIndex', context: { ...context, number: 2 }, read: 'index' };
      expect(messagesSentTo(effects, next)).toContainEqual(again);
      expect(bench.receive(ben, given(1))).toEqual([]);
      expect(readReplyLines(bench.receive(next, given(1, 2)))).toEqual(['1 index 1']);
    },
  );

  test('if too many queries wait, the oldest is refused; a repeated query counts once', () => {
    const bench = following();
    const never = limits.integerMax;
    const many = Array.from({ length: limits.queriesWaitingMax }, (_, i) =>
      readQuery(i + 1, 'local', never),
    );
    expect(sendQueries(bench, ...many)).toEqual([]);
    expect(sendQueries(bench, readQuery(1, 'local', never))).toEqual([]);
    const effects = sendQueries(bench, readQuery(9_999, 'local', never));
    expect(readRefusalLines(effects)).toEqual(['2 overloaded']);
    expect(bench.state.queries.size).toBe(limits.queriesWaitingMax);
  });
});

describe('local', () => {
  test('a local read shows what this replica has executed, leader or not', () => {
    expect(readReplyLines(sendQueries(new RaftTestBench(), readQuery(1, 'local')))).toEqual([
      '1 local 0',
    ]);
    expect(readReplyLines(sendQueries(leaderBench(), readQuery(1, 'local')))).toEqual([
      '1 local 2',
    ]);
  });

  test('[R40] it waits until it has executed what the client has seen', () => {
    const bench = new RaftTestBench({ term: 1 });
    bench.receive(ben, append(1, [0, 0], [1, 1], 1));
    expect(readReplyLines(sendQueries(bench, readQuery(1, 'local', 2)))).toEqual([]);
    expect(readReplyLines(bench.receive(ben, append(1, [2, 1], [], 2)))).toEqual(['1 local 2']);
  });

  test('a replica that stopped voting answers nothing', () => {
    const bench = leaderBench();
    bench.step({ type: 'wake', elapsedTicks: 9_999 });
    bench.receive(ben, append(2, [1, 2]));
    expect(bench.state.role.name).toBe('stopped');
    expect(readRefusalLines(sendQueries(bench, readQuery(1, 'local')))).toEqual([
      '1 stopped-voting',
    ]);
  });
});

describe('lease', () => {
  /** A leader that holds a lease after the round of its first lease read. */
  function leasing(): RaftTestBench {
    const bench = leaderBench();
    const effects = sendQueries(bench, readQuery(1, 'lease'));
    const ticks = honest.leaseTicks(bench.timing.electionTicksMin);
    expect(ticks).toBeLessThan(bench.timing.electionTicksMin);
    expect(effects).toContainEqual({
      type: 'setTimer',
      timer: 'lease',
      ticksMin: ticks,
      ticksMax: ticks,
    });
    expect(readReplyLines(bench.receive(ben, appendAck(1, 2, 1)))).toEqual(['1 index 2']);
    return bench;
  }

  test('[R39] the first read costs a round; while the lease lasts the next cost nothing', () => {
    const bench = leasing();
    for (const number of [2, 3]) {
      const effects = sendQueries(bench, readQuery(number, 'lease'));
      expect(readReplyLines(effects)).toEqual([`${number} lease 2`]);
      expect(effectTypes(effects)).not.toContain('send');
    }
    bench.timeout('lease');
    expect(heartbeatRounds(sendQueries(bench, readQuery(4, 'lease')))).toEqual([2]);
  });

  test('[R39] an unconfirmed round gives no lease, and an index read does not use one', () => {
    const bench = leaderBench();
    sendQueries(bench, readQuery(1, 'lease'));
    expect(readReplyLines(sendQueries(bench, readQuery(2, 'lease')))).toEqual([]);
    expect(readReplyLines(sendQueries(leasing(), readQuery(2, 'index')))).toEqual([]);
  });

  test('[R39] it is given up before a transfer, and not taken again after a TimeoutNow was sent', () => {
    const bench = leasing();
    bench.operate({ type: 'transferLeadership', to: ben });
    expect(readReplyLines(sendQueries(bench, readQuery(2, 'lease')))).toEqual([]);
    bench.receive(eva, appendAck(1, 2, 2));
    bench.timeout('transfer');
    // The TimeoutNow may still reach Ben, and even voters that just heard this leader may elect him.
    sendQueries(bench, readQuery(3, 'lease'));
    expect(readReplyLines(bench.receive(eva, appendAck(1, 2, 3)))).toEqual(['3 index 2']);
    expect(readReplyLines(sendQueries(bench, readQuery(4, 'lease')))).toEqual([]);
  });

  test('[R39, K13] it does not outlast sleep', () => {
    const bench = leasing();
    bench.step({ type: 'wake', elapsedTicks: 1 });
    expect(readReplyLines(sendQueries(bench, readQuery(2, 'lease')))).toEqual([]);
  });
});
