/** The mutants that Stryker can make of a file, and the code that can switch them on. */
import { createHash } from 'node:crypto';
import { Instrumenter } from '@stryker-mutator/instrumenter';
import { readSource } from './subjects.ts';
import { isWordingNode, type SyntaxPath } from './ignored-wording.ts';

interface Position {
  /** Both count from 0. */
  readonly line: number;
  readonly column: number;
}

export interface Mutant {
  readonly file: string;
  readonly location: { readonly start: Position; readonly end: Position };
  readonly before: string;
  readonly after: string;
  /** Names the mutant by the text of its line, so that it keeps its name when lines above it come and go. */
  readonly key: string;
}

export interface InstrumentedSources {
  /** The instrumented text of each file that has a mutant. */
  readonly sources: Readonly<Record<string, string>>;
  /** For each mutant, the id that switches it on. */
  readonly ids: readonly string[];
}

/** @param rangesOf the parts of a file to change; `true` for all of it */
function instrument(
  files: readonly string[],
  rangesOf: (file: string) => true | Mutant['location'][],
  read = readSource,
) {
  const silent = { debug() {}, info() {}, warn() {}, isDebugEnabled: () => false };
  const wording = {
    shouldIgnore: (path: unknown) => (isWordingNode(path as SyntaxPath) ? 'wording' : undefined),
  };
  return new Instrumenter(silent as never).instrument(
    files.map((name) => ({ name, content: read(name), mutate: rangesOf(name) })),
    { plugins: null, excludedMutations: [], ignorers: [wording] },
  );
}

function textAt(lines: readonly string[], { start, end }: Mutant['location']): string {
  const touched = lines.slice(start.line, end.line + 1);
  touched.push((touched.pop() ?? '').slice(0, end.column));
  return touched.join('\n').slice(start.column);
}

/** All possible mutants of `files`, and the number of those that were left out as wording. */
export async function mutantsIn(
  files: readonly string[],
  read = readSource,
): Promise<{ readonly mutants: Mutant[]; readonly wording: number }> {
  const { mutants: strykerMutants } = await instrument(files, () => true, read);
  const linesOf = new Map(files.map((file) => [file, read(file).split('\n')]));
  const seen = new Map<string, number>();
  const mutants = strykerMutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ fileName: file, location, replacement: after }) => {
      const lines = linesOf.get(file) ?? [];
      const before = textAt(lines, location);
      const text = [file, lines[location.start.line]?.trim(), before, after].join('\n');
      const repeats = seen.get(text) ?? 0;
      seen.set(text, repeats + 1);
      return { file, location, before, after, key: `${text}\n${repeats}` };
    });
  return { mutants, wording: strykerMutants.length - mutants.length };
}

/** The text of the mutant's file with that change. */
export function withMutant(source: string, { location: { start }, before, after }: Mutant): string {
  const linesBefore = source.split('\n').slice(0, start.line);
  const at = linesBefore.reduce((sum, line) => sum + line.length + 1, start.column);
  const isStatement = /^([{;]|case |default:)/.test(after);
  return (
    source.slice(0, at) + (isStatement ? after : `(${after})`) + source.slice(at + before.length)
  );
}

/** `count` of the mutants, each with the same chance, in their original order. */
export function sampleMutants(mutants: readonly Mutant[], count: number, seed: number): Mutant[] {
  const lots = mutants.map((mutant) => ({
    mutant,
    lot: createHash('sha256').update(`${seed} ${mutant.key}`).digest().readUIntBE(0, 6),
  }));
  lots.sort((a, b) => a.lot - b.lot);
  const drawn = new Set(lots.slice(0, count).map(({ mutant }) => mutant));
  return mutants.filter((mutant) => drawn.has(mutant));
}

/** Instruments only the places of `mutants`, so that all other code runs at full speed. */
export async function instrumentMutants(mutants: readonly Mutant[]): Promise<InstrumentedSources> {
  const { files, mutants: strykerMutants } = await instrument(
    [...new Set(mutants.map(({ file }) => file))],
    (name) => mutants.filter(({ file }) => file === name).map(({ location }) => location),
  );
  const idOf = new Map(
    strykerMutants.map(({ fileName, location, replacement, id }) => [
      JSON.stringify([fileName, location, replacement]),
      id,
    ]),
  );
  const ids = mutants.map(({ file, location, after, key }) => {
    const id = idOf.get(JSON.stringify([file, location, after]));
    if (id === undefined) throw new Error(`Stryker did not place this change:\n${key}`);
    return id;
  });
  return { ids, sources: Object.fromEntries(files.map(({ name, content }) => [name, content])) };
}
