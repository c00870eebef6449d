/** The status of a room in words. */
import type { Terms } from '#protocols/shared/contract/terms.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatElapsed, formatClockTime } from '#ui/base/kit/text/durations.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { FacilitatorAbsenceView, FacilitationView } from './facilitation.ts';
import type { NextEpochView, RoomHeader } from './room-header.ts';

/** `5 seats, 4 heard, 3 needed`. */
export function describeQuorumCounts(header: RoomHeader): string {
  const learners = header.learners === 0 ? '' : ` and ${pluralize(header.learners, 'learner')}`;
  const seats = pluralize(header.voters, 'seat') + learners;
  return `${seats}, ${header.alive} heard, ${header.quorum} needed`;
}

/** `Leo, who runs this room, has been gone for 40 s. The cluster runs on while it has a quorum.` */
export function describeFacilitatorAbsence(
  { home, names, goneMs, isAbandoned, hadBots, hadFrozen }: FacilitatorAbsenceView,
  { phase, group }: Pick<RoomHeader, 'phase' | 'group'>,
): string {
  const room = home === '' ? 'this room' : `the big room ${home}`;
  const [runs, has] = names.length === 1 ? ['runs', 'has'] : ['run', 'have'];
  const gone =
    names.length === 0
      ? `Nobody here runs ${room}.`
      : `${formatShortList(names, names.length)}, who ${runs} ${room}, ${has} been gone for ${formatElapsed(goneMs)}.`;
  if (!isAbandoned || home !== '') return gone;
  if (phase !== 'running') {
    return `${gone} ${group ? 'Ask the facilitator for new groups.' : 'Nobody else can start it.'}`;
  }
  return [
    gone,
    ...(hadBots ? ['The bots are gone too.'] : []),
    ...(hadFrozen ? ['The freeze has ended.'] : []),
    'The cluster runs on while it has a quorum.',
  ].join(' ');
}

/** `Ana and Ben`: the founder first. */
export function facilitatorNames({ facilitators }: FacilitationView): string {
  const names = facilitators.map(({ name }) => name);
  return formatShortList(names, names.length);
}

/** Says what a requested epoch waits for. */
export function nextEpochSentence(next: NextEpochView, { epoch, facilitator }: RoomHeader): string {
  if (next.waitsFor === 'facilitator') {
    return `Epoch ${epoch} has ended, so nobody can write. Epoch ${next.epoch} waits for a facilitator’s tab to start it.`;
  }
  const waits = `Epoch ${next.epoch} waits until a quorum of the running cluster commits the end of epoch ${epoch}.`;
  return facilitator ? `${waits} An epoch that starts empty begins at once.` : waits;
}

/** For a room whose epoch has ended while no other is requested. */
export function describeEpochGap({ epoch, facilitator }: RoomHeader): string {
  const who = facilitator ? 'You' : 'A facilitator';
  return `Epoch ${epoch} has ended and the next has not begun: nobody can write. ${who} can start it with “New epoch”, under “Room”.`;
}

/** Says how long a frozen room stays frozen. */
export function describeFreeze({ facilitator, facilitatorName, facilitation }: RoomHeader): string {
  const { absences, frozenUntil, isByHand } = facilitation;
  if (isByHand) {
    return `Time is in your hands. If nobody takes a step, it runs again at ${formatClockTime(frozenUntil ?? 0)}.`;
  }
  if (absences.some(({ home }) => home === '')) {
    return 'The room is frozen. If no facilitator comes back, time runs again in a few seconds.';
  }
  const who = facilitator ? 'you unfreeze it' : `${facilitatorName} unfreezes it`;
  return `The room is frozen: clocks stop and messages wait until ${who}, or until ${formatClockTime(frozenUntil ?? 0)}.`;
}

/** What the numbers of `describeQuorumCounts` mean for the room. `lying`: how many heard replicas declare that they lie. */
export function describeFaultMargin(
  { alive, quorum, voters, unheard, switches }: RoomHeader,
  { spare, may, decision }: Terms,
  lying: number,
): { tone: 'plain' | 'ok' | 'unknown' | 'fail'; text: string } {
  if (unheard > 0 && alive + unheard >= quorum) {
    return { tone: 'plain', text: `${unheard} not heard yet` };
  }
  if (alive < quorum) {
    return {
      tone: 'fail',
      text: `cannot ${decision ? 'decide' : 'commit'}: ${quorum - alive} more must be heard`,
    };
  }
  const left = Math.max(0, spare(alive - lying, voters, switches));
  if (left === 0) return { tone: 'unknown', text: `no more may ${may}` };
  return { tone: 'ok', text: `${left} more may ${may}` };
}
