/** How much a leader sends before an answer arrives (R21). */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import {
  appendAck,
  lastAppendTo,
  RaftTestBench,
  progressOf,
  appendRefusal,
  messagesSentTo,
} from '../fixtures/raft-test-bench.ts';
import { r } from '../fixtures/ids.ts';
import { nonEmpty } from '../../setup/present.ts';

const ben = r(1);

describe('leader', () => {
  test('[R21] a bounded number of appends is on its way to a follower', () => {
    const bench = new RaftTestBench();
    bench.lead();
    bench.receive(ben, appendAck(1, 1));
    let sent = 0;
    for (let i = 0; i < 50; i++) sent += messagesSentTo(bench.request(), ben).length;
    expect(sent).toBe(limits.appendsInFlightMax);
    // One answer acknowledges the two appends before it; the rest follows in one append.
    const next = messagesSentTo(bench.receive(ben, appendAck(1, 3)), ben);
    expect(next).toHaveLength(1);
    expect(next[0]).toMatchObject({ prevLogIndex: 17, entries: { length: 34 } });
  });

  test('[R21] a stream whose appends were all lost is woken by the answer to a heartbeat', () => {
    const bench = new RaftTestBench();
    bench.lead();
    bench.receive(ben, appendAck(1, 1));
    for (let i = 0; i < 20; i++) bench.request();
    const heartbeat = lastAppendTo(bench.timeout('heartbeat'), ben);
    expect(heartbeat).toMatchObject({ prevLogIndex: 17, entries: [] });
    const effects = bench.receive(ben, appendRefusal(1, 17, [1, 1]));
    expect(lastAppendTo(effects, ben)).toMatchObject({ prevLogIndex: 1, entries: { length: 20 } });
    // One at a time, until the leader knows where the logs agree.
    expect(progressOf(bench, ben)).toMatchObject({
      mode: 'probe',
      nextIndex: 2,
      appendsInFlight: [21],
    });
    expect(messagesSentTo(bench.request(), ben)).toEqual([]);
    expect(lastAppendTo(bench.receive(ben, appendAck(1, 21)), ben).entries).toHaveLength(1);
    expect(progressOf(bench, ben)).toMatchObject({ mode: 'replicate', appendsInFlight: [22] });
  });

  test('[R21] a lost probe is sent again when a heartbeat shows that the logs agree', () => {
    const bench = new RaftTestBench();
    bench.lead();
    expect(progressOf(bench, ben)).toMatchObject({ mode: 'probe', appendsInFlight: [1] });
    // The answer to a heartbeat: the logs agree where the probe would have begun.
    const effects = bench.receive(ben, appendAck(1, 0));
    expect(lastAppendTo(effects, ben)).toMatchObject({
      prevLogIndex: 0,
      entries: [{ kind: 'noop' }],
    });
    expect(progressOf(bench, ben)).toMatchObject({ mode: 'replicate', appendsInFlight: [1] });
  });

  test('[R21] one answer settles all appends before it, if theirs were lost', () => {
    const bench = new RaftTestBench();
    bench.lead();
    bench.receive(ben, appendAck(1, 1));
    for (let i = 0; i < 20; i++) bench.request();
    const effects = bench.receive(ben, appendAck(1, 17));
    expect(lastAppendTo(effects, ben)).toMatchObject({ prevLogIndex: 17, entries: { length: 4 } });
    expect(progressOf(bench, ben).appendsInFlight).toEqual([21]);
  });

  test('[R21] the uncommitted tail is bounded: later requests wait for a commit', () => {
    const { uncommittedEntriesMax } = limits;
    const bench = new RaftTestBench({
      term: 1,
      terms: new Array(uncommittedEntriesMax - 10).fill(1),
    });
    bench.lead();
    const effects = bench.request(20);
    expect(bench.terms).toHaveLength(uncommittedEntriesMax);
    bench.loopback(effects);
    bench.receive(ben, appendAck(2, uncommittedEntriesMax));
    expect(lastIndexOf(bench.state.log)).toBe(uncommittedEntriesMax + 11);
  });

  test('an append is bounded in bytes, however large its values', () => {
    const bench = new RaftTestBench();
    bench.lead();
    const value = '\u0001'.repeat(limits.valueCharactersMax);
    const requests = Array.from({ length: 64 }, (_, i) => ({
      client: 'c' as never,
      seq: i + 1,
      ackedBelow: 1,
      command: { op: 'put', key: 'k', value } as const,
    }));
    bench.loopback(bench.step({ type: 'request', requests }));
    for (let index = 1; index <= 64; index++)
      bench.loopback(bench.receive(r(2), appendAck(1, index)));
    bench.receive(r(2), appendAck(1, 65));
    const messages = messagesSentTo(bench.receive(ben, appendAck(1, 1)), ben);
    expect(messages).toMatchObject([{ entries: { length: 10 } }]);
    for (const message of nonEmpty(messages)) {
      expect(JSON.stringify(message).length).toBeLessThan(limits.messageBytesMax);
    }
  });
});
