/** The page finds its files at any address, and its invitations lead back to it. */
import type { Page } from '@playwright/test';
import { findAddresses } from '#signaling/hosting/lan-addresses.ts';
import { pressInFileMenu } from '../helpers/code-page.ts';
import { noteContacts } from '../helpers/contacts.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { forwardTcp } from '../helpers/forward.ts';
import { loadFresh } from '../helpers/navigation.ts';
import { expectLinked, openLobbyDetails, startRoom } from '../helpers/room.ts';
import { readMemberId } from '../helpers/screen.ts';
import { startStaticHost } from '../helpers/static-host.ts';
import { expectReadableWall } from '../helpers/wall.ts';

const inviteLink = (page: Page): Promise<string> => page.getByLabel('Invite link').inputValue();
const qr = (page: Page, url: string) => page.getByRole('img', { name: `QR code of ${url}` });
const onlyHere = /^Other devices cannot open this link/;

/** The invitation loads the page, which finds the server and enters the room. */
async function expectWayBack(page: Page, link: string): Promise<void> {
  await loadFresh(page, link);
  await expectLinked(page, 1);
  await openLobbyDetails(page);
  await expect(page.getByText('server connected')).toBeVisible();
}

test('an invitation has the port that the page was opened with', async ({
  page,
  server,
  atEnd,
}) => {
  const mapped = await forwardTcp(server.port);
  atEnd(mapped.close);
  const url = `http://localhost:${mapped.port}`;
  const code = await startRoom(page, 'Ana', url);
  const link = await inviteLink(page);
  expect(link).toBe(`${url}/#/r/${code}?f=${await readMemberId(page)}&by=Ana`);
  await expect(qr(page, link)).toBeVisible();
  await expect(page.getByText(onlyHere)).toBeVisible();
  await expectWayBack(page, link);
});

const [lan] = (await findAddresses()).map(({ address }) => address);

test('an invitation from localhost has the address that others can reach', async ({
  page,
  server,
  atEnd,
}) => {
  test.skip(lan === undefined, 'needs a network');
  const mapped = await forwardTcp(server.port);
  atEnd(mapped.close);
  for (const [opened, invited] of [
    [`localhost:${server.port}`, `${lan}:${server.port}`],
    [`${lan}:${mapped.port}`, `${lan}:${mapped.port}`],
  ]) {
    const code = await startRoom(page, 'Ana', `http://${opened}`);
    const link = await inviteLink(page);
    expect(link).toBe(`http://${invited}/#/r/${code}?f=${await readMemberId(page)}&by=Ana`);
    await expect(page.getByText(onlyHere)).toHaveCount(0);
  }
});

test('a page at localhost gets its STUN server at the LAN address', async ({
  context,
  page,
  server,
}) => {
  test.skip(lan === undefined, 'needs a network');
  const contacts = await noteContacts(context);
  await page.goto(`${server.url}/#/preflight`);
  await expect.poll(() => [...contacts].join()).toContain(`stun:${lan}:`);
  const opened = page.waitForEvent('websocket');
  await startRoom(page, 'Ana', server.url);
  expect((await opened).url()).toContain(`?stun=${lan}`);
});

test('the visitor of a forward believes no other program at the loopback port', async ({
  page,
  server,
}) => {
  const addresses = [{ url: `http://192.168.77.10:${server.port}/`, name: 'wlan0', kind: 'wifi' }];
  await page.route('http://127.0.0.1:*/addresses', (route) =>
    route.fulfill({
      json: { id: 'of another server', addresses },
      headers: { 'Access-Control-Allow-Origin': '*' },
    }),
  );
  await startRoom(page, 'Ana', server.url);
  expect(await inviteLink(page)).toContain(`${server.url}/#/r/`);
  await expect(page.getByText(onlyHere)).toBeVisible();
});

test('a tunnel that answers like a static host sends nobody to a third party', async ({
  context,
  page,
  server,
  consoleErrors,
}) => {
  consoleErrors.expect(/404.*\/addresses/);
  const contacts = await noteContacts(context);
  // If the page does fall back, nothing may leave this machine.
  await page.routeWebSocket(
    ({ hostname }) => hostname !== 'localhost',
    (socket) => socket.close(),
  );
  await page.route('**/addresses', (route) =>
    route.fulfill({ status: 404, body: 'Tunnel not found' }),
  );
  await startRoom(page, 'Ana', server.url);
  expect([...contacts]).toEqual([`localhost:${server.port}`]);
  await page.unrouteAll();
  await expect(page.getByLabel('Invite link')).toHaveValue(
    new RegExp(`^http://${lan ?? 'localhost'}:`),
  );
});

test('the page runs under any path of our server, with or without the last slash', async ({
  page,
  server,
  consoleErrors,
  atEnd,
}) => {
  consoleErrors.expect(/404.*\/addresses/);
  const host = await startStaticHost('/some/synod/');
  atEnd(host.close);
  await page.goto(`${host.url}?from=a#/about`);
  await expect(page.getByRole('heading', { name: 'About Synod' })).toBeVisible();
  expect(page.url()).toBe(`${host.url}/?from=a#/about`);
  // Like a proxy that does not remove its path from requests.
  const url = `${server.url}/some/synod`;
  await startRoom(page, 'Ana', url);
  const link = new URL(await inviteLink(page));
  expect(link.pathname).toBe('/some/synod/');
  await expectWayBack(page, `${url}/${link.hash}`);
});

test('the short address leads into its room, in any case and under any path', async ({
  page,
  server,
}) => {
  for (const url of [server.url, `${server.url}/some/synod`]) {
    const code = await startRoom(page, 'Ana', url);
    await expect(page.getByText(new RegExp(`${url.replace(/.*:/, ':')}/${code}$`))).toBeVisible();
    for (const typed of [code, `${code.toLowerCase()}/`]) {
      await expectWayBack(page, `${url}/${typed}`);
      expect(page.url()).toBe(`${url}/#/r/${code}`);
    }
  }
});

test('the lecturer chooses an address, the wall follows a change, and an empty lobby helps', async ({
  page,
}) => {
  let wifi = '192.168.77.10';
  await page.route('**/addresses', (route) => {
    const { port } = new URL(route.request().url());
    const json = [
      { url: `http://${wifi}:${port}/`, name: 'wlan0', kind: 'wifi' },
      { url: `http://10.8.0.2:${port}/`, name: 'tun0', kind: 'vpn' },
    ];
    return route.fulfill({ json });
  });
  const picker = page.getByRole('combobox', { name: 'Address' });
  const note = page.getByText('People who scan again come as new guests.');
  const help = page.getByText('Some Wi-Fi networks isolate their clients.');
  await page.clock.install();
  await startRoom(page, 'Ana');
  expect(await inviteLink(page)).toContain(wifi);
  await picker.selectOption('tun0');
  await expect(page.getByLabel('Invite link')).toHaveValue(/10\.8\.0\.2/);
  await expect(page.getByText('seems to belong to a VPN')).toBeVisible();
  await expect(note).toBeVisible();
  await page.clock.fastForward(30_000);
  await expect(help).toBeVisible();
  await picker.selectOption('wlan0');
  await expect(note).toBeHidden();

  await page.evaluate(() => globalThis.synod.screens.chooseSeat(false));
  await expectReadableWall(page);
  wifi = '192.168.78.20';
  await page.clock.fastForward(30_000);
  await expect(page.getByRole('img', { name: `QR code of http://${wifi}` })).toBeVisible();
  await expect(note).toBeVisible();
  await expect(help).toBeVisible();
  await expectReadableWall(page);
  await page.getByRole('button', { name: 'Got it' }).click();
  await expect(note).toBeHidden();

  await page.goto('/#/code');
  await pressInFileMenu(page, 'Share a link');
  await expect(page.getByLabel('Link to this file')).toHaveValue(/^http:..192\.168\.78\.20:/);
});
