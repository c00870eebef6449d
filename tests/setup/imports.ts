/** Defines which folder may import which. */
import { posix } from 'node:path';
import ts from 'typescript';
import { at, nodesOf, type Source } from './sources.ts';

/** The area of each file: the longest matching path prefix counts. */
const areas = {
  'protocols/contract/ids.ts': 'ids',
  'protocols/contract/keys.ts': 'ids',
  'protocols/contract/': 'core',
  'protocols/kit/': 'core',
  'protocols/client/': 'core',
  'protocols/checking/': 'core',
  'protocols/programs/': 'core',
  'protocols/byzantine/': 'byzantine',
  'protocols/log/': 'log',
  'protocols/slots/': 'slots',
  'protocols/instances/': 'instances',
  'protocols/registry.ts': 'registry',
  'protocols/more.ts': 'registry',
  'signaling/rules/messages.ts': 'signaling schema',
  'signaling/rules/names.ts': 'signaling schema',
  'signaling/rules/authority.ts': 'signaling schema',
  'signaling/rules/': 'signaling rules',
  'signaling/': 'signaling',
  'src/lib/budget/': 'budget',
  'src/lib/version/': 'version',
  'src/lib/controls/': 'controls',
  'src/lib/host/': 'host',
  'src/lib/sandbox/': 'sandbox',
  'src/lib/printing/': 'printing',
  'src/lib/banking/': 'banking',
  'src/lib/lie/': 'lie',
  'src/lib/simulator/': 'simulator',
  'src/lib/platform/platform.ts': 'platform interface',
  'src/lib/platform/': 'platform',
  // These choose the browser's platform. All other code of a tab or a room is given one.
  'src/lib/tab/client/client.worker.ts': 'worker',
  'src/lib/tab/replica/replica.worker.ts': 'worker',
  'src/lib/room/entry/preflight.ts': 'preflight',
  // It fetches the workers ahead.
  'src/lib/tab/programs.ts': 'worker',
  'src/lib/tab/clock': 'clock',
  'src/lib/tab/': 'tab',
  'src/lib/mesh/farewells.ts': 'transport',
  'src/lib/mesh/transport.ts': 'transport',
  'src/lib/mesh/': 'mesh',
  'src/lib/lessons/content/': 'lessons',
  'src/lib/lessons/': 'lesson engine',
  'src/lib/hall/': 'hall',
  'src/lib/room/': 'room',
  'src/lib/replay/': 'replay',
  'src/lib/judge/': 'judge',
  'src/cli/': 'cli',
  'src/': 'routes',
} as const;

const pure = ['ids', 'core'];
/** The registry has only the outline of students' files. */
const files = ['sandbox', 'protocol own'];
const links = ['controls', 'platform interface', 'clock', 'transport', 'mesh'];
const live = [
  ...pure,
  ...links,
  'version',
  'budget',
  'host',
  'sandbox',
  'printing',
  'banking',
  'lie',
  'tab',
  'registry',
  'signaling schema',
];
const belowScreens = [
  ...live,
  'platform',
  'simulator',
  'hall',
  'room',
  'worker',
  'preflight',
  'replay',
  'judge',
  'lesson engine',
  'lessons',
];

/** The folders of src/lib/ui. Each may import only those before it, so there is no cycle. A new folder needs a place. */
const uiFeatures = [
  // What all screens share.
  'translation',
  'kit',
  'scene',
  'site',
  'upgrade',
  'share',
  'editor',
  'addresses',
  'model',
  // Parts of screens.
  'status',
  'time',
  'protocols',
  'lies',
  'stage',
  'wall',
  'diagram',
  'measure',
  'bots',
  'controls',
  'epoch',
  'facilitator',
  'people',
  'layout',
  // Whole screens.
  'lobby',
  'own-file',
  'alone',
  'code',
  'own-lie',
  'saved-run',
  'printer',
  'banks',
  'learn',
  'results',
  'lessons',
  'hall',
  'agenda',
  'remote',
  'embed',
  'room',
  'exhibits',
  'protocol-pages',
  'preflight',
  'entry',
  'home',
  'app',
].map((folder) => `ui/${folder}`);

const uiBefore = (feature: string): string[] => uiFeatures.slice(0, uiFeatures.indexOf(feature));
const uiRows = Object.fromEntries(
  uiFeatures.map((feature) => [feature, [...belowScreens, ...uiBefore(feature)]]),
);

/**
 * The areas that each area may import besides itself. Each protocol's folder and each protocol's picture is its own area.
 */
const allowed: Readonly<Record<string, readonly string[]>> = {
  ids: ['core'],
  core: ['ids'],
  byzantine: pure,
  log: pure,
  slots: pure,
  instances: pure,
  'a protocol': [...pure, 'byzantine', 'log', 'slots', 'instances'],
  registry: [...pure, 'a protocol'],
  'signaling schema': ['ids'],
  'signaling rules': ['ids', 'signaling schema'],
  signaling: ['ids', 'signaling schema', 'signaling rules'],
  host: pure,
  sandbox: [...pure, 'version'],
  lie: [...pure, 'byzantine', 'slots', 'budget', 'host'],
  version: [],
  budget: ['version'],
  controls: pure,
  printing: [...pure, 'host'],
  banking: [...pure, 'host'],
  simulator: [...pure, 'budget', 'host', 'printing', 'banking', 'registry', 'byzantine'],
  'platform interface': ['host', 'clock', 'tab', 'mesh'],
  platform: ['platform interface', 'version', 'host', 'clock', 'tab', 'worker', 'mesh'],
  worker: ['platform', 'tab'],
  preflight: ['platform', 'clock', 'tab', 'mesh', 'room'],
  clock: [...pure, 'platform interface'],
  transport: pure,
  // A replica's worker gives its messages to the page in the mesh's format.
  tab: [
    ...pure,
    ...files,
    'version',
    'budget',
    'controls',
    'host',
    'platform interface',
    'clock',
    'transport',
    'registry',
    'byzantine',
    'lie',
  ],
  mesh: [...pure, 'controls', 'clock', 'transport'],
  // Without our own server, one of the tabs hosts signaling by the same rules.
  room: [...live, ...files, 'signaling rules', 'lesson engine', 'hall'],
  // A guest's page loads no protocol and no room.
  hall: [...pure, 'host', 'clock', 'signaling schema', 'signaling rules', 'lesson engine'],
  'lesson engine': [...pure, 'controls', 'printing', 'registry'],
  lessons: [...pure, 'lesson engine'],
  replay: [...live, 'room'],
  judge: [...pure, 'version', 'budget', 'host', 'simulator', 'sandbox', 'a protocol'],
  cli: [...pure, 'registry', 'budget', 'simulator', 'replay', 'judge', 'signaling'],
  ...uiRows,
  // Screens reach a protocol's picture only through ui/protocols/registry.ts, which loads it on demand.
  'a picture': [...belowScreens, ...uiBefore('ui/protocols'), 'ui/protocols'],
  'ui/protocols': [...belowScreens, ...uiBefore('ui/protocols'), 'a picture'],
  // The editor gets the declarations of a student's file.
  'ui/code': [...belowScreens, ...uiBefore('ui/code'), 'protocol own'],
  // An exhibit plays the rules of one protocol.
  'ui/exhibits': [...belowScreens, ...uiBefore('ui/exhibits'), 'a protocol', 'a picture'],
  'ui/own-file': [...belowScreens, ...uiBefore('ui/own-file'), ...files],
  routes: ['registry', ...uiFeatures],
};

/** The packages that pure code may import. */
const purePackages = /^(valibot|@noble\/)/;
const packages: Readonly<Record<string, RegExp>> = {
  signaling: /^(node:|ws$|peer$|sirv$|uqr$|vite$|valibot$|ioredis$|pino$|@noble\/)/,
  'signaling schema': purePackages,
  'signaling rules': purePackages,
};

/** Folders beside the protocols and their pictures that do not belong to one protocol. */
const sharedFolders = [
  'contract',
  'kit',
  'scene',
  'client',
  'programs',
  'checking',
  'byzantine',
  'log',
  'slots',
  'instances',
];

export function areaOf(path: string): string {
  const folder = /^(protocols|src\/lib\/ui\/protocols)\/([^/]+)\//.exec(path);
  if (folder && !sharedFolders.includes(folder[2] ?? '')) {
    return `${folder[1] === 'protocols' ? 'protocol' : 'picture of'} ${folder[2]}`;
  }
  const feature = /^src\/lib\/(ui\/[^/]+)\//.exec(path)?.[1];
  if (feature) return feature;
  const prefixes = Object.entries(areas).filter(([prefix]) => path.startsWith(prefix));
  const [longest] = prefixes.sort(([a], [b]) => b.length - a.length);
  return longest ? longest[1] : 'tests and tools';
}

/** The area's row in the table. */
const kindOf = (area: string): string =>
  area.replace(/^protocol .*/, 'a protocol').replace(/^picture of .*/, 'a picture');

function mayImport(from: string, to: string): boolean {
  if (from === to || from === 'tests and tools') return true;
  // The picture of a protocol may know that protocol's notes and state.
  if (from.replace('picture of', 'protocol') === to) return true;
  const row = allowed[kindOf(from)] ?? [];
  return row.includes(to) || row.includes(kindOf(to));
}

const aliases = {
  '#protocols/': 'protocols/',
  '#signaling/': 'signaling/',
  '#lib/': 'src/lib/',
  '#cli/': 'src/cli/',
};

/** The path of an import specifier; `null` for a package. */
export function resolveImport(from: string, specifier: string): string | null {
  if (specifier === '#more-protocols') return 'protocols/more.ts';
  if (specifier.startsWith('$lib/')) return `src/lib/${specifier.slice('$lib/'.length)}`;
  for (const [alias, folder] of Object.entries(aliases)) {
    if (specifier.startsWith(alias)) return folder + specifier.slice(alias.length);
  }
  return specifier.startsWith('.') ? posix.join(posix.dirname(from), specifier) : null;
}

/** The folder of the feature that a file belongs to, such as `protocols/raft/` or `src/lib/ui/stage/`. */
function featureOf(path: string): string {
  const parents = ['src/lib/ui/protocols/', 'src/lib/ui/', 'src/lib/', 'src/', 'protocols/', ''];
  const parent = parents.find((each) => path.startsWith(each)) ?? '';
  return path.slice(0, Math.max(parent.length, path.indexOf('/', parent.length) + 1));
}

/** The one way to import `to` in `from`: relative inside a feature, and by an alias across features. */
function spellingOf(from: string, to: string): string {
  const found = Object.entries(aliases).find(([, folder]) => to.startsWith(folder));
  if (found && !to.startsWith(featureOf(from))) return found[0] + to.slice(found[1].length);
  const relative = posix.relative(posix.dirname(from), to);
  return relative.startsWith('../') ? relative : `./${relative}`;
}

/** All imports of a file: static and dynamic ones, re-exports, and workers by URL. */
function* specifiersOf(source: Source): Generator<ts.StringLiteral> {
  for (const node of nodesOf(source.tree)) {
    if (!ts.isStringLiteral(node)) continue;
    const { parent } = node;
    const isImport = ts.isImportDeclaration(parent) || ts.isExportDeclaration(parent);
    const isType = ts.isLiteralTypeNode(parent) && ts.isImportTypeNode(parent.parent);
    const isCall =
      ts.isCallExpression(parent) && parent.expression.kind === ts.SyntaxKind.ImportKeyword;
    const isUrl =
      ts.isNewExpression(parent) &&
      parent.expression.getText(source.tree) === 'URL' &&
      parent.arguments?.[1]?.getText(source.tree) === 'import.meta.url' &&
      /\.(ts|js|svelte)$/.test(node.text);
    if (isImport || isType || isCall || isUrl) yield node;
  }
}

/** Forbidden imports. */
export function importFindings(source: Source): string[] {
  const from = areaOf(source.path);
  const findings: string[] = [];
  for (const node of specifiersOf(source)) {
    const path = resolveImport(source.path, node.text);
    if (path !== null) {
      const to = areaOf(path);
      if (!mayImport(from, to)) findings.push(at(source, node, `${from} imports ${to}`));
      continue;
    }
    const ours = source.path.startsWith('protocols/') ? purePackages : packages[from];
    if (ours && !ours.test(node.text))
      findings.push(at(source, node, `${from} imports ${node.text}`));
  }
  return findings;
}

/** Imports that are spelt in another way than {@link spellingOf} says. The address of a worker is always relative. */
export function spellingFindings(source: Source): string[] {
  const findings: string[] = [];
  for (const node of specifiersOf(source)) {
    const path = resolveImport(source.path, node.text);
    if (path === null || node.text === '#more-protocols' || ts.isNewExpression(node.parent))
      continue;
    const spelling = spellingOf(source.path, path);
    if (node.text !== spelling) findings.push(at(source, node, `write '${spelling}'`));
  }
  return findings;
}
