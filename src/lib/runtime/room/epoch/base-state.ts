/** Determines an epoch's final state from the reports of its seats. The next epoch starts from that state. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isCorroborated, confirmationsNeededAmong } from '#runtime/membership/corroboration.ts';
import type { EpochRun } from './epoch-run.ts';

/** A member's report that it has executed the `stop` of an epoch. */
export interface EpochEndReport {
  readonly from: MemberId;
  readonly cluster: string;
  readonly index: number;
  /** Digest of the final state. */
  readonly state: string;
  /** When this tab received the report, in ms of its clock. */
  readonly receivedAt: number;
}

/** How many reports are kept in total and per member, so that a flood evicts only its sender's own reports. */
const endsMax = 1_024;
const endsPerMemberMax = 4;

/** `ends` with a new report, unless the same member has already reported this epoch. */
export function withEpochEndReport(
  ends: readonly EpochEndReport[],
  end: EpochEndReport,
): readonly EpochEndReport[] {
  const own = ends.filter(({ from }) => from === end.from);
  if (own.some(({ cluster }) => cluster === end.cluster)) return ends;
  const oldest = own.length < endsPerMemberMax ? null : own[0];
  return [...ends.filter((one) => one !== oldest).slice(1 - endsMax), end];
}

type EndingEpoch = Pick<EpochRun, 'setting' | 'membership'>;

/** The reports of this epoch's seats. Seats that were removed earlier count too: they executed the same log. */
function reportsOfSeats(ends: readonly EpochEndReport[], { setting, membership }: EndingEpoch) {
  const seats = new Set([...setting.voters, ...membership.members]);
  return ends.filter(({ cluster, from }) => cluster === setting.cluster && seats.has(from));
}

/**
 * The end of the epoch, as reported by the replica of `self` or by enough seats (T4); `null` if there is none yet. The
 * next epoch starts from that state, so one remote report is not enough under any protocol.
 */
export function agreedEpochEndOf(
  ends: readonly EpochEndReport[],
  run: EndingEpoch,
  self: MemberId,
): EpochEndReport | null {
  const needed = confirmationsNeededAmong(run.membership.voters.length, run.setting);
  const reports = reportsOfSeats(ends, run).map((end) => ({
    end,
    confirmationsNeeded: end.from === self ? 1 : needed,
  }));
  const isAgreed = ({ index, state }: EpochEndReport): boolean =>
    isCorroborated(reports.filter(({ end }) => end.index === index && end.state === state));
  return reports.find(({ end }) => isAgreed(end))?.end ?? null;
}

/**
 * Whether a planted bug has made the voters' final states diverge so far that no state can get enough confirmations,
 * even with the reports that are still missing.
 */
export function hasNoCommonEndState(ends: readonly EpochEndReport[], run: EndingEpoch): boolean {
  const { setting, membership } = run;
  if (setting.bug === null) return false;
  const reports = reportsOfSeats(ends, run);
  const silent = membership.voters.filter((id) => !reports.some(({ from }) => from === id));
  const supporters = reports.map(
    ({ state }) => reports.filter((one) => one.state === state).length,
  );
  const needed = confirmationsNeededAmong(membership.voters.length, setting);
  return Math.max(0, ...supporters) + silent.length < needed;
}
