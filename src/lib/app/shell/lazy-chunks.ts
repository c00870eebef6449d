/**
 * Bundles the code that loads on demand as few files, because tunnels count requests. By itself, the bundler makes a chunk
 * for each set of `import()` targets that share some code. Here, targets that are used together count as one.
 *
 * A group also takes the imports of its modules, unless an earlier group has them. So shared code always comes first.
 */
import { normalizePath, type Rolldown } from 'vite';

type Group = Rolldown.CodeSplittingGroup;
type Graph = Rolldown.ChunkingContext;

/** Computes the result for each module only once. */
function memoize<T>(compute: (id: string, graph: Graph) => T): typeof compute {
  const results = new Map<string, T>();
  return (id, graph) => {
    const result = results.get(id) ?? compute(id, graph);
    results.set(id, result);
    return result;
  };
}

/** Returns a function that lists the entries and `import()` targets that load a module at once. It serves one build. */
function entryFinder(): (id: string, graph: Graph) => readonly string[] {
  const nodeOf = memoize((id, graph) => {
    const { importers = [], dynamicImporters = [], isEntry } = graph.getModuleInfo(id) ?? {};
    return { importers, isEntry: isEntry || dynamicImporters.length > 0 };
  });
  return memoize((id, graph) => {
    const above = new Set([id]);
    for (const one of above) for (const other of nodeOf(one, graph).importers) above.add(other);
    return [...above].filter((one) => nodeOf(one, graph).isEntry).map(normalizePath);
  });
}

/** The distinct folders of protocols that `pattern` captures in these paths. */
const foldersOf = (paths: readonly string[], pattern: RegExp): string[] => [
  ...new Set(paths.flatMap((path) => pattern.exec(path)?.[1] ?? [])),
];

const coreEntry = /\/protocols\/(\w+)\/(?:protocol|room-outline)\.ts$/;
const faultsEntry = /\/protocols\/(\w+)\/faults\/index\.ts$/;
const protocolEntry = /(?<!\/cluster)\/protocols\/(\w+)\/(?:protocol|guide|faults\/index)\.ts$/;

/** The targets in the page that are used together, by the name of their use. Each protocol is a use too. */
const uses = {
  pictures: /\/cluster\/protocols\/(pbft|hotstuff)\//,
  'more-pictures': /\/cluster\/protocols\/(?!pbft\/|hotstuff\/)\w+\//,
  lessons: /\/open-lessons\.ts$|\/LessonChoices\.svelte$/,
};
/** The rank of a chunk that has every use, several protocols (two labels), other users and three tags. */
const rankMax = Object.keys(uses).length + 6;

/**
 * The page's groups. Modules share a chunk if they have the same uses and the same tags.
 * @param tagsOf at most three names of other users of a module, who must not load what they do not need
 */
export function lazyPageGroups(tagsOf: (id: string) => readonly string[]): Group[] {
  const entriesOf = entryFinder();
  const patterns = [protocolEntry, ...Object.values(uses)];

  /** The imports of a module have the same labels, or more. Empty for a module that is left to the bundler. */
  function labelsOf(id: string, graph: Graph): string[] {
    const entries = entriesOf(id, graph);
    const folders = foldersOf(entries, protocolEntry);
    const used = Object.entries(uses).flatMap(([use, pattern]) =>
      entries.some((entry) => pattern.test(entry)) ? use : [],
    );
    const isShared = folders.length > 1 || (folders.length > 0 && used.length > 0);
    const labels = [...(isShared ? ['protocols', 'shared'] : folders), ...used];
    if (labels.length === 0) return [];
    const hasOthers = entries.some((entry) => !patterns.some((pattern) => pattern.test(entry)));
    return [...labels, ...(hasOthers ? ['others'] : []), ...tagsOf(id)];
  }

  return Array.from({ length: rankMax }, (_, i) => ({
    name(id, graph) {
      const labels = labelsOf(id, graph);
      return labels.length === rankMax - i ? labels.join('-') : null;
    },
  }));
}

/** The other cores are so small that they share a file. */
const largeCores = ['raft', 'pbft', 'hotstuff', 'paxos', 'tendermint', 'honeybadger'];
const coreNameOf = (folder: string): string =>
  largeCores.includes(folder) ? `core-${folder}` : 'small-cores';

/** A worker's groups: a file for each core, one for its faults, and a few for the code that they share. */
export function lazyWorkerGroups(): Group[] {
  const entriesOf = entryFinder();
  const byFolders = (pattern: RegExp, nameOf: (folders: string[]) => string | false): Group => ({
    name: (id, graph) => nameOf(foldersOf(entriesOf(id, graph), pattern)) || null,
  });
  const isShared = ({ length }: readonly string[]): boolean => length > 1;
  return [
    // Most rooms run Raft, so it loads only its own part of the shared code.
    byFolders(coreEntry, (all) => isShared(all) && all.includes('raft') && 'shared-with-raft'),
    byFolders(coreEntry, (all) => isShared(all) && 'shared-by-cores'),
    byFolders(coreEntry, ([folder]) => folder !== undefined && coreNameOf(folder)),
    byFolders(faultsEntry, (all) => isShared(all) && 'shared-faults'),
    byFolders(faultsEntry, ([folder]) => folder !== undefined && `faults-${folder}`),
    // The outlines name them, but no worker loads them.
    { name: 'guides', test: /[\\/]protocols[\\/]\w+[\\/]guide\.ts$/ },
  ];
}
