/** The captions of the stage's pictures, and their text for screen readers. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';
import {
  highestCorroboratedNumber,
  highestPlausibleNumber,
} from '#runtime/membership/corroboration.ts';
import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
import { describeFace, lastWriteOf } from '#ui/cluster/model/faces.ts';
import {
  committedIndexOf,
  isCountingVotes,
  isForked,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';
import type { StoreView } from '#ui/cluster/model/stage-picture.ts';
import {
  deviceFaultTexts,
  liarLabels,
  seatStatusText,
  describeLogProgress,
  voteCountOf,
} from '#ui/cluster/model/seat-text.ts';

/** States the commit index: `committed to entry 5`. If too few seats confirm it, names the seat that reports it. */
export function committedSentence(
  seats: readonly SeatView[],
  { committedWord, entry }: Terms,
): string {
  const indexOf = ({ summary }: SeatView): number | undefined =>
    summary ? committedIndexOf(summary) : undefined;
  const index = highestPlausibleNumber(seats, indexOf, 0);
  const speaker = seats.find((seat) => indexOf(seat) === index);
  if (!speaker) return `${committedWord} to ${entry} 0`;
  const says =
    index > (highestCorroboratedNumber(seats, indexOf) ?? 0) ? `, says ${speaker.name}` : '';
  return `${committedWord} to ${entry} ${index}${says}`;
}

/** Everything that the sign of a replica shows, as text for screen readers. */
export function seatSentence(seat: SeatView, quorum: number, screen: ProtocolUi): string {
  const { terms: words, progress } = screen;
  const { summary } = seat;
  const who = seat.mine ? ' (you)' : seat.bot === '' ? '' : ` (${seat.bot})`;
  const parts = [`${seat.name}${who}`, seatStatusText(seat, words)];
  if (seat.liar) parts.push(liarLabels[seat.liar]);
  parts.push(...deviceFaultTexts(seat));
  if (seat.waiting) parts.push(`${seat.waiting} waiting`);
  if (seat.held) parts.push(`holds ${pluralize(seat.held, 'message')}`);
  if (summary !== null) {
    if (!screen.isUnordered) parts.push(`${words.era} ${eraOf(summary)}`);
    const write = lastWriteOf(seat);
    if (write) parts.push(`its copy: ${describeFace(write)}`);
    if (isForked(seat)) parts.push('part of a fork');
    if (isCountingVotes(summary)) parts.push(voteCountOf(summary, quorum, words));
    const under = progress(summary)?.text;
    if (under !== undefined) parts.push(under);
    parts.push(describeLogProgress(summary, words));
  }
  return parts.join(', ');
}

/** The caption of the store: `173 keys, the newest first, 48 shown, as Ana holds them`. */
export function storeSentence({ entries, total, holder }: StoreView): string {
  const order = total > 1 ? ', the newest first' : '';
  const shown = entries.length < total ? `, ${entries.length} shown` : '';
  return `${pluralize(total, 'key')}${order}${shown}, as ${holder} holds ${total === 1 ? 'it' : 'them'}`;
}
