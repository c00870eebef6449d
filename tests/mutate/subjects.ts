/** What gets a score of its own, and which tests count for it. Both follow from the names of folders and files. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { protocolNames } from '#protocols/registry.ts';

export const repositoryRoot = fileURLToPath(new URL('../..', import.meta.url));

export interface MutationSubject {
  /** The folder under `protocols/`. */
  readonly name: string;
  /** Its honest code. All paths start at the repository's root. */
  readonly files: readonly string[];
  /** The test files that were written for it. */
  readonly ownTests: readonly string[];
  /** Other test files that count. They run only if the own tests leave a mutant alive. */
  readonly otherTests: readonly string[];
  /** The protocols of the registry that run its code. In a table of protocols, only their rows run. */
  readonly protocols: readonly string[];
}

const layers = ['log', 'slots', 'instances', 'kit/agreement', 'client'].map(
  (name) => `shared/${name}`,
);

export const readSource = (file: string): string =>
  readFileSync(join(repositoryRoot, file), 'utf8');

function filesIn(folder: string): string[] {
  return listFilesUnder(folder)
    .filter((path) => path.endsWith('.ts'))
    .sort();
}

const honestFiles = (folder: string): string[] =>
  filesIn(`protocols/${folder}`).filter((path) => !/\/faults(\/|\.ts$)/.test(path));

/** For each folder with a `protocol.ts`, the names in the registry of the protocols that it exports. */
async function protocolsByFolder(): Promise<Map<string, string[]>> {
  const folders = new Map<string, string[]>();
  for (const file of filesIn('protocols').filter((path) => path.endsWith('/protocol.ts'))) {
    const exported = Object.values<{ name?: string }>(await import(`#${file}`));
    const names = protocolNames.filter((name) => exported.some((each) => each.name === name));
    if (names.length > 0) folders.set(file.split('/')[1] as string, names);
  }
  return folders;
}

export async function allMutationSubjects(): Promise<MutationSubject[]> {
  const folders = await protocolsByFolder();
  const names = [...folders.keys(), ...layers];
  const tests = ['tests/protocols', 'tests/runtime/simulator', 'tests/ui']
    .flatMap(filesIn)
    .filter((path) => /(?<!\.browser)\.test\.ts$/.test(path));
  const testsFor = (name: string) =>
    tests.filter((path) => path.split(/[/.-]/).includes(basename(name)));
  const taken = new Set(names.flatMap(testsFor));
  const common = tests.filter((path) => !taken.has(path) && !path.startsWith('tests/ui/'));

  return names.map((name) => {
    const imports = (file: string) => readSource(file).includes(`'#protocols/${name}/`);
    const users = folders.has(name)
      ? [name]
      : [...folders.keys()].filter((folder) => honestFiles(folder).some(imports));
    const named = users.flatMap((folder) => folders.get(folder) ?? []);
    // A layer that no protocol imports, such as the client, works with all of them.
    const protocols = named.length > 0 ? named : [...folders.values()].flat();
    const mentions = [
      `protocols/${name}/`,
      ...named.map((protocol) => `'${protocol}'`),
      'protocolNames',
      'logProtocols',
      'singleValueProtocols',
    ];
    const isMentioned = (path: string) => mentions.some((word) => readSource(path).includes(word));
    const ownTests = testsFor(name).filter((path) => !path.startsWith('tests/runtime/simulator/'));
    const others = [...[name, ...users].flatMap(testsFor), ...common.filter(isMentioned)];
    const otherTests = [...new Set(others)].filter((path) => !ownTests.includes(path));
    return { name, files: honestFiles(name), ownTests, otherTests, protocols };
  });
}
