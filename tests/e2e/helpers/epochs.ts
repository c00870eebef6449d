/** One room for many tests, each in its own epoch, because opening a room takes longer than most tests. */
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { Complaints, expect, test } from './fixtures.ts';
import { at, expectEpoch, openLobby, startEpoch, type Room, type RoomOptions } from './room.ts';
import { vitals } from './screen.ts';

type EpochOptions = Pick<RoomOptions, 'protocol' | 'profile'>;

interface SharedRoom extends Room {
  readonly context: BrowserContext;
}

/**
 * Starts an empty epoch with the same seats and healed links, as the facilitator. Resolves to its number. It gives the
 * orders without their buttons, which would take seconds; room/facilitator.spec.ts presses those.
 */
export function orderEpoch(page: Page, { protocol = 'raft', profile = 'wifi' }: EpochOptions) {
  return page.evaluate(
    async (rules) => {
      const { session, orders } = globalThis.synod.screen ?? {};
      const running = session?.run?.genesis;
      if (!orders || !running) throw new Error('the facilitator is in no running room');
      const seats = running.roster.map(({ id }) => id);
      await orders.healAll();
      await orders.newEpoch({ ...rules, seats, state: 'empty', bug: null, switches: [] });
      return running.epoch + 1;
    },
    { protocol, profile },
  );
}

/**
 * For the tests of a file that need a running room of `n`. They may crash and cut off replicas, and make them lie.
 * Returns a function that begins the epoch of a test, and resolves when every screen has heard every replica.
 */
export function epochsOf(n: number): (options?: EpochOptions) => Promise<SharedRoom> {
  const complaints = new Complaints();
  let browser: Browser | undefined;
  let room: SharedRoom | null = null;

  async function open(options: EpochOptions): Promise<SharedRoom> {
    const context = await (browser as Browser).newContext({ reducedMotion: 'reduce' });
    complaints.watch(context);
    const lobby = await openLobby(context, n, options);
    await startEpoch(lobby);
    return { ...lobby, context };
  }

  async function goOn(old: SharedRoom, options: EpochOptions): Promise<SharedRoom> {
    const epoch = await orderEpoch(at(old.tabs, 0).page, options);
    for (const { page } of old.tabs) await expectEpoch(page, epoch);
    return old;
  }

  test.beforeAll(({ browser: one }) => void (browser = one));
  test.afterEach(() => expect(complaints.unexpected).toEqual([]));
  // A worker may get more tests of the file afterwards, and then opens another room.
  test.afterAll(async () => {
    await room?.context.close();
    room = null;
  });
  return async (options = {}) => {
    room = room ? await goOn(room, options) : await open(options);
    for (const { page } of room.tabs) await expect(vitals(page)).toContainText(`${n} heard`);
    return room;
  };
}
