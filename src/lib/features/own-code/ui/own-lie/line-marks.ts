/** What the editor shows beside the lines of a lie. */
import type { FileFailure } from '#protocols/shared/contract/sandbox.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
import type { LieMessageSample } from './trial-types.ts';

/**
 * Marks the line that failed. Without a failure, marks the lines that ran for `sample`, and names the receivers at the
 * last line that ran for them.
 */
export function lieLineMarks(
  failure: FileFailure | null,
  sample: LieMessageSample | null,
  names: readonly string[],
): LineMark[] {
  if (failure) return failure.line === null ? [] : [{ line: failure.line, kind: 'error' }];
  const rows = sample?.rows ?? [];
  return [...new Set(rows.flatMap(({ lines }) => lines))].map((line) => {
    const ids = new Set(rows.flatMap(({ lines, to }) => (lines.at(-1) === line ? to : [])));
    const receivers = [...ids].map((id) => names[id - 1] ?? String(id));
    return {
      line,
      kind: 'ran',
      note: ids.size > 0 ? `to ${formatShortList(receivers, 3)}` : undefined,
    };
  });
}
