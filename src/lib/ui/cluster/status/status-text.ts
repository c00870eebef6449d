/** The status of a room in words. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { clocksStoppedMsMax } from '#runtime/controls/actions.ts';
import { freezeMsMax } from '#runtime/room/config/room-config.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatClockTime, formatDuration, formatElapsed } from '#ui/base/kit/text/durations.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import {
  isAwaitingFirstReport,
  isVotingNow,
  isVotingSeat,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';
import type { FacilitatorAbsenceView, FacilitationView, GoneBotsView } from './facilitation.ts';
import type { RoomHeader } from './room-header.ts';

type QuorumCounts = Pick<RoomHeader, 'voters' | 'learners' | 'alive' | 'quorum' | 'unheard'>;

/** Counts the replicas as far as this screen knows them. */
export function quorumCountsOf(seats: readonly SeatView[], quorum: number): QuorumCounts {
  const voters = seats.filter(isVotingSeat);
  return {
    voters: voters.length,
    learners: seats.filter(({ membership }) => membership === 'learner').length,
    alive: seats.filter(isVotingNow).length,
    quorum,
    unheard: voters.filter(isAwaitingFirstReport).length,
  };
}

/** Summarises the counts: `5 replicas, 4 reachable, 3 needed`. */
export function describeQuorumCounts({ voters, learners, alive, quorum }: QuorumCounts): string {
  const more = learners === 0 ? '' : ` and ${pluralize(learners, 'learner')}`;
  return `${pluralize(voters, 'replica')}${more}, ${alive} reachable, ${quorum} needed`;
}

/** Says how long the facilitators have been gone and, once the room is abandoned, what that means for it. */
export function describeFacilitatorAbsence(
  { names, goneMs, state, isAbandoned, hadBots, hadFrozen }: FacilitatorAbsenceView,
  { phase, group, alive, quorum }: Pick<RoomHeader, 'phase' | 'group' | 'alive' | 'quorum'>,
): string {
  const [runs, has] = names.length === 1 ? ['runs', 'has'] : ['run', 'have'];
  const role = group ? 'started this group' : `${runs} this room`;
  const who = `${formatShortList(names, names.length)}, who ${role}`;
  if (state === 'connecting')
    return `Still connecting to ${names.length > 0 ? who : 'the others'}.`;
  const gone =
    names.length === 0
      ? `Nobody here runs this ${group ? 'group' : 'room'}.`
      : `${who}, ${has} ${state === 'silent' ? 'not answered' : 'been gone'} for ${formatElapsed(goneMs)}.`;
  if (!isAbandoned) return gone;
  if (phase !== 'running') return `${gone} Nobody else can start it.`;
  return [
    gone,
    ...(hadBots ? ['The bots are gone too.'] : []),
    ...(hadFrozen ? ['The freeze has ended.'] : []),
    ...(alive >= quorum ? ['The cluster runs on while it has a quorum.'] : []),
  ].join(' ');
}

/** Says which bots are gone with whose tab, and that a facilitator can start a new cluster instead of waiting. */
export function describeGoneBots(
  { names, hosts, isAlone, state }: GoneBotsView,
  { facilitator, facilitatorName }: Pick<RoomHeader, 'facilitator' | 'facilitatorName'>,
): string {
  const [are, come] = names.length === 1 ? ['is', 'comes'] : ['are', 'come'];
  const [tab, it] = hosts.length === 1 ? ['tab', 'it'] : ['tabs', 'them'];
  const gone = `${formatShortList(names)} ${are} gone with the ${tab} of ${formatShortList(hosts)}, and ${come} back with ${it}.`;
  const cluster =
    state === 'carried' ? 'a cluster with the same keys and values' : 'an empty cluster';
  const offer = `${facilitator ? 'you' : facilitatorName} can start ${cluster}.`;
  if (!isAlone) return `${gone} Or ${offer}`;
  return `This tab reaches no other. If its network works, ${gone} Or ${offer}`;
}

/** Lists the facilitators' names, the founder first: `Ana and Ben`. */
export function facilitatorNames({ facilitators }: FacilitationView): string {
  const names = facilitators.map(({ name }) => name);
  return formatShortList(names, names.length);
}

/** The notice for a freeze or a slow cluster change: what blocks the room, and when that ends. */
export interface RoomHoldup {
  readonly title: string;
  readonly reason: string;
}

/** Says what a change of the cluster waits for; `null` unless the change takes longer than usual. */
export function describeClusterChange(header: RoomHeader): RoomHoldup | null {
  const { nextEpoch, facilitation, facilitator } = header;
  const title = 'The cluster has ended, so nobody can write.';
  if (header.group && nextEpoch?.waitsFor !== 'quorum') {
    const reason = 'The next one starts by itself, or the facilitator forms the group anew.';
    return (nextEpoch?.isLate ?? facilitation.isBetweenEpochs) ? { title, reason } : null;
  }
  if (!nextEpoch) {
    const who = facilitator ? 'You' : 'A facilitator';
    const reason = `${who} can start the next with “Change the cluster…”, under “Room”.`;
    return facilitation.isBetweenEpochs ? { title, reason } : null;
  }
  if (!nextEpoch.isLate) return null;
  if (nextEpoch.waitsFor === 'facilitator') {
    return { title, reason: 'The next one waits for a facilitator’s tab to start it.' };
  }
  const remedy = header.partition
    ? ' Heal the network, or start an empty one.'
    : ' One that starts empty begins at once.';
  const hint = facilitator ? remedy : '';
  return {
    title: 'The next cluster waits.',
    reason: `A quorum must first commit the end of this one.${hint}`,
  };
}

/** Says how long a frozen room stays frozen. */
export function describeFreeze(header: RoomHeader): RoomHoldup {
  const { facilitator, facilitatorName, facilitation } = header;
  const { absence, frozenUntil, isByHand } = facilitation;
  // Each manual step extends the freeze, so give a duration instead of an end time that keeps changing.
  if (isByHand) {
    const reason = `It runs again if nobody takes a step for ${formatDuration(freezeMsMax)}.`;
    return { title: 'Time is in your hands.', reason };
  }
  const title = 'The room is frozen.';
  if (absence) {
    return { title, reason: 'If no facilitator comes back, time runs again in a few seconds.' };
  }
  const who = facilitator ? 'you unfreeze it' : `${facilitatorName} unfreezes it`;
  const end = formatClockTime(frozenUntil ?? 0);
  return { title, reason: `Clocks and messages wait until ${who}, or until ${end}.` };
}

/** Says how long a message desk can stop the clocks. */
export const clockStopEndText = `The clocks run again when no message is held, or after ${formatDuration(clocksStoppedMsMax)}.`;

/**
 * Says how many more faults the cluster tolerates.
 * @param lying the number of reachable replicas that declare a lie
 * @param spareVerb what further replicas may do, if any may; see `spareFaultVerb`
 */
export function describeFaultMargin(
  { alive, quorum, voters, unheard, switches }: QuorumCounts & Pick<RoomHeader, 'switches'>,
  { faultsLeft, faultVerb, decision }: Terms,
  lying: number,
  spareVerb = faultVerb,
): { tone: 'plain' | 'ok' | 'unknown' | 'fail'; text: string } {
  if (unheard > 0 && alive + unheard >= quorum) {
    return { tone: 'plain', text: `no news of ${unheard} yet` };
  }
  if (alive < quorum) {
    return {
      tone: 'fail',
      text: `cannot ${decision ? 'decide' : 'commit'} here: ${quorum - alive} more needed`,
    };
  }
  const left = Math.max(0, faultsLeft(alive - lying, voters, switches));
  if (left === 0) return { tone: 'unknown', text: `no more may ${faultVerb}` };
  return { tone: 'ok', text: `${left} more may ${spareVerb}` };
}
