/** What a page shows of its server. The stories of `room-simulation` have a room that goes on without it. */
import { expect, test } from '../helpers/fixtures.ts';
import { loadAnew } from '../helpers/links.ts';
import { giveCode, startEpoch, startRoom, stored, write } from '../helpers/room.ts';

test('a room shows that its server is gone and that it is back, and then its code works again', async ({
  server,
  page,
  complaints,
}) => {
  // The tab may also be loading a part when the server goes.
  complaints.expect(/WebSocket connection to .* failed|net::ERR_/);
  const code = await startRoom(page, 'Ana', server.url);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await server.kill();
  await expect(page.getByText('server unreachable')).toBeVisible();
  await server.restart();
  await expect(page.getByText('server connected')).toBeVisible();

  await loadAnew(page, `${server.url}/`);
  await giveCode(page, code.toLowerCase());
  await expect(page).toHaveURL(new RegExp(`#/r/${code}$`));
  await expect(page.getByText('server connected')).toBeVisible();
});

test('the first epoch begins although the server has gone while the room was in its lobby', async ({
  server,
  page,
  complaints,
}) => {
  complaints.expect(/WebSocket connection to .* failed|net::ERR_/);
  const prefetched = ['replica', 'client'].map((worker) =>
    page.waitForEvent('requestfinished', (request) => request.url().includes(`/${worker}.worker`)),
  );
  await startRoom(page, 'Ana', server.url);
  await Promise.all(prefetched);
  await server.kill();
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await write(page, 'lunch', 'soup');
  await expect(stored(page, 'lunch')).toHaveText('soup');
});
