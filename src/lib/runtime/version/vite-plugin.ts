/**
 * Vite plugins that write two lists of the build's files:
 * - Files that the offline copy fetches only on first use, which halves it. These are the editor, TypeScript, the judge,
 * the sandbox, the search, and libsodium, which over https only older browsers need.
 * - Files that a member of a room needs, by part. Tabs prefetch them.
 */
import { posix } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { protocolNamed, roomProtocolNames, type RoomProtocolName } from '#protocols/registry.ts';
import { memberFilesPathOf, type MemberFiles } from './member-files.ts';

/** Lazy imports of these modules load on demand. Modules that other code imports statically stay in the offline copy. */
const onDemand =
  /\/src\/(routes\/code|lib\/(runtime\/sandbox|features\/own-code))\/|\/(watched-sandbox|site-index)\.ts$|\/libsodium-wrappers\//;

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
const pageModules = [/\/room\/member-bundle\.ts$/];
const workerModules = [/\/clock\.worker\.ts$/, /\/client\.worker\.ts$/, /\/replica\.worker\.ts$/];
const lessonModules = [/\/room\/open-lessons\.ts$/, /\/picker\/LessonChoices\.svelte$/];
const signingModules = [/\/replica-signing\.ts$/, /\/libsodium-wrappers\//];
const blsModules = [/\/epoch-shares\.ts$/];

/** What the replica's worker loads for a protocol. A student's file also needs the sandbox, which loads on demand. */
function coreModulesOf(name: RoomProtocolName): RegExp[] {
  const { folder, signed, needsDealer } = protocolNamed(name);
  const core = new RegExp(`/protocols/${folder}/(protocol|room-outline)\\.ts$`);
  return [core, ...(signed ? signingModules : []), ...(needsDealer ? blsModules : [])];
}

function memberFilesOf(chunks: ReadonlyMap<string, Chunk>): MemberFiles {
  const matching = (module: RegExp, among: readonly string[]): string[] =>
    among.filter((path) => chunks.get(path)?.modules.some((id) => module.test(id)));
  function withImports(roots: readonly string[], next: (chunk: Chunk) => string[]): string[] {
    const paths = new Set(roots);
    for (const path of paths) {
      const chunk = chunks.get(path);
      for (const other of chunk ? next(chunk) : []) paths.add(other);
    }
    return [...paths];
  }
  const startFilesOf = (roots: readonly string[]): string[] =>
    withImports(roots, ({ staticImports }) => staticImports);
  const filesFor = (modules: readonly RegExp[], among: readonly string[]): string[] =>
    modules.flatMap((module) => {
      const found = matching(module, among);
      if (found.length === 0) throw new Error(`The build has no module ${module}.`);
      return startFilesOf(found);
    });

  const all = [...chunks.keys()];
  const ofPage = all.filter((path) => !path.includes('/workers/'));
  // Each worker has its own build, so the workers that replay a run have other files with the same modules.
  const ofReplica = withImports(matching(/\/replica\.worker\.ts$/, all), (chunk) => [
    ...chunk.staticImports,
    ...chunk.lazyImports,
  ]);
  const inHall = filesFor(hallModules, ofPage);
  const page = without(filesFor(pageModules, ofPage), inHall);
  const workers = without(filesFor(workerModules, all), []);
  const inRoom = [...inHall, ...page, ...workers];
  const protocolParts = roomProtocolNames.map((name) => {
    const pictures = matching(
      new RegExp(`/cluster/protocols/${protocolNamed(name).folder}/`),
      ofPage,
    );
    const core = filesFor(coreModulesOf(name), ofReplica);
    return [name, without([...core, ...startFilesOf(pictures)], inRoom)] as const;
  });
  const lessons = without(filesFor(lessonModules, ofPage), inRoom);
  const protocols = Object.fromEntries(protocolParts) as Record<RoomProtocolName, string[]>;
  const bls = without(filesFor(blsModules, ofReplica), inRoom);
  const parts = { page, workers, ...protocols, lessons, bls };
  return { ...parts, all: without(Object.values(parts).flat(), []) };
}

/** Each of `paths` once, except `others`. */
const without = (paths: readonly string[], others: readonly string[]): string[] =>
  [...new Set(paths)].filter((path) => !others.includes(path));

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
