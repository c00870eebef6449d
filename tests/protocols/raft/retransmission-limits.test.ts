/** K11: small refusals of a follower do not draw the same entries or pieces without limit. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import * as rules from '#protocols/raft/rules.ts';
import type { RaftEffect } from '#protocols/raft/state.ts';
import {
  appendAck,
  RaftTestBench,
  appendRefusal,
  messagesSentTo,
} from '../fixtures/raft-test-bench.ts';
import { put, r, request } from '../fixtures/ids.ts';

const ben = r(1);
const eva = r(2);
const text = 'x'.repeat(16_000);
/** The quota counts 6 bytes for each character. */
const quota = limits.resentBytesMax / 6;

function charactersTo(effects: readonly RaftEffect[]): number {
  const sizes = messagesSentTo(effects, ben).map((message) => {
    if (message.type === 'InstallSnapshot') return message.data.length;
    return message.type === 'AppendEntries' ? message.entries.length * text.length : 0;
  });
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** Eva has acknowledged the no-op and 30 long texts, and Ben nothing. */
function withTexts(snapshotEvery: number): RaftTestBench {
  const bench = new RaftTestBench({
    rules: withSnapshotInterval(rules, { every: snapshotEvery, kept: 0 }),
  });
  bench.lead();
  const requests = Array.from({ length: 30 }, (_, i) => request(i + 1, put(`k${i}`, text)));
  bench.loopback(bench.step({ type: 'request', requests }));
  // Ben is silent for so long that the leader keeps no entries for it.
  for (let i = 0; i < 20; i++) bench.timeout('heartbeat');
  for (let index = 1; index <= 31; index++) bench.loopback(bench.receive(eva, appendAck(1, index)));
  return bench;
}

const oneMore = { type: 'request', requests: [request(31)] } as const;

const cases = {
  entries: {
    snapshotEvery: 0,
    provoke: (bench: RaftTestBench) => [
      ...bench.receive(ben, appendAck(1, 1)),
      ...bench.receive(ben, appendRefusal(1, 31, [1, 1])),
    ],
  },
  pieces: {
    snapshotEvery: 31,
    provoke(bench: RaftTestBench) {
      bench.receive(ben, appendAck(1, 0));
      return bench.receive(ben, appendRefusal(1, 31, [0, 0], limits.integerMax));
    },
  },
};

describe.each(Object.entries(cases))('%s', (_name, { snapshotEvery, provoke }) => {
  const drawn = (bench: RaftTestBench): number =>
    charactersTo(Array.from({ length: 30 }, () => provoke(bench)).flat());

  test('[K11] once the quota is used up, refusals draw nothing', () => {
    const bench = withTexts(snapshotEvery);
    expect(drawn(bench)).toBeGreaterThan(quota * 0.8);
    expect(drawn(bench)).toBe(0);
  });

  test('[K11] heartbeats give back one quota in half an election timeout, and no more', () => {
    const bench = withTexts(snapshotEvery);
    drawn(bench);
    let sum = 0;
    for (let beat = 0; beat < 15; beat++) {
      bench.timeout('heartbeat');
      sum += drawn(bench);
    }
    expect(sum / quota).toBeGreaterThan(4.4);
    expect(sum / quota).toBeLessThan(5.6);
  });

  test('[K11] the quota holds nothing back that the follower has never been sent', () => {
    const bench = withTexts(snapshotEvery);
    drawn(bench);
    const held = limits.chunksInFlightMax * limits.chunkCharactersMax;
    const next =
      snapshotEvery === 0
        ? [...bench.receive(ben, appendAck(1, 31)), ...bench.step(oneMore)]
        : bench.receive(ben, {
            type: 'InstallSnapshotResponse',
            term: 1,
            lastIncludedIndex: 31,
            offset: held,
            installed: false,
          });
    expect(charactersTo(next)).toBeGreaterThan(0);
  });
});
