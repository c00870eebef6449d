/** What one member's screen shows of the printer. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { emptyScene, type ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { emptyPrinterBoard } from '#features/printer/device/messages.ts';
import type { PrinterController } from './controller.ts';
import {
  describeLockHolders,
  describePrinterPaper,
  scenePaperOf,
  type PrinterUsers,
} from './view.ts';

/** Builds the printer's view. It is reactive: a `$derived` that calls it updates when the printer changes. */
export function printerRoomView(controller: PrinterController) {
  const { instance, room } = controller;
  const seats = room.run?.membership.voters ?? [];
  const people: PrinterUsers = {
    seats,
    all: [...seats, ...room.members.present().map(({ id }) => id)],
    nameOf: (id) => bidiIsolate(room.nameOf(id)),
  };
  return {
    board: instance?.board ?? emptyPrinterBoard,
    printClient: instance?.printClient?.view ?? null,
    people,
    rate: room.controls.device.clock.rate,
    problem: problemOf(controller, people),
  };
}

/** What the hall sees of the printer. */
export function printerHallSceneOf(controller: PrinterController): ClusterScene {
  const { board, people, problem } = printerRoomView(controller);
  return {
    ...emptyScene,
    headline: problem || `${describeLockHolders(board, people)} ${describePrinterPaper(board)}`,
    panels: [scenePaperOf(board, people)],
  };
}

/** Explains why the printer does not work; empty if it works. */
function problemOf(controller: PrinterController, { nameOf }: PrinterUsers): string {
  const { instance, config, hasFailed, room } = controller;
  const { run } = room;
  if (hasFailed) return controller.failureText;
  if (run && !hasLog(protocolNamed(run.genesis.protocol))) {
    return 'This protocol has no log, so it cannot keep a lock.';
  }
  const isSilent = config && instance?.isPrinterSilent;
  return isSilent ? `The printer in the tab of ${nameOf(config.tab)} does not answer.` : '';
}
