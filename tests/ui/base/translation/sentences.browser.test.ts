/** A component that keeps the rules is drawn twice: under a translator, and out of its reach. Both must say the same. */
import * as fc from 'fast-check';
import { flushSync, mount, unmount } from 'svelte';
import { fromStore, writable } from 'svelte/store';
import { describe, expect, test } from 'vitest';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import {
  translatorEngines,
  readBack,
  startTranslator,
  type TranslatorEngine,
} from '../../../setup/translator.ts';
import AllowedMarkup from './AllowedMarkup.svelte';
import type { AllowedMarkupState } from './allowed-markup-state.ts';

const names = ['Rose', 'Good Will'];
for (const name of names) addVerbatimName(name);

const first: AllowedMarkupState = {
  name: 'Rose',
  seconds: 30,
  words: ['one'],
  isOn: true,
  kind: 'fast',
};
const changes = fc.record(
  {
    name: fc.constantFrom(...names),
    seconds: fc.nat(12),
    words: fc.shuffledSubarray(['one', 'two', 'quorum', 'four']),
    isOn: fc.boolean(),
    kind: fc.constantFrom('fast', 'slow', ''),
  },
  { requiredKeys: [] },
);

function drawTwice(engine: TranslatorEngine) {
  const shown = fromStore(writable(first));
  const foreign = document.createElement('div');
  const plain = document.createElement('div');
  plain.translate = false;
  document.body.append(foreign, plain);
  const samples = [foreign, plain].map((target) =>
    mount(AllowedMarkup, { target, props: { shown } }),
  );
  flushSync();
  const translator = startTranslator(engine, foreign);
  function change(news: Partial<AllowedMarkupState>): void {
    shown.current = { ...shown.current, ...news };
    flushSync();
  }
  async function close(): Promise<void> {
    translator.stop();
    for (const sample of samples) await unmount(sample);
    foreign.remove();
    plain.remove();
  }
  return { foreign, plain, translator, change, close };
}

describe.each(translatorEngines)('under the translator of %s', (engine) => {
  test('no text is stale, lost or doubled, and only names stay English', async () => {
    const steps = fc.array(fc.tuple(changes, fc.boolean()), {
      minLength: 1,
      maxLength: 16,
      size: 'max',
    });
    const property = fc.property(steps, async (all) => {
      const { foreign, plain, translator, change, close } = drawTwice(engine);
      try {
        for (const [news, isAnswered] of all) {
          change(news);
          if (isAnswered) translator.translate();
          expect(readBack(foreign)).toBe(plain.textContent);
        }
        translator.translate();
        const left = (root: Element, pattern: RegExp) => root.textContent.match(pattern)?.sort();
        expect(left(foreign, /Rose|Good Will|[a-rt-z]/gi)).toEqual(left(plain, /Rose|Good Will/g));
      } finally {
        await close();
      }
    });
    await fc.assert(property, { numRuns: 12 });
  });

  test('a sentence that counts seconds is not translated again for each', async () => {
    const { foreign, translator, change, close } = drawTwice(engine);
    change({ seconds: 29 });
    translator.translate();
    const before = translator.given.length;
    for (const seconds of [28, 9, 1]) {
      change({ seconds });
      translator.translate();
    }
    expect(readBack(foreign)).toContain('In 1 s, Rose does it.');
    expect(readBack(foreign)).toContain('for 1 s.');
    expect(translator.given.slice(before)).toEqual([]);
    await close();
  });
});
