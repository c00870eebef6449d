/**
 * Loads the project's modules. Node evaluates a module once, but a test file must run again for each mutant, and a mutant
 * of a schema or a constant needs all modules evaluated again. Packages are left to Node.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Module, SourceTextModule, SyntheticModule } from 'node:vm';
import { transformWithOxc } from 'vite';

export interface ModuleLoaderOptions {
  /** Texts that replace those on the disk, by absolute path. */
  readonly sources: ReadonlyMap<string, string>;
  /** Exports that replace those of a package. */
  readonly packages: Readonly<Record<string, object>>;
  /** Wraps the evaluation of modules that stay loaded. */
  whileLoading(evaluate: () => Promise<void>): Promise<void>;
}

/** A process has one set of sources, so it compiles each file once. */
const compiled = new Map<string, string>();
const resolved = new Map<string, string>();

function urlOf(specifier: string, importer: string): string {
  if (specifier.startsWith('.')) return new URL(specifier, importer).href;
  if (!resolved.has(specifier)) resolved.set(specifier, import.meta.resolve(specifier));
  return resolved.get(specifier) as string;
}

export class ModuleLoader {
  private readonly surroundings: ModuleLoaderOptions;
  private readonly modules = new Map<string, Promise<Module>>();
  /** Node cannot link two graphs at once if they share a module. */
  private linking: Promise<unknown> = Promise.resolve();

  constructor(surroundings: ModuleLoaderOptions) {
    this.surroundings = surroundings;
  }

  /** Evaluates the file anew, and its imports only if they are not loaded yet. */
  async run(path: string): Promise<void> {
    const module = await this.compile(pathToFileURL(path).href);
    for (const specifier of module.dependencySpecifiers) await this.load(specifier, module);
    await this.link(module);
    await module.evaluate();
  }

  private async load(specifier: string, importer: Module): Promise<Module> {
    const module = await this.find(specifier, importer);
    await this.link(module);
    await this.surroundings.whileLoading(() => module.evaluate());
    return module;
  }

  private async link(module: Module): Promise<void> {
    this.linking = this.linking.then(async () => {
      if (module.status !== 'unlinked') return;
      await module.link((specifier, importer) => this.find(specifier, importer));
    });
    await this.linking;
  }

  private find(specifier: string, importer: Module): Promise<Module> {
    const url = urlOf(specifier, importer.identifier);
    const isOurs = url.endsWith('.ts');
    const module =
      this.modules.get(url) ?? (isOurs ? this.compile(url) : this.wrap(specifier, url));
    this.modules.set(url, module);
    return module;
  }

  private async compile(url: string): Promise<SourceTextModule> {
    const path = fileURLToPath(url);
    if (!compiled.has(url)) {
      const source = this.surroundings.sources.get(path) ?? readFileSync(path, 'utf8');
      compiled.set(url, (await transformWithOxc(source, path, { sourcemap: false })).code);
    }
    const module: SourceTextModule = new SourceTextModule(compiled.get(url) as string, {
      identifier: url,
      initializeImportMeta: (meta) => Object.assign(meta, { url }),
      importModuleDynamically: (specifier) => this.load(specifier, module),
    });
    return module;
  }

  private async wrap(specifier: string, url: string): Promise<Module> {
    const original: object = await (url.endsWith('.json')
      ? { default: JSON.parse(readFileSync(new URL(url), 'utf8')) as unknown }
      : import(url));
    const exports = { ...original, ...this.surroundings.packages[specifier] };
    return new SyntheticModule(Object.keys(exports), function () {
      for (const [name, value] of Object.entries(exports)) this.setExport(name, value);
    });
  }
}
