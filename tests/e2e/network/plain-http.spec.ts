/** One real tab without a secure context, and so without WebCrypto. `lan.spec.ts` has several, on another machine. */
import type { Page } from '@playwright/test';
import { lightLaunchOptions } from '../../setup/chromium.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { blockRequests } from '../helpers/block-requests.ts';
import { startWithBots } from '../helpers/bots.ts';
import { expect, test } from '../helpers/fixtures.ts';
import {
  expectCommandDone,
  sendCommand,
  startRoom,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';
import { nextVersion } from '../helpers/upgrade.ts';
import { listWorkerFiles, readMemberFiles } from '../helpers/worker-files.ts';

const args = [...(lightLaunchOptions.args ?? []), '--host-resolver-rules=MAP synod.test 127.0.0.1'];
test.use({
  launchOptions: { ...lightLaunchOptions, args },
  baseURL: ({ server }, use) => use(`http://synod.test:${server.port}`),
});

const sodiumFile = /\/libsodium-/;

async function commit(page: Page, value: string): Promise<void> {
  await writeKey(page, 'over', value);
  await waitCommitted([{ name: 'Ana', page }], 'over', value);
}

/** Runs in a worker. Returns how often it has used this function of its libsodium since it was first asked. */
async function countCalls({ path, name }: { path: string; name: string }): Promise<number> {
  const { default: sodium } = await import(path);
  await sodium.ready;
  if (sodium.calls === undefined) {
    const real = sodium[name];
    sodium.calls = 0;
    sodium[name] = (...values: unknown[]) => {
      const result = real(...values);
      if (result) sodium.calls++;
      return result;
    };
  }
  return sodium.calls;
}

test('over plain http, the workers sign and verify with libsodium, and the page may not compile it', async ({
  page,
  consoleErrors,
}) => {
  await startWithBots(page, 4, { protocol: 'pbft' });
  expect(await page.evaluate(() => 'subtle' in crypto)).toBe(false);
  const path = present(listWorkerFiles().find((file) => sodiumFile.test(file))).slice(
    'build'.length,
  );
  const usersAmong = async (kind: string, name: string): Promise<number> => {
    const workers = nonEmpty(page.workers().filter((worker) => worker.url().includes(kind)));
    const calls = workers.map((worker) => worker.evaluate(countCalls, { path, name }));
    return (await Promise.all(calls)).filter((count) => count > 0).length;
  };
  const users = async () => ({
    replicas: await usersAmong('replica.worker', 'crypto_sign_verify_detached'),
    clients: await usersAmong('client.worker', 'crypto_sign_detached'),
  });
  await users();
  await commit(page, 'libsodium');
  await expect.poll(users).toEqual({ replicas: 4, clients: 1 });

  consoleErrors.expect(/WebAssembly/);
  const compileEmptyModule = () => WebAssembly.compile(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0));
  await expect(page.evaluate(compileEmptyModule)).rejects.toThrow(/Content Security/i);
});

test('Raft commits without any other protocol and without libsodium, and the rest follows', async ({
  page,
  context,
}) => {
  const { raft, pbft, hotstuff, workers, all } = readMemberFiles();
  const unneeded = [...pbft, ...hotstuff].filter(
    (path) => !raft.includes(path) && !workers.includes(path),
  );
  const release = await blockRequests(page, (url) => unneeded.includes(url.pathname.slice(1)));
  const arrived = new Set<string>();
  context.on('requestfinished', (request) => arrived.add(new URL(request.url()).pathname.slice(1)));
  await startWithBots(page, 3, { protocol: 'raft' });
  await commit(page, 'little');
  expect(unneeded.some((path) => sodiumFile.test(path))).toBe(true);
  release();
  await expect
    .poll(() => all.filter((path) => !arrived.has(path)), { timeout: 45_000 })
    .toEqual([]);
});

test('a replica whose protocol does not load says so, and starts when it does', async ({
  page,
  consoleErrors,
}) => {
  consoleErrors.expect(/net::ERR_FAILED/);
  const core = `**/${present(readMemberFiles().raft[0])}`;
  await page.route(core, (route) => route.abort());
  await startRoom(page, 'Ana');
  await page.evaluate(() => globalThis.synod.screen?.facilitatorActions.start());
  await expect(page.getByText('The code of this replica did not load.').first()).toBeVisible();
  await page.unroute(core);
  await expect(page.getByText('The code of this replica did not load.')).toHaveCount(0);
  await commit(page, 'again');
});

test('a write waits for workers whose scripts do not load, and commits when they do', async ({
  page,
  consoleErrors,
}) => {
  consoleErrors.expect(/net::ERR_FAILED/);
  const scripts = /\/(clock|client|replica)\.worker/;
  await page.route(scripts, (route) => route.abort());
  await startRoom(page, 'Ana');
  await page.evaluate(() => globalThis.synod.screen?.facilitatorActions.start());
  await expect(page.getByText('The code of this replica did not load.').first()).toBeVisible();
  await sendCommand(page, 'put early = 1');
  await page.unroute(scripts);
  await expectCommandDone(page, 'put early = 1');
  await expect(page.getByText('A part of Synod did not load')).toBeHidden();
});

test('a replica whose protocol has gone with an upgrade asks for a reload', async ({
  page,
  consoleErrors,
}) => {
  consoleErrors.expect(/404/);
  await page.route(`**/${present(readMemberFiles().raft[0])}`, (route) =>
    route.fulfill({ status: 404 }),
  );
  await page.route('**/version.json*', (route) =>
    route.fulfill({ json: { version: nextVersion } }),
  );
  await startRoom(page, 'Ana');
  await page.evaluate(() => globalThis.synod.screen?.facilitatorActions.start());
  await expect(page.getByText('This tab can no longer load all parts')).toBeVisible();
});

test('a cluster works while libsodium does not arrive', async ({ page, context }) => {
  let requests = 0;
  await context.route(sodiumFile, () => void requests++);
  await startWithBots(page, 4, { protocol: 'pbft' });
  await commit(page, 'noble');
  // The page asks once, and the workers do too.
  expect(requests).toBeGreaterThan(1);
});
