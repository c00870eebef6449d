/** A disk that lost what was written to it (RS36). For the whole cluster see tests/runtime/simulator/newcomers.long.test.ts. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { logKey } from '#protocols/shared/log/durable.ts';
import {
  append,
  requestVote,
  RaftTestBench,
  logEntry,
  messagesSentTo,
} from '../fixtures/raft-test-bench.ts';
import { r } from '../fixtures/ids.ts';

const ben = r(1);

describe('a damaged log', () => {
  const damaged: readonly (readonly [string, string])[] = [[logKey(3), 'torn']];
  const setup = { term: 1, entries: [logEntry(1, 1), logEntry(1, 2)] };

  test.each<[string, readonly (readonly [string, Json])[]]>([
    ['torn', damaged],
    ['behind a hole', [[logKey(4), JSON.parse(JSON.stringify(logEntry(1, 4))) as Json]]],
  ])(
    '[RS36] a log whose tail is damaged is found at the start, and its replica says so: %s',
    (_how, disk) => {
      const bench = new RaftTestBench({ ...setup, disk });
      expect(bench.state.role.name).toBe('stopped');
      expect(bench.startEffects).toContainEqual(
        expect.objectContaining({
          note: expect.objectContaining({ note: 'assumptionBroken' }) as unknown,
        }),
      );
    },
  );

  test('[RS36] it may have acknowledged the lost entries, so it neither votes nor acknowledges', () => {
    const bench = new RaftTestBench({ ...setup, disk: damaged });
    for (const message of [
      requestVote(2, [9, 9]),
      requestVote(2, [9, 9], { preVote: true }),
      append(2, [2, 1], [2]),
    ]) {
      expect(messagesSentTo(bench.receive(ben, message), ben)).toEqual([]);
    }
    expect(bench.timeout('election')).toEqual([]);
  });

  test('[RS36] nor after a restart that no longer sees the damage', () => {
    const first = new RaftTestBench({ ...setup, disk: damaged });
    const written = first.startEffects.flatMap((effect) =>
      effect.type === 'persist' ? effect.writes : [],
    );
    const kept = written.flatMap((write) =>
      write.type === 'put' ? [[write.key, write.value] as const] : [],
    );
    expect(kept).not.toEqual([]);
    expect(new RaftTestBench({ ...setup, disk: kept }).state.role.name).toBe('stopped');
  });
});
