/** The printer in a room of real tabs: the lock, fencing, a page that really stops, and watches. */
import type { Page } from '@playwright/test';
import type { WatchEvent } from '#protocols/programs/watch.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { order, setClockRate } from '../helpers/controls.ts';
import { epochsOf, type EpochRoom } from '../helpers/epochs.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { byKeyboard } from '../helpers/keyboard.ts';
import { desk, lastPage, now, tap } from '../helpers/printer.ts';
import { at, joinRoom, lever, loadUntil, press } from '../helpers/room.ts';
import { epochOf } from '../helpers/screen.ts';

const beginEpoch = epochsOf(4);

/** Ana opens the printer. Resolves to the pages of Ana, Ben, Cleo and Dan. */
async function openPrinter({ tabs }: EpochRoom): Promise<readonly [Page, Page, Page, Page]> {
  const page = (i: number): Page => at(tabs, i).page;
  await order(page(0), 'Printer');
  for (const tab of tabs) await expect(desk(tab.page)).toBeVisible();
  return [page(0), page(1), page(2), page(3)];
}

async function putAway(facilitator: Page): Promise<void> {
  await tap(facilitator, 'Printer');
  await tap(facilitator, 'Put the printer away');
}

/** LKS3: `sleeper` stops after a check, and wakes when `next` has printed a whole page. */
async function oversleep(sleeper: Page, next: Page): Promise<void> {
  await tap(sleeper, 'Fall asleep during my page');
  await tap(sleeper, 'Print my page');
  await expect(desk(sleeper)).toContainText('prints line 3 when it wakes');
  await tap(next, 'Print my page');
  await expect(desk(next)).toContainText('You wait for the printer');
  await expect(desk(next)).toContainText('Your page is sent');
  await tap(sleeper, 'Wake up');
  await expect(desk(sleeper)).toContainText('Your lease has ended');
}

for (const protocol of ['raft', 'pbft'] as const) {
  test(`[LKS3] under ${protocol}, a sleeper mixes a page, until the printer checks the token`, async () => {
    const [ana, ben, cleo, dan] = await openPrinter(await beginEpoch({ protocol }));
    await expect(dan.getByRole('region', { name: 'Who is here' })).toContainText('4 of 4');
    await oversleep(ben, cleo);
    await expect(now(dan)).toContainText('2 pages, 1 mixed.');
    await expect(lastPage(dan)).toContainText(/mixed.*Cleo.*ticket 2.*Ben.*line 3\s*ticket 1/s);

    await tap(ana, 'Printer');
    await press(ana.getByRole('radio', { name: 'Lock and fencing' }));
    await ana.keyboard.press('Escape');
    await expect(now(ben)).toContainText('The printer refuses');
    await oversleep(ben, cleo);
    await expect(now(dan)).toContainText('4 pages, 1 mixed, 1 line refused.');
    await expect(lastPage(dan)).toContainText(/Cleo.*ticket 4.*Ben.*refused\s*ticket 3/s);
    await expect(lastPage(dan)).not.toContainText('mixed');
    await expectAccessible(ana);
    await putAway(ana);
  });
}

test('by keyboard, the facilitator turns fencing on, a guest prints, and the printer is put away', async () => {
  const [ana, ben] = await openPrinter(await beginEpoch());
  const tabsMax = 40;
  await byKeyboard(lever(ana, 'Printer'), tabsMax);
  await byKeyboard(ana.getByRole('radio', { name: 'Lock', exact: true }));
  await ana.keyboard.press('ArrowRight');
  await expect(now(ben)).toContainText('The printer refuses');
  await byKeyboard(lever(ben, 'Print my page'), tabsMax);
  await expect(desk(ben)).toContainText('Your page is sent');
  await byKeyboard(lever(ana, 'Put the printer away'));
  await expect(desk(ben)).toHaveCount(0);
});

test('[LK7, LK11] tickets and watches go on in an epoch that carries its data, and begin anew in an empty one', async () => {
  const [ana, ben, , dan] = await openPrinter(await beginEpoch());
  const newEpoch = async (state: 'carried' | 'empty'): Promise<void> => {
    const before = await epochOf(ana);
    await ana.evaluate(async (chosen) => {
      const { orders, session } = globalThis.synod.screen ?? {};
      const seats = session?.run?.membership.voters ?? [];
      const plan = { protocol: 'zab', profile: 'wifi', seats, bug: null, switches: [] } as const;
      await orders?.switchPrinter({ guard: 'fencing' });
      await orders?.newEpoch({ ...plan, state: chosen });
    }, state);
    await expect.poll(() => epochOf(ana)).not.toBe(before);
  };
  const print = async (page: number, ticket: number): Promise<void> => {
    await expect.poll(() => epochOf(ben)).toBe(await epochOf(ana));
    await expect(lever(ben, 'Print my page')).toBeEnabled();
    await tap(ben, 'Print my page');
    await expect(lastPage(ana)).toContainText(
      new RegExp(`Page ${page}.*line 5\\s*ticket ${ticket}`, 's'),
    );
  };
  const watchedLock = () =>
    dan.evaluate(() =>
      globalThis.synod.screen?.printer.printing?.desk?.sight.watch.values.get('printer'),
    );
  await print(1, 1);
  await newEpoch('carried');
  await print(2, 2);
  await expect.poll(watchedLock).toBe('free 2');
  await newEpoch('empty');
  await print(3, 1);
  await expect.poll(watchedLock).toBe('free 1');
  await expect(now(ana)).toContainText('3 pages, 0 mixed.');
  await putAway(ana);
});

const sendHugeToken = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const { session, printer } = globalThis.synod.screen ?? {};
    if (!session?.run || !printer?.order) throw new Error('this tab has no printer');
    const lines = [{ serial: 1, number: 1, token: 10 ** 12 }];
    const slip = { epoch: session.run.genesis.epoch, believes: true, lines };
    session.gossip.say(printer.order.tab, { type: 'printerSlip', printer: printer.order.id, slip });
  });

test('[LK13] a console sends a huge token: the room sees who it was, and prints on', async () => {
  const [ana, ben, cleo, dan] = await openPrinter(await beginEpoch());
  await ana.evaluate(() => globalThis.synod.screen?.orders.switchPrinter({ guard: 'fencing' }));
  await expect(now(dan)).toContainText('The printer refuses');
  // A printer takes no line before it has read the lock (LK11). So the console repeats its slip, as a desk does.
  await expect(async () => {
    await sendHugeToken(dan);
    await expect(now(ana)).toContainText('1 page', { timeout: 2_000 });
  }).toPass();
  await expect(cleo.getByRole('alert')).toContainText(/Dan.* sent ticket 1000000000000/);
  await tap(ben, 'Print my page');
  await expect(lastPage(ana)).toContainText(/Ben.*line 5\s*ticket 1$/s);
  await expect(now(ana)).toContainText('2 pages, 0 mixed.');
  await putAway(ana);
});

/** From now on, the page keeps every event of its watch. Resolves to a function that reads them. */
async function listen(page: Page): Promise<() => Promise<readonly WatchEvent[]>> {
  const heard = await page.evaluateHandle(() => {
    const own = globalThis.synod.screen?.printer.printing?.desk;
    if (!own?.view.watch) throw new Error('this tab has no watch');
    const events = [...own.view.watch.heard];
    const onWatch = own.onWatch.bind(own);
    own.onWatch = (news) => {
      const fresh = onWatch(news);
      events.push(...fresh);
      return fresh;
    };
    return events;
  });
  return () => heard.jsonValue();
}

/** The watched keys after each event, by its index. */
function statesOf(events: readonly WatchEvent[]): ReadonlyMap<number, object> {
  let values: Record<string, string | null> = {};
  return new Map(
    events.map((event) => {
      values =
        event.type === 'gap'
          ? Object.fromEntries(event.values)
          : { ...values, [event.key]: event.value };
      return [event.index, values];
    }),
  );
}

const perform = (page: Page, type: 'crash' | 'restart') =>
  page.evaluate((action) => globalThis.synod.screen?.session.controls.perform(action), { type });

/** Writes 4 MB, in 64 batches one after the other. */
const writeLongTexts = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const { session } = globalThis.synod.screen ?? {};
    if (!session?.run) throw new Error('this tab is in no running room');
    const { run } = session;
    const command = { op: 'put', key: 'other', value: 'x'.repeat(16_000) } as const;
    for (let batch = 0; batch < 64; batch++) {
      const last = [1, 2, 3, 4].map(() => run.submit(command)).at(-1);
      await new Promise<void>((resolve) => {
        const stop = session.listen((news) => {
          if (news.type !== 'settled' || news.id !== last) return;
          stop();
          resolve();
        });
      });
    }
  });

// Raft drops old entries after 8,192 of them, and PBFT after 2 MB.
for (const [protocol, outrun] of [
  ['raft', (page: Page) => loadUntil(page, { answers: 9_500, inFlight: 256, prefix: 'other' })],
  ['pbft', writeLongTexts],
] as const) {
  test(`[WT3, WT4] under ${protocol}, a watch misses nothing across a crash and a snapshot`, async () => {
    const [ana, ben, , dan] = await openPrinter(await beginEpoch({ protocol }));
    const allOf = await listen(ben);
    const crashedOf = await listen(dan);
    const newest = async (of: typeof allOf): Promise<number> => (await of()).at(-1)?.index ?? 0;
    const crashDuring = async (meanwhile: () => Promise<void>): Promise<void> => {
      await perform(dan, 'crash');
      await meanwhile();
      const missed = await newest(allOf);
      await perform(dan, 'restart');
      await expect.poll(() => newest(crashedOf)).toBeGreaterThan(missed);
    };
    await crashDuring(async () => {
      const before = await newest(allOf);
      await expect.poll(() => newest(allOf)).toBeGreaterThan(before + 2);
    });
    await crashDuring(() => outrun(ana));

    const crashed = await crashedOf();
    const last = crashed.at(-1)?.index ?? 0;
    await expect.poll(() => newest(allOf)).toBeGreaterThanOrEqual(last);
    const all = await allOf();
    const states = [...statesOf(all)];
    const from = Math.max(all[0]?.index ?? 0, crashed[0]?.index ?? 0);
    // A change follows the event before it directly. Only a gap may stand for several.
    const expected = crashed.flatMap((event, i) => {
      const before = crashed[i - 1]?.index ?? Infinity;
      if (event.type === 'gap' || before < from) return event;
      return all.filter(({ index }) => index > before && index <= event.index);
    });
    expect(crashed).toEqual(expected);
    expect(crashed.filter(({ type }) => type === 'gap').length).toBeGreaterThan(1);
    const later = [...statesOf(crashed)].filter(([index]) => index >= from);
    expect(later).toEqual(
      later.map(([index]) => [index, states.findLast(([known]) => known <= index)?.[1]]),
    );
    await putAway(ana);
  });
}

test('a phone without a seat is locked while it prints, and its late line mixes a page', async ({
  context,
}) => {
  const room = await beginEpoch();
  const [ana, ben] = await openPrinter(room);
  // Another context has another process, so the debugger stops only this page.
  const phone = await context.newPage();
  await joinRoom(phone, room, 'Eva');
  await press(desk(phone).getByRole('button', { name: /^More/ }));
  await expect(desk(phone)).toContainText('You have no replica');
  const debugging = await context.newCDPSession(phone);
  await debugging.send('Debugger.enable');
  // At half speed, a page takes long enough to be stopped in the middle.
  await setClockRate([{ name: 'Eva', page: phone }], 0.5);
  await tap(phone, 'Print my page');
  await expect(lastPage(ana)).toContainText('line 1');
  await debugging.send('Debugger.pause');
  await tap(ben, 'Print my page');
  await expect(desk(ben)).toContainText('Your page is sent');
  await debugging.send('Debugger.disable');
  await expect(lastPage(ana)).toContainText(/mixed.*Ben.*ticket 2.*Eva.*ticket 1/s);

  await ana.reload();
  await expect(now(ana)).toContainText('2 pages, 1 mixed.');
});
