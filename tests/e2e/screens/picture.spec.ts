/** *Save the picture* gives files that stand alone: in a scenario, a room and a saved run. */
import type { Page } from '@playwright/test';
import { PNG } from 'pngjs';
import { expectAccessible } from '../helpers/axe.ts';
import { putAtSeat, startWithBots } from '../helpers/bots.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { loadFresh } from '../helpers/navigation.ts';
import { choosePicture, openPictureSheet, pictureSheet, savePicture } from '../helpers/picture.ts';
import { buttonNamed, press, waitCommitted } from '../helpers/room.ts';
import { saveRun, watchRoom } from '../helpers/saved-run.ts';

/** Runs in the page. */
function readSvg(markup: string) {
  const svg = new DOMParser().parseFromString(markup, 'image/svg+xml');
  const all = [...svg.querySelectorAll('*')];
  return {
    elements: [...new Set(all.map(({ localName }) => localName))],
    attributes: all.flatMap(({ attributes }) =>
      [...attributes].map((one) => `${one.name}=${one.value}`),
    ),
    texts: [...svg.querySelectorAll('text')].map(({ textContent }) => textContent),
  };
}

/** Saves the chosen picture, and checks that it is well-formed and needs nothing but plain SVG. */
async function saveSvg(page: Page) {
  const { name, bytes } = await savePicture(page, 'SVG');
  const markup = bytes.toString();
  const { elements, attributes, texts } = await page.evaluate(readSvg, markup);
  const plain = /^(svg|title|g|clipPath|rect|circle|line|polyline|path|text|tspan)$/;
  expect(elements.filter((element) => !plain.test(element))).toEqual([]);
  const needsMore = /^(style|class|href|aria-|data-|on)|var\(|color|light-dark|url\((?!#)|NaN/;
  expect(attributes.filter((attribute) => needsMore.test(attribute))).toEqual([]);
  return { name, markup, texts, words: texts.join(' ') };
}

test(
  'on a dark phone, a scenario’s chain is saved on white for a slide',
  { tag: '@ci' },
  async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 640 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.goto('/#/scenarios/hotstuff/next-leader');
    await openPictureSheet(page);
    await choosePicture(page, 'Leaders take turns');
    await choosePicture(page, 'Chain');
    const { name, texts, words, markup } = await saveSvg(page);
    expect(name).toBe('synod-hotstuff-next-leader-leaders-take-turns-chain.svg');
    expect(words).toContain('Three certificates in a row committed “teal”.');
    expect(texts).toEqual(expect.arrayContaining(['b1', 'b4', 'QC 3/4', 'put colour = teal']));
    expect(markup).toMatch(/<text [^>]*fill="#131e27"[^>]*>Leaders take turns</);

    const { width, data } = PNG.sync.read((await savePicture(page, 'PNG')).bytes);
    const pixels = new Uint32Array(new Uint8Array(data).buffer);
    expect([width, pixels[0]]).toEqual([1_920, 0xff_ff_ff_ff]);
    // The first block has the colour of view 1, #66c2a5.
    expect(pixels.filter((pixel) => pixel === 0xff_a5_c2_66).length).toBeGreaterThan(1_000);
  },
);

/** Runs in the page. Like a browser that resists fingerprinting, it changes the pixels that a canvas encodes. */
function guardCanvas(guard: 'noise' | 'blank' | 'lowest bits'): void {
  const { toBlob } = HTMLCanvasElement.prototype;
  HTMLCanvasElement.prototype.toBlob = function (callback) {
    const context = this.getContext('2d') as CanvasRenderingContext2D;
    const image = context.getImageData(0, 0, this.width, this.height);
    const change = (value: number, i: number): number =>
      ({ noise: (i * 97) % 256, blank: 255, 'lowest bits': value ^ (i % 3) })[guard];
    image.data.set(image.data.map(change));
    context.putImageData(image, 0, 0);
    toBlob.call(this, callback);
  };
}

test('a browser that guards its canvas is sent to the SVG, unless its PNG looks right', async ({
  page,
}) => {
  const names: string[] = [];
  page.on('download', (file) => names.push(file.suggestedFilename()));
  for (const guard of ['noise', 'blank', 'lowest bits'] as const) {
    await loadFresh(page, '/#/scenarios/raft/figure-8');
    await page.evaluate(guardCanvas, guard);
    const sheet = await openPictureSheet(page);
    if (guard === 'lowest bits') await savePicture(page, 'PNG');
    else {
      await press(buttonNamed(page, 'Save as PNG'));
      await expect(sheet.getByRole('alert')).toContainText(/guards its canvas.*Save it as SVG/);
      await saveSvg(page);
    }
    await expect(sheet.getByRole('alert')).toHaveCount(0);
  }
  expect(names.map((name) => name.slice(-3))).toEqual(['svg', 'svg', 'png']);
});

test('a scenario that has not begun offers the picture of its outcome', async ({ page }) => {
  await page.goto('/#/scenarios/hotstuff/three-chain');
  await expect(page.getByRole('tab', { name: 'Log', selected: true })).toBeVisible();
  const sheet = await openPictureSheet(page);
  await expect(sheet.getByRole('radio', { name: 'Three-chain' })).toBeChecked();
  const { name, words } = await saveSvg(page);
  expect(name).toBe('synod-hotstuff-three-chain-chain.svg');
  expect(words).toContain('So every replica commits “teal”.');
  expect(words).toContain('S1 leads view 4');
});

test('Figure 8 is saved in rows, by keyboard, and the diagram can leave out STATUS', async ({
  page,
}) => {
  await page.goto('/#/scenarios/raft/figure-8');
  await press(page.getByRole('radio', { name: '(c)' }));
  await expect(page.getByRole('row', { name: /^S1/ })).toHaveText(/1\s*tea.*2\s*pizza.*4\s*rice/s);
  await buttonNamed(page, 'Save the picture').press('Enter');
  await expect(pictureSheet(page).getByRole('img')).toBeVisible();
  await expectAccessible(page);
  const { words } = await saveSvg(page);
  expect(words).toContain('S1 1 tea 2 pizza 4 rice S2 1 tea 2 pizza S3');
  expect(words).not.toMatch(/\byou\b/);
  await page.keyboard.press('Escape');
  await expect(buttonNamed(page, 'Save the picture')).toBeFocused();

  await page.goto('/#/scenarios/pbft/view-change');
  await expect(page.getByRole('tab', { name: 'Log', selected: true })).toBeVisible();
  const sheet = await openPictureSheet(page);
  await press(sheet.getByRole('radiogroup', { name: 'Stops' }).getByRole('radio').last());
  await choosePicture(page, 'Messages');
  await sheet.getByLabel(/^Rows/).press('End');
  const brief = await saveSvg(page);
  expect(brief.words).toContain('VIEW-CHANGE');
  expect(brief.words).not.toContain('STATUS');
  await sheet.getByLabel('Routine messages').check();
  expect((await saveSvg(page)).words).toContain('STATUS');
});

test('[T6] no picture of a room or of its saved run has a hidden value', async ({ page }) => {
  const odd = '<b>&"🍕';
  const tabs = [{ name: 'Ana', page }];
  await startWithBots(page, 4, { protocol: 'pbft' });
  await putAtSeat(page, 1, 'odd', odd);
  await waitCommitted(tabs, 'odd', odd);
  await putAtSeat(page, 1, 'lunch', 'OOPS');
  await waitCommitted(tabs, 'lunch', 'OOPS');
  await openPictureSheet(page);
  await choosePicture(page, 'Logs');
  expect((await saveSvg(page)).words).toContain('put lunch = OOPS');
  await page.keyboard.press('Escape');
  // The room is live again.
  await expect(buttonNamed(page, 'Look back')).toBeVisible();
  await press(buttonNamed(page, 'People'));
  await press(buttonNamed(page, 'Hide OOPS'));
  await page.keyboard.press('Escape');
  await waitCommitted(tabs, 'lunch', '(hidden)');

  async function expectHidden() {
    const sheet = await openPictureSheet(page);
    for (const kind of ['Stage', 'Votes', 'Messages', 'Logs']) {
      await choosePicture(page, kind);
      if (kind === 'Messages') await sheet.getByLabel(/^Rows/).press('End');
      const { name, markup } = await saveSvg(page);
      expect(name + markup, kind).not.toMatch(/OOPS|\ufdd0/i);
    }
    const { words } = await saveSvg(page);
    expect(words).toContain('put lunch = (hidden)');
    expect(words).toContain(odd);
    await page.keyboard.press('Escape');
  }
  await expectHidden();
  const run = await saveRun(page);
  await loadFresh(page, '/#/rooms');
  await page.getByLabel('Play a saved run again').setInputFiles(run);
  await watchRoom(page);
  await expectHidden();
});
