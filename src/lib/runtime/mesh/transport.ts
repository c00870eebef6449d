/**
 * The interface of the links between a room's members, independent of the transport. The contract tests in
 * tests/runtime/mesh check every implementation against it.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { CloseReason } from './close-reasons.ts';

/**
 * What a section is for decides who receives it, which lane it takes and which faults may hit it.
 *
 * | kind | receiver | faults |
 * |---|---|---|
 * | `room` | the page | none: freezing and healing always pass |
 * | `consensus` | the replica | all |
 * | `request` | the replica, from a client | all |
 * | `reply` | the client, from a replica | all |
 * | `trace` | the page | cuts only; a partition lets it pass to a facilitator |
 * | `carried` | another member in the same tab, see member-multiplexer.ts | none: the links carried in it have their own |
 * | `relayed` | the page, which may forward it: from a member without a link to this one | none |
 * | `relayedTrace` | the same, with a trace in it | none |
 */
export type FrameSectionKind =
  | 'room'
  | 'consensus'
  | 'request'
  | 'reply'
  | 'trace'
  | 'carried'
  | 'relayed'
  | 'relayedTrace';

/**
 * A payload for one component of a member, such as its replica. All sections of one turn for a member are sent in one
 * call.
 */
export interface FrameSection {
  readonly kind: FrameSectionKind;
  readonly bytes: Uint8Array;
}

/**
 * The result of a send. `queued`: accepted, with no promise of delivery. `backpressure`: the sender should slow down;
 * the data was dropped if the queue was full. `no-link`: dropped.
 */
export type SendOutcome = 'queued' | 'backpressure' | 'no-link';

export type LinkState =
  /** The channel is being negotiated, or the handshake is running. */
  | 'connecting'
  /** The other side has proved its key. */
  | 'up'
  /** Up, but silent for longer than its heartbeats allow: a sleeping phone, a throttled tab, a dead network. */
  | 'suspect'
  /** There is no link. The peer is dialled again with backoff, unless it sent `bye`. */
  | 'down';

/**
 * - `memory`: within one page
 * - `direct`: between addresses that the devices know of themselves
 * - `stun`: between addresses found by a STUN server
 * - `turn`: through a TURN server
 * - `relayed`: through the signaling server
 * - `carried`: over the link of a member in the same tab
 */
export type LinkPath = 'memory' | 'direct' | 'stun' | 'turn' | 'relayed' | 'carried';

/** Whether a link on this path may leave the local network. */
export const mayBeFar = (path: LinkPath | null): boolean =>
  path === 'relayed' || path === 'turn' || path === 'stun';

export interface LinkStatus {
  readonly peer: MemberId;
  readonly state: LinkState;
  /** Why the link is not up, as text for the user; empty while it is up. */
  readonly why: string;
  /** The link's network path; `null` without a link, and until the path is known. */
  readonly path: LinkPath | null;
  /** The number of the peer's page load, from its signed hello. It grows with each reload; 0 before the first hello. */
  readonly incarnation: number;
  /** When the current link was made, by this page's clock in ms; `null` without one. Earlier messages may be lost. */
  readonly since: number | null;
  /**
   * For a silent link: the network stack at the other end has answered within the last seconds. So its page is slow,
   * but the network and the device work.
   */
  readonly deviceAnswers: boolean;
  /** The latest measured round-trip time; `null` before the first measurement. */
  readonly roundTripMs: number | null;
  /** The shortest of the last few round trips; `null` before the second measurement. */
  readonly usualRoundTripMs: number | null;
  /** How long this page has waited for a pong or for a heartbeat that is due, in ms; 0 if it waits for none. */
  readonly waitedMs: number;
  /** Bytes queued here and in the channel. */
  readonly bufferedBytes: number;
  readonly sentFrames: number;
  readonly receivedFrames: number;
  /** Frames dropped because they were malformed, oversized or out of turn. */
  readonly badFrames: number;
  /** Our frames dropped from a full queue, because the peer does not read fast enough. */
  readonly droppedFrames: number;
  /** RTCPeerConnections made for this peer so far: Chromium refuses the 500th of a page. */
  readonly connections: number;
}

/** Rate-limits incoming frames before their sections are read. The limits are in room/guard/message-table.ts. */
export interface LinkMeter {
  /** Counts a frame with sections, a control frame, or a carried section. Returns whether to read it. */
  count(from: MemberId, type: 'frame' | 'control' | 'carried', bytes: number): boolean;
  /** `from` sent a malformed frame. */
  refuse(from: MemberId): void;
}

/** What carries the frames: one kind of channel, or the best of several. */
export type MeshKind = 'simple-peer' | 'peerjs' | 'loopback' | 'relay' | 'paths' | 'tabs';

export interface MeshTransport {
  readonly kind: MeshKind;
  readonly self: MemberId;
  /** Sends `sections` in few frames. Those of one lane (outbox.ts) keep their order, and may overtake other lanes. */
  send(to: MemberId, sections: readonly FrameSection[]): SendOutcome;
  /** Whether a trace for `to` would be sent at once. Traces should queue at the sender, not in the link. */
  idle(to: MemberId): boolean;
  /** All peers ever known in this room, whatever their state. */
  links(): readonly LinkStatus[];
  onSections(receive: (from: MemberId, sections: readonly FrameSection[]) => void): void;
  onLink(changed: (status: LinkStatus) => void): void;
  /** Sends `bye` with `reason` to every peer, so that they know within milliseconds, and closes. */
  leave(reason: CloseReason): void;
}
