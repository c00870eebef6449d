/** One slot of Paxos as a table of ballots and acceptors, from the summaries of all replicas together. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { classicQuorum, fastQuorum } from '#protocols/paxos/rules.ts';
import { detailOf, type BallotSummary } from '#protocols/paxos/summary.ts';
import {
  highestPlausibleNumber,
  isCorroborated,
  highestCorroboratedNumber,
} from '#runtime/membership/corroboration.ts';
import { clusterCommitIndex } from '#ui/cluster/model/confirmed-state.ts';
import type { HistoryMoment } from '#ui/cluster/time/stage-history.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { valueLabelsOf, type ValueLabel } from '#ui/cluster/model/value-labels.ts';

type Seat = Pick<SeatView, 'name' | 'summary' | 'stale' | 'confirmationsNeeded'>;
type BallotAction = BallotSummary['deeds'][number];

export interface AcceptedValue extends ValueLabel {
  readonly key: string;
}

export interface BallotCell {
  readonly card: AcceptedValue | null;
  /**
   * `holds` if this ballot is the acceptor's highest promise, `earlier` if a higher one followed, `null` if not
   * promised.
   */
  readonly promise: 'holds' | 'earlier' | null;
  /** Whether the acceptor has promised a higher ballot, and so can no longer accept in this one. */
  readonly isClosed: boolean;
}

export interface BallotRow {
  readonly ballot: number;
  readonly step: number;
  readonly owner: string;
  /** The owner's index among all ballot owners. It sets the row's indent, so duelling proposers form a zigzag. */
  readonly side: number;
  /** A remark on the ballot: `wanted put x = 1`, `fast: 4 equal votes needed`. */
  readonly note: string;
  /** Whether the ballot's proposer had to propose a value other than the one that it wanted. */
  readonly isOverruled: boolean;
  readonly cells: readonly BallotCell[];
  /** The value that has a quorum in this row. */
  readonly chosen: AcceptedValue | null;
}

export interface BallotGrid {
  readonly slot: number;
  /** The rows of the table, highest ballot first. */
  readonly rows: readonly BallotRow[];
  readonly chosen: AcceptedValue | null;
  /** The names of the replicas that know the decision. */
  readonly knowers: readonly string[];
  /** A description of the table, in sentences. */
  readonly text: string;
}

const detailIn = ({ summary }: Seat) => (summary ? detailOf(summary) : undefined);

/** A seat's actions in `slot`. In variants with a leader, one promise covers all slots, so it is added to each. */
function actionsIn(seat: Seat, slot: number): readonly BallotAction[] {
  const { deeds = [], steps = 0, promised = 0 } = detailIn(seat) ?? {};
  const own = deeds.filter(
    (action) => action.slot === slot && (steps === 0 || action.did !== 'promise'),
  );
  if (promised === 0) return own;
  return [...own, { did: 'promise', slot, ballot: promised, step: 0, key: '', batch: {} }];
}

/** How far an honest proposer may be ahead of the acceptors: in slots, and (`turnsAheadMax`) in its own ballots. */
const slotsAheadMax = 2;
const turnsAheadMax = 8;

/** The slots that the summaries mention, ascending. */
export function reportedSlotsOf(seats: readonly Seat[]): number[] {
  const slotsIn = (seat: Seat): readonly number[] => {
    const { deeds = [], steps = 0 } = detailIn(seat) ?? {};
    return deeds.flatMap(({ did, slot }) => (steps > 0 && did === 'promise' ? [] : slot));
  };
  const newestOf = (seat: Seat) =>
    seat.summary ? Math.max(seat.summary.commitIndex, ...slotsIn(seat)) : undefined;
  const last = highestPlausibleNumber(seats, newestOf, slotsAheadMax);
  return [...new Set(seats.flatMap(slotsIn))].filter((slot) => slot <= last).sort((a, b) => a - b);
}

/**
 * The slot to show by default: the first undecided one, or else the newest. If the newest only retries a value that
 * lost in the slot before, that contested slot is shown instead.
 */
export function currentSlotOf(seats: readonly Seat[]): number | undefined {
  const slots = reportedSlotsOf(seats);
  const known = clusterCommitIndex(seats);
  const keysIn = (slot = 0) =>
    new Set(seats.flatMap((seat) => actionsIn(seat, slot).flatMap(({ key }) => key || [])));
  const newest = keysIn(slots.at(-1));
  const before = keysIn(slots.at(-2));
  const isSequel =
    newest.size === 1 && before.size > 1 && [...newest].some((key) => before.has(key));
  return isSequel ? slots.at(-2) : (slots.find((slot) => slot > known) ?? slots.at(-1));
}

export function ballotGridOf(seats: readonly Seat[], slot: number): BallotGrid {
  const rows = rowsOf(seats, slot);
  const chosen = rows.findLast((row) => row.chosen)?.chosen ?? null;
  const claiming = seats.filter(
    (seat) => (seat.summary?.commitIndex ?? 0) >= slot || detailIn(seat)?.known.includes(slot),
  );
  const knowers = chosen || isCorroborated(claiming) ? claiming.map(({ name }) => name) : [];
  const table = { slot, rows, chosen, knowers };
  return { ...table, text: [...describeBallots(seats, table), verdictOf(seats, table)].join(' ') };
}

/** Describes the value in a ballot action. A value without a command is called "a no-op". */
const textOf = ({ batch }: BallotAction): string => batchText(batch) || 'a no-op';

/** Identifies a value by key and text, so that one acceptor cannot relabel a value that the others accepted. */
const valueOf = (action: BallotAction): string => `${action.key} ${textOf(action)}`;

/** Gives each distinct accepted value a label and a colour. The map is keyed by `valueOf`. */
function cardsOf(deeds: readonly BallotAction[]): ReadonlyMap<string, AcceptedValue> {
  const accepted = new Map(
    deeds.flatMap((action) => (action.did === 'accept' ? [[valueOf(action), action]] : [])),
  );
  const batches = [...accepted.values()].map(({ batch }) => batch);
  const values = valueLabelsOf(batches, { charactersMax: 8, empty: 'no-op' });
  return new Map(
    [...accepted].map(([key, action], i) => [
      key,
      { ...(values[i] as ValueLabel), key, text: textOf(action) },
    ]),
  );
}

function rowsOf(seats: readonly Seat[], slot: number): BallotRow[] {
  const steps = highestCorroboratedNumber(seats, (seat) => detailIn(seat)?.steps) ?? 0;
  const highestOf = (seat: Seat) =>
    seat.summary ? Math.max(0, ...actionsIn(seat, slot).map(({ ballot }) => ballot)) : undefined;
  const highest = highestPlausibleNumber(seats, highestOf, turnsAheadMax * seats.length);
  const columns = seats.map((seat) =>
    actionsIn(seat, slot).filter(({ ballot }) => ballot <= highest),
  );
  const all = columns.flat().toSorted((a, b) => a.ballot - b.ballot || a.step - b.step);
  const cards = cardsOf(all);
  const promises = columns.map((deeds) => Math.max(0, ...deeds.map(({ ballot }) => ballot)));
  const owners = [...new Set(all.map(({ ballot }) => ballot % seats.length))].sort((a, b) => a - b);
  const heads = new Map(all.map(({ ballot, step }) => [`${ballot} ${step}`, { ballot, step }]));
  return [...heads.values()].reverse().map(({ ballot, step }) => {
    const here = (action: BallotAction) => action.ballot === ballot && action.step === step;
    const cells = columns.map((deeds, i): BallotCell => {
      const hasPromised = deeds.some((action) => here(action) && action.did === 'promise');
      const accepted = deeds.find((action) => here(action) && action.did === 'accept');
      const key = accepted ? valueOf(accepted) : '';
      const isClosed = (promises[i] ?? 0) > ballot;
      const promise = !hasPromised ? null : isClosed ? 'earlier' : 'holds';
      return { card: cards.get(key) ?? null, promise, isClosed };
    });
    const isFast = step < steps - 1 && cells.some(({ card }) => card);
    const held = cells.flatMap(({ card }) => card ?? []);
    const needed = isFast ? fastQuorum(seats.length) : classicQuorum(seats.length);
    const chosen = held.find((card) => held.filter((one) => one === card).length >= needed) ?? null;
    const ofOwner = columns[ballot % seats.length] ?? [];
    const wanted = ofOwner.find((action) => here(action) && action.did === 'want');
    const kind = isFast ? `fast: ${needed} equal votes needed` : `classic: ${needed} needed`;
    return {
      ballot,
      step,
      cells,
      chosen,
      owner: seats[ballot % seats.length]?.name ?? '',
      side: owners.indexOf(ballot % seats.length),
      note: wanted ? `wanted ${textOf(wanted)}` : steps > 1 && held.length > 0 ? kind : '',
      isOverruled: Boolean(wanted && held[0] && held[0].key !== valueOf(wanted)),
    };
  });
}

/** The number of ballots from which competing proposers are described as duelling. */
const duelBallots = 3;

function describeBallots(
  seats: readonly Seat[],
  { rows, chosen, knowers }: Omit<BallotGrid, 'text'>,
): string[] {
  const cardsIn = ({ cells }: BallotRow) => new Set(cells.flatMap(({ card }) => card ?? []));
  const story: string[] = [];
  const owners = [...new Set(rows.map(({ owner }) => owner))];
  if (
    rows.length >= duelBallots &&
    owners.length > 1 &&
    rows.some(({ note }) => note.startsWith('wanted'))
  ) {
    story.push(
      `${joinNames(owners)} duel: ${rows.length} ballots${chosen ? '' : ' without a choice'}.`,
    );
  }
  const waiting = seats.filter((seat) => detailIn(seat)?.backsOff).map(({ name }) => name);
  if (waiting.length > 0 && knowers.length === 0)
    story.push(`Back-off holds ${joinNames(waiting)}.`);
  if (rows.some((row) => cardsIn(row).size > 1))
    story.push('Different values got votes in one fast step.');
  const overruled = rows.find(({ isOverruled }) => isOverruled);
  const [card] = overruled ? cardsIn(overruled) : [];
  const source =
    overruled &&
    rows.find((row) => row.ballot < overruled.ballot && cardsIn(row).has(card as AcceptedValue));
  if (overruled && source) {
    story.push(
      `${overruled.owner} ${overruled.note}, but must propose ${card?.text}: it was accepted in ballot ${source.ballot}.`,
    );
  }
  return story;
}

function verdictOf(
  seats: readonly Seat[],
  { rows, chosen, knowers }: Omit<BallotGrid, 'text'>,
): string {
  const values = new Set(rows.flatMap((row) => row.chosen ?? []));
  if (values.size > 1)
    return `${joinNames([...values].map(({ text }) => `“${text}”`))} are both chosen: a rule was broken.`;
  const subject = chosen ? `“${chosen.text}” is chosen` : 'The slot is decided';
  if (knowers.length === seats.length) return `${subject}, and all know it.`;
  if (knowers.length > 0) return `${subject}. It is known to ${joinNames(knowers)}.`;
  if (chosen) return `${subject}, and nobody knows it yet.`;
  const unheard = seats.filter(({ stale }) => stale).map(({ name }) => name);
  if (unheard.length === 0) return 'Nothing is chosen yet.';
  return `This screen does not hear ${joinNames(unheard)}, so it cannot tell whether a value is chosen.`;
}

/** Caches each picture's ballot table, because `chosenAndKnownTimes` rescans the history for every new picture. */
const tables = new WeakMap<HistoryMoment['picture'], BallotGrid>();

/** Finds when a value was first shown as chosen in `slot`, and when a replica first learned it, up to `now`. */
export function chosenAndKnownTimes(moments: readonly HistoryMoment[], slot: number, now: number) {
  let chosenAt: number | null = null;
  let knownAt: number | null = null;
  for (let i = moments.length - 1; i >= 0; i--) {
    const { at, picture } = moments[i] as HistoryMoment;
    if (at > now) continue;
    const known = tables.get(picture);
    const table = known?.slot === slot ? known : ballotGridOf(picture.seats, slot);
    tables.set(picture, table);
    const { chosen, knowers } = table;
    if (!chosen) break;
    chosenAt = at;
    if (knowers.length > 0) knownAt = at;
  }
  return { chosenAt: chosenAt ?? null, knownAt: knownAt ?? null };
}
