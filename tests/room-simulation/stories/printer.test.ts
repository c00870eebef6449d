/** The printer in a room: the lock, fencing, phones that stop, and watches. It stands in Ana's tab. */
import { describe, expect, test } from 'vitest';
import type { WatchEvent } from '#protocols/shared/programs/watch.ts';
import type { PrinterGuard } from '#features/printer/device/messages.ts';
import { printerActivity } from '#features/printer/activity.ts';
import {
  encodeFreeLock,
  lockTokenOf,
  printerLockKey,
  sessionKey,
} from '#features/printer/program/lock-encoding.ts';
import { openPrinter } from '#features/printer/ui/controller.ts';
import { printerRoomView } from '#features/printer/ui/room-view.ts';
import {
  describePrintClient,
  describeIgnoredSender,
  describePrinterPaper,
} from '#features/printer/ui/view.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { startNextEpoch, performAction, storeValue } from './helpers/actions.ts';
import { printerControllerOf } from './helpers/printer.ts';
import { sessionOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** Time for a lease to end, and for the next page. */
const takeOverMsMax = 30_000;

const printerOn = (person: Person) => printerRoomView(printerControllerOf(person));
const printClientOf = ({ screen }: Person) =>
  present(screen?.activities.printer.instance?.printClient);
const paperOn = (person: Person) =>
  person.screen ? describePrinterPaper(printerOn(person).board) : '';
const print = (person: Person): void => printClientOf(person).perform({ type: 'print' });

/** The two sentences of a desk. */
function clientTextOn(person: Person): string {
  const { printClient, people: all } = printerOn(person);
  return describePrintClient(present(printClient), all).join('. ');
}

/** The lines of the newest page: `Ben 3, ticket 1, mixed`. */
function lastPageOn(person: Person): string[] {
  const { board, people: all } = printerOn(person);
  const { lines } = board.paper;
  const first = lines.findLastIndex(({ number, fate }) => number === 1 && fate === 'printed');
  return lines
    .slice(Math.max(0, first))
    .map(
      ({ from, number, token, fate }) => `${all.nameOf(from)} ${number}, ticket ${token}, ${fate}`,
    );
}

const pageOf = ({ name }: Person, ticket: number): string[] =>
  [1, 2, 3, 4, 5].map((line) => `${name} ${line}, ticket ${ticket}, printed`);

/** The names with a live session. */
function hereOn(person: Person): string[] {
  const { board, people: all } = printerOn(person);
  return board.here.map(all.nameOf).sort();
}

async function startPrinter(room: SimulatedRoom, guard: PrinterGuard): Promise<void> {
  void openPrinter(printerControllerOf(room.founder), guard);
  await expectOnScreens(room, room.people, (one) => hereOn(one).length, room.people.length);
}

const waitForClientText = (room: SimulatedRoom, person: Person, words: string) =>
  waitFor(room, takeOverMsMax, () => clientTextOn(person).includes(words));

/** LKS3: `sleeper` stops after a check, and wakes when `next` has printed a whole page. */
async function oversleep(room: SimulatedRoom, sleeper: Person, next: Person): Promise<void> {
  printClientOf(sleeper).perform({ type: 'sleep', line: 3 });
  print(sleeper);
  await waitForClientText(room, sleeper, 'prints line 3 when it wakes');
  print(next);
  await waitForClientText(room, next, 'You wait for the printer');
  await waitForClientText(room, next, 'Your page is sent');
  // Its last line is still on its way to the printer.
  await room.pass(500);
  printClientOf(sleeper).perform({ type: 'wake' });
  await waitForClientText(room, sleeper, 'Your lease has ended');
}

const clusters = [
  ['raft', 3],
  ['pbft', 4],
] as const;

test.each(bySuiteSize({ quick: clusters.slice(0, 1), full: [...clusters] }))(
  '[LKS3] under %s, a sleeper mixes a page, until the printer checks the token',
  (protocol, count) =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        await startPrinter(room, 'lock');
        await oversleep(room, ben, cleo);
        await expectOnScreens(room, room.people, paperOn, '2 pages, 1 mixed.');
        expect(lastPageOn(ana)).toEqual([...pageOf(cleo, 2), 'Ben 3, ticket 1, mixed']);

        void printerControllerOf(room.founder).set(
          (order) => order && { ...order, guard: 'fencing' },
        );
        await expectOnScreens(
          room,
          [ben],
          (one) => one.screen?.activities.printer.config?.guard,
          'fencing',
        );
        await oversleep(room, ben, cleo);
        await expectOnScreens(room, room.people, paperOn, '4 pages, 1 mixed, 1 line refused.');
        expect(lastPageOn(cleo)).toEqual([...pageOf(cleo, 4), 'Ben 3, ticket 3, refused']);
        void printerControllerOf(room.founder).set(() => null);
        await expectOnScreens(room, room.people, (one) => printerOn(one).printClient, null);
      },
      { protocol, people: plainDevices(count) },
    ),
);

test('[LK7, LK11] tickets and watches go on in an epoch that carries its data, and begin anew in an empty one', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const watchedLock = (one: Person) => printClientOf(one).lockView.watch.values.get('printer');
    const expectTicket = async (ticket: number): Promise<void> => {
      const epoch = ana.view?.header.epoch;
      await expectOnScreens(room, room.people, ({ view }) => view?.header.epoch, epoch);
      print(ben);
      await expectOnScreens(room, [ana], lastPageOn, pageOf(ben, ticket));
      await expectOnScreens(room, [cleo], watchedLock, encodeFreeLock(ticket));
    };
    await startPrinter(room, 'fencing');
    await expectTicket(1);
    await startNextEpoch(room, { protocol: 'zab' });
    await expectTicket(2);
    await startNextEpoch(room, { state: 'empty' });
    await expectTicket(1);
    expect(paperOn(ana)).toBe('3 pages, 0 mixed.');
  }));

test('[LK7, LKI7] a page and all sessions go on in an epoch with another T, which all screens then show', () =>
  inRoom(
    async (room, [ana, ben]) => {
      const ttlOn = (one: Person) => printerOn(one).printClient?.ttl;
      await startPrinter(room, 'fencing');
      await expectOnScreens(room, room.people, ttlOn, { short: 12_000, full: 12_000 });
      print(ben);
      await waitForClientText(room, ben, 'Line 1 of 5');
      await startNextEpoch(room, { protocol: 'hotstuff' });
      await expectOnScreens(room, room.people, ttlOn, { short: 12_000, full: 15_000 });
      await expectOnScreens(room, [ana], lastPageOn, pageOf(ben, 1));
      await room.pass(20_000);
      const { values } = printClientOf(ana).lockView.watch;
      expect([...values.values()].map(lockTokenOf)).toEqual([1, 1, 1, 1, 1]);
    },
    { people: plainDevices(4) },
  ));

test('[LK13] a console sends a huge token: the room sees who it was, and prints on', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await startPrinter(room, 'fencing');
    const { tab, id } = present(cleo.screen?.activities.printer.config);
    const request = {
      epoch: 1,
      believes: true,
      lines: [{ serial: 1, number: 1, token: 10 ** 12 }],
    };
    sessionOf(cleo)
      .channel(printerActivity)
      .send(tab, { type: 'printRequest', printer: id, request });
    const alertOn = (one: Person) =>
      describeIgnoredSender(printerOn(one).board, printerOn(one).people);
    expect(await waitFor(room, screenWaitMsMax, () => alertOn(ben))).toMatch(
      /^Cleo sent ticket 1000000000000/,
    );
    print(ben);
    await expectOnScreens(room, [ana], lastPageOn, pageOf(ben, 1));
    expect(paperOn(ana)).toBe('2 pages, 0 mixed.');
  }));

describe('a phone that is locked while it prints', () => {
  /** The device of `sleeper` stands still from its second line on, until Ben has printed a page. */
  async function lockDuringPage(room: SimulatedRoom, sleeper: Person, ben: Person): Promise<void> {
    print(sleeper);
    await waitForClientText(room, sleeper, 'Line 2 of 5');
    // A first line that is still in flight would arrive after the sleep, and begin a new page.
    await waitFor(room, screenWaitMsMax, () => lastPageOn(room.founder).length > 0);
    sleeper.device.sleep();
    print(ben);
    await waitForClientText(room, ben, 'You wait for the printer');
    await waitForClientText(room, ben, 'Your page is sent');
    // His last line is still on its way to the printer.
    await room.pass(500);
  }

  test.each([
    ['lock', 'mixed', '2 pages, 1 mixed.'],
    ['fencing', 'refused', '2 pages, 0 mixed, 1 line refused.'],
  ] as const)(
    '[LKS3] it loses lock and session, and with %s its late line is %s',
    (guard, fate, paper) =>
      inRoom(async (room, [ana, ben, cleo]) => {
        await startPrinter(room, guard);
        await lockDuringPage(room, cleo, ben);
        await expectOnScreens(room, [ana], hereOn, ['Ana', 'Ben']);
        cleo.device.wake();
        await expectOnScreens(room, [ana], lastPageOn, [
          ...pageOf(ben, 2),
          `Cleo 2, ticket 1, ${fate}`,
        ]);
        await waitForClientText(room, cleo, 'Your lease has ended');
        await expectOnScreens(room, [ana], hereOn, ['Ana', 'Ben', 'Cleo']);
        expect(paperOn(ana)).toBe(paper);
      }),
  );

  test('[LK4] its lease counts a sleep that its monotonic clock misses, so only the prepared line is late', () =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        await startPrinter(room, 'lock');
        // The cut keeps the news of Ben's ticket away, but not her lines (LK9).
        print(cleo);
        await waitForClientText(room, cleo, 'Line 1 of 5');
        performAction(cleo, { type: 'cutAll' });
        await lockDuringPage(room, cleo, ben);
        cleo.device.wake();
        await room.pass(10_000);
        expect(lastPageOn(ana)).toEqual([...pageOf(ben, 2), 'Cleo 2, ticket 1, mixed']);
      },
      { people: [{}, {}, { countsSleep: false }] },
    ));

  test('without a seat it has no watch, its late line mixes a page, and the paper outlasts a reload', () =>
    inRoom(
      async (room, [ana, ben]) => {
        await startPrinter(room, 'lock');
        const cleo = room.invite();
        const printClient = await waitFor(
          room,
          screenWaitMsMax,
          () => cleo.screen?.activities.printer.instance?.printClient,
        );
        expect(printClient.view.watch).toBeNull();
        await lockDuringPage(room, cleo, ben);
        cleo.device.wake();
        await expectOnScreens(room, [ana], lastPageOn, [
          ...pageOf(ben, 2),
          'Cleo 2, ticket 1, mixed',
        ]);
        ana.tab.reload();
        await expectOnScreens(room, [ana], paperOn, '2 pages, 1 mixed.');
      },
      { people: plainDevices(2) },
    ));
});

/** From now on, collects every event of the watch of `person`. */
function listen(person: Person): readonly WatchEvent[] {
  const printClient = printClientOf(person);
  const events = [...present(printClient.view.watch).recentEvents];
  const onWatch = printClient.onWatch.bind(printClient);
  printClient.onWatch = (event) => {
    const fresh = onWatch(event);
    events.push(...fresh);
    return fresh;
  };
  return events;
}

/** The watched keys after each event, by its index. */
function statesOf(events: readonly WatchEvent[]): (readonly [number, object])[] {
  let values: Record<string, string | null> = {};
  const states = new Map<number, object>();
  for (const event of events) {
    values =
      event.type === 'gap'
        ? Object.fromEntries(event.values)
        : { ...values, [event.key]: event.value };
    states.set(event.index, values);
  }
  return [...states];
}

/** `some` has the events of `all`, except those for which a gap stands, and leads to the same values. */
function expectNothingMissed(some: readonly WatchEvent[], all: readonly WatchEvent[]): void {
  const from = Math.max(present(all[0]).index, present(some[0]).index);
  const expected = some.flatMap((event, i) => {
    const before = some[i - 1]?.index ?? Infinity;
    if (event.type === 'gap' || before < from) return event;
    return all.filter(({ index }) => index > before && index <= event.index);
  });
  expect(some).toEqual(expected);
  const states = statesOf(all);
  const later = statesOf(some).filter(([index]) => index >= from);
  expect(later).toEqual(
    later.map(([index]) => [index, states.findLast(([known]) => known <= index)?.[1]]),
  );
}

test('[LK19] a text that is too long for a cas blocks neither the lock nor a session', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await startPrinter(room, 'lock');
    const abandoned = sessionKey(sessionOf(cleo).id);
    cleo.tab.close();
    for (const key of [printerLockKey, sessionKey(sessionOf(ben).id), abandoned]) {
      await storeValue(room, ana, key, 'x'.repeat(1_580));
    }
    print(ben);
    await expectWithin(room, takeOverMsMax, () => lastPageOn(ana), pageOf(ben, 1));
    await expectOnScreens(room, [ana], hereOn, ['Ana', 'Ben']);
    expect(room.world.inspectReplicas()[0]?.read(abandoned)).toBe(encodeFreeLock(0));
  }));

/** Writes `count` values of so many characters. Fewer long ones are under way at a time. */
async function writeMany(room: SimulatedRoom, count: number, characters: number): Promise<void> {
  const session = sessionOf(room.founder);
  const command = { op: 'put', key: 'other', value: 'x'.repeat(characters) } as const;
  const waiting = new Set<number>();
  let sent = 0;
  const submit = (): void =>
    void (sent++ < count && waiting.add(present(session.run).submit(command)));
  session.listen((event) => event.type === 'settled' && waiting.delete(event.id) && submit());
  for (let i = 0; i < (characters > 1_000 ? 4 : 256); i++) submit();
  await expectWithin(room, 120_000, () => waiting.size, 0);
}

// Raft drops old entries after 8,192 of them, and PBFT after 2 MB.
if (isFullSize)
  test.each([
    { protocol: 'raft', seats: 3, count: 9_500, characters: 1 },
    { protocol: 'pbft', seats: 4, count: 256, characters: 16_000 },
  ] as const)(
    '[WT3, WT4] under $protocol, a watch misses nothing across a crash and a snapshot',
    ({ protocol, seats, count, characters }) =>
      inRoom(
        async (room, [, ben, cleo]) => {
          await startPrinter(room, 'lock');
          const all = listen(ben);
          const crashed = listen(cleo);
          const newest = (events: readonly WatchEvent[]) => present(events.at(-1)).index;
          const crashDuring = async (meanwhile: () => Promise<void>): Promise<void> => {
            performAction(cleo, { type: 'crash' });
            await meanwhile();
            await waitFor(room, screenWaitMsMax, () => newest(all) > newest(crashed));
            const missed = newest(all);
            performAction(cleo, { type: 'restart' });
            await waitFor(room, takeOverMsMax, () => newest(crashed) > missed);
          };
          await crashDuring(() => room.pass(3_000));
          await crashDuring(() => writeMany(room, count, characters));
          await waitFor(room, screenWaitMsMax, () => newest(all) >= newest(crashed));
          expectNothingMissed(crashed, all);
          expect(crashed.filter(({ type }) => type === 'gap').length).toBeGreaterThan(1);
        },
        { protocol, people: plainDevices(seats), commandBytesMax: Infinity },
      ),
  );
