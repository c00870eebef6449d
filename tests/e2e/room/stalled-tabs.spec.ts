/**
 * A real browser answers for a page that stands still, and tells a page of its cache and its network. The stories in
 * `room-simulation/stories` show what the screens say of that.
 */
import { eventList, expectNodeStatus, readSeat } from '../helpers/screen.ts';
import { tabAt, openLobby, startEpoch } from '../helpers/room.ts';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';
import { present } from '../../setup/present.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';

// Each tab needs a process of its own: one of them stands still.
test.use({ launchOptions: chromiumLaunchOptions });

test(
  'a stopped tab is slow, not dead; a cached one comes back to its seat',
  { tag: '@tabs' },
  async ({ context }) => {
    const room = await openLobby(context, 2);
    await startEpoch(room);
    const ana = tabAt(room.tabs, 0);
    const ben = tabAt(room.tabs, 1);
    const link = async () => present((await readSeat(ana.page, 'Ben')).link);
    await expectNodeStatus(ana.page, 'Ben', /^(follower|leader|candidate|pre-candidate)/);
    await openDetails(ana.page, 'Events');

    // Ben's page stops, but his browser still runs.
    // A synchronous request holds it until the test has seen that, however long this takes.
    let release = (): void => undefined;
    const seen = new Promise<void>((resolve) => (release = resolve));
    await ben.page.route('**/held', (route) => seen.then(() => route.fulfill()));
    const still = ben.page.evaluate(() => {
      const request = new XMLHttpRequest();
      request.open('GET', '/held', false);
      request.send();
    });
    await expectNodeStatus(ana.page, 'Ben', /^slow, not dead: /);
    release();
    await still;
    await expect(eventList(ana.page)).toContainText(/Ben's tab stopped for \d+\.\d s and is back/);

    // Ben goes to another page, and Back restores this one from the browser's cache.
    const firePageEvent = (type: 'pagehide' | 'pageshow') =>
      ben.page.evaluate(
        (name) => void dispatchEvent(new PageTransitionEvent(name, { persisted: true })),
        type,
      );
    await firePageEvent('pagehide');
    await expect(eventList(ana.page)).toContainText('The link to Ben is gone: it said goodbye');
    await firePageEvent('pageshow');
    await expect.poll(link).toMatchObject({ incarnation: 2, state: 'up' });

    // Ana's network changes, so her link is replaced.
    const before = await link();
    await ana.page.evaluate(() => void dispatchEvent(new Event('online')));
    await expect.poll(async () => (await link()).connections).toBeGreaterThan(before.connections);
    await expect.poll(link).toMatchObject({ state: 'up' });
  },
);
