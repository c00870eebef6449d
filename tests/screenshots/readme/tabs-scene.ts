/** The README's animation: one press opens four real tabs, the room writes, its primary lies, and the others convict it. */
import type { Page } from '@playwright/test';
import {
  demoButtons,
  nameOfTab,
  runDemo,
  waitForConviction,
  waitForFirstCommit,
} from '../../e2e/helpers/demo.ts';
import { buttonNamed, press } from '../../e2e/helpers/room.ts';
import { encodeGif, film, type GifFrame } from './record-gif.ts';
import type { ReadmeScene } from './scene.ts';

/** A quarter of a laptop's screen, less the bar with the title. */
const windowSize = { width: 683, height: 384 };
const barHeight = 30;
const filmSize = { width: 2 * windowSize.width, height: 2 * (windowSize.height + barHeight) };

/** A screenshot has no frame of the browser. So the film shows the page's own title and icon above it. */
interface TabShot {
  readonly png: Buffer;
  readonly title: string;
  readonly icon: string;
}

async function shootTab(page: Page): Promise<TabShot> {
  const [png, title, icon] = await Promise.all([
    page.screenshot(),
    page.title(),
    // The film's page has another origin, and may not load the site's own icon.
    page.locator('link[rel=icon]').evaluate(async ({ href }: HTMLLinkElement) => {
      if (href.startsWith('data:')) return href;
      return `data:image/svg+xml,${encodeURIComponent(await (await fetch(href)).text())}`;
    }),
  ]);
  return { png, title, icon };
}

/** Puts the screenshots side by side, unchanged. */
async function compose(canvas: Page, shots: readonly TabShot[]): Promise<Buffer> {
  const bar = `display: flex; gap: 8px; align-items: center; height: ${barHeight}px; padding-left: 12px`;
  const windows = shots.map(
    ({ png, title, icon }) => `<div style="outline: 1px solid #16202a">
      <div style="${bar}"><img width="18" src="${icon}">${title}</div>
      <img style="display: block" src="data:image/png;base64,${png.toString('base64')}"></div>`,
  );
  const body = 'display: flex; flex-wrap: wrap; margin: 0; font: 600 15px system-ui';
  await canvas.setContent(`<body style="${body}; background: #cdd6dd">${windows.join('')}</body>`);
  return canvas.screenshot();
}

export const tabsScene: ReadmeScene = async (context) => {
  const first = await context.newPage();
  await first.setViewportSize({ ...filmSize, height: filmSize.height - barHeight });
  await first.goto('/');
  await first.getByText('leads term 1').first().waitFor();
  await buttonNamed(first, demoButtons.pbft.label).hover();
  const opening = { picture: [await shootTab(first)], ms: 2_000 };

  const tabs = await runDemo(first, 'pbft');
  await Promise.all(tabs.map((tab) => tab.setViewportSize(windowSize)));
  const shots = await film(
    () => Promise.all(tabs.map(shootTab)),
    async () => {
      await Promise.all(tabs.map(waitForFirstCommit));
      await first.waitForTimeout(3_000);
      await press(buttonNamed(first, 'Lie…'));
      await first.waitForTimeout(2_000);
      await press(buttonNamed(first, 'Start lying'));
      await waitForConviction(tabs, await nameOfTab(first));
      await first.waitForTimeout(4_000);
    },
  );
  for (const tab of tabs) await tab.close();

  const canvas = await context.newPage();
  await canvas.setViewportSize(filmSize);
  const frames: GifFrame<Buffer>[] = [];
  for (const { picture, ms } of [opening, ...shots])
    frames.push({ picture: await compose(canvas, picture), ms });
  return { 'tabs.gif': encodeGif(frames) };
};
