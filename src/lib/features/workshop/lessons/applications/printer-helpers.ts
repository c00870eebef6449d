/** Helpers for the lessons about the printer: actions of print clients, and queries of the printer's board. */
import type { PrintClientCommand } from '#features/printer/device/messages.ts';
import type { LessonAction, ReportedReplica, ObservedCluster } from '../lesson.ts';
import type { ScenePrintout } from '#features/printer/panel-schema.ts';
import { memberMentionOf } from '../lesson-run.ts';

export const printClientAction = (printClient: PrintClientCommand): LessonAction => ({
  printClient,
});

/** Whether this player's print client has stopped printing, with or without completing its page. */
export const hasPrinted = ({ printClient }: ReportedReplica): boolean =>
  printClient?.phase === 'done' || printClient?.phase === 'lost';

/** The lines on the paper that this player has printed. */
export const linesPrintedBy = ({ board }: ObservedCluster, { name }: ReportedReplica) =>
  board.paper.lines.filter(({ from }) => memberMentionOf(from) === name);

/** Whether the printer's tab regards this player's session as live. */
export const hasLiveSession = ({ board }: ObservedCluster, { name }: ReportedReplica): boolean =>
  board.here.some((id) => memberMentionOf(id) === name);

/** The panel that shows the printer's paper. It leaves out lines from members without a seat. */
export function paperPanel({ board: { paper }, all }: ObservedCluster): ScenePrintout {
  const lines = paper.lines.flatMap(({ from, ...line }) => {
    const name = memberMentionOf(from);
    const colour = all.findIndex((one) => one.name === name);
    return colour < 0 ? [] : { ...line, name, colour };
  });
  return { type: 'paper', lines, pages: paper.pages };
}
