import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type {
  LinkStatus,
  MeshTransport,
  FrameSection,
  FrameSectionKind,
} from '#runtime/mesh/transport.ts';
import type { ManualClock } from './manual-clock.ts';

/** The transport below a mesh with faults. Every link is up, and it notes what is sent, and when. */
export class FakeMeshTransport implements MeshTransport {
  readonly kind = 'loopback';
  readonly self: MemberId;
  readonly sent: { to: MemberId; at: number; kind: FrameSectionKind; number: number }[] = [];
  calls = 0;
  emitSections: (from: MemberId, sections: readonly FrameSection[]) => void = () => undefined;
  emitLink: (status: LinkStatus) => void = () => undefined;
  readonly #clock: ManualClock;
  readonly #peers: readonly MemberId[];

  constructor(clock: ManualClock, self: MemberId, peers: readonly MemberId[]) {
    this.#clock = clock;
    this.self = self;
    this.#peers = peers;
  }

  send(to: MemberId, sections: readonly FrameSection[]): 'queued' {
    this.calls++;
    for (const { kind, bytes } of sections) {
      this.sent.push({ to, at: this.#clock.now() - 1_000, kind, number: bytes[0] as number });
    }
    return 'queued';
  }
  idle(): boolean {
    return true;
  }
  links(): readonly LinkStatus[] {
    return this.#peers.map((peer) => upLinkStatus(peer));
  }
  onSections(receive: (from: MemberId, sections: readonly FrameSection[]) => void): void {
    this.emitSections = receive;
  }
  onLink(changed: (status: LinkStatus) => void): void {
    this.emitLink = changed;
  }
  leave(): void {}
}

/** A working link to the page of this incarnation. */
export function upLinkStatus(peer: MemberId, incarnation = 1): LinkStatus {
  return {
    peer,
    state: 'up',
    why: '',
    path: 'memory',
    incarnation,
    roundTripMs: null,
    usualRoundTripMs: null,
    waitedMs: 0,
    bufferedBytes: 0,
    connections: 1,
    since: null,
    deviceAnswers: false,
    sentFrames: 0,
    receivedFrames: 0,
    badFrames: 0,
    droppedFrames: 0,
  };
}
