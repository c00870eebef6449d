/**
 * The status of a live room as a whole: its phase, epoch and protocol, who facilitates it, and whether it has a quorum.
 * The lobby, the running room and the wall all show it.
 */
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import { switchesForSeats } from '#protocols/shared/contract/switches.ts';
import { localPaceOf, type PaceChoice, type RoomPace } from '#protocols/shared/contract/timing.ts';
import { type RoomProtocolName, defaultProtocol, protocolNamed } from '#protocols/registry.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { isRunKept } from '#runtime/room/recording/recording-order.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { WritingBlocker, WritingState } from '#runtime/room/writing/room-writer.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { GroupMembership } from '#runtime/room/split/handles.ts';
import { isVotingSeat, type SeatView } from '#runtime/cluster/seat-view.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import { type FacilitationView, displayedFacilitatorOf } from './facilitation.ts';
import type { SignalingView } from './signaling-view.ts';
import { describeSlowRoom } from './slow-room.ts';
import { quorumCountsOf } from './status-text.ts';

/** What the room of a group shows about itself. */
export interface GroupRoomView {
  /** The group's number, counted from 1. */
  readonly number: number;
}

/** An epoch that is requested and has not begun. */
export interface NextEpochView {
  readonly epoch: number;
  /** `quorum`: the running cluster must commit its end. `facilitator`: a facilitator must then sign the genesis. */
  readonly waitsFor: 'quorum' | 'facilitator';
  /** Whether the change takes longer than usual. Screens mention the wait only then. */
  readonly isLate: boolean;
}

/** A healthy cluster commits its end in less than this, in ms. */
const usualWaitMs = 2_000;

export interface RoomHeader {
  readonly code: string;
  /** The link in the QR code. */
  readonly inviteUrl: string;
  /** The URL for opening this room in another tab of this browser. */
  readonly tabUrl: string;
  /** Whether the room began as a demo in this browser. It is `false` in the browser of a guest. */
  readonly isDemo: boolean;
  readonly phase: 'joining' | 'lobby' | 'running' | 'ended' | 'removed' | 'failed';
  /** Why the room failed or ended, in words. */
  readonly problem: string;
  readonly epoch: number;
  /** The epoch that was requested and has not begun; `null` if there is none. */
  readonly nextEpoch: NextEpochView | null;
  readonly protocol: RoomProtocolName;
  readonly protocolTitle: string;
  /** The read modes that the replicas support, ordered by cost. */
  readonly readModes: readonly ServedReadMode[];
  /** The bug that all replicas of this epoch have on purpose; `null` if none. */
  readonly bug: string | null;
  /** Names of the switches that are on, or will be in the first epoch. */
  readonly switches: readonly string[];
  /** Names of the switches that follow the number of seats. */
  readonly autoSwitches: readonly string[];
  /** The pace of the running epoch. In the lobby it is that of {@link chosenProfile} on one Wi-Fi. */
  readonly profile: PaceChoice;
  /** The facilitator's choice for the next epoch. */
  readonly chosenProfile: RoomPace;
  readonly facilitator: boolean;
  readonly facilitatorName: string;
  readonly facilitation: FacilitationView;
  readonly frozen: boolean;
  readonly locked: boolean;
  /** Whether people may make their replicas lie. */
  readonly lies: boolean;
  /** The state of automatic writing (the *Keep writing* switch). */
  readonly writing: WritingState;
  readonly writingBlocker: WritingBlocker | null;
  /** Whether an automatic write of this tab waits for its answer. */
  readonly isWriteWaiting: boolean;
  /** The partition that a facilitator has set, or `null`. It does not include links that members cut themselves. */
  readonly partition: PartitionSides | null;
  readonly recorded: boolean;
  /** Whether the tabs keep a run, also if recording has stopped. */
  readonly isRunKept: boolean;
  /** Whether messages are relayed, because the room has too many members for a full mesh of direct links. */
  readonly relayed: boolean;
  /** The number of voters. `alive` of them are reachable, as far as this screen knows, and `quorum` are needed. */
  readonly voters: number;
  /** Members that get the log but have no vote yet. */
  readonly learners: number;
  readonly alive: number;
  readonly quorum: number;
  /** The number of voters that have not reported to this screen yet. */
  readonly unheard: number;
  /** What is slow, and what the room does about it; empty if nothing is. */
  readonly slowness: string;
  readonly signaling: SignalingView;
  /** Whether this tab has a seat in the epoch. Otherwise it is an observer and client. */
  readonly seated: boolean;
  /** Why this tab has no seat, in words: it joined late, lost its disk, or only watches. */
  readonly unseatedBecause: string;
  /** The group that uses this room; `null` if this room was not made by a split into groups. */
  readonly group: GroupRoomView | null;
}

/** What the header needs besides the session. */
export interface RoomHeaderContext {
  readonly signaling: SignalingView;
  readonly problem: string;
  /** Whether this screen has the facilitator's controls. */
  readonly mayOrder: boolean;
  readonly group: GroupMembership | null;
  readonly facilitation: FacilitationView;
  readonly nextEpoch: NextEpochView | null;
  /** The number of seats that *Start* would fill now. */
  readonly plannedSeats: number;
}

export function roomHeaderOf(
  session: ScreenSession,
  seats: readonly SeatView[],
  { signaling, problem, mayOrder, group, facilitation, nextEpoch, plannedSeats }: RoomHeaderContext,
): Omit<RoomHeader, 'inviteUrl' | 'tabUrl' | 'isDemo'> {
  const { run, roomConfig, code } = session;
  const name = run?.setting.protocol ?? roomConfig?.protocol ?? defaultProtocol;
  const protocol = protocolNamed(name);
  const switches =
    run?.genesis.switches ??
    (roomConfig ? switchesForSeats(roomConfig, plannedSeats, protocol.switches) : []);
  const removed = session.door.removed.includes(session.id);
  const voters = seats.filter(isVotingSeat);
  const leading = displayedFacilitatorOf(session);
  // In a group's room, name no facilitator: the group's first member does not control the room.
  const facilitator = !group && session.moderation.names.has(leading) ? memberNameTag(leading) : '';
  return {
    code,
    phase: removed ? 'removed' : !roomConfig ? 'joining' : run ? 'running' : 'lobby',
    problem,
    epoch: run?.genesis.epoch ?? 0,
    nextEpoch,
    protocol: name,
    protocolTitle: protocol.title,
    readModes: ['log', ...protocol.readModes(switches)],
    bug: run?.genesis.bug ?? null,
    switches,
    autoSwitches: roomConfig?.autoSwitches ?? [],
    profile: run?.genesis.profile ?? localPaceOf(roomConfig?.profile ?? 'automatic'),
    chosenProfile: roomConfig?.profile ?? 'automatic',
    facilitator: mayOrder,
    facilitatorName: facilitator,
    facilitation,
    frozen: session.freeze.frozen,
    locked: session.door.entry === 'locked',
    lies: roomConfig?.lies ?? true,
    writing: session.writer.state,
    writingBlocker: session.writer.blocker,
    isWriteWaiting: session.writer.isWaiting,
    partition: roomConfig?.partition ?? null,
    recorded: session.recordings.order?.recorded ?? true,
    isRunKept: isRunKept(session.recordings.order),
    relayed: roomConfig?.relayed ?? false,
    ...quorumCountsOf(seats, protocol.quorum(voters.length, switches)),
    slowness: describeSlowRoom(seats),
    signaling,
    seated: run?.seated ?? false,
    unseatedBecause: group && run?.seated === false ? unseatedInGroup : unseatedBecause(session),
    group: group && { number: group.place.number },
  };
}

export function nextEpochOf({
  session: { roomConfig, run },
  facilitator: { epochs },
}: Pick<JoinedRoom, 'session' | 'facilitator'>): NextEpochView | null {
  if (!roomConfig?.next || !run) return null;
  return {
    epoch: roomConfig.next.draft.epoch,
    waitsFor: epochs.agreedEnd(run) ? 'facilitator' : 'quorum',
    isLate: epochs.waitedMs >= usualWaitMs,
  };
}

const unseatedInGroup =
  'You get a seat in a moment. If the group has lost its quorum, you get one when it has a quorum again.';

function unseatedBecause({ run, presence, cameBackWiped, id }: ScreenSession): string {
  if (!run || run.seated) return '';
  if (cameBackWiped) {
    return wipedBecause(run);
  }
  if (!presence.wantsSeat) return 'This screen takes no seat.';
  if (run.setting.voters.includes(id)) {
    return 'You were removed from the cluster. Your replica keeps its log; the leader can admit it again.';
  }
  if (!isRosterFixed(run)) {
    return 'The cluster began without you. Your replica is ready: the leader can admit it now, or the facilitator can change the cluster.';
  }
  return 'The cluster began without you, and cannot admit anybody while it runs. The facilitator can change the cluster, and give you a seat.';
}

const isRosterFixed = ({ setting: { protocol } }: EpochRun): boolean =>
  !protocolNamed(protocol).operations.includes('changeMembership');

function wipedBecause(run: EpochRun): string {
  const { signed, title, isUnordered } = protocolNamed(run.setting.protocol);
  const stranger = 'Your disk was wiped, so you are a newcomer here:';
  if (!signed) {
    const who = isRosterFixed(run)
      ? 'The facilitator can give you a seat'
      : 'The leader can admit you now, or the facilitator can give you a seat';
    const why = isUnordered ? 'stays empty' : 'must not vote with an empty log';
    return `${stranger} your old seat ${why}. ${who} in the next cluster.`;
  }
  return `${stranger} a replica that forgot its votes could contradict them, which ${title} counts as Byzantine. Your old seat stays empty and counts as a fault until the cluster is changed.`;
}
