/** Computes the editor's line marks: which lines ran, changed a variable, caused a failure, or never ran. */
import type { BrokenRule } from '#features/own-code/judge/rules.ts';
import type { TracedDecision } from '#features/own-code/judge/run-trace.ts';
import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
import type { RunFrame } from './frames.ts';
import { formatDifference, formatValue } from './format-values.ts';
import { isChangedIn, type VariableState } from './variables.ts';

export function errorLineMarks(failure: BrokenRule | null): LineMark[] {
  if (!failure?.line) return [];
  const { line, sentence } = failure;
  return [{ line, kind: 'error', note: sentence.replace(`Line ${line}: `, '') }];
}

/** Marks the lines that never ran. In a block of consecutive lines, only the first gets a note. */
export const untestedLineMarks = (lines: readonly number[]): LineMark[] =>
  lines.map((line, i) => ({
    line,
    kind: 'untested',
    note: lines[i - 1] === line - 1 ? undefined : 'Some code here never ran',
  }));

/** The most variable changes that the note on one line lists. */
const notesMax = 2;

function describeChange({ name, value, earlier }: VariableState): string {
  const old = earlier?.value ?? null;
  const field = name.slice(name.lastIndexOf('.') + 1);
  if (!old) return `${field}: ${formatValue(value)}`;
  return `${field}: ${formatDifference(old, value)} → ${formatDifference(value, old)}`;
}

/**
 * Marks the lines that changed a variable. Variables that the failure depends on come last, so the editor scrolls to
 * them.
 */
function changeMarksOf(frame: RunFrame, decision: TracedDecision | null): LineMark[] {
  const { replica } = frame.step;
  const variables = [...(frame.variables?.get(replica ?? 0)?.values() ?? [])];
  const deciding = decision?.replica === replica ? decision.variables.toReversed() : [];
  const changed = variables
    .filter((variable) => isChangedIn(variable, frame.number))
    .sort((a, b) => deciding.indexOf(a.name) - deciding.indexOf(b.name));
  return changed.flatMap(({ line }): LineMark[] => {
    if (line === null) return [];
    const notes = changed.filter((other) => other.line === line).map(describeChange);
    const shown = notes.length > notesMax ? [...notes.slice(-notesMax), '…'] : notes;
    return [{ line, kind: 'changed', note: `S${replica} · ${shown.join(', ')}` }];
  });
}

/** Returns at most one mark for each line. The priority is `error`, then `deciding`, then `changed`, then `ran`. */
export function lineMarksOf(frame: RunFrame, decision: TracedDecision | null): LineMark[] {
  const marks = new Map<number, LineMark>();
  const add = (mark: LineMark): void => {
    marks.delete(mark.line);
    marks.set(mark.line, mark);
  };
  for (const line of frame.step.lines) add({ line, kind: 'ran' });
  for (const mark of changeMarksOf(frame, decision)) add(mark);
  if (decision && (frame.failure || decision.step + 1 === frame.number))
    add({ line: decision.line, kind: 'deciding', note: 'Look here first' });
  for (const mark of errorLineMarks(frame.failure)) add(mark);
  return [...marks.values()];
}
