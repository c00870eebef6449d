/** What the pictures of a room without consensus show: each seat's value of the newest keys, and the lost writes. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { detailOf, type VersionSummary } from '#protocols/noconsensus/summary.ts';
import { clientOfMember } from '#runtime/simulator/client-members.ts';
import { seatColour } from '#ui/base/kit/graphics/colours.ts';
import { formatDuration } from '#ui/base/kit/text/durations.ts';
import { markCommandVerbatim } from '#ui/cluster/model/untrusted/mark-verbatim.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import type { PeopleDirectory } from '#ui/cluster/model/people-context.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { LostWrite } from '#ui/cluster/protocols/protocol-ui.ts';

export interface StoreWriteView {
  readonly key: string;
  /** The written value; `null` if the write deleted the key. */
  readonly value: string | null;
  /** The name of the write's author; empty for a value from the epoch's initial state. */
  readonly by: string;
  readonly isMine: boolean;
  /** The colour of the writer's seat; grey if the writer has no seat. */
  readonly colour: string;
}

export interface StoreKeyRow {
  readonly key: string;
  /**
   * Each seat's value for this key. `absent` if the seat lacks the key; `unknown` if it reported no keys or only newer
   * ones.
   */
  readonly cells: readonly (StoreWriteView | 'absent' | 'unknown')[];
}

function seatOf(writer: MemberId, seats: readonly SeatView[]): SeatView | undefined {
  const client = clientOfMember(writer);
  return seats.find(({ id, index }) => id === writer || index === client);
}

const keyOf = ({ command }: VersionSummary): string => ('key' in command ? command.key : '');

function writeViewOf(
  version: VersionSummary,
  seats: readonly SeatView[],
  people: PeopleDirectory,
): StoreWriteView {
  const { command, writer } = version;
  const seat = writer === null ? undefined : seatOf(writer, seats);
  markCommandVerbatim(command);
  return {
    key: keyOf(version),
    value: 'value' in command ? command.value : null,
    by: seat?.name ?? (writer === null ? '' : people.nameOf(writer)),
    isMine: seat?.mine ?? (writer !== null && people.isSelf(writer)),
    colour: seatColour(seat?.index ?? null),
  };
}

/** Builds rows for the `rowsMax` most recently written keys. They are sorted by key, so that a write moves no row. */
export function storeKeyRows(
  seats: readonly SeatView[],
  rowsMax: number,
  people: PeopleDirectory,
): StoreKeyRow[] {
  const all = seats.flatMap(({ summary }) => detailOf(summary)?.newest ?? []);
  const keys = new Set(all.toSorted((a, b) => b.time - a.time).map(keyOf));
  const shown = [...keys].slice(0, rowsMax).sort();
  return shown.map((key) => ({
    key,
    cells: seats.map(({ summary }) => {
      const newest = detailOf(summary)?.newest;
      const version = newest?.find((one) => keyOf(one) === key);
      if (version) return writeViewOf(version, seats, people);
      return newest && newest.length === summary?.keys ? 'absent' : 'unknown';
    }),
  }));
}

/** Says whether the reachable seats hold equal copies. Empty if fewer than two are reachable. */
export function describeConvergence(seats: readonly SeatView[]): string {
  const heard = seats.filter(({ stale, summary }) => !stale && summary);
  if (heard.length < 2) return '';
  const { size } = new Set(heard.map(({ summary }) => detailOf(summary)?.digest));
  if (size > 1) return `There are ${size} different copies.`;
  return heard.length < seats.length
    ? `The ${heard.length} copies that are reachable are equal.`
    : `All ${heard.length} copies are equal.`;
}

const wordOf = ({ value }: StoreWriteView): string =>
  value === null ? 'delete' : sanitizeInline(value);

/** The largest clock skew that is shown as a number. The controls cannot set more, but timestamps can be forged. */
const aheadMsMax = 86_400_000;

const byName = (write: StoreWriteView): string => `${write.by}’s “${wordOf(write)}”`;

/** Explains that a write lost to an older one because of clock skew between the two writers (NC2). */
function clockSkewText(aheadMs: number): string {
  const ahead = aheadMs > aheadMsMax ? 'more than a day' : formatDuration(aheadMs);
  return `, an older write whose stamp is ${ahead} ahead`;
}

/** The writes that were overwritten by a writer who had not seen them, as any seat reports. Newest first. */
export function lostWrites(seats: readonly SeatView[], people: PeopleDirectory): LostWrite[] {
  const all = seats.flatMap(({ summary }) => detailOf(summary)?.losses ?? []);
  const byLoser = new Map(all.map((loss) => [JSON.stringify(loss.loser), loss]));
  const newest = [...byLoser.values()].sort(
    (a, b) => b.loser.time - a.loser.time || b.loser.seq - a.loser.seq,
  );
  return newest.map((loss) => {
    const loser = writeViewOf(loss.loser, seats, people);
    const winner = writeViewOf(loss.winner, seats, people);
    const lost = loser.isMine ? `Your “${wordOf(loser)}”` : byName(loser);
    const won = winner.isMine ? `your “${wordOf(winner)}”` : byName(winner);
    const why = loss.isWinnerOlder ? clockSkewText(loss.winner.time - loss.loser.time) : '';
    return {
      text: `${sanitizeInline(loser.key)}: ${lost} lost to ${won}${why}.`,
      isMine: loser.isMine,
      key: loser.key,
      value: loser.value,
      id: `${loss.loser.time}/${loss.loser.seq}`,
      winner: byName(winner) + why,
    };
  });
}
