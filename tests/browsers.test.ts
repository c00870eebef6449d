/** The oldest browsers have all that the page needs, and the check at its start refuses exactly the older ones. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { parse } from 'acorn';
import { describe, expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import {
  browserCheck,
  browserNames,
  oldestBrowsers,
  requiredBrowserFunctions,
  requiredCssFeatures,
} from '#runtime/version/browsers.mjs';
import { isFullSize } from './setup/suite-size.ts';
import {
  supportedBrowsers,
  builtInFeatures,
  builtInUsesIn,
  firstSupportedVersion,
  isFeatureAddedSince,
  cssFeaturesIn,
  type BrowserFeature,
} from './setup/browser-compatibility.ts';
import { optionalBuiltIns } from './setup/optional-built-ins.ts';
import { readSources, parseSource, type ParsedSource } from './setup/parsed-sources.ts';

/** The build rewrites these, or adds a prefix. */
const rewrittenStyles = [
  'light-dark()',
  'text-decoration: dotted',
  'text-size-adjust',
  'user-select',
];
/** A browser without these draws a page that is only less neat. */
const optionalStyles = [
  'align-content: safe',
  'line-clamp',
  'line-clamp: none',
  'scrollbar-width',
  'scrollbar-width: thin',
  'text-wrap',
  'text-wrap: balance',
  'text-wrap: pretty',
];

const isTooNew = (feature: BrowserFeature): boolean =>
  supportedBrowsers.some(
    (browser) => firstSupportedVersion(feature, browser) > oldestBrowsers[browser],
  );

/** Whether `entry` names the feature, or its whole class. */
const covers = (entry: string, { name }: BrowserFeature): boolean =>
  entry === name || name.startsWith(`${entry.replace('Intl.', '')}.`);

/** For each new built-in that the check does not require, the names of the files that use it. */
function unrequiredBuiltInsIn(sources: readonly ParsedSource[]): Record<string, string[]> {
  const isRequired = (use: BrowserFeature): boolean =>
    requiredBrowserFunctions.some((entry) => covers(entry, use));
  const uses = builtInUsesIn(sources).filter(
    (use) =>
      isTooNew(use) || (use.isFunction && isFeatureAddedSince(use, 2020) && !isRequired(use)),
  );
  const entries = Object.keys(optionalBuiltIns);
  const groups = Map.groupBy(uses, (use) => entries.find((one) => covers(one, use)) ?? use.name);
  return Object.fromEntries(
    [...groups].map(([name, own]) => [
      name,
      [...new Set(own.map(({ path }) => basename(path)))].sort(),
    ]),
  );
}

const namesOf = (features: readonly BrowserFeature[]): string[] =>
  [...new Set(features.map(({ name }) => name))].sort();

test('the guide names the oldest browsers', () => {
  expect(readFileSync('src/docs/browsers.md', 'utf8')).toContain(browserNames);
});

test('a browser that knows only ES5 can parse the check', () => {
  expect(() => parse(browserCheck, { ecmaVersion: 5 })).not.toThrow();
});

test.each(supportedBrowsers)('the oldest %s is the first that passes the check', (browser) => {
  const functions = requiredBrowserFunctions.flatMap(builtInFeatures);
  expect(functions.map(({ name }) => name)).toEqual(requiredBrowserFunctions);
  const required = [...functions, ...requiredCssFeatures.flatMap(cssFeaturesIn)];
  const versions = required.map((feature) => firstSupportedVersion(feature, browser));
  expect(Math.max(...versions)).toBe(oldestBrowsers[browser]);
});

describe('styles', () => {
  test('new ones are found', () => {
    const css = '@scope (a) { b:popover-open { field-sizing: content; top: round(1rcap, 1px); } }';
    expect(namesOf(cssFeaturesIn(css).filter(isTooNew))).toEqual([
      ':popover-open',
      '@scope',
      'field-sizing',
      'field-sizing: content',
      'rcap',
      'round()',
    ]);
  });

  test('the oldest browsers have all that we need', () => {
    const sheets = listFilesUnder('src').flatMap((path) => {
      if (path.endsWith('.css')) return [readFileSync(path, 'utf8')];
      if (!path.endsWith('.svelte')) return [];
      return readFileSync(path, 'utf8').match(/<style>.*<\/style>/s) ?? [];
    });
    const tooNew = namesOf(sheets.flatMap(cssFeaturesIn).filter(isTooNew));
    expect(tooNew).toEqual([...rewrittenStyles, ...optionalStyles].sort());
  });
});

describe('built-ins', () => {
  test('new ones are found, and our own names are not', () => {
    const code = `
        Object.groupBy([], String); AbortSignal.any([]); new Set().union(new Set());
        new Map().keys().toArray(); document.body.checkVisibility(); window.requestIdleCallback(f);
        ({ difference() {} }).difference(); [].map(String);`;
    const uses = builtInUsesIn([parseSource('src/X.svelte', `<script>${code}</script>`)]);
    expect(namesOf(uses.filter(isTooNew))).toEqual([
      'AbortSignal.any',
      'Element.prototype.checkVisibility',
      'Iterator.prototype.toArray',
      'Object.groupBy',
      'Set.prototype.union',
      'requestIdleCallback',
    ]);
  });

  test('each file that uses one is found, also if the use is in its markup', () => {
    const sources = [
      parseSource('src/a.ts', 'document.body.showPopover?.(); new Intl.Segmenter();'),
      parseSource('src/B.svelte', '<p onclick={() => document.body.showPopover()}></p>'),
    ];
    expect(unrequiredBuiltInsIn(sources)).toEqual({
      'HTMLElement.prototype.showPopover': ['B.svelte', 'a.ts'],
      'Intl.Segmenter': ['a.ts'],
    });
  });

  if (isFullSize) {
    test('the check requires each newer one, unless every file that uses it works without it', () => {
      const inBrowser = readSources().filter(
        ({ path }) =>
          /^(src\/(?!cli\/)|protocols\/|signaling\/rules\/)/.test(path) &&
          !/(vite-plugin\.ts|-node\.ts|\.mjs)$/.test(path),
      );
      expect(unrequiredBuiltInsIn(inBrowser)).toEqual(optionalBuiltIns);
    });
  }
});
