/** The limit on the pieces of a certified state that one replica gives another. */
import { expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { serveChunks } from '#protocols/shared/kit/certified-state.ts';
import { r, roster } from '../../fixtures/ids.ts';

test('[K11] different questions bring each asker a limited number of bytes in a period', () => {
  const effects: Effect<string, never>[] = [];
  const state = { self: r(0), setting: { voters: roster(4) }, answered: new Map() };
  const giver = { state, context: { timing: profiles.fast }, effects };
  const quarter = 'x'.repeat(limits.answerBytesMax / 4);
  const held = { chunks: new Array<string>(6).fill(quarter), chunkDigests: [] };
  function given(by: number): number {
    serveChunks(
      giver,
      { requester: r(by), checkpoint: 1, chunkIndices: [0, 1, 2, 3, 4, 5] },
      held,
      (_, data) => data,
    );
    return effects.splice(0).filter(({ type }) => type === 'send').length;
  }
  expect([given(1), given(1), given(2)]).toEqual([4, 0, 4]);
  state.answered.clear();
  expect(given(1)).toBe(4);
});
