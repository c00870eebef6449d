/** The oldest browsers have all that the page needs, and the check at its start refuses exactly the older ones. */
import { readFileSync } from 'node:fs';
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
import { readSources, parseSource } from './setup/parsed-sources.ts';

/** The code asks before it uses these classes and members, and works without them. */
const optionalBuiltIns = [
  'BroadcastChannel',
  'Clipboard',
  'HTMLElement.prototype.showPopover',
  'HTMLVideoElement.prototype.playsInline',
  'IDBFactory.prototype.databases',
  'Intl.Segmenter',
  'LockManager',
  'Navigator.prototype.vibrate',
  'RTCDtlsTransport.prototype.iceTransport',
  'StorageManager.prototype.estimate',
  'StorageManager.prototype.persist',
  'StorageManager.prototype.persisted',
  'WakeLock',
  'WakeLockSentinel',
];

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

/** Whether `list` has the feature, or its whole class. */
const isIn = (list: readonly string[], { name }: BrowserFeature): boolean =>
  list.some((entry) => entry === name || name.startsWith(`${entry.replace('Intl.', '')}.`));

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

  if (isFullSize) {
    test('each newer one is optional, or the check requires it', () => {
      const inBrowser = readSources().filter(
        ({ path }) =>
          /^(src\/(?!cli\/)|protocols\/|signaling\/rules\/)/.test(path) &&
          !/(vite-plugin\.ts|-node\.ts|\.mjs)$/.test(path),
      );
      const unchecked = builtInUsesIn(inBrowser)
        .filter((use) => !isIn(optionalBuiltIns, use))
        .filter(
          (use) =>
            isTooNew(use) ||
            (use.isFunction &&
              isFeatureAddedSince(use, 2020) &&
              !isIn(requiredBrowserFunctions, use)),
        );
      expect([...new Set(unchecked.map(({ name, path }) => `${name} in ${path}`))]).toEqual([]);
    });
  }
});
