/** One room for many tests, each in its own epoch, because opening a room takes longer than most tests. */
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { ConsoleErrorCollector, expect, test } from './fixtures.ts';
import {
  tabAt,
  expectEpoch,
  openLobby,
  startEpoch,
  type TabRoom,
  type RoomOptions,
} from './room.ts';
import { quorumLine } from './screen.ts';

type EpochOptions = Pick<RoomOptions, 'protocol' | 'profile'>;

interface SharedRoom extends TabRoom {
  readonly context: BrowserContext;
}

/**
 * Starts an empty epoch with the same seats and healed links, as the facilitator. Resolves to its number. It gives the
 * orders without their buttons, which would take seconds; room/facilitator.spec.ts presses those.
 */
export function startEmptyEpoch(page: Page, { protocol = 'raft', profile = 'wifi' }: EpochOptions) {
  return page.evaluate(
    async (rules) => {
      const { session, facilitatorActions } = globalThis.synod.screen ?? {};
      const running = session?.run?.genesis;
      if (!facilitatorActions || !running) throw new Error('the facilitator is in no running room');
      const seats = running.roster.map(({ id }) => id);
      await facilitatorActions.healAll();
      await facilitatorActions.newEpoch({
        ...rules,
        seats,
        state: 'empty',
        bug: null,
        switches: [],
      });
      return running.epoch + 1;
    },
    { protocol, profile },
  );
}

/**
 * For the tests of a file that need a running room of `n`. They may crash and cut off replicas, and make them lie.
 * Returns a function that begins the epoch of a test, and resolves when every screen has heard every replica.
 */
export function sharedRoomOf(n: number): (options?: EpochOptions) => Promise<SharedRoom> {
  const consoleErrors = new ConsoleErrorCollector();
  let browser: Browser | undefined;
  let room: SharedRoom | null = null;

  async function open(options: EpochOptions): Promise<SharedRoom> {
    const context = await (browser as Browser).newContext({ reducedMotion: 'reduce' });
    consoleErrors.watch(context);
    const lobby = await openLobby(context, n, options);
    await startEpoch(lobby);
    return { ...lobby, context };
  }

  async function goOn(old: SharedRoom, options: EpochOptions): Promise<SharedRoom> {
    const epoch = await startEmptyEpoch(tabAt(old.tabs, 0).page, options);
    for (const { page } of old.tabs) await expectEpoch(page, epoch);
    return old;
  }

  test.beforeAll(({ browser: one }) => void (browser = one));
  test.afterEach(() => expect(consoleErrors.unexpected).toEqual([]));
  // A worker may get more tests of the file afterwards, and then opens another room.
  test.afterAll(async () => {
    await room?.context.close();
    room = null;
  });
  return async (options = {}) => {
    room = room ? await goOn(room, options) : await open(options);
    for (const { page } of room.tabs)
      await expect(quorumLine(page)).toContainText(`${n} reachable`);
    return room;
  };
}
