/** What a page shows of its server. The stories of `room-simulation` show what works without it. */
import { expect, test } from '../helpers/fixtures.ts';
import { expectServerConnected } from '../helpers/health.ts';
import { loadFresh } from '../helpers/navigation.ts';
import { enterCode, startEpoch, startRoom, waitCommitted, writeKey } from '../helpers/room.ts';
import { readMemberFiles } from '../helpers/worker-files.ts';
import { expectReadableWall } from '../helpers/wall.ts';

test('a room shows that its server is gone and that it is back, and then its code works again', async ({
  server,
  page,
  consoleErrors,
}) => {
  // The tab may also be loading a part when the server goes.
  consoleErrors.expect(/WebSocket connection to .* failed|net::ERR_/);
  const code = await startRoom(page, 'Ana', server.url);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await server.kill();
  await expect(page.getByText('server unreachable')).toBeVisible();
  await server.restart();
  await expectServerConnected(page);
  await expect(page.getByText('server unreachable')).toBeHidden();

  await loadFresh(page, `${server.url}/`);
  await enterCode(page, code.toLowerCase());
  await expect(page).toHaveURL(new RegExp(`#/r/${code}$`));
  await expectServerConnected(page);
});

test('the cluster starts although the server has gone while the room was in its lobby', async ({
  server,
  page,
  consoleErrors,
}) => {
  consoleErrors.expect(/WebSocket connection to .* failed|net::ERR_/);
  const { workers, raft } = readMemberFiles();
  const prefetched = [...workers, ...raft].map((file) =>
    page.waitForEvent('requestfinished', (request) => request.url().endsWith(file)),
  );
  await startRoom(page, 'Ana', server.url);
  await Promise.all(prefetched);
  await server.kill();
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await writeKey(page, 'lunch', 'soup');
  await waitCommitted([{ name: 'Ana', page }], 'lunch', 'soup');
});

test('a wall says that its hall needs the lost server', async ({ server, page, consoleErrors }) => {
  consoleErrors.expect(/WebSocket connection to .* failed|net::ERR_/);
  await startRoom(page, 'Ana', server.url);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await page.evaluate(() => globalThis.synod.screen?.facilitatorActions.setHall(true));
  await page.evaluate(() => globalThis.synod.screens.chooseSeat(false));
  await server.kill();
  await expect(page.getByText('The hall needs it')).toBeVisible();
  await expectReadableWall(page);
});
