/** The controls of a replica and the tools of the bar, in a room and alone. */
import type { Locator, Page } from '@playwright/test';
import { accurateClock, type ClockRate } from '#protocols/shared/contract/device-clock.ts';
import { expect } from './expect.ts';
import { openMyLinks, press, type NamedTab } from './room.ts';

export function myReplicaPanel(page: Page): Locator {
  return page.getByRole('region', { name: /^(My|.+’s) replica$/ });
}

/** A button of the panel *My replica*, by its whole label: `Cut off`, `Lie…`, `Wake`. */
export function controlButton(page: Page, label: string): Locator {
  return myReplicaPanel(page).getByRole('button', { name: label, exact: true });
}

/** The half of the dock that has the inputs, under a protocol without a log. */
export const myPartPanel = (page: Page): Locator => page.getByRole('region', { name: 'My part' });

/** Opens what the own replica knows, above *My part*. It stays open until a press or the focus leaves. */
export async function openMyPart(page: Page): Promise<Locator> {
  const name = /^(What I know|My coin)$/;
  await press(myPartPanel(page).getByRole('button', { name }));
  return myPartPanel(page).getByRole('group', { name });
}

/** Ends the faults of all links of `page`, also if only some are cut. */
export async function healMyLinks(page: Page): Promise<void> {
  await press((await openMyLinks(page)).getByRole('button', { name: 'Heal all my links' }));
}

/** Alone or in a saved run: sets the highest speed. The time bar stays open. */
export async function playFastest(page: Page): Promise<void> {
  const speed = page.getByLabel(/^Speed/);
  const lookBack = page.getByRole('button', { name: 'Look back' });
  // Between a change of the window's size and the next frame, the page has the buttons of both layouts.
  await expect(speed.or(lookBack)).toHaveCount(1);
  if (await lookBack.isVisible()) await press(lookBack);
  await speed.press('End');
}

/** On a laptop: switches *Keep writing* off. */
export async function stopWriting(page: Page): Promise<void> {
  await press(page.getByRole('switch', { name: 'Keep writing', checked: true }));
}

/** Sets the clocks of `tabs`, without their buttons. Slow clocks keep timers from expiring while the machine stalls. */
export async function setClockRate(tabs: readonly NamedTab[], rate: ClockRate): Promise<void> {
  for (const { page } of tabs) {
    await page.evaluate(
      (clock) => {
        const controls = globalThis.synod.screen?.session.controls;
        if (!controls) throw new Error('this tab is in no room');
        controls.perform({ type: 'setDevice', device: { clock } });
      },
      { ...accurateClock, rate },
    );
  }
}

type MenuName = 'Room' | 'Menu';
const tools = (page: Page): Locator => page.getByRole('navigation', { name: 'Tools' });

/** The tool that opens a menu of the bar. */
export const menuButton = (page: Page, name: MenuName): Locator =>
  tools(page).getByRole('button', { name: new RegExp(`^${name}\\b`) });

/** Opens a menu of the bar, and finds the button in it whose label contains `label`. */
export async function openMenuItem(page: Page, name: MenuName, label: string): Promise<Locator> {
  const opener = menuButton(page, name);
  if ((await opener.getAttribute('aria-expanded')) === 'false') await press(opener);
  return tools(page).getByRole('group', { name }).getByRole('button', { name: label });
}

/** In a room: presses a button under *Room*. */
export async function pressInRoomMenu(page: Page, label: string): Promise<void> {
  await press(await openMenuItem(page, 'Room', label));
}

/** Opens the sheet *Recording* of a room, presses the button with `label` in it, and resolves to the saved file's path. */
export async function saveFromRecordingSheet(page: Page, label: string): Promise<string> {
  const sheet = page.getByRole('dialog', { name: 'Recording' });
  if (!(await sheet.isVisible())) await pressInRoomMenu(page, 'Recording…');
  const saved = page.waitForEvent('download');
  await press(sheet.getByRole('button', { name: label }));
  const path = await (await saved).path();
  await press(sheet.getByRole('button', { name: 'Close' }));
  return path;
}

/** The smallest laptop and the smallest phone for which the controls are made. */
export const smallViewports = [
  { width: 1366, height: 768 },
  { width: 360, height: 640 },
] as const;

/** Runs in the page. The labels of the buttons whose corners are all in the window, with nothing above them. */
function visibleLabels(buttons: Element[]): string[] {
  // An earlier press may have scrolled, and so may a drawing after the window has changed.
  scrollTo(0, 0);
  const isInViewport = (button: Element): boolean => {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    // The corners are round.
    const corners = [left + 4, right - 4].flatMap((x) => [
      document.elementFromPoint(x, top + 4),
      document.elementFromPoint(x, bottom - 4),
    ]);
    return corners.every((hit) => button.contains(hit));
  };
  return buttons.filter(isInViewport).map((button) => (button.textContent ?? '').trim());
}

const usualLabels = ['Crash', 'Cut off', 'Lie…', 'Messages', 'More faults'];
export const crashedReplicaButtonLabels = ['Restart', ...usualLabels.slice(1)];

/** On both small screens, the buttons with `labels` are in sight without scrolling, and none is disabled. */
export async function expectControlsVisible(page: Page, labels = usualLabels): Promise<void> {
  const before = page.viewportSize();
  const buttons = page.locator('[data-control]:enabled');
  await page.bringToFront();
  for (const size of smallViewports) {
    await page.setViewportSize(size);
    await expect.poll(() => buttons.evaluateAll(visibleLabels)).toEqual(labels);
  }
  if (before) await page.setViewportSize(before);
}
