/** The ring in a real browser: nothing overlaps, replicas move across a partition, and a person cuts one link. */
import type { Locator, Page } from '@playwright/test';
import { quietWorld, stepsAt, type Script } from '#protocols/shared/checking/schedule.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { present } from '../../setup/present.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press } from '../helpers/room.ts';
import { expectNodeStatus, readRoomView } from '../helpers/screen.ts';
import { waitTimeoutMs } from '../helpers/timeout.ts';

const laptop = { width: 1366, height: 768 };
const phone = { width: 360, height: 640 };

const ringOf = (page: Page): Locator => page.getByRole('region', { name: 'Cluster' });
const replicaNamed = (page: Page, name: string): Locator =>
  ringOf(page).getByRole('button', { name: new RegExp(`^${name}[, ]`) });

/** A run that stands still, in which one replica lies, one has crashed, and one has a wrong clock. */
function troubledRun(nodes: number, names: readonly string[]): Script {
  const silence = { what: 'G1', to: [], with: [], when: null };
  return {
    title: 'Trouble',
    protocol: nodes < 4 ? 'raft' : 'pbft',
    bug: null,
    world: {
      ...quietWorld,
      nodes,
      pace: 'lecture',
      names: Array.from({ length: nodes }, (_, i) => names[i] ?? `Bot ${i}`),
    },
    steps: stepsAt(
      0,
      { type: 'turn', machine: 0, behaviour: silence },
      { type: 'crash', machine: 1, write: 'lost' },
      { type: 'clock', machine: 2, clock: { rate: 10, offsetMs: 0 } },
    ),
    until: 10,
  };
}

/** Runs in the page. Names each text that covers another text, a circle or a crown, or that leaves the ring. */
function findOverlaps(ring: Element): string[] {
  const all = (selector: string) => [...ring.querySelectorAll(selector)];
  const texts = all('.name, .standing, .body b, .heading strong');
  const parts = [...texts, ...all('.body, .crown')];
  const edge = ring.getBoundingClientRect();
  return texts.flatMap((text) => {
    const a = text.getBoundingClientRect();
    const covered = parts.filter((part) => {
      const b = part.getBoundingClientRect();
      const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      return !part.contains(text) && across > 0.5 && down > 0.5;
    });
    const isInside =
      a.left >= edge.left && a.right <= edge.right && a.top >= edge.top && a.bottom <= edge.bottom;
    const isWhole = !text.matches('.name') || text.scrollWidth <= text.clientWidth;
    return [
      ...covered.map((part) => `${text.textContent} covers ${part.textContent}`),
      ...(isInside && isWhole ? [] : [`${text.textContent} is cut off`]),
    ];
  });
}

/** The script has no digest, so this closes the note that says so. */
async function openRun(page: Page, script: Script): Promise<void> {
  await page.goto(`/${present(scriptLinkOf(script))}`);
  await press(page.getByRole('status', { name: 'A note' }).getByRole('button'));
}

async function expectNoOverlaps(page: Page, replicas: number): Promise<void> {
  for (const viewport of [phone, laptop]) {
    await page.setViewportSize(viewport);
    await expect(ringOf(page).locator('.body')).toHaveCount(replicas);
    // The ring is laid out a frame after its size has changed.
    await page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
    await expect.poll(() => ringOf(page).evaluate(findOverlaps)).toEqual([]);
  }
}

const longNames = [
  'Maximiliane Lindqvist-Wu',
  'Wolfeschlegelsteinhausen',
  '李小龙',
  'WWWWWWWWWWWW',
];

for (const replicas of [3, 7, 16, 31]) {
  test(`no labels overlap with ${replicas} replicas, also in a partition`, async ({ page }) => {
    for (const names of [longNames, ['Ana']]) {
      await page.goto('about:blank');
      await openRun(page, troubledRun(replicas, names));
      await expectNodeStatus(page, present(names[0]), /lying/);
      await expectNoOverlaps(page, replicas);
      await press(buttonNamed(page, 'Partition'));
      await expect(ringOf(page).locator('.heading')).toHaveCount(2);
      await expectNoOverlaps(page, replicas);
    }
  });
}

test('where names do not fit, the ring shows distinct initials, and the name on a press', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await openRun(page, troubledRun(31, ['Anna', 'Anton']));
  const initials = ringOf(page).locator('.body b');
  await expect(initials).toHaveCount(31);
  expect(new Set(await initials.allTextContents()).size).toBe(31);
  await expect(ringOf(page).getByText('you', { exact: true })).toBeVisible();
  await press(replicaNamed(page, 'Anton'));
  await expect(page.getByRole('dialog', { name: 'Anton' })).toContainText(/Anton\s*crashed/);
  await page.keyboard.press('Escape');
  await expect(replicaNamed(page, 'Anton')).toBeFocused();
});

const expectSides = (page: Page, ...headings: string[]): Promise<void> =>
  expect(ringOf(page).locator('.heading strong')).toHaveText(headings);

/** Five replicas of PBFT, of which Ana leads. It stands still, so that only the test changes it. */
async function openPartition(page: Page): Promise<void> {
  const script = { ...troubledRun(5, ['Ana', 'Ben', 'Eva', 'Ida', 'Leo']), steps: [] };
  await page.setViewportSize(laptop);
  await openRun(page, script);
  await press(buttonNamed(page, 'Partition'));
  await expectSides(page, '1 of 5: must wait', '4 of 5: goes on');
}

/** From the middle of a replica, once it has stopped gliding, to the middle of the first side. */
async function pathAcross(page: Page, name: string) {
  await replicaNamed(page, name).hover();
  const middleOf = async (locator: Locator) => {
    const { x, y, width, height } = present(await locator.boundingBox());
    return { x: x + width / 2, y: y + height / 2 };
  };
  return {
    from: await middleOf(replicaNamed(page, name)),
    to: await middleOf(ringOf(page).locator('.panel').first()),
  };
}

test('a mouse drags a replica across, after a forecast', async ({ page }) => {
  await openPartition(page);
  const { to } = await pathAcross(page, 'Leo');
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await expect(ringOf(page)).toContainText('Drop Leo here, and neither side has enough replicas.');
  await page.mouse.up();
  await expectSides(page, '2 of 5: must wait', '3 of 5: must wait');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await press(buttonNamed(page, 'Heal'));
  await expectSides(page);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true });

  test('a finger moves a replica across by a tap, or by a drag', async ({ page }) => {
    await openPartition(page);
    await page.setViewportSize(phone);
    await replicaNamed(page, 'Ida').tap();
    await buttonNamed(page, 'Move across').tap({ timeout: waitTimeoutMs });
    await expectSides(page, '2 of 5: must wait', '3 of 5: must wait');
    const { from, to } = await pathAcross(page, 'Leo');
    const browser = await page.context().newCDPSession(page);
    await browser.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    await browser.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
    await expect(ringOf(page)).toContainText('Drop Leo here');
    await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expectSides(page, '3 of 5: must wait', '2 of 5: must wait');
  });
});

test('the keyboard moves replicas across, and the last one of a side heals', async ({ page }) => {
  await openPartition(page);
  await replicaNamed(page, 'Leo').press('Enter');
  await expect(buttonNamed(page, 'Move across')).toBeFocused();
  await expectAccessible(page);
  await page.keyboard.press('Enter');
  await expectSides(page, '2 of 5: must wait', '3 of 5: must wait');
  await expect(replicaNamed(page, 'Leo')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expectSides(page, '1 of 5: must wait', '4 of 5: goes on');
  await replicaNamed(page, 'Ana').press('ArrowRight');
  await expectSides(page);
  await expect(buttonNamed(page, 'Partition')).toBeVisible();
});

test('a person cuts one link at the ring, and Heal ends only the partition', async ({ page }) => {
  await page.setViewportSize(laptop);
  await startWithBots(page, 3);
  const cutCount = async () =>
    (await readRoomView(page, 'seats')).find(({ mine }) => mine)?.faults.length;
  await press(replicaNamed(page, 'Bot 1'));
  await press(buttonNamed(page, 'Cut my link to Bot 1'));
  await expect(ringOf(page)).toContainText(/Cut: (Ana – Bot 1|Bot 1 – Ana)\./);
  await expect(ringOf(page).locator('path.cut')).toHaveCount(1);
  await press(buttonNamed(page, 'Partition'));
  await expect(ringOf(page).locator('.heading')).toHaveCount(2);
  await press(buttonNamed(page, 'Heal'));
  await expectSides(page);
  await expect.poll(cutCount).toBe(1);
  await press(replicaNamed(page, 'Bot 1'));
  await press(buttonNamed(page, 'Restore my link to Bot 1'));
  await expect.poll(cutCount).toBe(0);

  const { x, y, width, height } = present(
    await ringOf(page).locator('path.own').first().boundingBox(),
  );
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect.poll(cutCount).toBe(1);
});
