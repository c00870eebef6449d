/** What one member's screen shows of the printer. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { isolated } from '#protocols/shared/contract/words.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Scene } from '#runtime/hall/scene.ts';
import { emptyBoard } from '#features/printer/device/messages.ts';
import type { PrinterController } from './controller.ts';
import { holdersSentence, paperSentence, scenePaperOf, type PrintingPeople } from './view.ts';

/** A `$derived` that calls this follows the printer. */
export function roomView(controller: PrinterController) {
  const { instance, visit } = controller;
  const { session } = visit;
  const seats = session.run?.membership.voters ?? [];
  const people: PrintingPeople = {
    seats,
    all: [...seats, ...session.members.present().map(({ id }) => id)],
    nameOf: (id) => isolated(session.moderation.nameOf(id)),
  };
  return {
    board: instance?.board ?? emptyBoard,
    desk: instance?.desk?.view ?? null,
    people,
    rate: session.controls.device.clock.rate,
    isFacilitator: session.isFacilitator,
    problem: problemOf(controller, people),
  };
}

/** What the hall sees of the printer. */
export function hallSceneOf(controller: PrinterController): Scene {
  const { board, people, problem } = roomView(controller);
  return {
    seats: [],
    cuts: [],
    arrows: [],
    eraWord: '',
    logWords: null,
    headline: problem || `${holdersSentence(board, people)} ${paperSentence(board)}`,
    figures: [],
    paper: scenePaperOf(board, people),
  };
}

/** Empty if there is none. */
function problemOf(controller: PrinterController, { nameOf }: PrintingPeople): string {
  const { instance, config: order, hasFailed, visit } = controller;
  const { run } = visit.session;
  if (hasFailed) return controller.failureText;
  if (run && !hasLog(protocolNamed(run.genesis.protocol))) {
    return 'This protocol has no log, so it cannot keep a lock.';
  }
  const isSilent = order && instance?.isPrinterSilent;
  return isSilent ? `The printer in the tab of ${nameOf(order.tab)} does not answer.` : '';
}
