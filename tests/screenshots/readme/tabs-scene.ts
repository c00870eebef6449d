/** The README's animation, filmed in one tab of a demo: the leader's lie forks Raft, and the same lie fails under PBFT. */
import type { Locator, Page } from '@playwright/test';
import { isForked } from '#runtime/cluster/seat-view.ts';
import {
  demoButtons,
  nameOfTab,
  replicaOnRing,
  runDemo,
  waitForFirstCommit,
} from '../../e2e/helpers/demo.ts';
import { expect } from '../../e2e/helpers/expect.ts';
import { buttonNamed, press, waitForLeader, tabAt, tabsExcept } from '../../e2e/helpers/room.ts';
import { readRoomView } from '../../e2e/helpers/screen.ts';
import { waitTimeoutMs } from '../../e2e/helpers/timeout.ts';
import { encodeGif, film, type GifFrame } from './record-gif.ts';
import type { ReadmeScene } from './scene.ts';

const windowSize = { width: 1200, height: 800 };
const barHeight = 34;
const patiently = { timeout: waitTimeoutMs };
/** How long a viewer gets to read a result, in ms. */
const readMs = 5_000;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** A screenshot shows neither the browser's tabs nor the mouse. So the film adds the real titles and icons, and a pointer. */
interface Shot {
  readonly png: Buffer;
  readonly tabs: readonly { title: string; icon: string; isFilmed: boolean }[];
  readonly pointer: Point | null;
}

class Camera {
  #pointer: Point | null = null;
  private readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async shoot(): Promise<Shot> {
    const { page } = this;
    const pointer = this.#pointer;
    const pages = page.context().pages();
    const [png, tabs] = await Promise.all([
      page.screenshot(),
      Promise.all(pages.map(async (tab) => ({ ...(await labelOf(tab)), isFilmed: tab === page }))),
    ]);
    return { png, tabs, pointer };
  }

  async pointAt(target: Locator): Promise<void> {
    await target.hover();
    const box = await target.boundingBox();
    this.#pointer = box && { x: box.x + box.width / 2, y: box.y + 0.7 * box.height };
  }

  /** Rests on `target` first, so that a viewer sees what is pressed. */
  async pressSlowly(target: Locator, restMs = 1_000): Promise<void> {
    await this.pointAt(target);
    await this.page.waitForTimeout(restMs);
    this.#pointer = null;
    await press(target);
    await this.page.mouse.move(0, 0);
  }
}

function labelOf(page: Page): Promise<{ title: string; icon: string }> {
  return page.locator('link[rel=icon]').evaluate(async ({ href }: HTMLLinkElement) => {
    const { title } = document;
    if (href.startsWith('data:')) return { title, icon: href };
    // The film's page has another origin, and may not load the site's own icon.
    const svg = await (await fetch(href)).text();
    return { title, icon: `data:image/svg+xml,${encodeURIComponent(svg)}` };
  });
}

/** Draws the tabs above the screenshot, and the pointer on it. */
async function compose(canvas: Page, { png, tabs, pointer }: Shot): Promise<Buffer> {
  const tab = 'display: flex; gap: 8px; align-items: center; padding: 0 16px; white-space: nowrap';
  const labels = tabs.map(
    ({ title, icon, isFilmed }) =>
      `<div style="${tab}; background: ${isFilmed ? '#f8fafb' : 'none'}"><img width="18" src="${icon}">${title}</div>`,
  );
  const arrow =
    pointer &&
    `<svg style="position: absolute; left: ${pointer.x}px; top: ${pointer.y + barHeight}px" width="26" height="36">
      <path d="M2 2v27l7-6 5 11 5-2-5-11h10z" stroke="white" stroke-width="2"/></svg>`;
  await canvas.setContent(`<body style="margin: 0; font: 13px system-ui; background: #cdd6dd">
    <div style="display: flex; height: ${barHeight}px">${labels.join('')}</div>
    <img style="display: block" src="data:image/png;base64,${png.toString('base64')}">${arrow ?? ''}`);
  return canvas.screenshot();
}

/** Makes the leader lie from the tab of a follower, first under Raft and then under PBFT. */
async function lieTwice(page: Page, camera: Camera, leader: string): Promise<void> {
  const headline = page.locator('[data-headline]');
  await camera.pressSlowly(replicaOnRing(page, leader), 1_500);
  await camera.pressSlowly(buttonNamed(page, 'Lie…'));
  await camera.pressSlowly(buttonNamed(page, 'Start lying'), 2_000);
  await expect(headline).toContainText('The copies differ', patiently);
  await page.waitForTimeout(readMs);

  await camera.pressSlowly(buttonNamed(page, 'Try it under PBFT'));
  await expect(headline).toContainText(`${leader} is convicted`, patiently);
  await expect(page.getByText(/^What each copy executed/)).toBeVisible(patiently);
  await page.waitForTimeout(readMs);
  expect((await readRoomView(page, 'seats')).filter(isForked)).toEqual([]);
}

export const tabsScene: ReadmeScene = async (context) => {
  const first = await context.newPage();
  await first.setViewportSize(windowSize);
  await first.goto('/');
  await first.getByText('leads term 1').first().waitFor();
  const firstCamera = new Camera(first);
  await firstCamera.pointAt(buttonNamed(first, demoButtons.raft.label));
  const opening = { picture: await firstCamera.shoot(), ms: 2_000 };

  const tabs = [];
  for (const page of await runDemo(first, 'raft')) tabs.push({ name: await nameOfTab(page), page });
  const leader = await waitForLeader(tabs);
  const { page } = tabAt(tabsExcept(tabs, leader), 0);
  await page.setViewportSize(windowSize);
  await page.bringToFront();
  await waitForFirstCommit(page);
  const camera = new Camera(page);
  const shots = await film(
    () => camera.shoot(),
    () => lieTwice(page, camera, leader.name),
  );
  for (const tab of context.pages()) await tab.close();

  const canvas = await context.newPage();
  await canvas.setViewportSize({ ...windowSize, height: windowSize.height + barHeight });
  const frames: GifFrame<Buffer>[] = [];
  for (const { picture, ms } of [opening, ...shots])
    frames.push({ picture: await compose(canvas, picture), ms });
  return { 'tabs.gif': encodeGif(frames) };
};
