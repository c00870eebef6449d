/** Without consensus, the host names lost writes to all, and each guest finds its own. */
import { expect, test } from 'vitest';
import type { HallLostWrite, HallPut } from '#runtime/hall/messages.ts';
import { hallWriteLimits } from '#runtime/hall/write-queue.ts';
import { describeHallWrite } from '#features/workshop/ui/hall/hall-text.ts';
import { HallHarness } from './hall-harness.ts';

const soup = { key: 'lunch', value: 'soup' };
const lossOf = (put: HallPut, id: number): HallLostWrite => ({
  ...put,
  id: String(id),
  winner: 'Ben’s “pizza”',
});

async function hallWithoutConsensus() {
  const harness = new HallHarness();
  await harness.signNextPolicy();
  const { hall, puts } = await harness.host();
  const ana = harness.guest('Ana');
  await harness.until(() => ana.state.name === 'Ana');
  let total = 0;
  return {
    async show(...losses: HallLostWrite[]): Promise<void> {
      const empty = { protocol: 'No consensus', scene: null, entries: [], isUnordered: true };
      hall.showCluster({ ...empty, total: ++total, losses });
      await harness.until(() => ana.state.cluster?.total === total);
    },
    async write(put: HallPut): Promise<void> {
      const id = puts.length;
      ana.write(put);
      await harness.until(() => hall.settle(id, { index: 0, result: { ok: true, value: null } }));
      await harness.pass(hallWriteLimits.pauseMsMin + 1_000);
    },
    /** What Ana reads of her writes, the newest first. */
    texts: () => ana.state.writes.map((write) => describeHallWrite(write, ana.state.cluster)),
  };
}

const written = expect.stringMatching(/^Acknowledged\. /);
const lost = 'Acknowledged, and then lost to Ben’s “pizza”.';

test('[NC9] only the lost write is called lost, and not the same put when it is sent again', async () => {
  const { show, write, texts } = await hallWithoutConsensus();
  await write(soup);
  await show(lossOf({ key: 'lunch', value: 'sou' }, 1), lossOf({ key: 'tea', value: 'soup' }, 2));
  expect(texts()).toEqual([written]);
  await show(lossOf(soup, 3));
  await write(soup);
  await show(lossOf(soup, 3));
  expect(texts()).toEqual([written, lost]);
});

test('[NC9] a long value is found by its start, and a guest keeps no words that the host no longer shows', async () => {
  const { show, write, texts } = await hallWithoutConsensus();
  await write({ key: 'lunch', value: 'soup '.repeat(16) });
  await show(lossOf({ key: 'lunch', value: 'soup soup so…' }, 1));
  expect(texts()).toEqual([lost]);
  await show();
  expect(texts()).toEqual(['Acknowledged, and then lost to another write.']);
});
