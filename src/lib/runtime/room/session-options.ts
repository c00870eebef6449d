/** What a member's session in a room needs. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { FaultyMesh } from '#runtime/mesh/faults.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { Activity } from './activity.ts';
import type { EpochRun } from './epoch/epoch-run.ts';
import type { GroupMembership } from './split/handles.ts';
import type { SeatFileOptions } from './files/seat-file.ts';
import type { TabLagReport } from '#runtime/reports/machine.ts';
import type { LinkDialer } from './relays/relay-manager.ts';
import type { RoomMessage } from './messages.ts';
import type { Seat } from './seats/seats.ts';
import type { DeviceCapabilities, MemberPlatform } from '#runtime/tab/member-platform.ts';

export interface SessionOptions extends Pick<SeatFileOptions, 'draft'> {
  /** Set only in a breakout group's room. */
  readonly group?: Pick<GroupMembership, 'allows' | 'order'> | null;
  readonly platform: MemberPlatform;
  readonly seat: Seat;
  readonly mesh: FaultyMesh;
  /** A clock whose timers are not throttled while the page is hidden. */
  readonly clock: Clock;
  readonly code: string;
  /** The member who opened the room. */
  readonly founder: MemberId;
  /** The activities that may run in this room. Every member must have the same list. */
  readonly activities: readonly Activity[];
  readonly wantsSeat: boolean;
  /** Whether this member replaces a seat whose disk was wiped. It has the old name and a new key. */
  readonly cameBackWiped: boolean;
  /** How smoothly this tab runs; `null` if several members share one page. */
  readonly lag: () => TabLagReport | null;
  /** What this device can do; `null` if it is not reported. */
  readonly facts: (() => Promise<DeviceCapabilities>) | null;
  /** The running epoch of `member`, if that member runs in this tab. */
  readonly runInTab?: (member: MemberId) => EpochRun | null;
  /** Makes and ends links in a room too large for links between all. */
  readonly dialler: LinkDialer;
  /** The key that a member proved over a link; `null` before its first link. */
  readonly keyOf: (member: MemberId) => Uint8Array | null;
}

/** What the session gives to its parts. Each uses only the fields that it declares. */
export interface PartOptions extends SessionOptions {
  readonly self: MemberId;
  /** The peers whose links are up. */
  readonly linked: () => MemberId[];
  readonly send: (to: MemberId, ...messages: RoomMessage[]) => void;
  readonly broadcast: (message: RoomMessage) => void;
  readonly changed: () => void;
}
