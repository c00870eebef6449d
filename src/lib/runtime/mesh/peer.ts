/**
 * One other member in the mesh: announced or not, being dialled, in a handshake, linked, or waiting for a redial. An
 * existing link is replaced only after a successful handshake.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { isDialer, type Channel, type ChannelSource } from './channel.ts';
import type { ChunkAssemblerPool } from './framing.ts';
import { Handshake, type HandshakeOptions, type HandshakeResult } from './handshake.ts';
import type { MeshMember } from './hello.ts';
import { meshLimits } from './limits.ts';
import { PeerLink, type LinkTick } from './link.ts';
import {
  mayBeFar,
  type LinkState,
  type LinkStatus,
  type LinkMeter,
  type LinkPath,
  type FrameSection,
  type SendOutcome,
} from './transport.ts';
import { type CloseReason, goodbyeText } from './close-reasons.ts';

export interface MeshPeerContext {
  readonly source: ChannelSource;
  readonly meter: LinkMeter;
  readonly assemblers: ChunkAssemblerPool;
  readonly handshake: HandshakeOptions;
  readonly clock: Clock;
  /** A random number in [0, 1). It adds jitter to the backoff, so that a room's members do not all redial at once. */
  readonly random: () => number;
  sections(from: MemberId, sections: readonly FrameSection[]): void;
  changed(status: LinkStatus): void;
}

export class MeshPeer {
  /** Whether the signaling server lists the peer as present. Only a present peer is dialled. */
  #present = false;
  #link: PeerLink | null = null;
  #handshake: Handshake | null = null;
  #dialledAt: number | null = null;
  #announcedAt = -Infinity;
  #stallReportedAt = -Infinity;
  #failures = 0;
  #redial: TimerHandle | null = null;
  /** The peer's highest authenticated incarnation. Links from its older page loads are refused. */
  #incarnation = 0;
  #member: MeshMember | null = null;
  #why = 'not introduced yet';
  #emittedState: LinkState = 'down';
  #emittedPath: LinkPath | null = null;
  #emittedAnswers = false;
  /** Counters of closed links. */
  #past = { sentFrames: 0, receivedFrames: 0, badFrames: 0, droppedFrames: 0 };
  readonly id: MemberId;
  readonly #context: MeshPeerContext;

  constructor(id: MemberId, context: MeshPeerContext) {
    this.id = id;
    this.#context = context;
  }

  /** The identity that the peer proved in its last handshake; `null` before the first. */
  get member(): MeshMember | null {
    return this.#member;
  }

  /** Whether the mesh may evict this entry: the peer is absent, and has neither a link nor a handshake. */
  get isForgettable(): boolean {
    return !this.#present && this.#link === null && this.#handshake === null;
  }

  announce(): void {
    this.#present = true;
    this.#announcedAt = this.#now();
    this.#failures = 0;
    // An existing link needs no dial. If the peer has reloaded, its new page dials or asks to be dialled.
    if (this.#link === null) this.#dialAnew();
  }

  /** Handles a peer's request to be dialled. Our link to it may be stale: it can reload without sending `bye`. */
  dialRequested(): void {
    this.#present = true;
    // Do not redial if the current dial began after the peer's last announcement: it already targets the new page.
    const dialling = this.#dialledAt !== null && this.#dialledAt >= this.#announcedAt;
    if (!dialling) this.#dialAnew();
  }

  /**
   * Handles a report, through the server, that one end of the direct link receives nothing. It shows that the peer's
   * page runs. The dialling side decides, so the other side only sends the report back. A report may be old or false:
   * the link gives way to the relay only if a ping fails too.
   */
  stallReported(): void {
    const isTooSoon = this.#now() - this.#stallReportedAt < meshLimits.stallProbeMs;
    if (isTooSoon || this.isForgettable) return;
    this.#stallReportedAt = this.#now();
    const { source, handshake } = this.#context;
    if (!this.#dials()) return source.reportStall?.(this.id);
    const link = this.#link;
    if (link === null || !usesWebRtc(link)) return;
    link.probe(handshake.clock, meshLimits.stallProbeMs, () => {
      // A phone that has just woken is already replacing its links.
      if (this.#isConnecting) return;
      source.avoidDirect?.(this.id);
      this.#dialAnew();
    });
  }

  /** After sleep or a change of network: replaces the link, either at once or only if it does not answer. */
  restart(how: 'at once' | 'unless it lives'): void {
    const link = this.#link;
    if (how === 'at once' || (link === null && this.#dialledAt === null)) {
      if (this.#present) this.#dialAnew();
      return;
    }
    const timeoutClock = this.#context.handshake.clock;
    if (link === null) return this.#probeDial(timeoutClock);
    const usualMs = mayBeFar(link.path) ? (link.usualRoundTripMs ?? 0) : 0;
    link.probe(timeoutClock, meshLimits.probeMs + usualMs, () => {
      if (link === this.#link) this.#dialAnew();
    });
  }

  /**
   * Restarts the current dial only if it makes no progress. A busy page may wrongly think that it slept, and if it
   * always restarted its dials, none would finish.
   */
  #probeDial(timeoutClock: Clock): void {
    const { source } = this.#context;
    const dialledAt = this.#dialledAt;
    const steppedAt = source.steppedAt?.(this.id);
    timeoutClock.setTimeout(() => {
      const goesOn = this.#dialledAt !== dialledAt || source.steppedAt?.(this.id) !== steppedAt;
      if (this.#present && !goesOn) this.#dialAnew();
    }, meshLimits.probeMs);
  }

  withdraw(): void {
    this.#present = false;
    this.#cancelRedial();
    this.#emitStatus();
  }

  opened(channel: Channel): void {
    // A relayed channel must not interrupt the handshake on a direct one, unless that delivers nothing.
    const running = this.#handshake;
    if (isRelayed(channel) && running && !isRelayed(running) && !running.isHelloOverdue) {
      return channel.close();
    }
    this.#dialledAt = null;
    this.#cancelRedial();
    this.#handshake?.abandon();
    const options = {
      ...this.#context.handshake,
      admits: (member: MeshMember) => this.#admits(member),
    };
    this.#handshake = new Handshake(channel, options, (result) =>
      this.#onHandshake(channel, result),
    );
    // A link leaves the relay only for a path that has carried large packets in both directions.
    const isUpgrade = this.#link !== null && isRelayed(this.#link) && usesWebRtc(channel);
    this.#handshake.begin(isUpgrade ? 'padded' : 'plain');
    this.#emitStatus();
  }

  dialFailed(why: string): void {
    this.#dialledAt = null;
    this.#failed(why);
  }

  send(sections: readonly FrameSection[]): SendOutcome {
    return this.#link === null ? 'no-link' : this.#link.send(sections);
  }

  get idle(): boolean {
    return this.#link?.idle === true;
  }

  tick(tick: LinkTick): void {
    this.#link?.tick(tick);
    this.#emitStatus();
  }

  /** Sends a bye. The peer is not dialled until it is announced again. */
  leave(reason: CloseReason): void {
    this.#present = false;
    this.#cancelRedial();
    this.#handshake?.abandon();
    this.#handshake = null;
    this.#retire()?.leave(reason);
    this.#why = reason;
    this.#emitStatus();
  }

  status(): LinkStatus {
    const link = this.#link;
    const state = this.#state();
    const past = this.#past;
    return {
      peer: this.id,
      state,
      why: state === 'up' ? '' : state === 'suspect' ? 'silent for a while' : this.#why,
      path: link?.path ?? null,
      incarnation: this.#incarnation,
      since: link?.since ?? null,
      deviceAnswers: link?.deviceAnswers ?? false,
      roundTripMs: link?.roundTripMs ?? null,
      usualRoundTripMs: link?.usualRoundTripMs ?? null,
      waitedMs: link?.waitedMs ?? 0,
      bufferedBytes: link?.bufferedBytes ?? 0,
      sentFrames: past.sentFrames + (link?.sentFrames ?? 0),
      receivedFrames: past.receivedFrames + (link?.receivedFrames ?? 0),
      badFrames: past.badFrames + (link?.badFrames ?? 0),
      droppedFrames: past.droppedFrames + (link?.droppedFrames ?? 0),
      connections: this.#context.source.connections(this.id),
    };
  }

  get #isConnecting(): boolean {
    return this.#handshake !== null || this.#dialledAt !== null;
  }

  #state(): LinkState {
    if (this.#link !== null) return this.#link.state === 'suspect' ? 'suspect' : 'up';
    if (this.#isConnecting) return 'connecting';
    // Waiting for the peer's first dial also counts as connecting.
    return this.#present && this.#failures === 0 && !this.#dials() ? 'connecting' : 'down';
  }

  #admits(member: MeshMember): true | CloseReason {
    if (member.incarnation < this.#incarnation) return 'a newer page of this member is linked';
    return this.#context.handshake.admits(member);
  }

  #onHandshake(channel: Channel, result: HandshakeResult): void {
    const hasStalled = (this.#handshake?.ageMs ?? 0) >= meshLimits.stalledAfterMs;
    this.#handshake = null;
    if (result.type !== 'proved') {
      if (result.type === 'refused' && result.retry === 'never') this.#present = false;
      // A single channel that closes says nothing about the path: the peer may have reloaded.
      const isPathSuspect = hasStalled || (result.type === 'closed' && this.#failures > 1);
      if (isPathSuspect && usesWebRtc(channel)) this.#context.source.avoidDirect?.(this.id);
      return this.#failed(result.why);
    }
    const { member } = result;
    const current = this.#link?.member.incarnation === member.incarnation ? this.#link : null;
    if (current && isRelayed(current) && !isRelayed(channel)) return current.moveTo(channel);
    // Close the previous link, and ignore the frames that are still in flight on it.
    this.#retire()?.abandon();
    this.#cancelRedial();
    this.#failures = 0;
    this.#incarnation = member.incarnation;
    this.#member = member;
    // A working link proves that the peer is present, whatever the server says.
    this.#present = true;
    this.#link = new PeerLink(member, channel, this.#context, {
      sections: (sections) => this.#context.sections(this.id, sections),
      changed: () => this.#emitStatus(),
      stalled: () => {
        if (this.#link && usesWebRtc(this.#link)) this.#context.source.reportStall?.(this.id);
      },
      ended: (how, why) => this.#ended(how, why),
    });
    this.#emittedState = 'connecting';
    this.#emitStatus();
  }

  #ended(how: 'failed' | 'said-bye', why: string): void {
    this.#retire();
    // After a reload, the peer's new page may start connecting before the old page's `bye` arrives.
    if (how === 'failed' || this.#isConnecting) return this.#failed(why);
    this.#present = false;
    this.#why = goodbyeText(why);
    this.#emitStatus();
  }

  #failed(why: string): void {
    if (this.#link === null) this.#why = why;
    this.#failures++;
    this.#scheduleRedial();
    this.#emitStatus();
  }

  #dials(): boolean {
    return isDialer(this.#context.source.self, this.id);
  }

  /** Dials even if there is a link, but not during a handshake or right after another dial. */
  #dialAnew(): void {
    const age = this.#now() - (this.#dialledAt ?? -Infinity);
    if (this.#handshake === null && age > meshLimits.redialFreshMs) this.#dial();
    this.#emitStatus();
  }

  #dial(): void {
    this.#cancelRedial();
    if (!this.#dials()) return this.#requestDial();
    this.#dialledAt = this.#now();
    if (this.#context.source.dial(this.id) === 'unreachable') {
      this.dialFailed('nobody can introduce us now');
    }
  }

  /** Asks the peer to dial, with a timeout: the request may be lost, or the peer may believe that we have left. */
  #requestDial(): void {
    const { source, clock } = this.#context;
    source.requestDial(this.id);
    if (this.#link !== null) return;
    const wait = (steppedAt: number | undefined): void => {
      this.#redial = clock.setTimeout(() => {
        this.#redial = null;
        const stepped = source.steppedAt?.(this.id);
        if (stepped === steppedAt) this.#failed('it has not dialled');
        else wait(stepped);
      }, meshLimits.connectTimeoutMs);
    };
    wait(source.steppedAt?.(this.id));
  }

  /** The dialling side retries with exponential backoff. The other side waits the maximum delay, then asks for a dial. */
  #scheduleRedial(): void {
    this.#cancelRedial();
    if (!this.#present || this.#link !== null) return;
    const doubled = meshLimits.redialFirstMs * 2 ** Math.min(this.#failures - 1, 10);
    const longest = meshLimits.redialMaxMs;
    const pause =
      (this.#dials() ? Math.min(longest, doubled) : longest) *
      (0.75 + 0.5 * this.#context.random());
    this.#redial = this.#context.clock.setTimeout(() => {
      this.#redial = null;
      if (!this.#isConnecting) this.#dial();
      this.#emitStatus();
    }, pause);
  }

  /** Takes the link out of use and keeps its counters. */
  #retire(): PeerLink | null {
    const link = this.#link;
    this.#link = null;
    if (link === null) return null;
    this.#past.sentFrames += link.sentFrames;
    this.#past.receivedFrames += link.receivedFrames;
    this.#past.badFrames += link.badFrames;
    this.#past.droppedFrames += link.droppedFrames;
    return link;
  }

  #cancelRedial(): void {
    if (this.#redial !== null) this.#context.clock.clear(this.#redial);
    this.#redial = null;
  }

  #emitStatus(): void {
    const state = this.#state();
    const path = this.#link?.path ?? null;
    // Report a change of path, but not the first path that becomes known.
    const moved = path !== null && this.#emittedPath !== null && path !== this.#emittedPath;
    if (state === 'up' || path !== null) this.#emittedPath = path;
    // Also notify listeners when a suspect peer's device still answers, which means that its page is only slow.
    const answers = state === 'suspect' && this.#link?.deviceAnswers === true;
    if (state === this.#emittedState && !moved && (!answers || this.#emittedAnswers)) return;
    this.#emittedState = state;
    this.#emittedAnswers = answers;
    this.#context.changed(this.status());
  }

  #now(): number {
    return this.#context.clock.now();
  }
}

const isRelayed = ({ path }: Pick<Channel, 'path'>): boolean => path === 'relayed';

const usesWebRtc = ({ path }: Pick<Channel, 'path'>): boolean =>
  path !== 'relayed' && path !== 'carried' && path !== 'memory';
