/** Without consensus, the host names lost writes to all, and each guest finds its own. */
import { expect, test } from 'vitest';
import type { HallLoss, HallPut } from '#runtime/hall/messages.ts';
import { writeLimits } from '#runtime/hall/writes.ts';
import { writeWords } from '#features/workshop/ui/hall/words.ts';
import { HallBench } from './bench.ts';

const soup = { key: 'lunch', value: 'soup' };
const lossOf = (put: HallPut, id: number): HallLoss => ({
  ...put,
  id: String(id),
  winner: 'Ben’s “pizza”',
});

async function hallWithoutConsensus() {
  const bench = new HallBench();
  await bench.give();
  const { hall, puts } = await bench.host();
  const ana = bench.guest('Ana');
  await bench.until(() => ana.state.name === 'Ana');
  let total = 0;
  return {
    async show(...losses: HallLoss[]): Promise<void> {
      const empty = { protocol: 'No consensus', scene: null, entries: [], isUnordered: true };
      hall.showCluster({ ...empty, total: ++total, losses });
      await bench.until(() => ana.state.cluster?.total === total);
    },
    async write(put: HallPut): Promise<void> {
      const id = puts.length;
      ana.write(put);
      await bench.until(() => hall.settle(id, { index: 0, result: { ok: true, value: null } }));
      await bench.pass(writeLimits.pauseMsMin + 1_000);
    },
    /** What Ana reads of her writes, the newest first. */
    words: () => ana.state.writes.map((write) => writeWords(write, ana.state.cluster)),
  };
}

const written = expect.stringMatching(/^Written\. /);
const lost = 'Written, and then lost to Ben’s “pizza”.';

test('[NC9] only the lost write is called lost, and not the same put when it is sent again', async () => {
  const { show, write, words } = await hallWithoutConsensus();
  await write(soup);
  await show(lossOf({ key: 'lunch', value: 'sou' }, 1), lossOf({ key: 'tea', value: 'soup' }, 2));
  expect(words()).toEqual([written]);
  await show(lossOf(soup, 3));
  await write(soup);
  await show(lossOf(soup, 3));
  expect(words()).toEqual([written, lost]);
});

test('[NC9] a long value is found by its start, and a guest keeps no words that the host no longer shows', async () => {
  const { show, write, words } = await hallWithoutConsensus();
  await write({ key: 'lunch', value: 'soup '.repeat(16) });
  await show(lossOf({ key: 'lunch', value: 'soup soup so…' }, 1));
  expect(words()).toEqual([lost]);
  await show();
  expect(words()).toEqual(['Written, and then lost to another write.']);
});
