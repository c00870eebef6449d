/** What the editor shows beside the lines of the file. */
import type { BrokenRule } from '#features/own-code/judge/rules.ts';
import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
import type { RunFrame } from './frames.ts';
import { diskRows } from './format-values.ts';

export const errorLineMarks = (failure: BrokenRule | null): LineMark[] =>
  failure?.line ? [{ line: failure.line, kind: 'error', note: failure.sentence }] : [];

/** One mark for each line. An error comes before a change of the disk, and that before a line that only ran. */
export function lineMarksOf(frame: RunFrame): LineMark[] {
  const marks = new Map<number, LineMark>();
  for (const line of frame.step.lines) marks.set(line, { line, kind: 'ran' });
  for (const { name, old, value, line } of diskRows(frame)) {
    if (old === null || line === null) continue;
    const earlier = marks.get(line)?.note;
    const start = earlier ? `${earlier},` : `S${frame.step.replica} ·`;
    marks.set(line, { line, kind: 'disk', note: `${start} ${name}: ${old} → ${value}` });
  }
  for (const mark of errorLineMarks(frame.failure)) marks.set(mark.line, mark);
  return [...marks.values()].sort((a, b) => a.line - b.line);
}
