/** Builds the simple status text that a wall shows for each seat. */
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import { instanceProgressOf } from '#ui/cluster/model/consensus-instances.ts';
import { isLeading, type ReplicaCondition, type SeatView } from '#runtime/cluster/seat-view.ts';
import { deviceFaults, liarLabels } from '#ui/cluster/model/seat-text.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import type { RingWording, StatusWord } from '#ui/cluster/stage/ring/seat-look.ts';

const conditions: Partial<Record<ReplicaCondition, string>> = {
  crashed: 'crashed',
  paused: 'asleep',
  starting: 'starting',
  wiped: 'lost its disk',
  halted: 'stopped',
  removed: 'removed',
  unknown: 'no news',
};

function troubleOf(seat: SeatView): string | undefined {
  if (seat.summary?.assumptionBroken) return 'stopped';
  return seat.summary?.isRecovering ? 'recovering' : undefined;
}

function roleOf(seat: SeatView, seats: readonly SeatView[], screen: ProtocolUi): string {
  const { summary, membership } = seat;
  const { terms, instances } = screen;
  if (!summary) return '';
  if (instances) {
    if (isLeading(seat)) return terms.roles.leader;
    return instanceProgressOf(summary, instances)?.brief ?? '';
  }
  if (isLeading(seat)) {
    const isReplaced = seats.some(
      (one) => (one.summary?.term ?? 0) > summary.term && isConfirmedLeader(seats, one),
    );
    return terms.staleLeaderText && isReplaced ? 'thinks it leads' : 'leads';
  }
  if (summary.isPreCandidate) return 'wants an election';
  if (summary.role === 'candidate') {
    return terms.votedForLabel === null && terms.era === 'view'
      ? 'wants a new leader'
      : 'asks for votes';
  }
  if (membership === 'voter') return '';
  return membership === 'learner' ? 'has no vote' : 'leaving';
}

/** Names a clock or disk fault of a leader or plain follower. Other roles are brief, and their text fills the line. */
function deviceTroubleOf(seat: SeatView, role: string): string | undefined {
  const fault = deviceFaults(seat)[0]?.name;
  if (fault && role === 'leads') return `leads, ${fault}`;
  return role === '' ? fault : undefined;
}

/** The wall's words for a student's ring. It has no terms and no roles, which students may not know yet. */
export const plainWordingOf = ({
  header,
  seats,
}: Pick<StagePicture, 'header' | 'seats'>): RingWording => ({
  hasEras: false,
  statusOf: (seat) => wallSeatStatusOf(seat, seats, protocolUiOf(header.protocol)),
});

/** Returns the seat's most important status, for a wall. The text is empty for a healthy follower. */
export function wallSeatStatusOf(
  seat: SeatView,
  seats: readonly SeatView[],
  screen: ProtocolUi,
): StatusWord {
  const condition = conditions[seat.condition];
  const isAwaited = seat.condition === 'starting' || seat.condition === 'unknown';
  if (condition) return { text: condition, tone: isAwaited ? 'grey' : 'unknown' };
  if (seat.liar) return { text: liarLabels[seat.liar], tone: 'fail' };
  if (seat.stale) return { text: 'no news', tone: 'grey' };
  const role = roleOf(seat, seats, screen);
  const trouble = troubleOf(seat) ?? deviceTroubleOf(seat, role);
  if (trouble) return { text: trouble, tone: 'unknown' };
  return { text: role, tone: isLeading(seat) ? 'strong' : 'plain' };
}

/** Lists the statuses for a ring that is too large for labels: `Ana: leads. Ben, Cleo and 3 more: crashed.` */
export function describeSeatStatuses(seats: readonly SeatView[], screen: ProtocolUi): string {
  const states = seats.map((seat) => wallSeatStatusOf(seat, seats, screen).text);
  const sentenceOf = (state: string): string => {
    const names = seats.flatMap(({ name }, i) => (states[i] === state ? name : []));
    return `${formatShortList(names, 2)}: ${state}.`;
  };
  return [...new Set(states)].filter(Boolean).slice(0, 3).map(sentenceOf).join(' ');
}
