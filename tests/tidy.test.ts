/** The rules for layers and files, checked against every file. Each check first proves that it finds a violation. */
import { describe, expect, test } from 'vitest';
import { listFilesUnder, listFolder } from '#cli/setup/files.mjs';
import {
  anyErrorFindings,
  conditionalAssertionFindings,
  emptyLoopFindings,
  emptyEveryFindings,
  idleRunFindings,
  missingValueFindings,
  unawaitedFindings,
} from './setup/vacuous-assertions.ts';
import { importCycles, markupImportFindings } from './setup/import-checks.ts';
import { layerOf } from './setup/import-rules.mjs';
import {
  fileNameFindings,
  filePathFindings,
  loopbackFindings,
  unseededRandomFindings,
} from './setup/portability.ts';
import { readSources, parseSource, type ParsedSource } from './setup/parsed-sources.ts';
import {
  disabledTestFindings,
  featureWordFindings,
  webRtcFindings,
  workerFindings,
} from './setup/tidy.ts';

const sources = readSources();

type Check = (source: ParsedSource) => string[];
type Sample = readonly [path: string, text: string];

const named = (samples: Sample[]): [name: string, path: string, text: string][] =>
  samples.map(([path, text]) => [`${path}: ${JSON.stringify(text).slice(0, 80)}`, path, text]);

/** `bad` must each be found, `good` must not, and then the project's own files must be clean. */
function hold(title: string, check: Check, samples: { bad: Sample[]; good: Sample[] }): void {
  describe(title, () => {
    test.each(named(samples.bad))('bites: %s', (_name, path, text) => {
      expect(check(parseSource(path, text))).not.toEqual([]);
    });
    test.each(named(samples.good))('lets pass: %s', (_name, path, text) => {
      expect(check(parseSource(path, text))).toEqual([]);
    });
    test('every file', () => {
      expect(sources.flatMap(check)).toEqual([]);
    });
  });
}

const svelte = (script: string) => `<script lang="ts">${script}</script>`;

test('there are files to look at, and each has its place', () => {
  expect(sources.length).toBeGreaterThan(50);
  expect(sources.map(({ path }) => path)).toContain('tests/tidy.test.ts');
  expect(layerOf('protocols/raft/rules.ts')).toMatchObject({ folder: 'protocols/raft/' });
  expect(layerOf('tests/tidy.test.ts')).toBeNull();
  // A new folder in src/lib needs a line in the table.
  const unplaced = sources.filter(
    ({ path }) => path.startsWith('src/lib/') && layerOf(path)?.folder === 'src/',
  );
  expect(unplaced.map(({ path }) => path)).toEqual([]);
});

hold('imports in markup follow the table of layers', markupImportFindings, {
  bad: [
    ['src/lib/ui/screens/room/X.svelte', `${svelte('')}{#await import('#app/A.svelte')}{/await}`],
  ],
  good: [['src/routes/+page.svelte', `{#await import('#app/A.svelte')}{/await}`]],
});

describe('no files import each other in a cycle', () => {
  const page = 'src/lib/app/shell/Page.svelte';
  const state = 'src/lib/app/room/state.svelte.ts';
  const last = 'src/lib/app/room/last.ts';
  /** The page imports itself and the state, and the state imports a file with this text. */
  const cyclesWith = (text: string) =>
    importCycles([
      parseSource(
        page,
        svelte(`import Page from './Page.svelte'; import '#app/room/state.svelte.ts';`),
      ),
      parseSource(state, `import { a } from './last.ts';`),
      parseSource(last, text),
    ]);

  test.each(['import Page from', 'import { type A } from', 'export * from', 'import'])(
    'bites: %s',
    (start) => {
      expect(cyclesWith(`${start} '#app/shell/Page.svelte';`)).toEqual([
        `${page} → ${state} → ${last} → ${page}`,
      ]);
    },
  );
  test.each(['import type { A } from', 'export type { A } from'])('lets pass: %s', (start) => {
    expect(cyclesWith(`${start} '#app/shell/Page.svelte';`)).toEqual([]);
  });
  test('every file', () => {
    expect(importCycles(sources.filter(({ path }) => !path.startsWith('tests/')))).toEqual([]);
  });
});

hold('ui and runtime name neither the banks nor the printer', featureWordFindings, {
  bad: [
    ['src/lib/ui/cluster/scene/panels/Banks.svelte', '<div></div>'],
    ['src/lib/ui/base/kit/x.ts', `const icons = { printer: 'M7 9V4' };`],
    ['src/lib/runtime/hall/x.ts', `v.literal('paper')`],
    ['src/lib/runtime/hall/x.ts', 'const paperLinesMax = 24;'],
    ['src/lib/runtime/room/x.ts', '// A teller sends this.'],
  ],
  good: [
    ['src/lib/features/banks/x.ts', `v.literal('banks')`],
    ['src/lib/ui/cluster/x.ts', '// The file has printed a section of the paper.'],
  ],
});

hold('only the mesh touches WebRTC', webRtcFindings, {
  bad: [
    ['src/lib/runtime/room/x.ts', 'new RTCPeerConnection()'],
    ['src/routes/+page.svelte', svelte('let channel: RTCDataChannel;')],
    ['src/lib/runtime/tab/x.ts', `import Peer from 'simple-peer/simplepeer.min.js';`],
    ['src/lib/runtime/room/x.ts', `await import('peerjs');`],
  ],
  good: [
    ['src/lib/runtime/mesh/x.ts', 'new RTCPeerConnection()'],
    ['signaling/x.ts', '// For RTCPeerConnection'],
  ],
});

hold('a worker that does not load is reported', workerFindings, {
  bad: [['src/lib/runtime/tab/x.ts', 'const worker = new Worker(url);']],
  good: [['src/lib/runtime/tab/x.ts', 'const worker = watchLoading(new Worker(url));']],
});

const inTest = (text: string): Sample => ['tests/x.test.ts', text];

hold('no test is put aside', disabledTestFindings, {
  bad: [
    `test.only('x', f)`,
    `it.skip('x', f)`,
    `describe.todo('x')`,
    `test.describe.only('x', f)`,
    `test.fixme('x', f)`,
    'it.skip(`x`, f)',
    'const later = test.skip;',
  ].map(inTest),
  good: [`test('only', f)`, `test.skip(!isRoot, 'needs root')`, `list.skip('x')`].map(inTest),
});

hold('no assertion passes because a value is missing', missingValueFindings, {
  bad: [
    'expect(a?.b).not.toBeNull()',
    'expect(a?.[0].b).not.toContain(1)',
    'expect(await a?.b()).not.toBe(1)',
    'expect(a?.b).toBeUndefined()',
    'expect(a?.b).toBeFalsy()',
    'expect(a?.b).toEqual(c?.b)',
    'expect(a).not.toEqual(c?.b)',
    'expect(a?.b ?? []).toEqual([])',
  ].map(inTest),
  good: ['expect(a?.b).toBeNull()', 'expect(present(a).b).not.toBeNull()'].map(inTest),
});

hold('no assertion is about every item of an empty list', emptyEveryFindings, {
  bad: ['expect(list.every(f)).toBe(true)'].map(inTest),
  good: ['expect(nonEmpty(list).every(f)).toBe(true)', 'expect(rate.every).toBe(1)'].map(inTest),
});

hold('an expected error is named', anyErrorFindings, {
  bad: ['expect(f).toThrow()', 'await expect(f()).rejects.toThrowError()'].map(inTest),
  good: [`expect(f).toThrow('why')`, 'expect(f).not.toThrow()'].map(inTest),
});

hold('an assertion that waits is awaited', unawaitedFindings, {
  bad: [
    'expect(f()).resolves.toBe(1)',
    'expect.poll(f).toBe(1)',
    'expect(button).not.toBeVisible()',
    `expect(button).toHaveText('a')`,
  ].map(inTest),
  good: ['await expect.poll(f).toBe(1)', 'expect(list).toHaveLength(1)'].map(inTest),
});

const inBody = (text: string): Sample => inTest(`test('x', () => { ${text} })`);

hold('a loop of assertions runs', emptyLoopFindings, {
  bad: [
    'for (const a of f()) expect(a).toBe(1)',
    'const list = []; f(list); for (const a of list) expect(a).toBe(1)',
    'for (const a of [1].filter(f)) expect(a).toBe(1)',
  ].map(inBody),
  good: [
    'for (const a of nonEmpty(f())) expect(a).toBe(1)',
    'const list = [1, 2].map(f); for (const [i, a] of list.entries()) expect(a).toBe(i)',
    'for (const a of f()) g(a)',
  ].map(inBody),
});

hold('no assertion depends on a condition that may never hold', conditionalAssertionFindings, {
  bad: ['if (a) expect(b).toBe(1)'].map(inBody),
  good: [
    'if (a) expect(b).toBe(1); else expect(b).toBe(2)',
    'if (a) return expect(b).toBe(1); expect(b).toBe(2)',
  ].map(inBody),
});

hold('a simulated run shows that something happened', idleRunFindings, {
  bad: ['expect(runSeed(a, b).violation).toBeNull()'].map(inBody),
  good: [
    'expect(violation).toBeNull(); expect(commits).toBe(3)',
    'expect(runScriptExpectingLies(a, b).violation).toBeNull()',
  ].map(inBody),
});

hold('a test needs no second loopback address', loopbackFindings, {
  bad: [`bind(0, '127.0.0.2')`, 'f(`127.0.1.${n}`)', `open('ws://127.0.0.12:80')`].map(inTest),
  good: [inTest(`bind(0, '127.0.0.1')`), ['tests/stress/x.ts', `bind(0, '127.0.0.2')`]],
});

hold('the URL of a file is not used as its path', filePathFindings, {
  bad: [inTest(`new URL('..', import.meta.url).pathname`)],
  good: [inTest('new URL(request.url).pathname')],
});

hold('every source of randomness has a seed in tests', unseededRandomFindings, {
  bad: [inTest('crypto.randomUUID()'), ['signaling/x.ts', `generateKeyPairSync('ed25519')`]],
  good: [inTest('crypto.getRandomValues(bytes)')],
});

describe('every system can hold the files', () => {
  test.each([
    ['a/Foo.svelte', 'a/foo.svelte.ts'],
    ['a/Foo.ts', 'a/foo.ts'],
    ['Ui/a.ts', 'ui/b.ts'],
    ['a/aux.ts', 'a/b.ts'],
    ['a/b:c.ts', 'a/b.ts'],
  ])('bites: %s beside %s', (...files) => {
    expect(fileNameFindings(files)).toHaveLength(1);
  });
  test('every file', () => {
    const inFolders = ['protocols', 'signaling', 'src', 'static', 'tests'].flatMap(listFilesUnder);
    expect(fileNameFindings([...listFolder('.'), ...inFolders])).toEqual([]);
  });
});
