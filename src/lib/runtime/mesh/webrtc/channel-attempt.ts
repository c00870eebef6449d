/** One attempt at a data channel, as `simple-peer-source.ts` needs it. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Channel } from '../channel.ts';
import type { NegotiationStep } from '../signaling.ts';

export interface ChannelAttemptOptions {
  readonly peer: MemberId;
  /** The attempt's id: 16 hex digits, chosen by the dialling side. */
  readonly id: string;
  readonly role: 'dialling' | 'answering';
  readonly iceServers: readonly RTCIceServer[];
}

export interface ChannelAttemptEvents {
  /** An RTCPeerConnection was made. */
  made(): void;
  signal(signal: NegotiationStep['signal']): void;
  opened(channel: Channel): void;
  /** Last event of an attempt that did not open. */
  failed(why: string): void;
  /** An open connection has ended, whichever side ended it. */
  over(): void;
}

/** An attempt to open a WebRTC data channel. After it succeeds, the same object serves as the channel. */
export interface ChannelAttempt extends Channel {
  readonly id: string;
  readonly isOpening: boolean;
  /** Handles an offer, an answer or an ICE candidate from the peer. */
  signal(signal: NegotiationStep['signal']): void;
}

export interface WebRtcDriver {
  /** Whether the browser has WebRTC. Some have it switched off, or blocked. Start no attempt without it. */
  isAvailable(): boolean;
  start(options: ChannelAttemptOptions, events: ChannelAttemptEvents): ChannelAttempt;
}
