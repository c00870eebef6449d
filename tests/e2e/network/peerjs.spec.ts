/**
 * Rooms without a server of ours: the page is on a static host, under a path, and uses a PeerServer elsewhere. Simulated
 * rooms have only stand-ins for PeerJS and its server.
 */
import type { Page } from '@playwright/test';
import { noteContacts } from '../helpers/contacts.ts';
import { pressInRoomMenu } from '../helpers/controls.ts';
import { runDemo, waitForFirstCommit } from '../helpers/demo.ts';
import { expect, ServerProcess, test } from '../helpers/fixtures.ts';
import { expectGroupSummary, groupBannerOn } from '../helpers/groups.ts';
import { expectServerConnected } from '../helpers/health.ts';
import {
  askForNoBots,
  buttonNamed,
  expectEpoch,
  expectLinked,
  enterCode,
  enterName,
  namesWithJoiners,
  press,
  startEpoch,
  tabAt,
  waitCommitted,
  waitForLeader,
  writeKey,
} from '../helpers/room.ts';
import { readMemberId, readRoomView } from '../helpers/screen.ts';
import { startStaticHost } from '../helpers/static-host.ts';

const signalingOn = async (page: Page) => (await readRoomView(page, 'header')).signaling.state;

/** Two guests meet in one group, so that a group's room needs the PeerServer too. */
async function splitAndReturn(host: Page, guests: readonly Page[]): Promise<void> {
  await pressInRoomMenu(host, 'Split into groups');
  await press(buttonNamed(host, 'Form the groups'));
  await press(buttonNamed(host, 'Start the clusters'));
  await expect(host.getByText(/^(\d) of \1 clusters? commits?\.$/)).toBeVisible();
  for (const guest of guests) await guest.evaluate(() => globalThis.synod.groupActions?.choose(1));
  await expectGroupSummary(host, '1 of 1 cluster commits.');
  await press(buttonNamed(host, 'Bring everybody back'));
  for (const guest of guests) await expect(groupBannerOn(guest)).toBeHidden();
}

test(
  'a room of Raft meets through a PeerServer, outlives the tab that hosted signaling, and splits twice',
  { tag: '@tabs' },
  async ({ browser, context, consoleErrors, atEnd }) => {
    // A static host cannot tell its address on the network.
    consoleErrors.expect(/404.*\/addresses/);
    const host = await startStaticHost('/some/sub/path/');
    atEnd(host.close);
    const peers = await ServerProcess.startPeerServer();
    atEnd(() => peers.kill());
    // The tabs of one browser would not need the PeerServer.
    const otherDevice = async () => {
      const device = await browser.newContext({ reducedMotion: 'reduce' });
      consoleErrors.watch(device);
      atEnd(() => device.close());
      return device.newPage();
    };
    // Signaling passes through a tab here, and must carry every valid name (T6).
    const ana = { name: 'Ana', page: await context.newPage() };
    const ben = { name: namesWithJoiners[0], page: await otherDevice() };
    const tabs = [ana, ben];

    const places = new Set<string | null>();
    ana.page.on('websocket', (socket) => places.add(new URL(socket.url()).searchParams.get('id')));

    await ana.page.goto(`${host.url}/#/rooms`);
    await expect(ana.page.getByText('No Synod server answers here')).toBeVisible();
    await ana.page.getByLabel('PeerServer', { exact: true }).fill(peers.url);
    await ana.page.getByLabel('STUN').fill('');
    const start = ana.page.locator('form', {
      has: ana.page.getByRole('button', { name: 'Start' }),
    });
    await start.getByLabel('Your name').fill(ana.name);
    await press(start.getByRole('button'));
    await expect(ana.page).toHaveURL(/#\/r\/[0-9A-Z]{6}\?peers=/);
    await expect.poll(() => signalingOn(ana.page)).toBe('connected');
    await ben.page.goto(await ana.page.getByText(/\/#\/r\/\w{6}\?peers=[^&]+$/).innerText());
    await enterName(ben.page, ben.name);
    for (const { page } of tabs) await expectLinked(page, 2);
    await askForNoBots(ana.page);
    await startEpoch({ tabs });
    await waitForLeader(tabs);
    await writeKey(ben.page, 'by', 'PeerJS');
    await waitCommitted(tabs, 'by', 'PeerJS');

    // The first tab opened the room, so it hosts signaling. It gets its place back when it returns.
    const id = await readMemberId(ana.page);
    await ana.page.reload();
    await expectEpoch(ana.page, 1);
    expect(await readMemberId(ana.page)).toBe(id);
    await expectServerConnected(ana.page);
    await waitForLeader(tabs);
    await writeKey(ana.page, 'after', 'the reload');
    await waitCommitted(tabs, 'after', 'the reload');
    // Her own, and that of the signaling host.
    expect(places.size).toBe(2);

    const late = await otherDevice();
    // A typed code does not name the PeerServer, so the guest chooses it.
    await late.goto(`${host.url}/#/rooms`);
    await late.getByLabel('PeerServer', { exact: true }).fill(peers.url);
    await late.getByLabel('STUN').fill('');
    await enterCode(late, /#\/r\/(\w+)/.exec(ben.page.url())?.[1] ?? '');
    await enterName(late, namesWithJoiners[1]);
    await expect(late.getByText('You watch.')).toBeVisible();

    await splitAndReturn(ana.page, [ben.page, late]);
    await splitAndReturn(ana.page, [ben.page, late]);
    await writeKey(late, 'back', 'again');
    await waitCommitted(tabs, 'by', 'PeerJS');
  },
);

test(
  'a demo contacts nobody until its sheet has named the PeerServer, and another device joins when that is up',
  { tag: '@tabs' },
  async ({ browser, page, consoleErrors, atEnd }) => {
    consoleErrors.expect(/404.*\/addresses|WebSocket connection/);
    const host = await startStaticHost('/');
    atEnd(host.close);
    const peers = await ServerProcess.startPeerServer();
    atEnd(() => peers.kill());
    await peers.kill();
    const contacts = await noteContacts(page.context());
    await page.goto(`${host.url}/#/rooms`);
    await page.getByLabel('PeerServer', { exact: true }).fill(peers.url);
    await page.getByLabel('STUN').fill('stun:127.0.0.1:3478');
    const tabs = await runDemo(page, 'raft');
    await waitForFirstCommit(page);
    await tabAt(tabs, 1).reload();
    await waitForFirstCommit(tabAt(tabs, 1));
    const pathsOn = async (viewer: Page) =>
      (await readRoomView(viewer, 'members')).flatMap(({ link }) => link?.path ?? []);
    await expect.poll(() => pathsOn(page)).toEqual(['direct', 'direct']);

    const note = page.getByText('The PeerServer does not answer.');
    await expect(note).toBeHidden();
    await press(buttonNamed(page, 'Add your phone'));
    const peersHost = new URL(peers.url).host;
    await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([
      peersHost,
      '127.0.0.1',
    ]);
    expect([...contacts]).toEqual([]);
    await press(buttonNamed(page, 'Let other devices in'));
    await expect(note).toBeVisible();
    await peers.restart();
    for (const tab of tabs) await expect.poll(() => signalingOn(tab)).toBe('connected');
    const guest = await browser.newPage({ reducedMotion: 'reduce' });
    atEnd(() => guest.close());
    const guestContacts = await noteContacts(guest.context());
    const { inviteUrl } = await readRoomView(page, 'header');
    await guest.goto(inviteUrl.replace('#/r/', '#/watch/'));
    await expect(buttonNamed(guest, 'Enter the room')).toBeVisible();
    await guest.goto(inviteUrl);
    await expect(guest.getByText(peersHost)).toBeVisible();
    expect([...guestContacts]).toEqual([]);
    await enterName(guest, 'Zoe');
    await waitForFirstCommit(guest);
    await expect.poll(() => pathsOn(guest)).toHaveLength(3);
    // PeerJS has loaded, and has used none of its own servers.
    expect([...contacts]).toEqual([peersHost, 'stun:127.0.0.1:3478']);
  },
);

test(
  'without WebRTC and a server that relays, a demo closes its tabs, runs with bots, and says why',
  { tag: '@tabs' },
  async ({ context, page, consoleErrors, atEnd }) => {
    consoleErrors.expect(/404.*\/addresses/);
    const host = await startStaticHost('/');
    atEnd(host.close);
    await context.addInitScript(() => Reflect.deleteProperty(window, 'RTCPeerConnection'));
    await page.goto(`${host.url}/`);
    await press(page.getByRole('button', { name: /^Run Raft/ }));
    await waitForFirstCommit(page);
    await expect(page.getByText('WebRTC found no path between two tabs')).toBeVisible();
    await expect.poll(() => context.pages()).toHaveLength(1);
  },
);
