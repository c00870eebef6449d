/**
 * Makes small mechanical changes to the right files, as a stand-in for wrong files that nobody has written yet. Many changes
 * leave a file right, so a person must read the ones that pass.
 */
import { judgeFiles } from '#features/own-code/judge/judge.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import { correctRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { mutantsIn, sampleMutants, type Mutant } from '../../mutate/mutants.ts';
import type { BenchOptions, ResultRow } from './measure.ts';

const drawn = 100;
const shownCharacters = 50;

const sources = new Map(correctRaftFiles.map(({ name, source }) => [`${name}.ts`, source]));
const sourceOf = (file: string): string => sources.get(file) ?? '';

function withChange({ file, location: { start }, before, after }: Mutant): string {
  const source = sourceOf(file);
  const linesBefore = source.split('\n').slice(0, start.line);
  const at = linesBefore.reduce((sum, line) => sum + line.length + 1, start.column);
  const isStatement = /^([{;]|case |default:)/.test(after);
  return (
    source.slice(0, at) + (isStatement ? after : `(${after})`) + source.slice(at + before.length)
  );
}

const brief = (code: string): string => code.replace(/\s+/g, ' ').slice(0, shownCharacters);

export async function* measureJudgeMutants({ progress }: BenchOptions): AsyncGenerator<ResultRow> {
  const sandbox = await loadSandbox();
  const { mutants } = await mutantsIn([...sources.keys()], sourceOf);
  let passing = 0;
  for (const [i, change] of sampleMutants(mutants, drawn, 1).entries()) {
    progress(`change ${i + 1} of ${drawn}`);
    if (judgeFiles(sandbox, [withChange(change)]).failure) continue;
    passing++;
    const { file, location, before, after } = change;
    yield { passes: `${file}:${location.start.line + 1}`, with: brief(after), for: brief(before) };
  }
  yield { passes: `${passing} of ${drawn}, drawn from ${mutants.length}` };
}
