/**
 * A replica gives its history to others that ask for it. Two rules hold, whatever the messages look like:
 *
 * - A transfer that was begun can be finished while people write. The asker gets all pieces of one snapshot, even if
 *   there is a newer one, and the log keeps the entries that follow it.
 * - K11: an asker gets each entry and each piece once as fast as it asks. All that it gets again counts against a quota
 *   for each period. The content of the answer counts, so a question in other words brings nothing more.
 *
 * A *position* is an index of the log, or a slot in Paxos.
 */
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { periodOf } from '../kit/answers.ts';
import { bytesOfText } from '../kit/batches.ts';
import { type Piece, pieceOf } from './pieces.ts';
import { arm, type Core, type LogState, type Snapshot } from './state.ts';

/** The part that a replica needs next. */
export interface Wanted {
  /** It has everything up to this position. */
  readonly after: number;
  /** The position of the snapshot that has arrived in part, or 0; and how many of its characters have. */
  readonly snapshot: number;
  readonly offset: number;
}

/** A snapshot, and the last position that it replaces. */
export interface PlacedSnapshot {
  readonly position: number;
  readonly snapshot: Snapshot;
}

interface Transfer {
  /** The asker still needs the entries after this position. */
  readonly position: number;
  /** The snapshot at `position`, while the asker fetches it. */
  readonly snapshot: Snapshot | null;
  /** Periods that have ended since its last question. */
  idlePeriods: number;
}

/** What one other replica was given since this one started. */
interface Loan {
  /** The highest entry, the newest snapshot, and how far into that. They never fall. */
  entry: number;
  snapshot: number;
  offset: number;
  /** An upper bound for the bytes that it was given again in this period. */
  repeatedBytes: number;
  /** The timer of the period runs as long as any loan has one. */
  transfer: Transfer | null;
}

export type Loans = Map<ReplicaId, Loan>;

export interface Lender extends Core {
  readonly state: LogState & { readonly loans: Loans };
}

/** The timer that ends the period. */
export const loansTimer = 'loans';

/** An asker repeats its question in each period. After this many without one, it has finished or is gone. */
export const idlePeriodsMax = 4;

/** Whether `asker` may get the entries after the position `after` up to `last`. If so, they count as given. */
export function lendEntries(
  lender: Lender,
  asker: ReplicaId,
  { after, last, bytes }: { readonly after: number; readonly last: number; readonly bytes: number },
): boolean {
  const loan = renew(lender, asker, { position: after, snapshot: null, idlePeriods: 0 });
  if (after < loan.entry && !mayRepeat(loan, bytes)) return false;
  loan.entry = Math.max(loan.entry, last);
  return true;
}

/** The piece for an asker that needs entries which are gone; `null` if it has used up its quota. */
export function lendPiece(
  lender: Lender,
  asker: ReplicaId,
  wanted: Wanted,
  newest: PlacedSnapshot,
): (PlacedSnapshot & { readonly piece: Piece }) | null {
  const begun = lender.state.loans.get(asker)?.transfer;
  // The choice does not depend on the snapshot that a question names: repeated questions would begin anew in turn.
  const { position, snapshot } =
    begun?.snapshot && begun.position > wanted.after
      ? { position: begun.position, snapshot: begun.snapshot }
      : newest;
  const loan = renew(lender, asker, { position, snapshot, idlePeriods: 0 });
  const offset = wanted.snapshot === position ? wanted.offset : 0;
  const piece = pieceOf(snapshot.data, offset, limits.pieceCharactersMax);
  // `position` is never below `loan.snapshot`: that was the newest snapshot once.
  if (position > loan.snapshot || offset >= loan.offset) {
    loan.snapshot = position;
    loan.offset = offset + piece.data.length;
  } else if (!mayRepeat(loan, bytesOfText([piece.data]))) return null;
  return { position, snapshot, piece };
}

function renew(lender: Lender, asker: ReplicaId, transfer: Transfer): Loan {
  const { loans } = lender.state;
  if (!isLending(loans)) beginPeriod(lender);
  const loan = loans.get(asker) ?? { entry: 0, snapshot: 0, offset: 0, repeatedBytes: 0, transfer };
  loan.transfer = transfer;
  loans.set(asker, loan);
  return loan;
}

function beginPeriod(lender: Lender): void {
  arm(lender, loansTimer, periodOf(lender.context.timing));
}

function mayRepeat(loan: Loan, bytes: number): boolean {
  if (loan.repeatedBytes + bytes > limits.repeatedBytesAnsweredMax) return false;
  loan.repeatedBytes += bytes;
  return true;
}

function isLending(loans: Loans): boolean {
  return [...loans.values()].some(({ transfer }) => transfer !== null);
}

/** Call it when `loansTimer` ends, and after a sleep, which cancels all timers (K13). */
export function endPeriod(lender: Lender): void {
  const { loans } = lender.state;
  for (const loan of loans.values()) {
    loan.repeatedBytes = 0;
    if (loan.transfer && ++loan.transfer.idlePeriods > idlePeriodsMax) loan.transfer = null;
  }
  if (isLending(loans)) beginPeriod(lender);
}

/**
 * The last position to forget at a snapshot of the position `executed`: `base`, unless a transfer needs earlier entries.
 * K11: an asker that falls too far behind needs another snapshot.
 */
export function baseWhileLending(loans: Loans, base: number, executed: number): number {
  const needed = [...loans.values()].map(({ transfer }) => transfer?.position ?? base);
  return Math.max(Math.min(base, ...needed), executed - limits.entriesForFollowersMax);
}
