/** Reads what a screen says about the room. Where its words are too coarse, reads the published view. */
import type { Locator, Page } from '@playwright/test';
import type { InspectedApp } from '../../setup/inspected-app.ts';
import { expect } from './expect.ts';
import { waitTimeoutMs } from './timeout.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';

declare global {
  var synod: InspectedApp;
}

/** Screens draw at most this often, so it is useless to look more often. */
export const drawIntervalMs = 250;

/** One node of the ring, as described by its label. */
export interface RingNode {
  readonly name: string;
  /** `leader`, `backup`, `crashed`, `no news for 4 s`. */
  readonly standing: string;
  readonly term: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
}

const nodeLabel =
  /^(.+?)(?: \(.+?\))?, (.+?)(?:, (?:term|view|slot|epoch) (\d+).*, (?:log|slots|chain) to (\d+), (?:committed|executed) to (\d+))?$/;

/** The nodes of the ring. */
export async function ringNodes(page: Page): Promise<RingNode[]> {
  // Waiting tests call this many times a second, and searching by role takes ten times as long.
  const labels = await page.evaluate(() => {
    const ring = 'section[aria-label=Cluster] :is([role=button], [role=img])[aria-label]';
    return [...document.querySelectorAll(ring)].map((node) => node.ariaLabel ?? '');
  });
  return labels.flatMap((label) => {
    const [, name, standing, term = 0, last = 0, commit = 0] = nodeLabel.exec(label) ?? [];
    if (name === undefined || standing === undefined) return [];
    const numbers = { term: Number(term), lastIndex: Number(last), commitIndex: Number(commit) };
    return [{ name, standing, ...numbers }];
  });
}

/** The leader on the screen; of two, the one with the newer term. */
export async function leaderNode(page: Page): Promise<RingNode | null> {
  const leading = (await ringNodes(page)).filter(({ standing }) =>
    /^(leader|coordinator)/.test(standing),
  );
  return leading.sort((a, b) => b.term - a.term)[0] ?? null;
}

/** Waits until the screen shows `standing` for `name`. */
export async function expectNodeStatus(
  page: Page,
  name: string,
  standing: RegExp,
  timeout = waitTimeoutMs,
): Promise<void> {
  const look = async () =>
    (await ringNodes(page)).find((node) => node.name === name)?.standing ?? '';
  await expect.poll(look, { timeout, intervals: [drawIntervalMs] }).toMatch(standing);
}

/** One part of the published view, once there is one. It travels as JSON, because Playwright copies large objects slowly. */
export async function readRoomView<Part extends keyof RoomView>(page: Page, part: Part) {
  const json = await page.evaluate(async (key) => {
    // A page that has just loaded has no view yet, and an error would end the `poll` that asks.
    while (!globalThis.synod?.screen?.view) await new Promise((resolve) => setTimeout(resolve, 50));
    return JSON.stringify(globalThis.synod.screen.view[key]);
  }, part);
  return JSON.parse(json) as RoomView[Part];
}

/** The id of the member whose screen it is. */
export const readMemberId = (page: Page): Promise<string> =>
  page.evaluate(() => globalThis.synod.screen?.session.id ?? 'none');

/** The number of the epoch that this tab runs, also if its screen does not show it. */
export const epochOf = (page: Page): Promise<number | undefined> =>
  page.evaluate(() => globalThis.synod.screen?.session.run?.genesis.epoch);

export async function readSeat(page: Page, name: string): Promise<SeatView> {
  const found = (await readRoomView(page, 'seats')).find((one) => one.name === name);
  if (!found) throw new Error(`${name} has no seat`);
  return found;
}

/**
 * The committed part of each log, as each screen shows it, oldest entry first: `3/2 put a = 1`. All begin after the
 * newest snapshot, because a replica that was sent a snapshot never held the entries before it.
 */
async function committedLogs(pages: readonly Page[]): Promise<string[][]> {
  const seats = (await Promise.all(pages.map((page) => readRoomView(page, 'seats')))).flat();
  const compacted = Math.max(...seats.map(({ summary }) => summary?.snapshotIndex ?? 0));
  return seats.map(({ summary }) =>
    (summary?.log ?? [])
      .filter(({ index }) => index > compacted && index <= (summary?.commitIndex ?? 0))
      .map(({ index, term, batch }) => `${index}/${term} ${batchText(batch)}`),
  );
}

/** Waits until every screen shows all logs fully committed and equal. */
export async function expectSameLogs(pages: readonly Page[]): Promise<string[]> {
  let log: string[] = [];
  const look = async (): Promise<string> => {
    const logs = await committedLogs(pages);
    const ends = (await Promise.all(pages.map(ringNodes))).flat();
    log = logs[0] ?? [];
    const same = logs.every((other) => other.join('\n') === log.join('\n'));
    // A log that ends at a checkpoint may be empty.
    const end = ends[0]?.commitIndex ?? 0;
    const whole = ends.every((one) => one.lastIndex === end && one.commitIndex === end);
    return same && whole && end > 0 ? 'the same' : JSON.stringify({ logs, ends });
  };
  await expect.poll(look, { intervals: [drawIntervalMs] }).toBe('the same');
  return log;
}

/** The list of events, under *Details: Events*. */
export const eventList = (page: Page): Locator => page.getByRole('log', { name: 'Events' });

/** The outcome of this tab's last request to a leader, under *Details: Replica*. */
export const leaderRequestStatus = (page: Page): Locator =>
  page.locator('[role=tabpanel] section', { hasText: 'You asked' }).getByRole('status');

/** The line at the top: how many replicas are reachable and needed. */
export const quorumLine = (page: Page): Locator =>
  page.locator('p, [aria-label=Status]', { hasText: /\d+ reachable, \d+ needed/ }).first();
