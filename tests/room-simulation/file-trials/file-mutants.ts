/** Small mechanical changes to the right files, as a stand-in for files that nobody has written yet. Many are still right. */
import { hash } from 'node:crypto';
import { correctRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { mutantsIn, sampleMutants, withMutant, type Mutant } from '../../mutate/mutants.ts';

const shownCharacters = 60;

export interface FileMutant {
  /** Such as `textbook-3fa1c2d9`. It stays while the changed line does. */
  readonly name: string;
  /** The line and the change, in words. */
  readonly change: string;
  readonly source: string;
}

const sources = new Map(correctRaftFiles.map(({ name, source }) => [`${name}.ts`, source]));
const sourceOf = (file: string): string => sources.get(file) ?? '';

const brief = (code: string): string => code.replace(/\s+/g, ' ').slice(0, shownCharacters);

function fileMutantOf(mutant: Mutant): FileMutant {
  const { file, key, location, before, after } = mutant;
  return {
    name: `${file.replace(/\.ts$/, '')}-${hash('sha256', key).slice(0, 8)}`,
    change: `line ${location.start.line + 1} has “${brief(after)}” for “${brief(before)}”`,
    source: withMutant(sourceOf(file), mutant),
  };
}

/** Finding them takes seconds, so a process does it once. */
let all: ReturnType<typeof mutantsIn> | undefined;

/** `count` of all changes, each with the same chance. With `Infinity`, all of them. */
export async function drawFileMutants(count: number, seed: number): Promise<readonly FileMutant[]> {
  all ??= mutantsIn([...sources.keys()], sourceOf);
  const { mutants } = await all;
  return sampleMutants(mutants, count, seed).map(fileMutantOf);
}
