/** Helpers for lies: making a replica lie, and reading what screens say about liars. */
import { readFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import type { Locator, Page } from '@playwright/test';
import { controlButton, saveFromRecordingSheet } from './controls.ts';
import { openDetails } from './details.ts';
import { expect } from './expect.ts';
import type { TranscriptLine } from '#protocols/shared/kit/evidence/transcript.ts';
import type { ForensicsView } from '#ui/cluster/lies/evidence/forensics.ts';
import { buttonNamed, press, type NamedTab } from './room.ts';
import { drawIntervalMs, readRoomView } from './screen.ts';

export interface PrimaryTab extends NamedTab {
  readonly view: number;
}

/**
 * Waits until the replicas of `tabs` are in one view. Resolves to its primary, which may be any of `all`. A minority may
 * have left the view: without complaints, one backup of PBFT can time out alone, and it waits until the next view change.
 */
export async function waitForPrimary(
  tabs: readonly NamedTab[],
  all: readonly NamedTab[] = tabs,
): Promise<PrimaryTab> {
  let found: PrimaryTab | null = null;
  const look = async (): Promise<string> => {
    const own = await Promise.all(
      tabs.map(
        async ({ page }) => (await readRoomView(page, 'seats')).find(({ mine }) => mine)?.summary,
      ),
    );
    const seats = await readRoomView((tabs[0] as NamedTab).page, 'seats');
    const staying = own.filter((it) => it?.role !== 'candidate');
    const [first] = staying;
    const name = seats.find(({ id }) => id === first?.leader)?.name;
    const tab = all.find((one) => one.name === name);
    const agreed =
      2 * staying.length > own.length &&
      staying.every((it) => it?.term === first?.term && it?.leader === first?.leader);
    found = first && tab && agreed ? { ...tab, view: first.term } : null;
    return found ? 'one primary' : JSON.stringify(own.map((it) => [it?.term, it?.leader]));
  };
  await expect.poll(look, { intervals: [drawIntervalMs] }).toBe('one primary');
  return found as unknown as PrimaryTab;
}

/** Goes from the open sheet *Lie* to the three lies in front. Without a log, the sheet begins with them. */
async function showOtherLies(page: Page): Promise<void> {
  await expect(buttonNamed(page, 'Start lying')).toBeVisible();
  const other = buttonNamed(page, 'Other lies');
  if (await other.isVisible()) await press(other);
}

/** Makes the replica of `page` lie, in addition to its present lies. */
export async function startLying(
  page: Page,
  what: string,
  { to = [], along = [] }: { to?: readonly string[]; along?: readonly string[] } = {},
): Promise<void> {
  // Just after a restart, the screen may still show the crash, and refuse the press.
  await expect(controlButton(page, 'Crash')).toBeVisible();
  if (await controlButton(page, 'Lie…').isVisible()) await press(controlButton(page, 'Lie…'));
  else await press((await openMyLies(page)).getByRole('button', { name: 'Add a lie' }));
  await showOtherLies(page);
  await press(page.getByRole('button', { name: 'More lies' }));
  const radio = page.locator(`input[type=radio][value=${what}]`);
  const groups = page.getByRole('region', { name: 'Lies by their target' }).getByRole('button');
  for (const group of await groups.all()) if (!(await radio.isVisible())) await press(group);
  await press(radio);
  for (const [group, names] of [
    [/^Lie to \(/, to],
    [/^Lie together/, along],
  ] as const) {
    const boxes = page.getByRole('group', { name: group });
    for (const name of names) await boxes.getByLabel(name).check();
  }
  await press(page.getByRole('button', { name: 'Start lying' }));
  await expectLying(page, what);
}

/** Waits until the replica of `page` has loaded the lie `what`. Before that, it handles commands honestly. */
export async function expectLying(page: Page, what: string): Promise<void> {
  const isInForce = async (): Promise<boolean> => {
    const { liar } = await forensicsViewOf(page);
    return Boolean(
      liar?.isDeclared && !liar.isLoading && liar.lying.some((lie) => lie.what === what),
    );
  };
  await expect.poll(isInForce, { intervals: [drawIntervalMs] }).toBe(true);
}

/** Opens the inspector's tab *Lies*. It has this region once the replica has begun a lie. */
export async function openMyLies(page: Page): Promise<Locator> {
  return (await openDetails(page, 'Lies')).getByRole('region', { name: 'My lies' });
}

/** Sends `put key = value` without the form, and does not wait for the answer. */
export const sendPut = ({ page }: NamedTab, key: string, value: string): Promise<void> =>
  page.evaluate(
    (pair) =>
      globalThis.synod.screen?.session.controls.perform({
        type: 'send',
        command: { op: 'put', ...pair },
      }),
    { key, value },
  );

export async function forensicsViewOf(page: Page): Promise<ForensicsView> {
  const forensics = await readRoomView(page, 'forensics');
  if (!forensics) throw new Error('no epoch runs');
  return forensics;
}

/** What `page` shows as declared: `Ben lies (G2)`. */
export async function declaredFaults(page: Page): Promise<string[]> {
  return (await forensicsViewOf(page)).budget.declared.map(({ name, what }) => `${name} ${what}`);
}

/** Waits until each screen of `tabs` counts the declared faults so: `1 of f = 1 declared`. */
export async function expectFaultBudget(tabs: readonly NamedTab[], text: string): Promise<void> {
  for (const { page } of tabs) {
    const count = async () => {
      const { declared, f } = (await forensicsViewOf(page)).budget;
      return `${declared.length} of f = ${f} declared`;
    };
    await expect.poll(count).toBe(text);
  }
}

/** Everybody whom the screen of `page` shows as convicted, each once, in alphabetical order. */
export async function convictedNames(page: Page): Promise<string[]> {
  const names = (await forensicsViewOf(page)).convictions.map(({ name }) => name);
  return [...new Set(names)].sort();
}

export async function expectConvicted(
  tabs: readonly NamedTab[],
  names: readonly string[],
): Promise<void> {
  for (const { page } of tabs) {
    await expect
      .poll(() => convictedNames(page), { intervals: [drawIntervalMs] })
      .toEqual([...names].sort());
  }
}

/** Saves the transcript from the screen of `page`. Resolves to the path of the file. */
const saveTranscript = (page: Page): Promise<string> =>
  saveFromRecordingSheet(page, 'Save what was signed');

/** The signed statements in the transcript of `page`. */
export async function savedStatements(page: Page) {
  const [, ...lines] = readFileSync(await saveTranscript(page), 'utf8')
    .trimEnd()
    .split('\n');
  return lines
    .map((line) => JSON.parse(line) as TranscriptLine)
    .flatMap((line) => (line.type === 'statement' ? line.statement : []));
}

export interface VerifyOutput {
  readonly status: number | null;
  readonly report: string;
  readonly lines: number;
}

/** Saves the transcript from the screen of `page` and has `npm run synod -- verify` check it. */
export async function verifyTranscript(page: Page): Promise<VerifyOutput> {
  const path = await saveTranscript(page);
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n').length;
  const { status, stdout } = spawnSync('npm', ['run', '--silent', 'synod', '--', 'verify', path], {
    encoding: 'utf8',
  });
  return { status, report: stdout, lines };
}
