/** What one member's screen shows of the printer. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { isolated } from '#protocols/shared/contract/words.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Scene } from '#runtime/hall/scene.ts';
import { emptyBoard } from '#features/printer/device/messages.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { PrintingSlot } from './slot.svelte.ts';
import { holdersSentence, paperSentence, scenePaperOf, type PrintingPeople } from './view.ts';

/** A `$derived` that calls this follows the slot. */
export function roomView(session: RoomSession, slot: PrintingSlot) {
  const { printing } = slot;
  void slot.changes;
  const seats = session.run?.membership.voters ?? [];
  const people: PrintingPeople = {
    seats,
    all: [...seats, ...session.gossip.members.present().map(({ id }) => id)],
    nameOf: (id) => isolated(session.moderation.nameOf(id)),
  };
  return {
    board: printing?.board ?? emptyBoard,
    desk: printing?.desk?.view ?? null,
    people,
    rate: session.controls.device.clock.rate,
    isFacilitator: session.isFacilitator,
    problem: problemOf(session, slot, people),
  };
}

/** What the hall sees of the printer. */
export function hallSceneOf(session: RoomSession, slot: PrintingSlot): Scene {
  const { board, people, problem } = roomView(session, slot);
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
function problemOf({ run }: RoomSession, slot: PrintingSlot, { nameOf }: PrintingPeople): string {
  const { printing, order, hasFailed } = slot;
  if (hasFailed) return 'The printer did not load. Check your network, and reload.';
  if (run && !hasLog(protocolNamed(run.genesis.protocol))) {
    return 'This protocol has no log, so it cannot keep a lock.';
  }
  const isSilent = order && printing?.isPrinterSilent;
  return isSilent ? `The printer in the tab of ${nameOf(order.tab)} does not answer.` : '';
}
