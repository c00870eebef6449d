/** After one visit, all that a person does alone works without a network. */
import { listFilesUnder } from '#cli/setup/files.mjs';
import { onDemandFiles } from '../helpers/code-page.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { loadFresh } from '../helpers/navigation.ts';
import { enterName } from '../helpers/room.ts';
import { startStaticHost } from '../helpers/static-host.ts';
import { builtVersion, expectCachedVersion } from '../helpers/upgrade.ts';

test.use({ serviceWorkers: 'allow' });

test('after one visit under a path of a static host, a reload works offline, and a room says what it needs', async ({
  context,
  page,
  consoleErrors,
}) => {
  consoleErrors.expect(/\/addresses/);
  for (const path of onDemandFiles()) consoleErrors.expect(new RegExp(path));
  const host = await startStaticHost('/teach/synod/');
  try {
    await page.goto(`${host.url}/#/about`);
    await expectCachedVersion(page, builtVersion());
    const session = await context.newCDPSession(page);
    const { errors, data } = await session.send('Page.getAppManifest');
    expect(errors).toEqual([]);
    expect(JSON.parse(data ?? '')).toMatchObject({ display: 'standalone', start_url: './' });
    // Otherwise the browser's ordinary cache would help.
    await session.send('Network.clearBrowserCache');
  } finally {
    host.close();
  }
  await context.setOffline(true);

  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await loadFresh(page, `${host.url}/#/scenarios/raft/lost-write`);
  await expect(page.getByRole('radio', { name: 'Healed' })).toBeVisible();
  await loadFresh(page, `${host.url}/#/lessons/who-takes-over`);
  await expect(page.getByRole('button', { name: 'Skip', exact: true })).toBeVisible();

  // The code of every other protocol, lie, lesson and worker is there too, and no answer of a server.
  const code = listFilesUnder('build/_app/immutable').filter((file) => !/\.(br|gz)$/.test(file));
  const paths = [...code.map((file) => file.slice('build/'.length)), 'icon-512.png', 'addresses'];
  const missing = await page.evaluate(async (paths) => {
    const answers = await Promise.all(paths.map((path) => fetch(path).catch(() => null)));
    return paths.filter((_, i) => !answers[i]?.ok);
  }, paths);
  // Only somebody who writes code gets the files for that: code/lazy-loading.spec.ts.
  expect(missing.toSorted()).toEqual([...onDemandFiles(), 'addresses'].toSorted());

  await loadFresh(page, `${host.url}/#/r/K7PQ2X`);
  await enterName(page, 'Ana');
  await expect(page.getByText('A room needs a network')).toBeVisible();
});

test('the offline copy of a Synod server’s page still knows its server, and invites by its LAN address', async ({
  page,
  server,
  consoleErrors,
}) => {
  consoleErrors.expect(/net::ERR_CONNECTION_REFUSED/);
  const choice = () =>
    page.evaluate(() => {
      const { hasOwnServer, place, site } = globalThis.synod?.rendezvous ?? {};
      return { hasOwnServer, place, url: site?.url };
    });
  await page.goto(server.url);
  await expectCachedVersion(page, builtVersion());
  const before = await choice();
  await server.kill();
  await page.reload();
  await expect.poll(choice).toEqual({ hasOwnServer: true, place: null, url: `${server.url}/` });
  await server.restart();
  await expect.poll(choice, { timeout: 60_000 }).toEqual(before);
});

test('a short address passes the offline copy, and the page says that its room does not exist', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  await expectCachedVersion(page, builtVersion());
  await loadFresh(page, `${server.url}/k7pq2x`);
  await enterName(page, 'Ben');
  await expect(
    page.getByRole('heading', { name: 'There is no room with this code' }),
  ).toBeVisible();
  expect(page.url()).toBe(`${server.url}/#/r/K7PQ2X`);
});
