/**
 * The log strip: the newest few entries as cards, with a dot for each replica's copy. Without a log, the cards are
 * instances or keys. In a partition, each side has its own cards. An entry on which the logs differ stays in sight.
 */
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import {
  logTailMax,
  andMoreSuffix,
  type BatchSummary,
  type EntrySummary,
} from '#protocols/shared/contract/display/summary.ts';
import { isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { sanitizeInline, joinNames } from '#protocols/shared/contract/display/words.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { isCorroborated } from '#runtime/membership/corroboration.ts';
import type { DisputedEntry } from '#ui/cluster/headline/dispute.ts';
import { batchText, noCommandLabel } from '#ui/cluster/model/batch-text.ts';
import { instanceRows, startedInstancesOf } from '#ui/cluster/model/consensus-instances.ts';
import { describeFace } from '#ui/cluster/model/faces.ts';
import {
  committedIndexOf,
  hasNoNews,
  isReplicaDown,
  isSeatAlive,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';
import {
  colouredValueIn,
  filteredValueColour,
  paletteOf,
  valueLabelsOf,
} from '#ui/cluster/model/value-labels.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';
import { partitionSidesOf, sideNameOf } from '#ui/cluster/model/partition.ts';
import { contentOf, logRows, type LogRow } from './log-rows.ts';
import { hasTooManyLiars } from '#runtime/cluster/verdicts.ts';

/** A command or a value that some replicas hold. */
export interface StripVersion {
  /** The command, such as `drink = tea`. For `lunch`, and if the card has several versions, only the value: `tea`. */
  readonly text: string;
  readonly colour: string;
  /** Another version on its card is committed or decided, and the protocol promises that this one never will be. */
  readonly hasLost?: boolean;
}

/** What one replica holds: an index into the card's `versions`, `none`, or `unknown` to this screen. */
export type StripCopy = number | 'none' | 'unknown';

export type StripState =
  | 'committed'
  | 'decided'
  | 'waits'
  /** Replicas have committed or decided different versions. */
  | 'fork'
  /** This screen has too few recent reports to know the state. */
  | 'no news'
  /** Without consensus, nothing is ever committed: the copies of a key are equal, or not. */
  | 'equal'
  /** Also for the versions in a cluster that promises nothing any more, until they are a fork. */
  | 'differs';

export interface StripCard {
  /** The card's log index, instance or key. It is not unique, because two keys may be displayed alike. */
  readonly place: string;
  /** The commands or values held at this place. There are several if replicas differ. */
  readonly versions: readonly StripVersion[];
  /** The version that each replica holds, in roster order. The card draws these as dots. */
  readonly copies: readonly StripCopy[];
  readonly state: StripState;
}

export interface StripLog {
  /** The heading, such as `The log` or `Ben’s log`. */
  readonly title: string;
  /** This screen has no news from any replica of this side, so the cards show what it last knew. */
  readonly isOutdated: boolean;
  /** The cards to show, oldest first. */
  readonly cards: readonly StripCard[];
}

interface StripInput {
  readonly seats: readonly SeatView[];
  /** The names of the epoch's switches that are on. */
  readonly switches?: readonly string[];
  /** The facilitator's partition. It only orders the logs, so that each stands below its side of the ring. */
  readonly partition?: PartitionSides | null | undefined;
  /** The entry on which the logs differ. Its card stays visible in the log of the largest side. */
  readonly disputed?: DisputedEntry | null;
}

/** The side to build cards for, all seats of the cluster, and the maximum number of cards. */
interface Scope {
  readonly side: readonly SeatView[];
  readonly seats: readonly SeatView[];
  readonly cardsMax: number;
  /** Whether the cluster has forked, or has more liars than it tolerates. One replica's report then counts (T4). */
  readonly isUnsafe: boolean;
}

/**
 * Builds one log or, in a partition, one for each of the two largest sides.
 * @param cardsMaxOf given the number of logs, returns how many cards fit into each; at least 1
 */
export function stripLogsOf(
  { seats, switches = [], partition, disputed }: StripInput,
  ui: ProtocolUi,
  cardsMaxOf: (logs: number) => number,
): readonly StripLog[] {
  const isLeft = (side: readonly SeatView[]) => side.some(({ id }) => partition?.[0].includes(id));
  const all = partitionSidesOf(seats).toSorted((a, b) => Number(isLeft(b)) - Number(isLeft(a)));
  const largest = all.toSorted((a, b) => b.length - a.length).slice(0, 2);
  const sides = all.length > 1 ? all.filter((side) => largest.includes(side)) : [seats];
  const noun = ui.instances ? 'decisions' : ui.newestWrites ? 'keys' : 'log';
  const cardsMax = cardsMaxOf(sides.length);
  const isUnsafe =
    seats.some(({ fork }) => fork) ||
    hasTooManyLiars({ seats, header: { protocol: ui.name, switches } });
  const cardsFor = (side: readonly SeatView[]): readonly StripCard[] => {
    const cards = cardsOf({ side, seats, cardsMax, isUnsafe }, ui);
    // If a side of a partition has space for only one card, it shows its progress instead of the disputed entry.
    const hasRoom = sides.length === 1 || (side === largest[0] && cardsMax > 1);
    return disputed && hasRoom ? withCard(disputedCard(disputed), cards, cardsMax) : cards;
  };
  return sides.map((side) => ({
    title: `${sides.length > 1 ? `${sideNameOf(side, ui.terms)}’s` : 'The'} ${noun}`,
    isOutdated: sides.length > 1 && side.every(hasNoNews),
    cards: cardsFor(side),
  }));
}

function cardsOf(scope: Scope, { instances, newestWrites }: ProtocolUi): StripCard[] {
  if (instances) return instanceCards(scope, instances);
  return newestWrites ? keyCards(scope, newestWrites) : entryCards(scope);
}

/** Describes a card in words: `7: pasta at Ana and Ben; rice at Eva. State: waits.` */
export function describeStripCard(card: StripCard, seats: readonly SeatView[]): string {
  const namesWith = (copy: StripCopy) =>
    seats.filter((_, i) => card.copies[i] === copy).map(({ name }) => name);
  const held = card.versions.map(
    ({ text, hasLost }, i) =>
      `${text} at ${joinNames(namesWith(i))}${hasLost ? ', which has lost' : ''}`,
  );
  const unknown = namesWith('unknown');
  const rest = unknown.length === 0 ? '' : ` Not known of ${joinNames(unknown)}.`;
  return `${card.place}: ${held.join('; ')}. State: ${card.state}.${rest}`;
}

/** The most dots that fit on a card. With more replicas, the card shows a count instead. */
export const dotsMax = 7;

/** Counts the copies: `12 of 16`, or `9 + 3 of 16` for two versions. */
export function copyCountText({ versions, copies }: StripCard): string {
  const counts = versions.map((_, i) => copies.filter((copy) => copy === i).length);
  return `${counts.join(' + ')} of ${copies.length}`;
}

// Helpers for all kinds of cards

/** The dot for a replica whose last report has no copy. If it is silent, it may have received one since. */
const missingAt = (seat: SeatView): StripCopy =>
  hasNoNews(seat) && seat.condition !== 'wiped' ? 'unknown' : 'none';

/**
 * Whether enough seats support a claim. At least one must not be a known liar, so that a liar's tab does not rely on
 * its own replica alone.
 */
const isBelieved = (supporters: readonly SeatView[]): boolean =>
  isCorroborated(supporters) && supporters.some(({ liar }) => !liar);

/** The support for one version of a card. */
interface Support {
  /** The seats that report this version as committed or decided. */
  readonly seats: readonly SeatView[];
  /** Whether enough seats confirm that. */
  readonly isDone: boolean;
}

/** Determines a card's state, and marks the versions that have lost. */
function outcomeOf(
  versions: readonly StripVersion[],
  supports: readonly Support[],
  done: 'committed' | 'decided',
  { side, isUnsafe }: Scope,
): Pick<StripCard, 'versions' | 'state'> {
  // The victim of a lie may be alone with its version, and may commit it at any moment. So no version has lost.
  const reported = supports.filter(({ seats }) => seats.length > 0).length;
  if (isUnsafe && versions.length > 1 && reported > 0) {
    return { versions, state: reported > 1 ? 'fork' : 'differs' };
  }
  const { length } = supports.filter(({ isDone }) => isDone);
  if (length === 0) return { versions, state: side.every(hasNoNews) ? 'no news' : 'waits' };
  return {
    versions: versions.map((one, i) => (supports[i]?.isDone ? one : { ...one, hasLost: true })),
    state: length > 1 ? 'fork' : done,
  };
}

// Cards for protocols with a log

function entryCards(scope: Scope): StripCard[] {
  const rows = logRows(scope.side, logTailMax);
  const proposed = rows.filter(({ versions }) => versions.some(isProposed));
  const spelled = withFewLonelyRows(proposed, scope);
  const commands = spelled.filter(({ versions }) => !versions.every(isHousekeeping));
  // Housekeeping is shown only if it is the newest entry, and never instead of a command if just one card fits.
  const newest = spelled.at(-1);
  const hasRoom = commands.length === 0 || scope.cardsMax > 1;
  const shown = newest && hasRoom && newest !== commands.at(-1) ? [...commands, newest] : commands;
  const cards = shown.slice(-scope.cardsMax).map((row) => entryCard(row, scope));
  const compacted = rows.findLast(({ versions }) => versions.length === 0);
  const isFirst = compacted && compacted.index < (shown[0]?.index ?? Infinity);
  if (!isFirst || cards.length >= scope.cardsMax) return cards;
  return [...snapshotCard(compacted, scope), ...cards];
}

/** Whether no person has asked for this entry: it is a no-op, or only an order of the room, such as a grant. */
const isHousekeeping = ({ kind, batch: { command, more } }: EntrySummary): boolean =>
  kind === 'noop' || (command !== undefined && isAdminCommand(command) && !more);

/** The card for a forked entry. Each version is committed somewhere, so none is marked as lost. */
function disputedCard({ row, seats }: DisputedEntry): StripCard {
  const scope = { side: seats, seats, cardsMax: 1, isUnsafe: true };
  return { ...entryCard(row, scope), state: 'fork' };
}

/** Adds `kept` to `cards`. It replaces the card of the same place, or else goes first, evicting the oldest if full. */
function withCard(kept: StripCard, cards: readonly StripCard[], cardsMax: number): StripCard[] {
  const at = cards.findIndex(({ place }) => place === kept.place);
  if (at >= 0) return cards.with(at, kept);
  return [kept, ...cards.slice(cards.length < cardsMax ? 0 : 1)];
}

/**
 * Rows that only one seat reports get at most half of the cards, plus any unused ones. Otherwise a false log could hide
 * the true one (T4).
 */
function withFewLonelyRows(rows: readonly LogRow[], { side, cardsMax }: Scope): readonly LogRow[] {
  const lonely = rows.filter(({ index, versions }) => {
    const hasCommand = versions.some(({ kind }) => kind !== 'noop');
    const holders = side.filter((seat) => {
      const entry = entryAt(seat, index);
      return entry && (entry.kind !== 'noop' || !hasCommand);
    });
    const hasWitness = side.some((seat) => !holders.includes(seat) && isSeatAlive(seat));
    return holders.length === 1 && hasWitness && !isCorroborated(holders);
  });
  const allowed = Math.max(Math.floor(cardsMax / 2), cardsMax - (rows.length - lonely.length));
  const leftOut = lonely.slice(0, Math.max(0, lonely.length - allowed));
  return rows.filter((row) => !leftOut.includes(row));
}

/** Whether the entry's proposal has arrived. PBFT's summary lists a slot as soon as any vote for it arrives. */
const isProposed = ({ kind, batch }: EntrySummary): boolean =>
  kind !== 'command' || batch.command !== undefined || batch.label !== undefined;

const hasCommitted = ({ summary, condition }: SeatView, index: number): boolean =>
  condition !== 'wiped' && index <= committedIndexOf(summary);

function entryAt({ summary, condition }: SeatView, index: number): EntrySummary | undefined {
  if (condition === 'wiped' || !summary || index > summary.lastIndex) return undefined;
  return summary.log.find((entry) => entry.index === index && isProposed(entry));
}

function entryCard(row: LogRow, scope: Scope): StripCard {
  const { side, seats } = scope;
  const { index } = row;
  const versions = row.versions.filter(isProposed);
  const contents = versions.map(contentOf);
  const held = seats.map((seat): StripCopy | 'older' => {
    const entry = entryAt(seat, index);
    if (!entry) return hasCommitted(seat, index) ? 'older' : missingAt(seat);
    const version = contents.indexOf(contentOf(entry));
    if (version >= 0) return version;
    // If a seat on this side matches no version, it knows only the entry's digest.
    return side.includes(seat) ? 'unknown' : missingAt(seat);
  });
  const supporters = versions.map((_, version) =>
    seats.filter((seat, i) => held[i] === version && hasCommitted(seat, index)),
  );
  // The other side may be so far ahead that its summaries no longer have the entry.
  const ahead = seats.filter((seat, i) => held[i] === 'older' && !side.includes(seat));
  const supports = supporters.map((own) => ({
    seats: own,
    isDone:
      isBelieved(own) ||
      (versions.length === 1 && isUnanimous(side, own) && isBelieved([...own, ...ahead])),
  }));
  const believed = supporters.filter(isBelieved);
  const older = believed.length === 1 ? supporters.findIndex(isBelieved) : 'unknown';
  const copies = held.flatMap((copy) => (typeof copy === 'number' && versions[copy]) || []);
  return {
    place: `${index}`,
    copies: held.map((copy) => (copy === 'older' ? older : copy)),
    ...outcomeOf(entryVersions(versions, copies), supports, 'committed', scope),
  };
}

/**
 * Whether all running seats of `side` support a command. This is required because the seats that are further ahead
 * confirm only that the index is committed, not which command it holds (T4).
 */
function isUnanimous(side: readonly SeatView[], supporters: readonly SeatView[]): boolean {
  const asked = side.filter((seat) => supporters.includes(seat) || !isReplicaDown(seat));
  return asked.some(({ liar }) => !liar) && asked.every((seat) => supporters.includes(seat));
}

/** @param copies the version of each replica that has one. With them, each word has the colour of its face */
function entryVersions(
  entries: readonly EntrySummary[],
  copies: readonly EntrySummary[],
): StripVersion[] {
  const batches = entries.map(({ batch }) => batch);
  const colourOf = paletteOf(
    copies.map(({ batch }) => colouredValueIn(batch)),
    batches.map(colouredValueIn),
  );
  const labels = valueLabelsOf(batches, { charactersMax: Infinity, empty: noCommandLabel });
  return batches.map((batch, i) => {
    const label = batches.length > 1 ? labels[i] : undefined;
    const short = label && (label.name === label.letter ? label.text : label.name);
    return { text: short ?? cardTextOf(batch), colour: colourOf(colouredValueIn(batch)) };
  });
}

/** A write as a face shows it, such as `soup` or `colour = teal`; any other batch in full. */
function cardTextOf(batch: BatchSummary): string {
  const { command } = batch;
  if (command?.op !== 'put') return batchText(batch) || noCommandLabel;
  const key = command.key === lunchKey ? null : command.key;
  return describeFace({ key, word: command.value }) + andMoreSuffix(batch);
}

/** One card for all compacted entries up to this row. There is no card unless they are known to be committed. */
function snapshotCard({ index }: LogRow, { seats }: Scope): StripCard[] {
  if (!isBelieved(seats.filter((seat) => hasCommitted(seat, index)))) return [];
  const versions = [{ text: 'in a snapshot', colour: filteredValueColour(null) }];
  const copies = seats.map((seat) => (hasCommitted(seat, index) ? 0 : missingAt(seat)));
  return [{ place: index === 1 ? '1' : `1–${index}`, versions, copies, state: 'committed' }];
}

// Cards for protocols without a log

function instanceCards(scope: Scope, { values }: InstanceSpec): StripCard[] {
  const { side, seats, cardsMax } = scope;
  return instanceRows(side, cardsMax)
    .toReversed()
    .map(({ instance, cells }) => {
      const decisions = seats.map(
        ({ summary }) =>
          startedInstancesOf(summary).find((one) => one.instance === instance)?.decision ?? null,
      );
      const decided = ([0, 1] as const).filter((value) =>
        cells.some((cell) => cell?.decision === value),
      );
      const words = decided.length > 0 ? decided.map((value) => values[value]) : null;
      const supports = decided
        .map((value) => seats.filter((_, i) => decisions[i] === value))
        .map((own) => ({ seats: own, isDone: isBelieved(own) }));
      const versions = words?.map(valueVersion) ?? [
        { text: `${values.join(' or ')}?`, colour: filteredValueColour(null) },
      ];
      return {
        place: `${instance}`,
        copies: seats.map((seat, i) => {
          const version = decided.findIndex((value) => value === decisions[i]);
          return version >= 0 ? version : missingAt(seat);
        }),
        ...outcomeOf(versions, supports, 'decided', scope),
      };
    });
}

const valueVersion = (value: string): StripVersion => ({
  text: sanitizeInline(value),
  colour: filteredValueColour(value),
});

function keyCards(
  { side, seats, cardsMax }: Scope,
  newestWrites: NonNullable<ProtocolUi['newestWrites']>,
): StripCard[] {
  const writesOf = ({ summary }: SeatView) => (summary ? newestWrites(summary) : []);
  const newest = side.flatMap(writesOf).toSorted((a, b) => b.time - a.time);
  const keys = [...new Set(newest.map(({ key }) => key))].slice(0, cardsMax).reverse();
  return keys.map((key) => {
    const valueAt = (seat: SeatView) => {
      const write = writesOf(seat).find((one) => one.key === key);
      return write && (write.value ?? '(deleted)');
    };
    const values = [...new Set(side.flatMap((seat) => valueAt(seat) ?? []))].sort();
    const copies = seats.map((seat): StripCopy => {
      const value = valueAt(seat);
      if (value !== undefined && values.includes(value)) return values.indexOf(value);
      const showsAllKeys = writesOf(seat).length === seat.summary?.keys;
      return value !== undefined || showsAllKeys ? missingAt(seat) : 'unknown';
    });
    const isEqual = values.length === 1 && !copies.includes('none');
    const state = !isEqual ? 'differs' : copies.includes('unknown') ? 'no news' : 'equal';
    return { place: sanitizeInline(key), versions: values.map(valueVersion), copies, state };
  });
}
