/**
 * One height as a table: a row for each round, two votes for each replica. Each column comes from that replica's own
 * summary. If that lacks a vote, as after a restart, the vote comes from a replica that received it.
 */
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { proposerOf } from '#protocols/tendermint/rules.ts';
import {
  detailOf,
  type HeightSummary,
  voteMarks,
  type RoundSummary,
} from '#protocols/tendermint/summary.ts';
import {
  mostCommonText,
  highestPlausibleNumber,
  isCorroborated,
  highestCorroboratedNumber,
} from '#runtime/membership/corroboration.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { valueLabelsOf, type ValueLabel } from '#ui/cluster/model/value-labels.ts';

/** A value, and the round in which it was locked, got a quorum of prevotes, or was decided. */
export interface ValueAtRound {
  readonly value: ValueLabel;
  readonly round: number;
}

export interface ValidatorColumn {
  readonly seat: Pick<SeatView, 'id' | 'name' | 'confirmationsNeeded'>;
  readonly locked: ValueAtRound | null;
  readonly valid: ValueAtRound | null;
  readonly decided: ValueAtRound | null;
}

export type VoteLabel = ValueLabel | 'nil' | null;

export interface RoundCell {
  readonly prevote: VoteLabel;
  readonly precommit: VoteLabel;
  /** A short reason for the replica's votes; empty if there is nothing to add. */
  readonly remark: string;
  /** Whether the cell is highlighted, because the replica's lock conflicted with the proposal. */
  readonly isStressed: boolean;
}

export interface RoundRow {
  readonly round: number;
  readonly proposer: string;
  readonly proposal: { readonly value: ValueLabel; readonly validRound: number | null } | null;
  readonly cells: readonly RoundCell[];
  /** The highest number of precommits for any one value. */
  readonly precommits: number;
  readonly outcome: 'decided' | 'no decision' | 'open';
}

export interface RoundGrid {
  readonly height: number;
  readonly quorum: number;
  readonly columns: readonly ValidatorColumn[];
  readonly rows: readonly RoundRow[];
  readonly values: readonly ValueLabel[];
  /** Set if a replica's lock conflicts with the newest proposal. `opens` says whether the proposal's proof unlocks it. */
  readonly contest: {
    readonly name: string;
    readonly lock: ValueAtRound;
    readonly proof: ValueAtRound | null;
    readonly opens: boolean;
  } | null;
  readonly text: string;
}

type Seat = Pick<SeatView, 'id' | 'name' | 'summary' | 'confirmationsNeeded'>;

const refusals: Readonly<Record<NonNullable<RoundSummary['refusal']>, string>> = {
  'no-proposal': 'got no proposal',
  locked: 'refuses: locked',
  'older-proof': 'refuses: newer lock',
  unproven: 'refuses: false proof',
  'wrong-digest': 'refuses: wrong digest',
};

const rowsMax = 4;
const naming = { charactersMax: 6, empty: 'empty' };

const isUsed = ({ rounds }: HeightSummary): boolean =>
  rounds.some(
    ({ proposal, prevotes, precommits }) => proposal || /[^.]/.test(prevotes + precommits),
  );

/** Builds the table of the newest height that has a proposal or a vote, or else of the newest confirmed height. */
export function roundGridOf(seats: readonly Seat[]): RoundGrid | null {
  const summary = seats.find((seat) => seat.summary?.detail)?.summary;
  const detail = summary && detailOf(summary);
  if (!detail) return null;
  const { voters } = summary.configuration;
  const heightsOf = (seat?: Seat) => (seat?.summary && detailOf(seat.summary)?.heights) ?? [];
  const height = heightOf(seats, heightsOf);
  const seated = voters.map((id): Seat => {
    const unknown = { id, name: '?', summary: null, confirmationsNeeded: Infinity };
    return seats.find((seat) => seat.id === id) ?? unknown;
  });
  const at = (seat: Seat) => heightsOf(seat).find(({ n }) => n === height);
  const lastRound = highestPlausibleNumber(seated, (seat) => at(seat)?.round, 1);
  const own = seated.map((seat) => {
    const one = at(seat);
    return one && { ...one, rounds: one.rounds.filter(({ round }) => round <= lastRound) };
  });
  const values = valuesOf(own.filter((one) => one !== undefined));

  const columns = seated.map((seat, place): ValidatorColumn => {
    const held = (key: 'locked' | 'valid' | 'decided'): ValueAtRound | null => {
      const lock = own[place]?.[key];
      const value = valueAt(values, own[place], lock?.value);
      return lock && value ? { value, round: lock.round } : null;
    };
    const hasDecided = (seat.summary?.commitIndex ?? 0) >= height;
    return {
      seat,
      locked: held('locked'),
      valid: held('valid'),
      decided: hasDecided ? held('decided') : null,
    };
  });

  const rows = rowsOf(height, columns, own, values);
  const table = {
    height,
    quorum: byzantineQuorum(voters.length),
    columns,
    rows: rows.slice(-rowsMax),
    values: [...values.values()],
  };
  const contest = contestOf(columns, rows.at(-1));
  return { ...table, contest, text: textOf({ ...table, contest }) };
}

/** Picks the height to show among those that enough seats have reached: the newest with activity, or else the newest. */
function heightOf(
  seats: readonly Seat[],
  heightsOf: (seat: Seat) => readonly HeightSummary[],
): number {
  const all = seats.flatMap(heightsOf);
  const last =
    highestCorroboratedNumber(seats, (seat) => heightsOf(seat).at(-1)?.n) ??
    Math.min(...all.map(({ n }) => n));
  const near = all.filter(({ n }) => n <= last);
  const used = near.filter(isUsed);
  return Math.max(0, ...(used.length > 0 ? used : near).map(({ n }) => n));
}

function valueAt(
  values: ReadonlyMap<string, ValueLabel>,
  of: HeightSummary | undefined,
  letter: string | undefined,
): ValueLabel | undefined {
  return values.get(of?.values.find((value) => value.letter === letter)?.digest ?? '');
}

const areEnough = (
  columns: readonly ValidatorColumn[],
  says: (column: ValidatorColumn) => boolean,
): boolean => isCorroborated(columns.filter(says).map(({ seat }) => seat));

/**
 * Builds one table row for each round of `height`.
 * @param own each replica's own report of this height, in the order of `columns`
 */
function rowsOf(
  height: number,
  columns: readonly ValidatorColumn[],
  own: readonly (HeightSummary | undefined)[],
  values: ReadonlyMap<string, ValueLabel>,
): RoundRow[] {
  const voters = columns.map(({ seat }) => seat.id);
  const numbers = new Set(own.flatMap((one) => one?.rounds.map(({ round }) => round) ?? []));
  const inOrder = [...numbers].sort((a, b) => a - b);
  /** For each column, the value of the replica's last non-nil precommit in the rounds so far. */
  const locks: VoteLabel[] = [];
  return inOrder.map((round): RoundRow => {
    const seen = own.map((one) => one?.rounds.find((other) => other.round === round));
    /**
     * Reads a fact about the replica at index `place` from its own report, or else from enough matching reports of
     * others.
     */
    const known = <T>(place: number, read: (at: number) => T | null | undefined): T | null => {
      const reported = columns.map((_, at) => read(at));
      const isSeen = (one: T): boolean => {
        const alike = columns.filter(
          (_, at) => JSON.stringify(reported[at]) === JSON.stringify(one),
        );
        return isCorroborated(alike.map(({ seat }) => seat));
      };
      return reported[place] ?? [...new Set(reported)].find((one) => one && isSeen(one)) ?? null;
    };
    const voteOf = (place: number, kind: 'prevotes' | 'precommits'): VoteLabel =>
      known<ValueLabel | 'nil'>(place, (at) => {
        const mark = seen[at]?.[kind][place];
        return mark === voteMarks.nil ? 'nil' : valueAt(values, own[at], mark);
      });
    const proposer = voters.indexOf(proposerOf(height, round, { voters }));
    const proposal = known(proposer, (at) => {
      const value = valueAt(values, own[at], seen[at]?.proposal?.value);
      return value && { value, validRound: seen[at]?.proposal?.validRound ?? null };
    });
    const cells = columns.map((_, place) => {
      const votes = { prevote: voteOf(place, 'prevotes'), precommit: voteOf(place, 'precommits') };
      const cell = cellOf(votes, locks[place] ?? null, seen[place]);
      if (votes.precommit && votes.precommit !== 'nil') locks[place] = votes.precommit;
      return cell;
    });
    const counts = [...values.values()].map(
      (value) => cells.filter(({ precommit }) => precommit === value).length,
    );
    const isDecided = areEnough(columns, ({ decided }) => decided?.round === round);
    const isOpen =
      round === inOrder.at(-1) && !areEnough(columns, ({ decided }) => decided !== null);
    const outcome = isDecided ? 'decided' : isOpen ? 'open' : 'no decision';
    return {
      round,
      proposer: columns[proposer]?.seat.name ?? '',
      proposal,
      cells,
      precommits: Math.max(0, ...counts),
      outcome,
    };
  });
}

/** Labels the values of a height. The map is keyed by digest, in the order in which the values were proposed. */
function valuesOf(heights: readonly HeightSummary[]): Map<string, ValueLabel> {
  const proposed = heights
    .flatMap(({ rounds, values }) =>
      rounds.flatMap(({ round, proposal }) =>
        values
          .filter(({ letter }) => letter === proposal?.value)
          .map((value) => ({ ...value, round })),
      ),
    )
    .sort((a, b) => a.round - b.round);
  const named = heights.flatMap(({ values }) => [
    ...new Map(values.map((one) => [one.digest, one])).values(),
  ]);
  const digests = new Set([...proposed, ...named].map(({ digest }) => digest));
  const batches = new Map(
    [...digests].map((digest) => {
      const reported = named.flatMap((one) => (one.digest === digest ? (one.batch ?? []) : []));
      const text = mostCommonText(reported.map(batchText));
      return [digest, reported.find((batch) => batchText(batch) === text) ?? null];
    }),
  );
  const values = valueLabelsOf([...batches.values()], naming);
  return new Map([...batches.keys()].map((digest, i) => [digest, values[i] as ValueLabel]));
}

function cellOf(
  votes: Pick<RoundCell, 'prevote' | 'precommit'>,
  lock: VoteLabel,
  own: RoundSummary | undefined,
): RoundCell {
  const { prevote, precommit } = votes;
  if (lock && prevote && prevote !== 'nil' && prevote !== lock) {
    const isProven = (own?.proposal?.validRound ?? null) !== null;
    return {
      ...votes,
      remark: isProven ? 'proof opens lock' : 'against its lock',
      isStressed: true,
    };
  }
  const refusal = prevote === 'nil' ? own?.refusal : null;
  if (refusal === 'locked' || refusal === 'older-proof')
    return { ...votes, remark: refusals[refusal], isStressed: true };
  const locks = precommit !== null && precommit !== 'nil';
  return {
    ...votes,
    remark: locks ? 'locks' : refusal ? refusals[refusal] : '',
    isStressed: false,
  };
}

function contestOf(
  columns: readonly ValidatorColumn[],
  row: RoundRow | undefined,
): RoundGrid['contest'] {
  if (!row?.proposal || row.outcome !== 'open') return null;
  const { value, validRound } = row.proposal;
  const column = columns.find(
    ({ locked }) => locked && locked.value !== value && locked.round < row.round,
  );
  if (!column?.locked) return null;
  const proof = validRound === null ? null : { value, round: validRound };
  return {
    name: column.seat.name,
    lock: column.locked,
    proof,
    opens: proof !== null && proof.round >= column.locked.round,
  };
}

function textOf({ columns, rows, quorum, contest }: Omit<RoundGrid, 'text'>): string {
  const namesOf = (is: (column: ValidatorColumn) => unknown) =>
    joinNames(columns.filter(is).map(({ seat }) => seat.name));
  const claimed = [...new Set(columns.flatMap((column) => column.decided?.value ?? []))];
  const decided = claimed.filter((value) =>
    areEnough(columns, (column) => column.decided?.value === value),
  );
  const by = (value: ValueLabel) =>
    `${namesOf((column) => column.decided?.value === value)} decided ${value.name}`;
  if (decided.length > 1)
    return `A fork: ${decided.map(by).join(', but ')}. More than f replicas have lied.`;
  const others = claimed.filter((value) => value !== decided[0]);
  const unconfirmed = others.map((value) => `By their own word, ${by(value)}.`);
  if (decided[0])
    return [`${by(decided[0])}: a quorum precommitted it in one round.`, ...unconfirmed].join(' ');
  if (unconfirmed.length > 0) return unconfirmed.join(' ');
  const row = rows.at(-1);
  if (!row) return '';
  if (contest) {
    const { name, lock, proof, opens } = contest;
    const locked = `${name} is locked on ${lock.value.name} since round ${lock.round}.`;
    if (!proof) return `${locked} ${row.proposer} shows no proof, so ${name} must prevote nil.`;
    return `${locked} The proof for ${proof.value.name} is from round ${proof.round}, so it ${opens ? 'opens' : 'is too old for'} this lock.`;
  }
  if (row.precommits > 0)
    return `${namesOf((column) => column.locked?.round === row.round) || 'A replica'} saw ${quorum} prevotes for one value, and locked. A decision takes ${quorum} precommits.`;
  if (row.cells.some(({ precommit }) => precommit))
    return `After ${quorum} precommits and a short wait, round ${row.round + 1} begins.`;
  if (row.proposal)
    return `A replica that sees ${quorum} prevotes for ${row.proposal.value.name} locks on it.`;
  return `It is the turn of ${row.proposer}. If a command waits and no proposal comes, the others prevote nil.`;
}
