/**
 * Measures the phones of a class: a lecturer splits a hall into one group of five. Each phone has an empty cache, and loads
 * the site over plain http, so it gets gzip and has no WebCrypto.
 */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { chromium, type Browser, type Page } from '@playwright/test';
import { waitForFirstCommit } from '../../e2e/helpers/demo.ts';
import { expectGroupSummary, groupBannerOn } from '../../e2e/helpers/groups.ts';
import { enterHall, startHall } from '../../e2e/helpers/hall.ts';
import { buttonNamed, press, setKeepWriting } from '../../e2e/helpers/room.ts';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';
import { present } from '../../setup/present.ts';
import { cpuPercentPerPage } from './processor-time.ts';
import { median, type ResultRow } from './rounds.ts';

export const groupProtocols = ['raft', 'pbft'] as const;
type GroupProtocol = (typeof groupProtocols)[number];

export const groupNames = ['Ben', 'Cleo', 'Dan', 'Eva', 'Finn'];
/** Each person writes this often, so the group gets one write a second. */
const writeEveryMs = 5_000;
/** After the first measurement, a phone may still be fetching the rest of the code for this long, in ms. */
const settleMs = 15_000;

interface Phone {
  readonly page: Page;
  /** What the server has sent so far, with headers and without signaling. */
  readonly kB: () => number;
  readonly kBUntilHall: number;
}

/** A phone reaches the server through its own port, which also counts the requests of its workers. */
async function openCountingProxy(serverPort: number) {
  let bytes = 0;
  const proxy = createServer((phone) => {
    const server = connect(serverPort, '127.0.0.1');
    phone.once('data', (request) => {
      if (/^upgrade: websocket/im.test(String(request))) return;
      server.on('data', (chunk) => (bytes += chunk.length));
    });
    phone.on('error', () => server.destroy()).pipe(server);
    server.on('error', () => phone.destroy()).pipe(phone);
  });
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening');
  return { port: (proxy.address() as AddressInfo).port, kB: () => bytes / 1_000 };
}

/** Runs in a page, before its own code. */
function countSentBytes(): void {
  const { send } = RTCDataChannel.prototype;
  globalThis.sentBytes = 0;
  RTCDataChannel.prototype.send = function (data) {
    globalThis.sentBytes += data.byteLength ?? data.length;
    send.call(this, data);
  };
}

/** The processor time of a phone, and what it sends to the others meanwhile. */
async function measureLoad(pages: readonly Page[]) {
  const sent = async () => {
    const each = await Promise.all(pages.map((page) => page.evaluate(() => globalThis.sentBytes)));
    return each.reduce((sum, bytes) => sum + bytes) / pages.length;
  };
  const before = await sent();
  const startedAt = performance.now();
  const percent = await cpuPercentPerPage(pages);
  return { percent, kBPerSecond: ((await sent()) - before) / (performance.now() - startedAt) };
}

async function openPhone(browser: Browser, invitation: URL, name: string): Promise<Phone> {
  const { port, kB } = await openCountingProxy(Number(invitation.port));
  const page = await browser.newPage({ viewport: { width: 360, height: 640 }, isMobile: true });
  await page.addInitScript(countSentBytes);
  await enterHall(page, `http://synod.test:${port}/${invitation.hash}`, name);
  return { page, kB, kBUntilHall: kB() };
}

async function startOneGroup(wall: Page, pages: readonly Page[], protocol: GroupProtocol) {
  await wall.locator('body').press('g');
  await press(wall.getByRole('radio', { name: new RegExp(`^${protocol}`, 'i') }));
  await press(buttonNamed(wall, 'Form the groups'));
  const [first, ...others] = pages;
  await press(buttonNamed(present(first), 'New group'));
  await groupBannerOn(present(first)).getByText('Group 1').waitFor();
  const join = async (page: Page): Promise<void> => {
    await page.getByLabel('Number of the group').fill('1');
    await press(buttonNamed(page, 'Join this group'));
  };
  await Promise.all(others.map(join));
  await expectGroupSummary(wall, '5 people are in 1 group.');
  await press(buttonNamed(wall, 'Start the clusters'));
}

/** Runs in a page. It fills the field itself, because Playwright's typing costs more than the write. */
function keepTyping({ firstMs, everyMs }: { firstMs: number; everyMs: number }): void {
  let count = 0;
  const write = (): void => {
    const field = document.querySelector<HTMLInputElement>('input[data-command]');
    if (!field) throw new Error('the phone has no field for commands');
    field.value = `put k${firstMs} = ${++count}`;
    field.dispatchEvent(new Event('input', { bubbles: true }));
    field.form?.requestSubmit();
    setTimeout(write, everyMs);
  };
  setTimeout(write, firstMs);
}

async function measurePhones(phones: readonly Phone[]): Promise<ResultRow> {
  const pages = phones.map(({ page }) => page);
  const kBs = await Promise.all(phones.map(({ page, kB }) => waitForFirstCommit(page).then(kB)));
  const kBUntilHall = median(phones.map((phone) => phone.kBUntilHall));
  const percentOfACoreAtFirst = await cpuPercentPerPage(pages);
  await present(pages[0]).waitForTimeout(settleMs);
  const byItself = await measureLoad(pages);
  for (const [i, page] of pages.entries()) {
    const firstMs = (i * writeEveryMs) / pages.length;
    await page.evaluate(keepTyping, { firstMs, everyMs: writeEveryMs });
  }
  const withPeople = await measureLoad(pages);
  return {
    kBUntilCommit: median(kBs),
    kBOfThemAfterHall: median(kBs) - kBUntilHall,
    percentOfACoreAtFirst,
    percentOfACoreByItself: byItself.percent,
    percentOfACoreWithPeople: withPeople.percent,
    kBPerSecondByItself: byItself.kBPerSecond,
    kBPerSecondWithPeople: withPeople.kBPerSecond,
  };
}

/** The wall has its own browser, so that its processor time does not count. */
export async function benchGroup(url: string, protocol: GroupProtocol): Promise<ResultRow> {
  const args = [...chromiumLaunchOptions.args, '--host-resolver-rules=MAP synod.test 127.0.0.1'];
  const launch = () => chromium.launch({ ...chromiumLaunchOptions, args });
  const [ofWall, ofPhones] = await Promise.all([launch(), launch()]);
  try {
    const wall = await ofWall.newPage({ serviceWorkers: 'block' });
    const invitation = new URL(await startHall(wall, url), url);
    await setKeepWriting(wall, true);
    const phones = await Promise.all(
      groupNames.map((name) => openPhone(ofPhones, invitation, name)),
    );
    const pages = phones.map(({ page }) => page);
    await startOneGroup(wall, pages, protocol);
    return await measurePhones(phones);
  } finally {
    await Promise.all([ofWall.close(), ofPhones.close()]);
  }
}
