/** Derives the texts and table rows that screens show for single-value consensus protocols, which have no log. */
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import type {
  InstanceSummary,
  ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { highestPlausibleNumber } from '#runtime/membership/corroboration.ts';
import type { SeatView, SeatProgress } from '#runtime/cluster/seat-view.ts';

type Seat = Pick<SeatView, 'name' | 'summary' | 'liar' | 'confirmationsNeeded'>;

/** How many instances an honest replica may be ahead of the others. */
const instancesAheadMax = 3;

/** The instances in which a replica has done something, oldest first. */
export function startedInstancesOf(summary: ReplicaSummary | null): readonly InstanceSummary[] {
  const all = summary?.instances ? [...summary.instances.past, summary.instances.open] : [];
  return all.filter(({ input, decision, phase }) => (input ?? decision) !== null || phase > 0);
}

/** The term, view or phase to show for a replica. Between two instances, it is the last instance's final phase. */
export const eraOf = (summary: ReplicaSummary): number =>
  summary.term || (startedInstancesOf(summary).at(-1)?.phase ?? 0);

/** A hint for when only bots can give an input, since bots never start an instance. Empty otherwise. */
export function botsOnlyInputHint(seats: readonly SeatView[], { inputs }: InstanceSpec): string {
  const asked = inputs === 'first' ? seats.slice(0, 1) : seats;
  const [first] = asked;
  if (!first || asked.some(({ bot }) => bot === '')) return '';
  return `Bots do not begin by themselves: the facilitator gives an input on the screen of ${first.name}.`;
}

/** The highest instance number to show. A seat that reports a number implausibly far ahead does not count. */
export const lastShownInstance = (seats: readonly Omit<Seat, 'name' | 'liar'>[]): number =>
  highestPlausibleNumber(
    seats,
    ({ summary }) => (summary ? (startedInstancesOf(summary).at(-1)?.instance ?? 0) : undefined),
    instancesAheadMax,
  );

export interface InstanceRow {
  readonly instance: number;
  /** Each seat's state in this instance, in the order of the seats. */
  readonly cells: readonly (InstanceSummary | undefined)[];
  /** Whether replicas that are not known to lie have decided differently. */
  readonly isSplit: boolean;
}

/** Builds one row for each of the last `rowsMax` instances, newest first. */
export function instanceRows(seats: readonly Seat[], rowsMax: number): readonly InstanceRow[] {
  const last = lastShownInstance(seats);
  const begun = seats.map(({ summary }) =>
    startedInstancesOf(summary).filter(({ instance }) => instance <= last),
  );
  const numbers = [...new Set(begun.flat().map(({ instance }) => instance))].sort((a, b) => b - a);
  return numbers.slice(0, rowsMax).map((instance) => {
    const cells = begun.map((own) => own.find((one) => one.instance === instance));
    const honest = cells.flatMap((cell, i) => (seats[i]?.liar ? [] : (cell?.decision ?? [])));
    return { instance, cells, isSplit: new Set(honest).size > 1 };
  });
}

/** Says what the honest replicas decided in the newest instance: `Instance 3: Ana and Ben decided tea.` */
export function instanceSentence(seats: readonly Seat[], { values }: InstanceSpec, entry: string) {
  const [row] = instanceRows(seats, 1);
  if (!row) return `No ${entry} has begun yet.`;
  const honest = seats.filter(({ liar }) => !liar);
  const decisionOf = (seat: Seat) => row.cells[seats.indexOf(seat)]?.decision;
  const sides = values.flatMap((word, value) => {
    const names = honest.flatMap((seat) => (decisionOf(seat) === value ? seat.name : []));
    const { length } = names;
    const all = honest.length < seats.length ? 'all honest ones' : 'all';
    const who = length === honest.length ? all : length > 3 ? `${length}` : joinNames(names);
    return length === 0 ? [] : `${who} decided ${word}`;
  });
  const title = `${entry.charAt(0).toUpperCase()}${entry.slice(1)} ${row.instance}`;
  return `${title}: ${sides.join(', but ') || 'not decided yet'}.`;
}

/** What the replica prefers or has decided in its newest instance. */
export function instanceProgressOf(
  summary: ReplicaSummary,
  { values }: InstanceSpec,
): SeatProgress | null {
  const newest = startedInstancesOf(summary).at(-1);
  if (!newest) return null;
  const { open } = summary.instances ?? {};
  const value = (newest === open ? open.value : null) ?? newest.input;
  const brief =
    newest.decision !== null
      ? `decided ${values[newest.decision]}`
      : value === null
        ? 'undecided'
        : `wants ${values[value]}`;
  return { brief, text: brief };
}
