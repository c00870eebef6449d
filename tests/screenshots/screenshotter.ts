/** Takes screenshots of one screen on each device and in each colour scheme, without loading it again. */
import type { BrowserContext, Locator, Page } from '@playwright/test';
import type { InspectorTab } from '#ui/panels/inspector/inspector-state.svelte.ts';
import { closeDetails, openDetails } from '../e2e/helpers/details.ts';
import { press } from '../e2e/helpers/room.ts';
import { projectorViewport } from '../e2e/helpers/wall.ts';

/** Visits some screens, and photographs each. */
export type ScreenshotTour = (
  context: BrowserContext,
  screenshotter: Screenshotter,
) => Promise<void>;

/** Only the size changes. Touch is not emulated: once it is switched off again, Chromium reports no mouse either. */
const devices = {
  laptop: { width: 1366, height: 860 },
  phone: { width: 390, height: 844 },
  sideways: { width: 844, height: 390 },
  'small-phone': { width: 360, height: 640 },
  // One of four on a laptop.
  window: { width: 683, height: 384 },
  // The frame that *Share* offers.
  slide: { width: 1024, height: 576 },
  projector: projectorViewport,
} as const;

/** What no two live runs share, and has no text to replace: QR codes, the room code, and the picture of time. */
const liveParts = `
  .qr, .code, [role=slider][aria-label=Time] > *, [aria-label='Time bar'] svg:not(button svg) { opacity: 0 }
  input[readonly] { color: transparent !important }`;

/** Runs in the page. From now on, measured times, digests and room codes read the same in every run. */
function replaceLiveTexts(): void {
  const replacements: [RegExp, string][] = [
    [/\b\d+(\.\d+)?(?=\s(ms|s)\b)/g, '0'],
    [/\b\d+(:\d\d)+(\.\d+)?\b/g, '0:00'],
    [/\b(?=[a-f]*\d)[0-9a-f]{4,}\b/g, '0000'],
    // A room's code, but not a message such as COMMIT.
    [/(?<=^|\/)(?!COMMIT|STABLE|STATUS)[0-9A-Z]{6}$/g, 'ABCDEF'],
  ];
  const replace = (): void => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const node = texts.currentNode as Text;
      const text = replacements.reduce((old, [live, fixed]) => old.replace(live, fixed), node.data);
      if (text !== node.data) node.data = text;
    }
  };
  const everything = { subtree: true, childList: true, characterData: true };
  new MutationObserver(replace).observe(document.body, everything);
  replace();
}

/** Runs in the page. Components measure themselves after a resize or a scroll, and draw again in the frame after that. */
async function threeFrames(): Promise<void> {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}

async function use(page: Page, device: keyof typeof devices): Promise<void> {
  await page.bringToFront();
  await page.setViewportSize(devices[device]);
}

export class Screenshotter {
  /** How many it has taken. */
  pictures = 0;
  readonly #livePages = new Set<Page>();
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Four pictures. If `name` begins with `live-`, what changes from run to run is masked. */
  async screen(page: Page, name: string): Promise<void> {
    await this.on('phone', page, name);
    await this.on('laptop', page, name);
  }

  /** Two pictures, for a screen that is made for one device. */
  async on(device: keyof typeof devices, page: Page, name: string): Promise<void> {
    await use(page, device);
    await this.#capture(page, `${name}.${device}`, 'dark');
    await this.#capture(page, `${name}.${device}`, 'light');
  }

  /** Opens a sheet, photographs it once it shows `text`, and closes it. */
  async sheet(opener: Locator, name: string, text: RegExp = /./): Promise<void> {
    const page = opener.page();
    await press(opener);
    await page.getByRole('dialog').filter({ hasText: text }).waitFor();
    await this.screen(page, name);
    await press(page.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }));
  }

  /** Photographs each of the inspector's `tabs`, and closes it. */
  async inspector(page: Page, name: string, tabs: readonly InspectorTab[]): Promise<void> {
    for (const tab of tabs) {
      await openDetails(page, tab);
      await this.screen(page, `${name}-details-${tab.toLowerCase()}`);
    }
    await closeDetails(page);
  }

  async #capture(page: Page, name: string, colorScheme: 'light' | 'dark'): Promise<void> {
    const isLive = name.startsWith('live-');
    if (isLive && !this.#livePages.has(page)) {
      this.#livePages.add(page);
      await page.addStyleTag({ content: liveParts });
      await page.evaluate(replaceLiveTexts);
    }
    await page.mouse.move(0, 0);
    await page.emulateMedia({ colorScheme });
    // A sheet covers only the window, however long the page below it is.
    const fullPage = await page.evaluate(() => {
      scrollTo(0, 0);
      return document.querySelector('dialog[open]') === null;
    });
    await page.evaluate(threeFrames);
    await page.screenshot({ path: `${this.#folder}/${name}.${colorScheme}.png`, fullPage });
    this.pictures++;
  }
}
