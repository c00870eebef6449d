/** Helpers for the lessons about the printer: actions of print clients, and queries of the printer's board. */
import type { PrintClientCommand } from '#features/printer/device/messages.ts';
import type { LessonAction, ReportedReplica, ObservedCluster } from './lesson.ts';
import { memberMentionOf } from './lesson-run.ts';

export const printClientAction = (printClient: PrintClientCommand): LessonAction => ({
  printClient,
});

/** Whether its program has ended its page, finished or not. */
export const hasPrinted = ({ printClient }: ReportedReplica): boolean =>
  printClient?.phase === 'done' || printClient?.phase === 'lost';

/** Its lines on the paper. */
export const linesPrintedBy = ({ board }: ObservedCluster, { name }: ReportedReplica) =>
  board.paper.lines.filter(({ from }) => memberMentionOf(from) === name);

/** Whether the printer's tab sees its session live. */
export const hasLiveSession = ({ board }: ObservedCluster, { name }: ReportedReplica): boolean =>
  board.here.some((id) => memberMentionOf(id) === name);
