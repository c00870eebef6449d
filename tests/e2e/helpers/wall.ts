/** Checks that the last row can read a wall, whatever it shows. */
import type { Page } from '@playwright/test';
import { expect } from './expect.ts';

export const projectorViewport = { width: 1920, height: 1080 } as const;
const textPxMin = 24;

/** Labels that only an expert understands, and names of those who are slow. */
const forbidden = [
  /\b(PP|PV|PC|VC|NV|QC|TC)\b|\b[PC] \d/,
  /\b\d+\/\d+\b/,
  /\b[vhb]\d+\b/,
  /\bslow \d|\bstale\b/,
  /\([A-Z]{1,4}\d/,
  /\bMissing:/,
];

/** Runs in the page. Returns what is drawn too small, cut off or on top of other text, and all drawn text. */
function measure(pxMin: number): { faults: string[]; text: string } {
  const faults: string[] = [];
  const drawn: { text: string; box: DOMRect }[] = [];
  const root = document.documentElement;
  if (root.scrollHeight > innerHeight || root.scrollWidth > innerWidth) faults.push('it scrolls');

  function pxOf(element: Element): number {
    const px = parseFloat(getComputedStyle(element).fontSize);
    if (element instanceof SVGGraphicsElement) {
      const { a = 1, b = 0 } = element.getScreenCTM() ?? {};
      return px * Math.hypot(a, b);
    }
    // A zoom or a transform changes the drawn width, but not the width of the layout.
    let box = element as HTMLElement;
    while (box.offsetWidth < 100 && box.parentElement) box = box.parentElement;
    const scale = box.getBoundingClientRect().width / box.offsetWidth;
    return Math.abs(scale - 1) < 0.011 ? px : px * scale;
  }

  /** The middle of a line, as far as it is drawn; `null` behind an ellipsis. */
  function inSight(line: DOMRect, element: Element, text: string): DOMRect | null {
    const top = line.top + line.height / 4;
    const bottom = line.bottom - line.height / 4;
    let { left, right } = line;
    for (let box: Element | null = element; box; box = box.parentElement) {
      const { overflow, textOverflow, webkitLineClamp } = getComputedStyle(box);
      if (overflow === 'visible' && box !== root) continue;
      const edge = box.getBoundingClientRect();
      const isBelow = top < edge.top - 1 || bottom > edge.bottom + 1;
      const isBeside = left < edge.left - 1 || right > edge.right + 1;
      const hasEllipsis = textOverflow === 'ellipsis' || webkitLineClamp !== 'none';
      if (hasEllipsis && isBelow) return null;
      if (isBelow || (isBeside && textOverflow !== 'ellipsis')) faults.push(`cut off: ${text}`);
      left = Math.max(left, edge.left);
      right = Math.min(right, edge.right);
    }
    return new DOMRect(left, top, right - left, bottom - top);
  }

  const texts: string[] = [];
  const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (nodes.nextNode()) {
    const { parentElement: element, textContent } = nodes.currentNode;
    const text = textContent?.trim() ?? '';
    if (text === '' || !element?.checkVisibility({ visibilityProperty: true })) continue;
    if (element.closest('.unseen, dialog, title, #svelte-announcer')) continue;
    const px = pxOf(element);
    if (px === 0) continue;
    // A name or a number in a slot of `Text` counts with the words around it.
    texts.push(element.closest('[data-slot]')?.parentElement?.textContent ?? text);
    if (px < pxMin) faults.push(`${px.toFixed(1)} px: ${text}`);
    const range = new Range();
    range.selectNode(nodes.currentNode);
    for (const line of range.getClientRects()) {
      const box = inSight(line, element, text);
      if (box) drawn.push({ text, box });
    }
  }
  for (const [i, { text, box: a }] of drawn.entries()) {
    for (const { text: other, box: b } of drawn.slice(i + 1)) {
      const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      if (across > 2 && down > 0 && text !== other) faults.push(`overlap: ${text} | ${other}`);
    }
  }
  return { faults, text: texts.join(' ') };
}

/** The texts on `page` that are too small, are cut off or cover other text. */
export const illegibleTextsOn = async (page: Page): Promise<string[]> =>
  (await page.evaluate(measure, textPxMin)).faults;

/** What the last row could not read or understand on `page` now. */
async function wallFaults(page: Page, unsaid: readonly RegExp[]): Promise<string[]> {
  const { faults, text } = await page.evaluate(measure, textPxMin);
  const labels = [...forbidden, ...unsaid].flatMap((label) => label.exec(text)?.[0] ?? []);
  return [...faults, ...labels.map((label) => `label: ${label}`)];
}

/**
 * Gives `page` the size of a projector, and keeps it. No text may be smaller than 24 px, be cut off, cover other text
 * or be an expert's label.
 *
 * @param unsaid what must not stand there either, such as a word that the lesson has not said yet
 */
export async function expectReadableWall(page: Page, ...unsaid: readonly RegExp[]): Promise<void> {
  await page.bringToFront();
  await page.setViewportSize(projectorViewport);
  await expect(page.locator('.slide.wall')).toBeVisible();
  await expect.poll(() => wallFaults(page, unsaid)).toEqual([]);
}

/** Opens the short address that `wall` shows, in small letters and on this machine. */
export async function typeAddressOf(wall: Page, phone: Page): Promise<void> {
  const address = await wall.getByText(/^\S+:\d+\/[0-9A-Z]{6}$/).innerText();
  await phone.goto(address.replace(/^.*:/, 'http://localhost:').toLowerCase());
}
