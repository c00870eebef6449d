/**
 * Lists the files of the build that only somebody who writes or runs code needs: the editor, TypeScript, the judge and
 * the sandbox. The browser's copy gets them only when they are used, so it downloads 2.5 MB instead of 4.8 MB (gzip).
 * The same holds for libsodium: of the browsers that can make a copy, only older ones need it.
 */
import { posix } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

/** A lazy import of one of these modules is an on-demand entry. What the rest imports statically stays in the copy. */
const onDemand =
  /\/src\/(routes\/code|lib\/(runtime\/sandbox|features\/own-code))\/|\/watched-sandbox\.ts$|\/libsodium-wrappers\//;

/** SvelteKit wraps each page in a module of its own, so there the chunk's other modules say which page it is. */
function isOnDemandEntry({ facadeModuleId, moduleIds }: Rolldown.OutputChunk): boolean {
  const isPage = facadeModuleId?.includes('/.svelte-kit/generated/') ?? false;
  return (isPage ? moduleIds : [facadeModuleId ?? '']).some((id) => onDemand.test(id));
}

/** The bundler frees its own objects at the end of each worker's build. */
const outlineOf = (chunk: Rolldown.OutputChunk) => ({
  isEntry: chunk.isEntry,
  isOnDemandEntry: isOnDemandEntry(chunk),
  code: chunk.code,
  staticImports: [...chunk.imports, ...(chunk.viteMetadata?.importedCss ?? [])],
  lazyImports: [...chunk.dynamicImports],
});
type Chunk = ReturnType<typeof outlineOf>;

/** @returns a plugin for the page's build, and one for the builds of its workers */
export function onDemandChunkPlugins(): { page: Plugin; worker: Plugin } {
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
    name: 'synod-on-demand',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle: {
      // Vite adds the workers and the style sheets in its own plugins.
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
      },
    },
  };
  const worker: Plugin = {
    name: 'synod-on-demand-workers',
    generateBundle: { order: 'post', handler: (_options, bundle) => collect(bundle) },
  };
  return { page, worker };
}
