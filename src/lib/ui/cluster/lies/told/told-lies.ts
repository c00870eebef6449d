/**
 * A liar's replica reports all that it sends, also to replicas that are down or cut off. A lie counts as *told* only if a
 * victim could get it. Until then, screens say what it waits for, and draw nothing.
 */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { LieReportMessage, NumberedLie } from '#runtime/tab/worker-messages.ts';
import { faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
import { isSeatAlive, type SeatView } from '#runtime/cluster/seat-view.ts';
import { type DrawnLie, withoutLiar } from './drawn-lie.ts';

/** The replicas that get no message from `sender` now, as far as this screen knows. */
export function unreachedFrom(sender: MemberId, seats: readonly SeatView[]): readonly MemberId[] {
  const behindCuts = faultyLinksOf(seats).flatMap(({ a, b, cutAtoB, cutBtoA }) => {
    if (a === sender && cutAtoB) return b;
    return b === sender && cutBtoA ? a : [];
  });
  const isUnreached = (seat: SeatView): boolean =>
    !isSeatAlive(seat) || seat.link?.state === 'down' || behindCuts.includes(seat.id);
  return seats.flatMap((seat) => (seat.id !== sender && isUnreached(seat) ? seat.id : []));
}

/** The `reports` that had a victim outside `unreached`, each without these receivers. */
export function toldLiesOf(
  reports: readonly NumberedLie[],
  unreached: readonly MemberId[],
): readonly NumberedLie[] {
  const isReached = (id: MemberId): boolean => !unreached.includes(id);
  const narrow = (message: LieReportMessage) => ({
    ...message,
    with: message.with.filter(isReached),
  });
  return reports
    .filter(({ victims }) => victims.some(isReached))
    .map((lie) => ({ ...lie, sent: lie.sent.map(narrow), instead: lie.instead.map(narrow) }));
}

/** The part of a report that tells the words. Other messages only prepare that: they force an election, for example. */
function wordsIn(lie: NumberedLie): NumberedLie | [] {
  const isAboutSlot = ({ name, carries, subject }: LieReportMessage) =>
    name !== 'REQUEST' && (carries ?? subject);
  const sent = lie.sent.filter(isAboutSlot);
  return sent.length > 0 ? { ...lie, sent, instead: lie.instead.filter(isAboutSlot) } : [];
}

/** For each lie of one replica, the first report that has reached a victim. Each edit by hand is a new lie. */
export class FirstLies {
  reports: readonly NumberedLie[] = [];
  #lying: readonly Behaviour[] = [];

  /**
   * Adds the reports in `told`. A lie with other words or victims than before is a new lie.
   * @param ownClient the liar's own client. A report with no other victim cannot be drawn, so a later one replaces it
   */
  update(
    lying: readonly Behaviour[],
    told: readonly NumberedLie[] = [],
    ownClient?: MemberId,
  ): void {
    const firstOf = (behaviour: Behaviour) => {
      const { what, words } = behaviour;
      const known = this.#lying.some((old) => isSame(old, behaviour)) ? this.reports : [];
      const all = [...known, ...(words ? told.flatMap(wordsIn) : told)];
      const reports = all.filter((lie) => lie.what === what);
      if (what === deskLieId) return reports.at(-1);
      return reports.find(({ victims }) => victims.some((id) => id !== ownClient)) ?? reports[0];
    };
    this.reports = [...new Set(lying.flatMap((behaviour) => firstOf(behaviour) ?? []))];
    this.#lying = lying;
  }
}

/**
 * Takes the replicas that are away out of a private lie; `null` if none is left. A screen notices a dead tab only after
 * seconds, so these replicas may never have got the lie.
 */
export function withoutAbsentReceivers(
  lie: DrawnLie | null,
  seats: readonly SeatView[],
): DrawnLie | null {
  if (!lie?.isPrivate || !lie.liar) return lie;
  const unreached = unreachedFrom(lie.liar, seats);
  const versions = lie.versions
    .map((version) => ({ ...version, to: version.to.filter((id) => !unreached.includes(id)) }))
    .filter(({ to }) => to.length > 0);
  return versions.length > 0 ? { ...lie, versions } : withoutLiar(lie);
}
