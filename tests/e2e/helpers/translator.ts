/** Pages under an imitated translator (tests/setup/translator.ts). */
import type { Locator, Page } from '@playwright/test';
import type * as imitation from '../../setup/translator.ts';
import { translatorScript } from '../../setup/translator.ts';
import { expect } from './expect.ts';

declare global {
  var readBack: typeof imitation.readBack;
  var startTranslator: typeof imitation.startTranslator;
  var translator: imitation.Translator;
}

/** Lets the other functions read `page`, which stays English. */
export const injectTranslator = (page: Page): Promise<void> => page.evaluate(translatorScript);

/** Translates `page` now, and after each change. */
export async function translatePage(page: Page, engine: imitation.TranslatorEngine): Promise<void> {
  await injectTranslator(page);
  await page.evaluate((one) => {
    globalThis.translator = startTranslator(one, document.body);
  }, engine);
}

/** What `part` says, in English. */
export const englishTextOf = (part: Locator): Promise<string> =>
  part.evaluateAll((all) => all.map(readBack).join('\n').replace(/\s+/g, ' ').trim());

export const expectEnglishText = (part: Locator, meaning: string | RegExp): Promise<void> =>
  expect.poll(() => englishTextOf(part)).toMatch(meaning);

/** Presses the first button or link whose text means `label`. */
export async function pressByEnglishText(page: Page, label: string | RegExp): Promise<void> {
  await page.bringToFront();
  const isPressed = (wanted: string | RegExp): boolean => {
    const all = [...document.querySelectorAll<HTMLElement>('a, button:enabled')];
    const found = all.find((one) => {
      const text = readBack(one).trim();
      return typeof wanted === 'string' ? text === wanted : wanted.test(text);
    });
    found?.click();
    return found !== undefined;
  };
  await expect.poll(() => page.evaluate(isPressed, label)).toBe(true);
}

/** Words that occur in all English prose, and in no name or command. */
const prose = /\b(the|is|are|has|of|to|and|not|with|leader|follower|term|crashed)\b/i;

/** The prose that has stayed English, and the words of `verbatim` that have not. */
function mistakesOn(page: Page, verbatim: RegExp): Promise<string[]> {
  return page.evaluate(
    (patterns) => {
      translator.translate();
      const mistakes: string[] = [];
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const { data, parentElement } = walker.currentNode as Text;
        // Tooltips of pictures, titles and authors of sources, and the title for screen readers stay English.
        const english = 'script, title, .paper, a[href^=http], #svelte-announcer';
        if (parentElement?.closest(english)) continue;
        const meaning = readBack(walker.currentNode);
        if (patterns.prose.test(data)) mistakes.push(`not translated: ${data}`);
        if (meaning !== data && patterns.verbatim.test(meaning))
          mistakes.push(`translated: ${meaning}`);
      }
      return mistakes;
    },
    { prose, verbatim },
  );
}

/** All prose is translated, nothing of `verbatim` is, and the longer words do not make the page wider. */
export async function expectTranslated(page: Page, verbatim: RegExp): Promise<void> {
  await expect.poll(() => mistakesOn(page, verbatim)).toEqual([]);
  const excess = () => document.documentElement.scrollWidth - document.documentElement.clientWidth;
  expect(await page.evaluate(excess), `width of ${page.url()}`).toBe(0);
}
