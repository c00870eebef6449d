/** The paths that real WebRTC finds on a conference Wi-Fi that blocks multicast between two devices, or all traffic. */
import { openDetails } from '../helpers/details.ts';
import { expect, ServerProcess } from '../helpers/fixtures.ts';
import { missingTurnPackages, startTurnServer } from '../../setup/turn.ts';
import {
  expectLinked,
  askForNoBots,
  joinRoom,
  startEpoch,
  startRoom,
  openLobbyDetails,
  waitCommitted,
  waitForLeader,
  writeKey,
  type TabRoom,
  type NamedTab,
} from '../helpers/room.ts';
import { eventList } from '../helpers/screen.ts';
import { test, type WiFiFixture } from '../helpers/wifi.ts';

/** A running room with a tab on each device. `words`: how the lobby describes their link. */
async function meet({ contexts, url }: WiFiFixture, words: RegExp): Promise<readonly NamedTab[]> {
  const pages = await Promise.all(contexts.map((context) => context.newPage()));
  const tabs = pages.map((page, i) => ({ name: i === 0 ? 'Ana' : 'Ben', page }));
  const [ana, ben] = tabs as [NamedTab, NamedTab];
  const room: TabRoom = { code: await startRoom(ana.page, 'Ana', url), url, tabs };
  await joinRoom(ben.page, room, 'Ben');
  for (const { page } of tabs) {
    await expectLinked(page, 2);
    await openLobbyDetails(page);
    const link = page.getByRole('listitem').filter({ hasText: words });
    // The link may first take a worse path, or not know the other end's kind of address yet.
    await expect(link).toBeVisible({ timeout: 60_000 });
    await page.keyboard.press('Escape');
  }
  await askForNoBots(ana.page);
  await startEpoch(room);
  await waitForLeader(tabs);
  await writeKey(ben.page, 'from', 'Ben');
  await waitCommitted(tabs, 'from', 'Ben');
  return tabs;
}

test(
  'if the network blocks everything, the server relays; without multicast, the link becomes direct by STUN once it can',
  { tag: '@tabs' },
  async ({ wifi }) => {
    wifi.network.isolate(true);
    const tabs = await meet(wifi, /connected through the server, because no direct link works/);
    const [ana, ben] = tabs as [NamedTab, NamedTab];
    for (const { page } of tabs) await openDetails(page, 'Events');
    wifi.network.isolate(false);
    await expect(eventList(ana.page)).toContainText('Linked with Ben directly', {
      timeout: 60_000,
    });
    await expect(eventList(ben.page)).toContainText('Linked with Ana directly');
    for (const { page } of tabs) await expect(eventList(page)).not.toContainText('is gone');
    await writeKey(ana.page, 'after', 'the move');
    await waitCommitted(tabs, 'after', 'the move');
    const link = (await openDetails(ana.page, 'Measured')).getByText(
      /connected directly \(found by STUN\)/,
    );
    await expect(link).toBeVisible({ timeout: 60_000 });
  },
);

test(
  'if only the TURN server of ICE_SERVERS connects the devices, the link uses it and says so',
  { tag: '@tabs' },
  async ({ wifi, atEnd }) => {
    test.skip(missingTurnPackages !== '', `needs ${missingTurnPackages}`);
    wifi.network.isolate(true);
    // The recipe denies all private addresses. Here the TURN server itself has one.
    const turn = await startTurnServer(wifi.network.hostAddress, [wifi.network.hostAddress]);
    atEnd(() => turn.stop());
    const server = await ServerProcess.start(turn.settings);
    atEnd(() => server.kill());
    const url = `http://${wifi.network.hostAddress}:${server.port}`;
    await meet({ ...wifi, url }, /connected through a TURN server/);
  },
);
