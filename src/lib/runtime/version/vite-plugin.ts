/**
 * Vite plugins that write two lists of the build's files:
 * - Files that the offline copy fetches only on first use, which cuts it from 4.8 MB to 2.5 MB (gzip). These are the
 * editor, TypeScript, the judge, the sandbox, and libsodium, which over https only older browsers need.
 * - Files that a member of a room needs. Tabs prefetch them.
 */
import { posix } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { memberFilesPathOf, type MemberFiles } from './member-files.ts';

/** Lazy imports of these modules load on demand. Modules that other code imports statically stay in the offline copy. */
const onDemand =
  /\/src\/(routes\/code|lib\/(runtime\/sandbox|features\/own-code))\/|\/watched-sandbox\.ts$|\/libsodium-wrappers\//;

/** Whether a chunk is loaded only on demand. SvelteKit wraps each page, so all modules of a page's chunk are checked. */
function isOnDemandEntry({ facadeModuleId, moduleIds }: Rolldown.OutputChunk): boolean {
  const isPage = facadeModuleId?.includes('/.svelte-kit/generated/') ?? false;
  return (isPage ? moduleIds : [facadeModuleId ?? '']).some((id) => onDemand.test(id));
}

/** Copies the fields that we need, because the bundler frees its chunk objects after each worker's build. */
const outlineOf = (chunk: Rolldown.OutputChunk) => ({
  isEntry: chunk.isEntry,
  isOnDemandEntry: isOnDemandEntry(chunk),
  modules: [...chunk.moduleIds, chunk.facadeModuleId ?? ''],
  code: chunk.code,
  staticImports: [...chunk.imports, ...(chunk.viteMetadata?.importedCss ?? [])],
  lazyImports: [...chunk.dynamicImports],
});
type Chunk = ReturnType<typeof outlineOf>;

const hallModules = [/\/pages\/EnterRoom\.svelte$/, /\/shell\/app\.svelte\.ts$/];
/**
 * The modules to prefetch for a member. They include the diagrams of the usual protocols, which a running room loads at
 * once. Raft has no diagram of its own.
 */
const memberModules = [
  /\/room\/member-bundle\.ts$/,
  /\/protocols\/pbft\/(SlotMatrix\.svelte|wall\.ts)$/,
  /\/protocols\/hotstuff\/(ChainedTree\.svelte|wall\.ts)$/,
];
const workerModules = [/\/clock\.worker\.ts$/, /\/client\.worker\.ts$/, /\/replica\.worker\.ts$/];

function memberFilesOf(chunks: ReadonlyMap<string, Chunk>): MemberFiles {
  function chunksWith(module: RegExp): string[] {
    const found = [...chunks].filter(([, { modules }]) => modules.some((id) => module.test(id)));
    if (found.length === 0) throw new Error(`The build has no module ${module}.`);
    return found.map(([path]) => path);
  }
  function filesFor(modules: readonly RegExp[]): string[] {
    const paths = new Set(modules.flatMap(chunksWith));
    for (const path of paths)
      for (const other of chunks.get(path)?.staticImports ?? []) paths.add(other);
    return [...paths];
  }
  const inHall = filesFor(hallModules);
  return {
    page: filesFor(memberModules).filter((path) => !inHall.includes(path)),
    workers: filesFor(workerModules),
    sodium: [...chunks.keys()].filter((path) => path.includes('/libsodium-')),
  };
}

/** @returns a plugin for the page's build, and one for the builds of its workers */
export function fileListPlugins(version: string): { page: Plugin; worker: Plugin } {
  /** The chunks of the page and of all workers, by their paths. */
  const chunks = new Map<string, Chunk>();

  function collect(bundle: Rolldown.OutputBundle): void {
    for (const file of Object.values(bundle)) {
      if (file.type === 'chunk') chunks.set(file.fileName, outlineOf(file));
    }
  }

  /** The files that `chunk` may load, except for the on-demand entries. `assets` are found by their names. */
  function neededBy(chunk: Chunk, assets: readonly string[]): string[] {
    const lazy = chunk.lazyImports.filter((path) => !chunks.get(path)?.isOnDemandEntry);
    const named = assets.filter((path) => chunk.code.includes(posix.basename(path)));
    return [...chunk.staticImports, ...lazy, ...named];
  }

  const page: Plugin = {
    name: 'synod-file-lists',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle: {
      // Run after Vite's own plugins, which add the workers and the style sheets to the bundle.
      order: 'post',
      handler(_options, bundle) {
        collect(bundle);
        const paths = Object.keys(bundle).filter((path) => path.includes('/immutable/'));
        const assets = paths.filter(
          (path) =>
            path.endsWith('.wasm') || (path.includes('/workers/') && chunks.get(path)?.isEntry),
        );
        const entries = Object.values(bundle).filter(
          (file) => file.type === 'chunk' && file.isEntry && !isOnDemandEntry(file),
        );
        const needed = new Set(entries.map(({ fileName }) => fileName));
        for (const path of needed) {
          const chunk = chunks.get(path);
          for (const other of chunk ? neededBy(chunk, assets) : []) needed.add(other);
        }
        const source = JSON.stringify(paths.filter((path) => !needed.has(path)));
        this.emitFile({ type: 'asset', fileName: '_app/on-demand.json', source });
        this.emitFile({
          type: 'asset',
          fileName: memberFilesPathOf(version),
          source: JSON.stringify(memberFilesOf(chunks)),
        });
      },
    },
  };
  const worker: Plugin = {
    name: 'synod-file-lists-workers',
    generateBundle: { order: 'post', handler: (_options, bundle) => collect(bundle) },
  };
  return { page, worker };
}
