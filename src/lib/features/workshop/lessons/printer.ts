/** Helpers for the lessons about the printer: actions of print clients, and queries of the printer's board. */
import type { DeskOrder } from '#features/printer/device/messages.ts';
import type { LessonAction, ReportedReplica, Seen } from './lesson.ts';
import { mention } from './run.ts';

export const atDesk = (desk: DeskOrder): LessonAction => ({ desk });

/** Whether its program has ended its page, finished or not. */
export const hasPrinted = ({ desk }: ReportedReplica): boolean =>
  desk?.phase === 'done' || desk?.phase === 'lost';

/** Its lines on the paper. */
export const printedBy = ({ board }: Seen, { name }: ReportedReplica) =>
  board.paper.lines.filter(({ from }) => mention(from) === name);

/** Whether the printer's tab sees its session live. */
export const isHere = ({ board }: Seen, { name }: ReportedReplica): boolean =>
  board.here.some((id) => mention(id) === name);
