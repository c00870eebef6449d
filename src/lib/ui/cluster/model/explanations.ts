/** Protocol-independent explanations for the "Why?" button. Those for protocol events are in each protocol's folder. */
import type { Rationale } from '#protocols/shared/contract/display/events.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import { isBuiltIn, type RoomProtocolName } from '#protocols/registry.ts';
import {
  blockingFileOf,
  explainFailingFile,
  failingFilesOf,
} from '#ui/cluster/protocols/own/failing-files.ts';
import { type SeatView, isSeatAlive, isLeading, isVotingNow } from '#runtime/cluster/seat-view.ts';

/** Why a command has no answer, as far as this screen can tell. */
export function explainPendingCommand(
  seats: readonly SeatView[],
  quorum: number,
  protocol: RoomProtocolName,
): Rationale {
  const heard = seats.filter(
    (seat) => isVotingNow(seat) || (seat.membership === 'leaving' && isSeatAlive(seat)),
  );
  if (heard.some(({ condition }) => condition === 'frozen')) {
    const text = 'Time stands still, so the messages about this command wait too.';
    return { lesson: 'keep-them-from-deciding', text };
  }
  if (seats.some(({ stopsClocks }) => stopsClocks)) {
    const text =
      'A message is held and all clocks stand still, so no timeout can help this command.';
    return { lesson: 'keep-them-from-deciding', text };
  }
  const file = !isBuiltIn(protocol) && blockingFileOf(failingFilesOf(seats), seats, quorum);
  if (file) {
    const whose = file.seat.mine ? 'Your' : `${bidiIsolate(file.seat.name)}’s`;
    const why = explainFailingFile(file);
    return { ...why, text: `${whose} replica ${file.predicate}. ${why.text}` };
  }
  if (heard.length < quorum) {
    const text = `A decision needs ${quorum} replicas, and this screen reaches ${heard.length}. Fewer must not decide: the others could be deciding something else.`;
    return { lesson: 'two-are-left', text };
  }
  if (!heard.some((seat) => isLeading(seat) || seat.summary?.keys !== undefined)) {
    const text =
      'A leader must propose the command, and this screen reaches no leader now. The client asks again until there is one.';
    return { lesson: 'who-takes-over', text };
  }
  const text = `A decision needs ${quorum} replicas, and messages can be slow or lost. The command may even be committed already. The client cannot know, so it asks again until it gets an answer.`;
  return { lesson: 'no-answer-yet', text };
}

export const duplicateCommandExplanation: Rationale = {
  lesson: 'no-answer-yet',
  text: 'A client that gets no answer in time sends its command again. The replicas know the copy by its serial number, and execute the command only once. If people sent the same words twice, these are two commands, and both count.',
};

/** Why a cluster tolerates `f` liars and no more. */
export function explainFaultTolerance(f: number): Rationale {
  const text =
    f === 0
      ? 'These replicas and their clients believe what they are told, so one liar can cause wrong answers. To tolerate a liar, you need at least four replicas and a protocol that checks every claim.'
      : `The letter f stands for the number of replicas that may fail or lie. Any two quorums share at least ${f + 1} replicas. If at most f lie, one of these is honest, and it never votes for both sides.`;
  return { lesson: f === 0 ? 'one-liar' : 'two-ledgers', text };
}
