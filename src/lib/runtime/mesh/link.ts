/**
 * One link to a member that has proved its key, over one channel. It sends frames in lanes and watches the
 * heartbeats. It notices when the other side is silent or gone, and when only this page itself has slept.
 */
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import type { Channel } from './channel.ts';
import { encodePingPong, decodePingId, encodeByeFrame, decodeByeReason } from './control-frames.ts';
import {
  frameType,
  packSections,
  unpackSections,
  type ChunkAssembler,
  type ChunkAssemblerPool,
} from './framing.ts';
import type { MeshMember } from './hello.ts';
import { meshLimits } from './limits.ts';
import { laneOfKind, LinkOutbox, sectionLanes, type SectionLane } from './outbox.ts';
import { LivenessProbe } from './liveness-probe.ts';
import { RoundTripMeter } from './round-trip.ts';
import { mayBeFar, type LinkMeter, type FrameSection, type SendOutcome } from './transport.ts';
import type { CloseReason } from './close-reasons.ts';

export interface LinkEvents {
  /** The sections share memory with the frame they came in. */
  sections(sections: readonly FrameSection[]): void;
  /** Called when the link switches between `up` and `suspect`, or moves to another channel. */
  changed(): void;
  /** Called after each {@link meshLimits.stalledAfterMs} of silence. */
  stalled(): void;
  /** The last event of a link. `said-bye` means that the peer left on purpose. */
  ended(how: 'failed' | 'said-bye', why: string): void;
}

/** What the links of one mesh share. */
export interface LinkContext {
  readonly clock: Clock;
  readonly meter: LinkMeter;
  readonly assemblers: ChunkAssemblerPool;
}

export const unlimitedLinkMeter: LinkMeter = { count: () => true, refuse: () => undefined };

/** The move to a better channel: frames on the new one wait for the last frame of the old one. */
interface Move {
  readonly from: Channel;
  held: Uint8Array[];
  heldBytes: number;
  readonly timer: TimerHandle;
}

export interface LinkTick {
  /** Whether this page itself has run on time since the last check. */
  readonly timing: 'on-time' | 'late';
  /** The size of the room, on which the intervals of heartbeats and measurements depend. */
  readonly size: 'small' | 'large';
}

export class PeerLink {
  #state: 'up' | 'suspect' | 'ended' = 'up';
  readonly #outbox: LinkOutbox;
  readonly #assembler: ChunkAssembler;
  readonly #meter: LinkMeter;
  readonly #clock: Clock;
  readonly since: number;
  #receivedAt: number;
  #sentAt: number;
  /** When the first consensus message since the last received frame was sent. */
  #unansweredSince: number | null = null;
  /** While the link is suspect: when the next `stalled` event is due. */
  #stalledAt = Infinity;
  readonly #roundTrip: RoundTripMeter;
  readonly #liveness: LivenessProbe;
  #heartbeatMs: number = meshLimits.heartbeatMs.large;
  #oversized = 0;
  receivedFrames = 0;
  badFrames = 0;
  #move: Move | null = null;
  /** Whether the peer has switched to the new channel before this side did. */
  #othersMoved = false;
  readonly member: MeshMember;
  #channel: Channel;
  readonly #events: LinkEvents;

  constructor(
    member: MeshMember,
    channel: Channel,
    { clock, meter, assemblers }: LinkContext,
    events: LinkEvents,
  ) {
    this.member = member;
    this.#channel = channel;
    this.#events = events;
    this.#clock = clock;
    this.#meter = meter;
    this.#assembler = assemblers.create();
    this.#outbox = new LinkOutbox(channel);
    this.#liveness = new LivenessProbe(clock);
    this.since = clock.now();
    this.#receivedAt = this.since;
    this.#sentAt = this.since;
    this.#roundTrip = new RoundTripMeter(clock);
    channel.onClose((why) => this.#end('failed', why));
    channel.onMessage((frame) => this.#receive(frame));
  }

  get path(): Channel['path'] {
    return this.#channel.path;
  }

  /**
   * Moves to `channel`, which leads to the same page of the same member. No frame is lost or reordered: each end marks
   * its last frame on the old channel, and frames on the new one wait for that mark.
   */
  moveTo(channel: Channel): void {
    const from = this.#channel;
    this.#endMove();
    const timer = this.#clock.setTimeout(() => this.#endMove(), meshLimits.moveTimeoutMs);
    this.#move = { from, held: [], heldBytes: 0, timer };
    this.#channel = channel;
    from.onClose(() => this.#endMove());
    channel.onClose((why) => this.#end('failed', why));
    channel.onMessage((frame) => this.#hold(frame));
    from.send(new Uint8Array([frameType.moved]));
    this.#outbox.moveTo(channel);
    if (this.#othersMoved) this.#endMove();
    this.#events.changed();
  }

  get state(): 'up' | 'suspect' | 'ended' {
    return this.#state;
  }

  /** Milliseconds since the last frame came. */
  get silentMs(): number {
    return this.#clock.now() - this.#receivedAt;
  }

  /** Whether the network stack at the other end answers while its page is silent. */
  get deviceAnswers(): boolean {
    return this.#isSilent && this.#liveness.isAlive;
  }

  /** Whether the peer is silent long enough to probe its device. A suspect link counts even if our own tick was late. */
  get #isSilent(): boolean {
    return this.#state === 'suspect' || this.silentMs >= meshLimits.livenessAfterMs;
  }

  /** The latest measured round-trip time; `null` before the first measurement. */
  get roundTripMs(): number | null {
    return this.#roundTrip.ms;
  }

  get usualRoundTripMs(): number | null {
    return this.#roundTrip.usualMs;
  }

  get waitedMs(): number {
    // The peer's own tick may send a heartbeat that much late.
    const overdueMs = this.silentMs - this.#heartbeatMs - meshLimits.tickMs;
    return Math.max(this.#roundTrip.pingAgeMs, overdueMs);
  }

  get bufferedBytes(): number {
    return this.#outbox.bufferedBytes;
  }

  get sentFrames(): number {
    return this.#outbox.sentFrames;
  }

  /** Frames dropped from full queues, and sends with a section that was too large. */
  get droppedFrames(): number {
    return this.#outbox.droppedFrames + this.#oversized;
  }

  get idle(): boolean {
    return this.#state !== 'ended' && this.#outbox.idle;
  }

  /** Sends each section in its lane. If that lane's window is open, it goes to the channel synchronously. */
  send(sections: readonly FrameSection[]): SendOutcome {
    if (this.#state === 'ended') return 'no-link';
    if (sections.some(({ bytes }) => bytes.byteLength > meshLimits.sectionBytesMax)) {
      this.#oversized++;
      return 'no-link';
    }
    this.#sentAt = this.#clock.now();
    let outcome: SendOutcome = 'queued';
    for (const lane of sectionLanes) {
      const mine = only(sections, lane);
      if (mine.length === 0) continue;
      if (lane === 'work') this.#pingIfUnanswered();
      const answer = this.#outbox.push(lane, packSections(mine));
      // Backpressure on traces is reported only if the call has nothing but traces, so that it never slows other
      // traffic.
      if (lane !== 'trace' || mine === sections) outcome = worse(outcome, answer);
    }
    return outcome;
  }

  /** Sends a ping, and returns its sequence number. */
  ping(): number {
    this.#sentAt = this.#clock.now();
    const id = this.#roundTrip.ask();
    this.#outbox.pushControl(encodePingPong('ping', id));
    return id;
  }

  /**
   * Calls `dead` unless the other side answers this ping within `timeoutMs` on the clock `timeoutClock`.
   * Earlier frames that were still queued do not count.
   */
  probe(timeoutClock: Clock, timeoutMs: number, dead: () => void): void {
    const id = this.ping();
    timeoutClock.setTimeout(() => {
      if (this.#state !== 'ended' && !this.#roundTrip.hasAnswered(id)) dead();
    }, timeoutMs);
  }

  /** Checks for silence and sends heartbeats. Call it every {@link meshLimits.tickMs}. */
  tick({ timing, size }: LinkTick): void {
    if (this.#state === 'ended') return;
    const now = this.#clock.now();
    // This page slept, so do not blame the peer for the silence: its frames may still be queued.
    if (timing === 'late') this.#receivedAt = now;
    const silent = now - this.#receivedAt;
    if (this.#isSilent) this.#liveness.poll(this.#channel);
    const silenceMsMax = this.#liveness.isAlive ? meshLimits.asleepMsMax : meshLimits.downAfterMs;
    if (silent >= silenceMsMax) {
      this.#channel.close();
      return this.#end('failed', `silent for ${Math.round(silent / 1000)} s`);
    }
    if (silent >= meshLimits.suspectAfterMs && this.#state === 'up') {
      this.#state = 'suspect';
      this.#stalledAt = this.#receivedAt + meshLimits.stalledAfterMs;
      this.#events.changed();
    }
    if (this.#state === 'suspect' && now >= this.#stalledAt) {
      this.#stalledAt = now + meshLimits.stalledAfterMs;
      this.#events.stalled();
    }
    this.#heartbeatMs = meshLimits.heartbeatMs[size];
    const quiet = now - this.#sentAt >= this.#heartbeatMs;
    // The timeouts of the next epoch depend on the links that may be long, so those are measured at once.
    const isUrgent = mayBeFar(this.path) && this.#roundTrip.needsSample;
    if (quiet || isUrgent || this.#roundTrip.isDue(size)) this.ping();
    this.#outbox.pump();
  }

  /** Sends the reason to the other side, and closes; no event follows. */
  leave(reason: CloseReason): void {
    if (this.#state === 'ended') return;
    this.#close();
    this.#channel.send(encodeByeFrame(reason));
    this.#channel.close();
  }

  /** Closes without a bye, because another link has taken its place. No event follows. */
  abandon(): void {
    if (this.#state === 'ended') return;
    this.#close();
    this.#channel.close();
  }

  /** Times the link at the first sign of a delay, so that a leader's timeouts stretch before it gives up. */
  #pingIfUnanswered(): void {
    const now = this.#clock.now();
    const since = (this.#unansweredSince ??= now);
    if (now - since >= meshLimits.unansweredMs && !this.#roundTrip.isMeasuring) this.ping();
  }

  #hold(frame: Uint8Array): void {
    if (this.#move === null) return this.#receive(frame);
    this.#move.held.push(frame);
    // Count at least 256 bytes per frame, so that a flood of empty frames also reaches the limit.
    this.#move.heldBytes += Math.max(frame.byteLength, 256);
    if (this.#move.heldBytes > meshLimits.queueBytesMax) this.#endMove();
  }

  /** Ends the move: closes the old channel and receives the frames that waited. */
  #endMove(): void {
    const move = this.#move;
    if (move === null) return;
    this.#move = null;
    this.#othersMoved = false;
    this.#clock.clear(move.timer);
    move.from.close();
    for (const frame of move.held) this.#receive(frame);
  }

  #receive(frame: Uint8Array): void {
    if (this.#state === 'ended') return;
    this.receivedFrames++;
    this.#receivedAt = this.#clock.now();
    this.#unansweredSince = null;
    if (this.#state === 'suspect') {
      this.#state = 'up';
      this.#events.changed();
    }
    const { id } = this.member;
    if (frame.byteLength <= meshLimits.frameBytesMax) {
      const hasSections = frame[0] === frameType.sections || frame[0] === frameType.chunk;
      if (!this.#meter.count(id, hasSections ? 'frame' : 'control', frame.byteLength)) return;
      if (this.#handleFrame(frame)) return;
    }
    this.badFrames++;
    this.#meter.refuse(id);
  }

  /** Handles one frame by its type. Returns `false` if it is malformed. */
  #handleFrame(frame: Uint8Array): boolean {
    switch (frame[0]) {
      case frameType.sections: {
        const sections = unpackSections(frame);
        if (sections !== null) this.#events.sections(sections);
        return sections !== null;
      }
      case frameType.chunk: {
        const assembly = this.#assembler.add(frame);
        if (assembly.type === 'section') this.#events.sections([assembly.section]);
        return assembly.type !== 'malformed';
      }
      case frameType.ping: {
        const id = decodePingId(frame);
        if (id === null) return false;
        // The pong counts as our heartbeat, so only one side of an idle link sends pings.
        this.#sentAt = this.#clock.now();
        this.#outbox.pushControl(encodePingPong('pong', id));
        return true;
      }
      case frameType.pong: {
        const id = decodePingId(frame);
        if (id !== null) this.#roundTrip.answer(id);
        return id !== null;
      }
      case frameType.moved:
        this.#othersMoved = this.#move === null;
        this.#endMove();
        return frame.byteLength === 1;
      case frameType.bye: {
        const reason = decodeByeReason(frame);
        if (reason === null) return false;
        this.#channel.close();
        this.#end('said-bye', reason);
        return true;
      }
      default:
        return false;
    }
  }

  #close(): void {
    this.#state = 'ended';
    this.#endMove();
    this.#assembler.close();
  }

  #end(how: 'failed' | 'said-bye', why: string): void {
    if (this.#state === 'ended') return;
    this.#close();
    this.#events.ended(how, why);
  }
}

/** The sections that belong to `lane`. Returns the same array if all do, which is the usual case. */
function only(sections: readonly FrameSection[], lane: SectionLane): readonly FrameSection[] {
  const belongs = ({ kind }: FrameSection): boolean => laneOfKind[kind] === lane;
  return sections.every(belongs) ? sections : sections.filter(belongs);
}

const worse = (one: SendOutcome, other: SendOutcome): SendOutcome =>
  one === 'backpressure' ? one : other;
