import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  claimNewSeat,
  claimSeat,
  isSeatHeld,
  type SeatLock,
} from '#runtime/room/entry/seat-claim.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';
import { openIframePage, openIframePages, type IframePage } from './iframe-pages.ts';
import * as ownModule from './seat-page.ts';
import { createIdentity } from '../../setup/identities.ts';

type Page = IframePage<typeof ownModule>;
const url = new URL('./seat-page.ts', import.meta.url).href;
const newId = (): SeatLock['id'] => createIdentity(browserPagePlatform).id;
const withoutLocks = (page: PagePlatform): PagePlatform => ({ ...page, locks: () => null });

/** A claim that must succeed. */
async function take(outcome: ReturnType<typeof claimSeat>): Promise<SeatLock> {
  const claimed = await outcome;
  expect(claimed).toMatchObject({ ok: true });
  return (claimed as Extract<typeof claimed, { ok: true }>).claim;
}

let pages: Page[];
beforeAll(async () => {
  pages = await openIframePages(url, 4);
});
afterAll(() => {
  for (const page of pages) page.close();
});

describe.each([
  ['with Web Locks', (page: PagePlatform) => page],
  ['without a secure context, by asking the tabs', withoutLocks],
])('a claim %s', (_, platformOf) => {
  const claimIn = ({ module }: Page, id: SeatLock['id']): ReturnType<typeof claimSeat> =>
    module.claimSeat(platformOf(module.browserPagePlatform), id);
  const isHeldIn = ({ module }: Page, id: SeatLock['id']): Promise<boolean> =>
    module.isSeatHeld(platformOf(module.browserPagePlatform), id);
  const here: Page = { module: ownModule, close: () => undefined };

  test('is refused while another page has the seat, and granted after its release', async () => {
    const id = newId();
    const [other] = pages as [Page];
    const claim = await take(claimIn(other, id));
    expect(await claimIn(here, id)).toMatchObject({ ok: false, held: true });
    claim.release();
    (await take(claimIn(here, id))).release();
  });

  test('is refused to a second taker in the same page', async () => {
    const id = newId();
    const claim = await take(claimIn(here, id));
    expect(await claimIn(here, id)).toMatchObject({ ok: false, held: true });
    claim.release();
  });

  test('ends with its page', async () => {
    const id = newId();
    const other: Page = await openIframePage(url);
    await take(claimIn(other, id));
    other.close();
    (await take(claimIn(here, id))).release();
  });

  test('is granted to exactly one of four pages that ask at the same moment', async () => {
    const rounds = Array.from({ length: 8 }, async () => {
      const id = newId();
      const outcomes = await Promise.all(pages.map((page) => claimIn(page, id)));
      const granted = outcomes.filter(({ ok }) => ok);
      for (const outcome of granted) if (outcome.ok) outcome.claim.release();
      return granted.length;
    });
    expect(await Promise.all(rounds)).toEqual(rounds.map(() => 1));
  });

  test('can be seen from every page without a claim', async () => {
    const id = newId();
    const [other, third] = pages as [Page, Page];
    expect(await isHeldIn(here, id)).toBe(false);
    const claim = await take(claimIn(other, id));
    const seen = [isHeldIn(here, id), isHeldIn(other, id), isHeldIn(third, id)];
    expect(await Promise.all(seen)).toEqual([true, true, true]);
    claim.release();
    // The browser hears of a released lock a moment later.
    await expect.poll(() => isHeldIn(here, id)).toBe(false);
  });

  test('of another seat does not interfere', async () => {
    const [mine, other] = await Promise.all(
      [newId(), newId()].map((id) => take(claimIn(here, id))),
    );
    mine?.release();
    other?.release();
  });
});

/** Locks of a browser that grants each at once, but tells the page only after `ms`. */
function slowLocks(ms: number): LockManager {
  const held: LockInfo[] = [];
  return {
    query: () => Promise.resolve({ held, pending: [] }),
    request: (name: string, { signal }: LockOptions, use: () => Promise<void>) =>
      new Promise((resolve, reject) => {
        held.push({ name });
        signal?.addEventListener('abort', () => reject(new DOMException('late', 'AbortError')));
        setTimeout(() => signal?.aborted || resolve(use()), ms);
      }),
  } as unknown as LockManager;
}

test('a free lock is waited for, however busy the browser is', async () => {
  const locks = slowLocks(800);
  const busy = { ...browserPagePlatform, locks: () => locks };
  const claims = [claimSeat, claimNewSeat].map((claim) => take(claim(busy, newId())));
  for (const claim of await Promise.all(claims)) claim.release();
});

describe('without a secure context', () => {
  const insecure = withoutLocks(browserPagePlatform);

  test('a new key is claimed without waiting', async () => {
    const id = newId();
    const claiming = take(claimNewSeat(insecure, id));
    // Timers keep their order, also if the machine stalls.
    const late = new Promise((resolve) => setTimeout(resolve, 200, 'late'));
    expect(await Promise.race([claiming, late])).not.toBe('late');
    const claim = await claiming;
    expect(await claimSeat(insecure, id)).toMatchObject({ ok: false, held: true });
    claim.release();
  });

  test('a holder that slept through the question takes the seat back when it wakes', async () => {
    const id = newId();
    const asleep = new BroadcastChannel(`synod-seat-${id}`);
    const asked = new Promise<string>((resolve) => {
      asleep.onmessage = ({ data }: MessageEvent<{ nonce: string }>) => resolve(data.nonce);
    });
    const claim = await take(claimSeat(insecure, id));
    const lost = new Promise<void>((resolve) => claim.onLost(resolve));
    asleep.postMessage({ type: 'held', nonce: await asked });
    await lost;
    asleep.close();
    expect(await isSeatHeld(insecure, id)).toBe(false);
  });

  test('other messages on the channel change nothing', async () => {
    const id = newId();
    const noise = new BroadcastChannel(`synod-seat-${id}`);
    const claiming = claimSeat(insecure, id);
    for (const word of [null, 7, 'held', {}, { type: 'held', nonce: 'another' }, { type: 'held' }])
      noise.postMessage(word);
    const claim = await take(claiming);
    claim.release();
    noise.close();
  });
});
