/**
 * The interface that the app provides to lessons. They seat people and lead the room, so a {@link RoomHandle} is not
 * enough.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { HallHost } from '#runtime/hall/host.ts';
import type { Facilitator } from '#runtime/room/config/facilitator.ts';
import type { SeatCall } from '#runtime/room/entry/promote-guests.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';
import type { RoomLinks } from '#runtime/room/links.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import type { SavedRun, SaveRunOptions } from '#runtime/saved-run/saved-run.ts';
import type { CoordinatorHandle } from '#runtime/room/split/handles.ts';
import type {
  LessonReplica,
  ProtocolEvent,
} from '#features/workshop/lessons/participant/lesson-replica.ts';
import type { LessonRunnerInput } from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { LessonCipher } from './lesson-cipher.ts';

export interface LessonReplicaHooks {
  readonly onNote: (event: ProtocolEvent) => void;
  readonly application: NonNullable<LessonReplica['application']>;
}

/** This member's own part in lessons. */
interface OwnMember {
  readonly presence: { readonly wantsSeat: boolean; setWantsSeat(wantsSeat: boolean): void };
  /** Whether this tab withholds its faults and its evidence, because the roles are secret. */
  readonly isSecret: boolean;
  setSecret(isSecret: boolean): void;
}

/** Moves people between the hall and the seats, and adds bots. Only a facilitator can change anything. */
interface LessonSeating {
  /** The people outside the hall; `null` if the room has no hall. */
  outsideHall(): readonly MemberId[] | null;
  isInHall(member: MemberId): boolean;
  /** Calls people to seats, and resolves to those who got one. */
  promote(call: SeatCall): Promise<readonly MemberId[]>;
  sendToHall(members: readonly MemberId[]): Promise<void>;
  /** The bots of this tab. */
  bots(): readonly MemberId[];
  /** Adds up to `count` bots, as far as the room has space. Resolves to the disk's error, or to an empty string. */
  addBots(count: number): Promise<string>;
}

export interface WorkshopRoom {
  readonly room: RoomHandle;
  /** Whether this is the room of a group, in which nobody leads lessons. */
  readonly isGroup: boolean;
  readonly own: OwnMember;
  readonly cipher: LessonCipher;
  readonly seating: LessonSeating;
  readonly facilitator: Pick<
    Facilitator,
    'setPresenter' | 'setUpcomingCode' | 'gather' | 'split' | 'healGroups' | 'callBack'
  >;
  readonly groups: Pick<
    CoordinatorHandle,
    'drawable' | 'hadGroups' | 'results' | 'isUnderWay' | 'forgetResults'
  >;
  readonly hall: Pick<
    HallHost,
    'isHost' | 'guests' | 'mayVote' | 'show' | 'sendVotes' | 'followHands' | 'listen'
  >;
  readonly links: Pick<RoomLinks, 'hasProvedKey' | 'isReachable'>;
  readonly moderation: Pick<Moderation, 'names' | 'rules' | 'isRemoved' | 'mentioned' | 'writers'>;
  isFacilitatorHere(facilitator: MemberId): boolean;
  /** Connects a lesson to this member's replica, until the member leaves. */
  openReplica(hooks: LessonReplicaHooks): LessonReplica;
  /** The faults of these players that the room knows of: proved lies, declared disk wipes, and a fork. */
  knownFaultsOf(
    players: readonly MemberId[],
  ): Pick<LessonRunnerInput, 'convicted' | 'wiped' | 'isForked'>;
  /** Collects the recordings that this member may have into one file. */
  saveRun(options: SaveRunOptions): Promise<SavedRun>;
}
