/** A room as its screens and the app use it. They reach neither the mesh nor the router, the guard or the relays. */
import type { HallHost } from '#runtime/hall/host.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import type { Facilitator } from './config/facilitator.ts';
import type { DoorController } from './entry/door-controller.ts';
import type { Rendezvous } from './entry/rendezvous.ts';
import type { RoomHandle } from './handle.ts';
import type { RollCall } from './roll-call/roll-call.ts';
import type { Bots } from './seats/bots.ts';
import type { Seat } from './seats/seats.ts';
import type { RoomSession } from './session.ts';
import type { GroupMembership, CoordinatorHandle } from './split/handles.ts';

/** The state of a session that screens draw, and the methods behind their buttons. */
export type ScreenSession = Pick<
  RoomSession,
  | keyof RoomHandle
  // People.
  | 'door'
  | 'isInHall'
  | 'trustedFacilitators'
  | 'moderation'
  | 'links'
  // This member.
  | 'cameBackWiped'
  | 'isSecret'
  | 'setSecret'
  | 'broadcast'
  // The cluster.
  | 'signedConfig'
  | 'time'
  | 'freeze'
  | 'writer'
  | 'files'
  | 'forensics'
  | 'recordings'
> & {
  readonly clockStop: Pick<RoomSession['clockStop'], 'holders' | 'isAllowed'>;
  readonly desk: Pick<
    RoomSession['desk'],
    'view' | 'watch' | 'mayStep' | 'isPlainFreeze' | 'isUnanswered'
  >;
  readonly operations: Pick<RoomSession['operations'], 'catchUpWithAll' | 'forgetKnown'>;
  readonly config: Pick<RoomSession['config'], 'pairing'>;
  readonly presence: Pick<
    RoomSession['presence'],
    'facilitators' | 'invitations' | 'wantsSeat' | 'setWantsSeat'
  >;
  readonly traces: {
    readonly reporter: Pick<RoomSession['traces']['reporter'], 'snapshot'>;
    readonly receiver: Pick<RoomSession['traces']['receiver'], 'want'>;
  };
};

/** A member's session in a room, with all that belongs to it. */
export interface JoinedRoom<Session = ScreenSession> {
  readonly session: Session;
  readonly seat: Seat;
  readonly facilitator: Facilitator;
  readonly door: DoorController;
  /** Serves the hall's guests, who have no links. A bot shares this with its tab's owner. */
  readonly hall: HallHost;
  readonly rollCall: RollCall;
  /** The kind of signaling that the room uses. Only a room on our own server can open a hall. */
  readonly via: Rendezvous['via'];
  /** This member's group, if this room is the room of a group; otherwise `null`. */
  readonly group: GroupMembership | null;
  readonly coordinator: CoordinatorHandle;
  /** The bots of this tab. */
  readonly bots: Bots;
  leave(reason: CloseReason): void;
}
