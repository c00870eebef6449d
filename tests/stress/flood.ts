/**
 * Three tabs without WebRTC, so that the server relays all their links, time their writes. Rounds without and with a
 * flooding stranger (flooder.ts) alternate, so that other work on the machine disturbs both alike.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { signalingSocketPath } from '#signaling/rules/messages.ts';
import { freePort } from '../setup/server-process.ts';
import { StressBrowser } from './browser.ts';
import type { StressOptions } from './options.ts';
import { percentile, formatPercentiles, type StressReport } from './stress-report.ts';
import { StressRoom } from './room.ts';
import { sleep, pollUntil, type StressTab } from './tab.ts';

const replicas = 3;
const roundMs = 6_000;
/** With the quiet round, time for the stranger's budget to recover: each flood begins with its whole burst. */
const restMs = 2_000;
const ratioMax = 2;

/** One write after the other, from each tab in turn, for a round. Returns their times in ms. */
async function timeWrites(tabs: readonly StressTab[]): Promise<number[]> {
  const times: number[] = [];
  for (const end = performance.now() + roundMs; performance.now() < end;) {
    for (const tab of tabs) {
      const ms = await tab.inPage(async ({ writer }) => {
        const startedAt = performance.now();
        await writer.once();
        return performance.now() - startedAt;
      });
      times.push(ms);
    }
  }
  return times;
}

async function metric(metricsUrl: string, name: string): Promise<number> {
  const lines = (await (await fetch(metricsUrl)).text()).split('\n');
  return Number(lines.find((line) => line.startsWith(`synod_${name} `))?.split(' ')[1] ?? 0);
}

const relayedFrames = (metricsUrl: string): Promise<number> =>
  metric(metricsUrl, 'messages_total{type="relayed"}');

/** Runs `work` during a flood, and waits until the server has seen the stranger go. */
async function duringFlood<T>(url: string, metricsUrl: string, work: () => Promise<T>): Promise<T> {
  const target = `ws://127.0.0.1:${new URL(url).port}${signalingSocketPath}`;
  const flooder = fork(new URL('flooder.ts', import.meta.url), [target], { execArgv: [] });
  const exited = once(flooder, 'exit');
  try {
    await Promise.race([once(flooder, 'message'), exited]);
    const result = await work();
    if (flooder.exitCode !== null) throw new Error('the flooder ended before its round');
    return result;
  } finally {
    flooder.kill('SIGKILL');
    await exited;
    await pollUntil(
      'the stranger has gone',
      async () => (await metric(metricsUrl, 'sockets')) <= replicas,
    );
  }
}

async function gatherRelayed(browser: StressBrowser): Promise<readonly StressTab[]> {
  const tabs = await browser.tabs(replicas);
  for (const tab of tabs) {
    await tab.inPage((page) => Reflect.deleteProperty(page, 'RTCPeerConnection'));
  }
  const room = await StressRoom.gather(tabs, 'wifi');
  await room.steady();
  await room.startWriting({ inFlight: 0, thinkMs: 0 });
  return tabs;
}

const pathsOf = (tab: StressTab): Promise<string[]> =>
  tab.inPage(
    ({ synod }) => synod.screen?.session.mesh.links().map(({ path }) => String(path)) ?? [],
  );

export async function checkWritesUnderFlood(
  { runs }: StressOptions<'runs'>,
  report: StressReport,
): Promise<void> {
  const metricsPort = await freePort();
  const metricsUrl = `http://127.0.0.1:${metricsPort}/metrics`;
  const browser = await StressBrowser.open({ METRICS_PORT: String(metricsPort) });
  const { url } = browser;
  try {
    const tabs = await gatherRelayed(browser);
    await timeWrites(tabs);
    const quiet: number[] = [];
    const flooded: number[] = [];
    const frames = { quiet: 0, flooded: 0 };
    const round = async (kind: keyof typeof frames, times: number[]): Promise<void> => {
      const before = await relayedFrames(metricsUrl);
      const timed = await timeWrites(tabs);
      frames[kind] += (await relayedFrames(metricsUrl)) - before;
      times.push(...timed);
      report.progress(`relayed writes, ${kind}: ${formatPercentiles(timed)}`);
    };
    for (let pair = 0; pair < runs; pair += 1) {
      await sleep(restMs);
      await round('quiet', quiet);
      await duringFlood(url, metricsUrl, () => round('flooded', flooded));
    }
    const ratio = percentile(flooded, 0.5) / percentile(quiet, 0.5);
    report.figure('relayed writes without a flood', `${quiet.length}, ${formatPercentiles(quiet)}`);
    report.figure(
      'relayed writes beside a flood',
      `${flooded.length}, ${formatPercentiles(flooded)}`,
    );
    report.figure(
      'frames that the server relayed',
      `${frames.quiet} without, ${frames.flooded} beside it`,
    );
    report.figure('ratio of the medians', ratio.toFixed(2));
    const paths = (await Promise.all(tabs.map(pathsOf))).flat();
    const problems = paths.filter((path) => path !== 'relayed').map((path) => `a link is ${path}`);
    if (frames.flooded < 2 * frames.quiet) problems.push('the flood did not reach the server');
    if (!(ratio <= ratioMax)) problems.push(`they take ${ratio.toFixed(2)} times as long`);
    const title = 'beside a flooding stranger, relayed writes take at most twice as long';
    report.verdict({ title, checked: flooded.length, problems });
  } finally {
    await browser.close();
  }
}
