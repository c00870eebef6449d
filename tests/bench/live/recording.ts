/** What recording costs: the same load in epochs of one room, with recording on and off in turn. */
import type { Page } from '@playwright/test';
import type { ProtocolName } from '#protocols/registry.ts';
import { median, type Rounds, type Row } from './rounds.ts';
import { leaderOf, load, type Tabs } from './tabs.ts';

/** New workers need this long under load until the browser has compiled them, in ms. */
const warmMs = 1_500;

/** A replica is recorded from its start, so each measurement needs a new epoch. Resolves to the tab of its leader. */
async function nextEpoch(
  tabs: Tabs,
  protocol: ProtocolName,
  recording: 'on' | 'off',
): Promise<Page> {
  const show = (shown: boolean) =>
    Promise.all(tabs.pages.map((page) => page.evaluate((is) => synod.screen?.show(is), shown)));
  await show(true);
  const epoch = await tabs.pages[0]?.evaluate(
    async ([protocol, recording]) => {
      const { orders, session } = synod.screen ?? {};
      const { voters: seats = [], number = 0 } = session?.run?.setting ?? {};
      await orders?.record(recording === 'on');
      await orders?.newEpoch({
        protocol,
        seats,
        profile: 'fast',
        state: 'empty',
        bug: null,
        switches: [],
      });
      return number + 1;
    },
    [protocol, recording] as const,
  );
  for (const page of tabs.pages) {
    await page.waitForFunction((next) => synod.screen?.view?.header.epoch === next, epoch, {
      polling: 50,
    });
  }
  const leader = await leaderOf(tabs);
  await show(false);
  return leader;
}

export async function recording(
  tabs: Tabs,
  protocol: ProtocolName,
  { ms, repeat, done }: Rounds,
): Promise<Row> {
  const rounds: Record<'on' | 'off', number>[] = [];
  await leaderOf(tabs);
  for (let round = 1; round <= repeat; round++) {
    const rates = { on: 0, off: 0 };
    // Neither is always the first.
    for (const way of round % 2 ? (['on', 'off'] as const) : (['off', 'on'] as const)) {
      const leader = await nextEpoch(tabs, protocol, way);
      await load(leader, { inFlight: 64, durationMs: warmMs, prefix: 'many' });
      const many = await load(leader, { inFlight: 64, durationMs: ms, prefix: 'many' });
      rates[way] = (many.commands * 1_000) / many.elapsedMs;
    }
    rounds.push(rates);
    done(round);
  }
  const ratios = rounds.map(({ on, off }) => on / off).sort((a, b) => a - b);
  return {
    with64PerSecondOn: median(rounds.map(({ on }) => on)),
    with64PerSecondOff: median(rounds.map(({ off }) => off)),
    onToOff: median(ratios),
    onToOffLowerQuartile: ratios[repeat >> 2] ?? 0,
    onToOffUpperQuartile: ratios.at(-1 - (repeat >> 2)) ?? 0,
  };
}
