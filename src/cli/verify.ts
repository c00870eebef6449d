/** `synod verify`: checks a file of signed statements. */
import { protocolNamed } from '#protocols/registry.ts';
import { printLine, processorTimeMs, showPercent } from './command-support.ts';
import { readDataFile } from './read-file.ts';
import { isValidSignature } from './signature-check.ts';
import { transcriptLinesOf } from './transcript-lines.ts';
import { inputBudgets, OverBudgetError } from '#runtime/budget/limits.ts';
import { facilitatorOfGenesisLine, rosterNameOf } from '#runtime/replay/verify/genesis-line.ts';
import { checkTranscript, type TranscriptFindings } from '#runtime/replay/verify/transcript.ts';

const { bytesMax, problemsMax } = inputBudgets.transcript;

/** Verifies a transcript within `seconds` of CPU time, prints the findings, and returns the exit status. */
export async function runVerifyCommand(file: string, seconds: number): Promise<number> {
  const lines = await transcriptLinesOf(file, await readDataFile(file, bytesMax));
  const begun = processorTimeMs();
  function spend(line: number): void {
    showPercent('Checking', line / lines.length);
    if (processorTimeMs() - begun <= 1_000 * seconds) return;
    throw new OverBudgetError(
      `${file} needs more than ${seconds} s. To allow more, add --seconds ${10 * seconds}.`,
    );
  }
  const findings = checkTranscript(lines, spend, isValidSignature);
  for (const line of reportOf(findings)) printLine(line);
  if (!findings.opening) return 2;
  if (findings.problems.length > 0) return 1;
  return findings.unjudged.length > 0 ? 3 : 0;
}

function* reportOf(findings: TranscriptFindings): Generator<string> {
  const { opening, problems, unjudged, statements, certificates, convictions, accusations, forks } =
    findings;
  for (const { line, reason } of problems) yield `line ${line}: ${reason}`;
  for (const { line, reason } of unjudged.slice(0, problemsMax))
    yield `line ${line} has valid signatures, but is not judged: ${reason}`;
  if (!opening) return;
  const { genesis } = opening;
  const named = (id: string): string => rosterNameOf(opening, id);
  yield `room ${genesis.room}, epoch ${genesis.epoch}, ${genesis.protocol}, ${genesis.roster.length} seats`;
  yield `opened by ${facilitatorOfGenesisLine(opening)}`;
  if (genesis.roster.some(({ name }) => name === undefined)) {
    yield 'no signature covers the names, only the keys:';
    for (const { id, publicKey } of genesis.roster) yield `  ${publicKey} ${named(id)}`;
  }
  const { title, version } = protocolNamed(genesis.protocol);
  if (version !== genesis.protocolVersion)
    yield `signed under version ${genesis.protocolVersion} of ${title}; this Synod has the rules of version ${version}`;
  yield unjudged.length === 0
    ? `${statements} statements and ${certificates} certificates are valid`
    : `${statements} statements have valid signatures, and ${certificates} certificates are valid`;
  for (const { what, lines, verdict } of forks) {
    yield `FORK: lines ${lines[0]} and ${lines[1]} decide ${what} differently`;
    const liars = verdict.evidence.map(({ accused }) => named(accused)).join(', ');
    yield verdict.verdict === 'liars'
      ? `  the evidence names ${liars}: ${verdict.explanation}`
      : `  the evidence cannot tell: ${verdict.explanation}`;
  }
  if (convictions.length === 0)
    yield unjudged.length === 0 ? 'nobody is convicted' : 'the judged lines convict nobody';
  for (const { kind, accused, claim } of convictions) yield `${kind}: ${named(accused)} ${claim}`;
  for (const { kind, accused, claim } of accusations) {
    yield `NOT JUDGED: the file says ${kind}: ${named(accused)} ${claim}`;
    yield `  ${named(accused)} has signed these statements, but this Synod cannot tell what they prove`;
  }
  if (unjudged.length > 0) yield `lines that are not judged: ${unjudged.length}`;
  if (problems.length > 0) yield `invalid lines: ${problems.length}`;
  if (unjudged.length + problems.length === 0) yield 'every line is valid';
}
