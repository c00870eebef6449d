/**
 * Defines which folder may import which, and how an import is written. Paths start at the repository's root, and have
 * forward slashes. This file is JavaScript, because the test runner imports it before it checks Node's version.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

/**
 * A file may import from its own folder in this table, and from the lines above it. Folders on one line do not import
 * each other. `*` stands for each subfolder. Files outside the table, such as tests, may import everything.
 */
const layers = [
  ['protocols/shared/'],
  ['protocols/*/'],
  ['protocols/'],
  ['signaling/rules/'],
  ['signaling/platform.ts', 'signaling/invocation.ts', 'signaling/file-text.ts'],
  ['signaling/hub.ts'],
  ['signaling/hosting/'],
  ['signaling/limits/', 'signaling/cluster/'],
  ['signaling/'],
  ['src/lib/runtime/controls/'],
  ['src/lib/runtime/host/'],
  ['src/lib/runtime/version/'],
  ['src/lib/runtime/budget/'],
  ['src/lib/runtime/sandbox/'],
  ['src/lib/runtime/lie/'],
  ['src/lib/runtime/desk/'],
  ['src/lib/runtime/simulator/'],
  ['src/lib/runtime/platform/'],
  ['src/lib/runtime/hall/'],
  ['src/lib/runtime/mesh/'],
  ['src/lib/runtime/tab/'],
  ['src/lib/runtime/membership/'],
  ['src/lib/runtime/reports/'],
  ['src/lib/runtime/forks/'],
  ['src/lib/runtime/cluster/'],
  ['src/lib/runtime/room/'],
  ['src/lib/runtime/chronicle/'],
  ['src/lib/runtime/saved-run/'],
  ['src/lib/runtime/groups/'],
  ['src/lib/runtime/connection/'],
  ['src/lib/runtime/replay/'],
  ['src/lib/ui/base/'],
  ['src/lib/ui/cluster/'],
  ['src/lib/ui/panels/'],
  ['src/lib/ui/screens/'],
  ['src/lib/features/printer/', 'src/lib/features/banks/', 'src/lib/features/own-code/'],
  ['src/lib/features/workshop/'],
  ['src/lib/features/reference/'],
  ['src/lib/app/'],
  ['src/'],
];

/** Imports that the layers would allow, but that are forbidden all the same. */
const exceptions = [
  {
    from: /^signaling\//,
    to: /^protocols\/(?!shared\/)/,
    why: 'the server takes no part in consensus',
  },
  {
    from: /^src\/(?!lib\/runtime\/)/,
    to: /\/runtime\/room\/(session|session-options|connected-member)\.ts$/,
    why: 'the session is private to the runtime',
  },
  {
    from: /^src\/lib\/features\//,
    to: /\/runtime\/room\/(joined-room|entry\/room-entry|seats\/seats?)\.ts$/,
    why: 'a feature gets a RoomHandle',
  },
];

/**
 * The first folder of the table that holds `path`, with `*` filled in, and its line; `null` if none does.
 * @param {string} path
 */
export function layerOf(path) {
  for (const [line, folders] of layers.entries()) {
    for (const pattern of folders) {
      const folder = new RegExp(`^${pattern.replace('*', '[^/]+')}`).exec(path)?.[0];
      if (folder) return { folder, line };
    }
  }
  return null;
}

/**
 * The protocol that a file belongs to, as its core or as its picture. Students' files need the runtime's help.
 * @param {string} path
 */
function protocolOf(path) {
  return /^(?:src\/lib\/ui\/cluster\/)?protocols\/(?!shared\/|own\/)([^/]+)\//.exec(path)?.[1];
}

/**
 * Why `from` must not import `to`; `null` if it may.
 * @param {string} from
 * @param {string} to
 */
export function importProblem(from, to) {
  const importer = layerOf(from);
  if (!importer) return null;
  const imported = layerOf(to);
  if (!imported || (imported.folder !== importer.folder && imported.line >= importer.line)) {
    return `${importer.folder} imports ${to}`;
  }
  const exception = exceptions.find((rule) => rule.from.test(from) && rule.to.test(to));
  if (exception) return `imports ${to}, but ${exception.why}`;
  // So a new protocol costs one folder and one line in a registry.
  const mayKnowProtocols = from.endsWith('protocols/registry.ts') || from.includes('/features/');
  if (protocolOf(to) && protocolOf(to) !== protocolOf(from) && !mayKnowProtocols) {
    return `only a registry or a feature may import ${to}`;
  }
  return null;
}

/** Files that may import only certain packages. */
const allowedPackages = [
  // Cores and the rules of signaling run in browsers and in Node.
  { files: /^(protocols|signaling\/rules)\//, packages: /^(valibot|@noble\/)/ },
  // The hub knows no HTTP, metrics or bus.
  { files: /^signaling\/(hub|platform)\.ts$/, packages: /^(ws|node:crypto)$/ },
];

const aliases = {
  '#protocols/': 'protocols/',
  '#signaling/': 'signaling/',
  '#runtime/': 'src/lib/runtime/',
  '#ui/': 'src/lib/ui/',
  '#features/': 'src/lib/features/',
  '#app/': 'src/lib/app/',
  '#cli/': 'src/cli/',
};

/**
 * The path of an import specifier; `null` for a package.
 * @param {string} from
 * @param {string} specifier
 */
export function resolveImport(from, specifier) {
  if (specifier === '#more-protocols') return 'protocols/more.ts';
  for (const [alias, folder] of Object.entries(aliases)) {
    if (specifier.startsWith(alias)) return folder + specifier.slice(alias.length);
  }
  return specifier.startsWith('.') ? posix.join(posix.dirname(from), specifier) : null;
}

/** The folders whose subfolders are modules. The first that matches counts. */
const groups = [
  /^protocols\/(shared\/)?/,
  /^src\/lib\/ui\/cluster\/protocols\//,
  /^src\/lib\/(runtime|app|ui\/[^/]+|features\/[^/]+(\/ui)?)\//,
  /^src\/(lib\/)?/,
];

/**
 * The module that a file belongs to, such as `protocols/raft/` or `src/lib/ui/cluster/stage/`.
 * @param {string} path
 */
function moduleOf(path) {
  const group = groups.map((pattern) => pattern.exec(path)?.[0]).find(Boolean) ?? '';
  return path.slice(0, Math.max(group.length, path.indexOf('/', group.length) + 1));
}

/**
 * The one way to import `to` in `from`: relative inside a module, and by an alias across modules.
 * @param {string} from
 * @param {string} to
 */
function spellingOf(from, to) {
  const found = Object.entries(aliases).find(([, folder]) => to.startsWith(folder));
  if (found && !to.startsWith(moduleOf(from))) return found[0] + to.slice(found[1].length);
  const relative = posix.relative(posix.dirname(from), to);
  return relative.startsWith('../') ? relative : `./${relative}`;
}

const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
/** A production install lacks these packages. */
const devPackages = Object.keys(manifest.devDependencies);

/**
 * @param {string} from
 * @param {string} name
 */
function packageProblem(from, name) {
  const isDevPackage = devPackages.some((dev) => `${name}/`.startsWith(`${dev}/`));
  if (isDevPackage && layerOf(from)) return `imports ${name}, a development dependency`;
  const allowed = allowedPackages.find(({ files }) => files.test(from))?.packages;
  return allowed && !allowed.test(name) ? `imports ${name}` : null;
}

/**
 * Why `from` must not import `specifier`, or must spell it in another way; `null` if the import is right.
 * @param {string} from
 * @param {string} specifier
 */
export function specifierProblem(from, specifier) {
  const to = resolveImport(from, specifier);
  if (to === null) return packageProblem(from, specifier);
  const spelling = spellingOf(from, to);
  const isSpeltRight = specifier === spelling || specifier === '#more-protocols';
  return importProblem(from, to) ?? (isSpeltRight ? null : `write '${spelling}'`);
}
