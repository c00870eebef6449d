/** The frame of a room: few controls, no scrolling, and one inspector for the rest. */
import type { Page } from '@playwright/test';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import {
  controlButton,
  myReplicaPanel,
  openMenuItem,
  pressInRoomMenu,
} from '../helpers/controls.ts';
import { replicaOnRing, tellFirstLie } from '../helpers/demo.ts';
import { closeDetails, detailsPanel, openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { loadFresh } from '../helpers/navigation.ts';
import { buttonNamed, press } from '../helpers/room.ts';

const laptop = { width: 1366, height: 768 };
const phone = { width: 360, height: 640 };
const windows = [
  { ...laptop, controlsMax: 20 },
  { ...phone, controlsMax: 14 },
  { width: 683, height: 384, controlsMax: 14 },
  { width: 683, height: 300, controlsMax: 14 },
  { width: 340, height: 700, controlsMax: 14 },
];

/** Runs in the page. Replicas, dotted words and the words for lunch do not count. */
function measureFrame() {
  const isSeen = (one: Element) => one.checkVisibility({ visibilityProperty: true });
  const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect();
  const controls = document.querySelectorAll(
    ':is(button, a, input, select, [role=button], [role=slider]):not([data-word], [aria-label=Cluster] *, [aria-label="Words for lunch"] *)',
  );
  const fixed = [
    '[data-control=Crash]',
    '[data-control=Cut]',
    '[data-control=Lie]',
    '[data-command]',
  ];
  const { scrollWidth, scrollHeight } = document.documentElement;
  return {
    controls: [...controls].filter(isSeen).map((one) => one.ariaLabel ?? one.textContent),
    places: fixed.map((selector) => JSON.stringify(boxOf(selector))),
    overhang: [scrollWidth - innerWidth, scrollHeight - innerHeight],
    ringShare: (boxOf('[aria-label=Cluster]')?.height ?? 0) / innerHeight,
  };
}

/** Checks each window, and resolves to the places of the dock's controls in it. */
async function checkWindows(page: Page, state: string): Promise<string[][]> {
  const all: string[][] = [];
  for (const { controlsMax, ...size } of windows) {
    const where = `${state}, ${size.width}×${size.height}`;
    await page.setViewportSize(size);
    await expect(async () => {
      const { controls, overhang, ringShare } = await page.evaluate(measureFrame);
      expect(controls.length, `${where}: ${controls.join(', ')}`).toBeLessThanOrEqual(controlsMax);
      expect(overhang, where).toEqual([0, 0]);
      expect(ringShare, where).toBeGreaterThan(0.25);
    }).toPass({ timeout: 5_000 });
    await expect(page.locator('[data-command]')).toBeInViewport({ ratio: 1 });
    all.push((await page.evaluate(measureFrame)).places);
  }
  await page.setViewportSize(laptop);
  return all;
}

test('in every state, a facilitator has few controls, which keep their places', async ({
  page,
}) => {
  await page.setViewportSize(laptop);
  await startWithBots(page, 4, { protocol: 'pbft', keepWriting: true });
  const places = await checkWindows(page, 'calm');

  await tellFirstLie(page);
  await expect(buttonNamed(page, 'See the proof')).toBeVisible();
  expect(await checkWindows(page, 'with a liar')).toEqual(places);

  await press(buttonNamed(page, 'Partition'));
  await expect(buttonNamed(page, 'Heal')).toBeVisible();
  expect(await checkWindows(page, 'partitioned')).toEqual(places);

  await press(buttonNamed(page, 'Heal'));
  await press(buttonNamed(page, 'Freeze'));
  await expect(buttonNamed(page, 'Unfreeze')).toBeVisible();
  await expect(page.locator('.headline .why')).toBeVisible();
  expect(await checkWindows(page, 'frozen')).toEqual(places);

  await openDetails(page, 'Lies');
  expect((await page.evaluate(measureFrame)).places).toEqual(places[0]);
  await expect(page.getByRole('tab', { name: /^Lies/ })).toHaveText(/Lies\s*1/);
});

test('a phone has the facilitator’s tools in its menu, and leads back from a bot', async ({
  page,
}) => {
  await startWithBots(page, 3);
  await page.setViewportSize(phone);
  await pressInRoomMenu(page, 'Partition');
  await expect(await openMenuItem(page, 'Room', 'Leave the room')).toBeVisible();
  await expect(page.getByRole('switch', { name: 'Keep writing' })).toBeVisible();
  await expectAccessible(page);
  await press(buttonNamed(page, 'Heal'));

  await press(replicaOnRing(page, 'Bot 1'));
  await expect(myReplicaPanel(page)).toContainText('Bot 1’s replica');
  await press(controlButton(page, 'Crash'));
  await press(buttonNamed(page, 'Back to my replica'));
  await expect(replicaOnRing(page, 'Bot 1')).toHaveAccessibleName(/crashed/);
  await expect(controlButton(page, 'Crash')).toBeVisible();
});

test('the inspector works by keyboard, and remembers its tab and whether it is open', async ({
  page,
}) => {
  const tab = (name: string) => page.getByRole('tab', { name, selected: true });
  await page.goto('/#/alone/pbft');
  await expect(buttonNamed(page, 'Details')).toBeVisible();
  await expect(detailsPanel(page)).toHaveCount(0);
  await page.keyboard.press('m');
  await expect(tab('Measured')).toBeFocused();
  for (const name of ['Log', 'Events', 'Steps', 'Replica', 'Lies']) {
    await page.keyboard.press('ArrowRight');
    await expect(tab(name)).toBeFocused();
    await expectAccessible(page);
  }
  await page.reload();
  await expect(tab('Lies')).toBeVisible();

  await page.keyboard.press('w');
  await expect(tab('Steps')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(buttonNamed(page, 'Details')).toBeFocused();
  await page.reload();
  await expect(buttonNamed(page, 'Details')).toBeVisible();
  await expect(detailsPanel(page)).toHaveCount(0);
});

test('a scenario opens the logs, and its caption takes the place of the sentence', async ({
  page,
}) => {
  await page.goto('/#/scenarios/pbft/fork');
  await expect(page.getByRole('tab', { name: 'Log', selected: true })).toBeVisible();
  await press(page.getByRole('radio', { name: 'The fork' }));
  await expect(page.locator('[data-headline]')).toContainText('Their own signatures prove');
  await closeDetails(page);
  await expect(page.getByRole('alert')).toContainText('A checker found a violation');
  await expect(page.locator('main')).not.toContainText('PI3');
});

test('outside the inspector, no protocol shows a rule’s id or an internal word', async ({
  page,
}) => {
  const ruleId = /\b[A-Z]{1,3}\d{1,2}\b|\bf = \d/;
  for (const name of protocolNames) {
    const { title, terms } = protocolNamed(name);
    // Zab and HoneyBadger have epochs of their own.
    const hasEpochs = [terms.era, terms.entry].includes('epoch');
    const internal = hasEpochs ? /\b(heard|pace)\b/i : /\b(epoch|heard|pace)\b/i;
    await loadFresh(page, `/#/alone/${name}`);
    await expect(page.getByRole('heading', { level: 1 })).toContainText(`${title}, `);
    await tellFirstLie(page);
    await expect(buttonNamed(page, 'Stop lying')).toBeVisible();
    const text = await page.locator('body').innerText();
    expect(text, name).not.toMatch(ruleId);
    expect(text, name).not.toMatch(internal);
  }
});
