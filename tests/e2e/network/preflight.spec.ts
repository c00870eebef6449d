/** The preflight of one device, and what two real tabs measure of their WebRTC link. */
import {
  press,
  openLobby,
  tabAt,
  startEpoch,
  openLobbyDetails,
  unfoldRow,
} from '../helpers/room.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { noteContacts } from '../helpers/contacts.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';

test('the preflight of one device shows the result of every check', async ({ page }) => {
  await page.goto('/#/preflight');
  await expect(page.getByRole('status')).toHaveText(/^Ready/);
  const check = (title: string) =>
    page
      .getByRole('listitem')
      .filter({ has: page.getByRole('heading', { name: new RegExp(`^${title}`) }) });
  await expect(check('Browser')).toContainText(/Chromium \d+ on/);
  await expect(check('Server')).toContainText(/Answers in \d+ ms/);
  await expect(check('WebRTC')).toContainText(/A channel opens within this page in \d+ ms/);
  await expect(check('TURN')).toContainText('None is set up');
  await expect(check('Clock')).toContainText(/at most \d+ ms late/);
  await expect(check('Storage')).toContainText(/A safe write takes/);
  await expectAccessible(page);
  const again = page.getByRole('button', { name: 'Look again' });
  await Promise.all([page.waitForEvent('websocket'), again.press('Enter')]);
  // It has another label until the checks have ended.
  await expect(again).toBeEnabled();
  await expect(page.getByRole('status')).toHaveText(/^Ready/);
  await expect.poll(() => page.evaluate(() => indexedDB.databases())).toEqual([]);

  // The server names somebody else's STUN server, which only a press contacts.
  const urls = 'stun:stun.test:3478';
  const welcome = {
    type: 'welcome',
    nonce: '0'.repeat(32),
    iceServers: [{ urls }],
    hasTurn: false,
  };
  await page.routeWebSocket(/signal/, (socket) => socket.send(JSON.stringify(welcome)));
  const contacts = await noteContacts(page.context());
  await page.reload();
  await expect(page.getByRole('status')).toHaveText(/^Ready/);
  expect([...contacts]).not.toContain(urls);
  await press(page.getByRole('button', { name: 'Also test stun.test' }));
  await expect.poll(() => [...contacts]).toContain(urls);
});

test.describe('Safari on an iPhone', () => {
  test.use({
    userAgent: 'Mozilla/5.0 (iPhone) AppleWebKit/605.1.15 Version/26.1 Mobile/15E148 Safari/604.1',
  });

  test('reads of Private Relay without WebSockets, and of Lockdown Mode without IndexedDB', async ({
    page,
  }) => {
    await page.routeWebSocket(/./, (socket) => socket.close());
    await page.goto('/#/watch/K7PQ2X');
    await expect(page.getByRole('status')).toContainText('iCloud Private Relay');
    await page.addInitScript(() => Reflect.deleteProperty(window, 'indexedDB'));
    await page.reload();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Lockdown Mode');
    await page.goto('/#/preflight');
    await expect(page.getByText('iCloud Private Relay')).toBeVisible();
    await expect(page.getByText('Turn off Lockdown Mode')).toBeVisible();
  });
});

/** Both mean that every pair is direct and measured. On a busy machine, a round trip is slow now and then. */
const verdict = /All pairs are connected directly|is the slowest pair/;

test(
  'the lobby shows the round trip of a real link, and the facilitator uses the measured timeouts',
  { tag: '@tabs' },
  async ({ context }) => {
    const { tabs } = await openLobby(context, 2);
    const { page } = tabAt(tabs, 0);
    await openLobbyDetails(page);
    const strip = page.getByRole('region', { name: 'Network between these devices' });
    await expect(strip.getByRole('status')).toContainText(verdict);
    const row = strip
      .getByRole('row')
      .filter({ has: page.getByRole('rowheader', { name: 'Ben' }) });
    await expect(row.first().getByRole('cell').filter({ hasText: /^\d+$/ })).toHaveCount(1);
    await press(strip.getByText('What each device can do'));
    await expect(row.last()).toContainText(/yes\s*own/);
    await openLobbyDetails(tabAt(tabs, 1).page);
    const guest = tabAt(tabs, 1).page.getByRole('region', {
      name: 'Network between these devices',
    });
    await expect(guest.getByRole('status')).toContainText(verdict);
    await expect(guest.getByRole('button')).toHaveText(['What each device can do']);

    await press(strip.getByRole('button', { name: 'Use these timeouts' }));
    await page.keyboard.press('Escape');
    await unfoldRow(page, 'Timeouts');
    const measured = page.getByRole('radio', { name: /^Measured/ });
    await expect(measured).toBeChecked();
    await startEpoch({ tabs });
    await expect(await openDetails(page, 'Measured')).toContainText(
      /Epoch 1, Raft.*Timeouts\s*Measured/s,
    );
  },
);
