/** One attempt at a data channel, as `simple-peer.ts` needs it. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Channel } from '../channel.ts';
import type { IntroductionStep } from '../signaling.ts';

export interface AttemptOptions {
  readonly peer: MemberId;
  /** 16 hex digits, chosen by the dialling side. */
  readonly id: string;
  readonly role: 'dialling' | 'answering';
  readonly iceServers: readonly RTCIceServer[];
}

export interface AttemptEvents {
  /** An RTCPeerConnection was made. */
  made(): void;
  signal(signal: IntroductionStep['signal']): void;
  opened(channel: Channel): void;
  /** Last event of an attempt that did not open. */
  failed(why: string): void;
  /** An open connection has ended, whichever side ended it. */
  over(): void;
}

/** Once it has opened, the attempt is the channel. */
export interface Attempt extends Channel {
  readonly id: string;
  readonly isOpening: boolean;
  /** Handles a later step from the other side. */
  signal(signal: IntroductionStep['signal']): void;
}

export interface WebRtc {
  /** Some browsers have it switched off. */
  isAvailable(): boolean;
  start(options: AttemptOptions, events: AttemptEvents): Attempt;
}
