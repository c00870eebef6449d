/**
 * The interface through which a feature uses a room. Screens get a wider one (joined-room.ts), and only the runtime
 * sees the whole session.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { ReplicaMachineState } from '#runtime/tab/replica/replica-machine.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import type { Activity, TaggedMessage } from './activity.ts';
import type { RoomConfig } from './config/room-config.ts';
import type { EpochRun } from './epoch/epoch-run.ts';
import type { TimeoutStretcher } from './epoch/timeout-stretcher.ts';
import type { MemberDirectory } from './member-directory.ts';
import type { MemberReplicaControls } from './member-replica-controls.ts';
import type { ActivityChannel } from './router.ts';
import type { MemberStorage } from './seats/member-storage.ts';
import type { SessionEvent } from './session-events.ts';

/** The running epoch: its configuration, and this member's client. */
export type EpochHandle = Pick<EpochRun, 'genesis' | 'setting' | 'membership' | 'submit' | 'watch'>;

/** One member's access to one room. The member is a person or a bot. */
export interface RoomHandle {
  /** This member. */
  readonly id: MemberId;
  readonly code: string;
  /** A clock whose timers are not throttled while the page is hidden. */
  readonly clock: Clock;
  readonly platform: Pick<
    MemberPlatform,
    'clock' | 'random' | 'randomBytes' | 'load' | 'fetchCode'
  >;
  readonly storage: MemberStorage;

  /** The member who opened the room. It never changes, and all authority comes from its key. */
  readonly founder: MemberId;
  /** The members who may give orders: the founder, then the deputies. */
  readonly facilitators: readonly MemberId[];
  readonly isFacilitator: boolean;
  /** The facilitator who presents lessons; `null` if there are none, or if that deputy was withdrawn. */
  readonly presenter: MemberId | null;
  readonly members: Pick<MemberDirectory, 'get' | 'present' | 'all'>;
  /** The name that screens may show for `member`, after moderation. */
  nameOf(member: MemberId): string;

  /** The newest room config; `null` until the first one has arrived. */
  readonly roomConfig: RoomConfig | null;
  /** Whether the clocks of all replicas stand still, by a facilitator's order or for a message desk. */
  readonly isFrozen: boolean;
  /** How slow the room is for this member. Deadlines that wait for other members should allow for it. */
  readonly stretcher: Pick<TimeoutStretcher, 'factor' | 'delayMs'>;
  /** The running epoch; `null` before the first one. */
  readonly run: EpochHandle | null;
  /** Whether this member's replica runs, is paused or has crashed; `null` without a replica. */
  readonly machine: ReplicaMachineState | null;
  /** The commands and faults that this member can apply to its own replica. */
  readonly controls: Pick<MemberReplicaControls, 'perform' | 'device'>;

  /** Calls `listener` with every event. Returns a function that stops this. */
  listen(listener: (event: SessionEvent) => void): () => void;
  /** Sends and receives the messages of `activity`. Throws if it is not on this room's list. */
  channel<M extends TaggedMessage>(activity: Activity<unknown, M>): ActivityChannel<M>;
}
