/** Measures the judge on the files of `tests/features/own-code/judge/files`, as a worker runs it: one file, one thread, all runs. */
import { judgeFiles } from '#features/own-code/judge/judge.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { correctRaftFiles, buggyRaftFiles } from '../../features/own-code/judge/files/index.ts';
import type { BenchOptions, ResultRow } from './measure.ts';

function timedVerdict(sandbox: Sandbox, sources: readonly string[]) {
  const start = performance.now();
  const passed = (): number => (performance.now() - start) / 1e3;
  let found = Infinity;
  const { failure } = judgeFiles(sandbox, sources, {
    onProgress: (progress) => {
      if (progress.failure) found = Math.min(found, passed());
    },
  });
  return { failure, found, ended: passed() };
}

/** The smallest figure that this share of all figures does not exceed. */
const quantile = (figures: readonly number[], share: number): number =>
  figures.toSorted((a, b) => a - b)[Math.ceil(share * figures.length) - 1] ?? NaN;

const row = (figure: string, measured: number, target: number | string): ResultRow => ({
  measured: Number(measured.toFixed(1)),
  target,
  figure,
});

export async function* measureJudge({ files, progress }: BenchOptions): AsyncGenerator<ResultRow> {
  const sandbox = await loadSandbox();
  const wrongFiles = [
    ...buggyRaftFiles.filter(({ isAboutVotes }) => isAboutVotes).slice(0, files),
    ...buggyRaftFiles.filter(({ isAboutVotes }) => !isAboutVotes).slice(0, files),
  ];
  const rightFiles = correctRaftFiles.slice(0, files);
  const wrong = wrongFiles.map((file, i) => {
    progress(`wrong file ${i + 1} of ${wrongFiles.length}`);
    const verdict = timedVerdict(sandbox, [file.source]);
    return { ...file, ...verdict, steps: verdict.failure?.trace.steps.length ?? Infinity };
  });
  const votes = wrong.filter(({ isAboutVotes }) => isAboutVotes).map(({ steps }) => steps);
  const others = wrong.filter(({ isAboutVotes }) => !isAboutVotes).map(({ steps }) => steps);
  const misplaced = wrong.filter(({ failure, stage }) => failure?.stage !== stage);
  yield* [
    row('wrong files that fail', wrong.filter(({ failure }) => failure).length, wrong.length),
    row('… at the stage of their mistake', wrong.length - misplaced.length, wrong.length),
    ...misplaced.map(({ name, failure, stage }) =>
      row(`stage that fails ${name}`, failure?.stage ?? NaN, stage),
    ),
    row(`steps, most of ${votes.length} mistakes about votes`, Math.max(...votes), 12),
    row(`steps, four in five of ${others.length} others`, quantile(others, 0.8), 30),
    row('steps, most of the others', Math.max(...others), ''),
    row(
      's to the failure, four in five',
      quantile(
        wrong.map(({ found }) => found),
        0.8,
      ),
      5,
    ),
    row(
      's to its shortened run, four in five',
      quantile(
        wrong.map(({ ended }) => ended),
        0.8,
      ),
      '',
    ),
  ];
  const right = rightFiles.map(({ source }, i) => {
    progress(`right file ${i + 1} of ${rightFiles.length}`);
    return timedVerdict(sandbox, [source]);
  });
  progress('all right files in one cluster');
  const mixed = timedVerdict(
    sandbox,
    rightFiles.map(({ source }) => source),
  );
  yield* [
    row('right files that pass', right.filter(({ failure }) => !failure).length, right.length),
    row('… all in one cluster', mixed.failure ? 0 : 1, 1),
    row(
      's for a right file, median',
      quantile(
        right.map(({ ended }) => ended),
        0.5,
      ),
      30,
    ),
    row('s for a right file, most', Math.max(...right.map(({ ended }) => ended)), 30),
  ];
}
