/** `npm run verify`: checks a file of signed statements. */
import {
  BadArguments,
  print,
  processorNow,
  progressPrinter,
  readFile,
  runCommand,
} from './command.ts';
import { budgets, grouped, OverBudget } from '#runtime/budget/limits.ts';
import { facilitatorOf } from '#runtime/replay/verify/genesis-line.ts';
import {
  checkTranscript,
  nameOf,
  type TranscriptFindings,
} from '#runtime/replay/verify/transcript.ts';

const usage = `Usage: npm run verify -- <file> [--seconds 600]

Checks every signature, certificate and piece of evidence in a room's export,
without trusting the room.

After the file, --seconds 600 allows more processor time.

Exit status 0: all lines are valid. 1: some are not. 2: nothing could be checked.`;

const { bytesMax, linesMax, commandMs } = budgets.transcript;

function main(args: readonly string[]): number {
  const [file, option = '--seconds', given = `${commandMs / 1_000}`, ...rest] = args;
  const seconds = Number(given);
  const isOption = option === '--seconds' && seconds > 0 && rest.length === 0;
  if (file === undefined || file.startsWith('-') || !isOption) {
    throw new BadArguments('Name one file: npm run verify -- trace.ndjson [--seconds 600]');
  }
  const text = readFile(file, bytesMax).toString();
  const lines = text.split('\n', linesMax + 1);
  if (lines.length > linesMax) {
    throw new OverBudget(`${file} has more than ${grouped(linesMax)} lines.`);
  }
  const progress = progressPrinter('Checking');
  const begun = processorNow();
  const findings = checkTranscript(lines, (line) => {
    progress(line / lines.length);
    if (processorNow() - begun <= 1_000 * seconds) return;
    throw new OverBudget(
      `${file} needs more than ${seconds} s. To allow more, add --seconds ${10 * seconds}.`,
    );
  });
  for (const line of reportOf(findings)) print(line);
  if (!findings.opening) return 2;
  return findings.problems.length > 0 ? 1 : 0;
}

function* reportOf(findings: TranscriptFindings): Generator<string> {
  const { opening, problems, statements, certificates, convictions, forks } = findings;
  for (const { line, reason } of problems) yield `line ${line}: ${reason}`;
  if (!opening) return;
  const { genesis } = opening;
  const named = (id: string): string => nameOf(genesis, id);
  yield `room ${genesis.room}, epoch ${genesis.epoch}, ${genesis.protocol}, ${genesis.roster.length} seats`;
  yield `opened by ${facilitatorOf(opening)}`;
  yield `${statements} statements and ${certificates} certificates are valid`;
  for (const { what, lines, verdict } of forks) {
    yield `FORK: lines ${lines[0]} and ${lines[1]} decide ${what} differently`;
    const liars = verdict.evidence.map(({ accused }) => named(accused)).join(', ');
    yield verdict.verdict === 'liars'
      ? `  the evidence names ${liars}: ${verdict.because}`
      : `  the evidence cannot tell: ${verdict.because}`;
  }
  if (convictions.length === 0) yield 'nobody is convicted';
  for (const { kind, accused, claim } of convictions) yield `${kind}: ${named(accused)} ${claim}`;
  yield problems.length === 0 ? 'every line is valid' : `invalid lines: ${problems.length}`;
}

await runCommand(usage, main);
