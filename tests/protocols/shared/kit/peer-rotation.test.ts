/** K23, K24: how much a replica asks its helpers for, and how it notices a lost answer. Replica 0 of four. */
import { expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import {
  backOff,
  recordAnswerSize,
  endRotation,
  extendTurn,
  initialRotation,
  startTurn,
} from '#protocols/shared/kit/peer-rotation.ts';
import {
  startProbing,
  onProbeTimeout,
  type Probe,
  handleProbe,
} from '#protocols/shared/kit/probes.ts';
import { sendLines } from '../../fixtures/format-effects.ts';
import { r, roster } from '../../fixtures/ids.ts';

const newReplica = () => ({
  state: { self: r(0), setting: { voters: roster(4) }, answered: new Map() },
  context: { timing: profiles.fast },
  effects: [] as Effect<Probe, never>[],
});

test('[K24] a question asks for what the turn has brought so far, up to a message', () => {
  const turns = initialRotation();
  const sizes = Array.from({ length: 7 }, () => {
    recordAnswerSize(turns, turns.requestedSize);
    return turns.requestedSize;
  });
  expect(sizes).toEqual([
    20_000,
    40_000,
    80_000,
    160_000,
    320_000,
    640_000,
    limits.messageBytesMax,
  ]);
});

test('[K24] the next turn asks for half as much again and has two timeouts; after both, the size halves', () => {
  const asker = newReplica();
  const turns = initialRotation();
  recordAnswerSize(turns, 40_000);
  extendTurn(asker, turns);
  recordAnswerSize(turns, 40_000);
  expect(turns.requestedSize).toBe(60_000);
  startTurn(asker, turns);
  expect([extendTurn(asker, turns), extendTurn(asker, turns), turns.requestedSize]).toEqual([
    true,
    false,
    30_000,
  ]);
});

test('[K23] small answers earn no second timeout', () => {
  const turns = initialRotation();
  for (const size of [9_000, 9_000, 9_000]) recordAnswerSize(turns, size);
  expect(extendTurn(newReplica(), turns)).toBe(false);
});

test('[K24] the next transfer begins with short timeouts, and a size that fits them', () => {
  const asker = newReplica();
  const turns = initialRotation();
  backOff(asker, turns);
  backOff(asker, turns);
  recordAnswerSize(turns, 100_000);
  endRotation(asker, turns);
  expect(turns).toMatchObject({ timeoutPeriods: 1, requestedSize: 50_000 });
});

test('[K24] only the helper can say that an answer is lost, and only for the open question', () => {
  const asker = newReplica();
  const turns = initialRotation();
  for (const helper of [1, 2]) startProbing(asker, turns, r(helper));
  onProbeTimeout(asker, turns);
  expect(sendLines(asker.effects)).toEqual(['PROBE to 2']);
  const isLost = (from: number, tag: number) =>
    handleProbe(asker, turns, r(from), { type: 'PROBE', tag, isReply: true });
  expect([isLost(1, 2), isLost(2, 1), isLost(2, 2)]).toEqual([false, false, true]);
});

test('[K11] a replica returns only a few probes of a voter in a period, and none of a stranger', () => {
  const helper = newReplica();
  for (let tag = 0; tag < 100; tag++) {
    handleProbe(helper, initialRotation(), r(tag % 2 === 0 ? 1 : 9), {
      type: 'PROBE',
      tag,
      isReply: false,
    });
  }
  expect(sendLines(helper.effects)).toEqual(Array(8).fill('PROBE to 1'));
});
