/**
 * Bundles the code for entering a room as a few large chunks. By itself, the bundler makes one for each set of
 * pages that share some code. Requests and bytes (gzip) of a scanned link, from its start:
 *
 * | until        | with this plugin | without it  |
 * |--------------|------------------|-------------|
 * | first screen | 11, 76 kB        | 53, 97 kB   |
 * | hall         | 22, 186 kB       | 96, 203 kB  |
 * | room         | 29, 686 kB       | 156, 719 kB |
 */
import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { lazyPageGroups } from './lazy-chunks.ts';

const page = (route: string): string => `src/routes/${route}/+page.svelte`;

/**
 * The root modules of each chunk. A chunk holds the room-entry code that its roots import, unless an earlier chunk has
 * it. `small` and `protocols` are separate so that their pages need not wait for the app.
 */
const chunks = {
  first: [
    'src/routes/+layout.svelte',
    'src/routes/+error.svelte',
    'src/lib/app/pages/HomePage.svelte',
    'src/lib/app/pages/JoinPage.svelte',
    'src/lib/app/pages/RoomsPage.svelte',
  ],
  small: ['generals', 'preflight'].map(page),
  protocols: [
    'learn',
    'protocols',
    'protocols/[name]',
    'scenarios',
    'network',
    'compare/[...choice]',
  ].map(page),
  app: ['src/lib/app/shell/app.svelte.ts'],
  hall: ['src/lib/app/pages/EnterRoom.svelte'],
  room: ['src/lib/app/room/member-bundle.ts'],
};
const entryRoots = [...chunks.first, ...chunks.app, ...chunks.hall, ...chunks.room];
/** `common` is the part of `protocols` that the hall needs too, so that a hall guest need not load the rest. */
const chunkNames = ['first', 'small', 'common', 'protocols', 'app', 'hall', 'room'];

/** `embed.html` must load neither the router nor room code, so the part of each chunk that it uses is split off. */
const embedRoots = ['src/lib/app/embed/main.ts'];

/** What the pages without a cluster load, also on demand. They must not wait for the code of rooms. */
const lightRoots = [...chunks.protocols, 'src/lib/features/workshop/lessons/content/index.ts'];

/** SvelteKit puts the page's path into this module, and must do so before the router's chunk runs and reads it. */
const payloadGroup = {
  name: 'payload',
  test: /[\\/]kit[\\/]src[\\/]runtime[\\/]client[\\/]payload\.js$/,
};

/** The modules at the paths `roots`, and all modules reachable from them through `next`. */
function reachedFrom(roots: readonly string[], next: (id: string) => string[]): Set<string> {
  const reached = new Set(roots.map((path) => normalizePath(resolve(path))));
  for (const id of reached) for (const other of next(id)) reached.add(other);
  return reached;
}

export function chunkSplittingPlugin(): Plugin {
  const modulesOf = new Map<string, Set<string>>();
  let embedded = new Set<string>();
  /** The modules of each user that must not load the lazy code of others. */
  let tagged: Record<string, Set<string>> = {};
  const tagsOf = (id: string): string[] =>
    Object.keys(tagged).filter((tag) => tagged[tag]?.has(id));
  // The order of the chunk groups matters: the bundler puts each module into the first group that matches it.
  const groups = chunkNames.flatMap((name) => {
    const isInChunk = (id: string): boolean => modulesOf.get(name)?.has(id) ?? false;
    return [
      { name: `${name}-embedded`, test: (id: string) => isInChunk(id) && embedded.has(id) },
      { name, test: isInChunk },
    ];
  });
  return {
    name: 'synod-parts',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    buildEnd(error) {
      if (error) return;
      const infoOf = (id: string) => this.getModuleInfo(id) ?? this.error(`The page has no ${id}.`);
      const staticImports = (id: string) => infoOf(id).importedIds;
      const allImports = (id: string) => [
        ...staticImports(id),
        ...infoOf(id).dynamicallyImportedIds,
      ];
      const entryModules = reachedFrom(entryRoots, staticImports);
      for (const [name, roots] of Object.entries(chunks)) {
        const modules = [...reachedFrom(roots, staticImports)].filter((id) => entryModules.has(id));
        modulesOf.set(name, new Set(modules));
      }
      const inHall = [...(modulesOf.get('protocols') ?? [])].filter((id) =>
        modulesOf.get('hall')?.has(id),
      );
      modulesOf.set('common', new Set(inHall));
      embedded = reachedFrom(embedRoots, allImports);
      const small = reachedFrom(chunks.small, staticImports);
      tagged = { embedded, small, light: reachedFrom(lightRoots, staticImports) };
    },
    outputOptions: (options) => ({
      ...options,
      codeSplitting: { groups: [payloadGroup, ...groups, ...lazyPageGroups(tagsOf)] },
    }),
  };
}
