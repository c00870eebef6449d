/** What the links need from signaling. The room's signaling client implements it. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Bytes } from './framing.ts';

export interface MeshSignaling {
  /** Whether `send` may reach anybody now. */
  readonly connected: boolean;
  /** The STUN and TURN servers that signaling last sent. No default is used, so a LAN room never contacts the internet. */
  readonly iceServers: readonly RTCIceServer[];
  send(to: MemberId, data: string): void;
  /** Subscribes to signals from other members. Returns a function that unsubscribes. */
  onSignal(receive: (from: MemberId, data: string) => void): () => void;
  /** Called when a signal for `to` could not be delivered: it is not connected now. */
  onUndelivered(failed: (to: MemberId) => void): () => void;
}

/** What the links need from a server that relays for pairs without a direct link. */
export interface FrameRelay {
  readonly connected: boolean;
  /** Sends `bytes` to a member that is connected to the same server. The order is preserved. */
  relay(to: MemberId, bytes: Bytes): void;
  /** Listens for relayed frames. Each `on…` method returns a function that stops listening. */
  onRelayed(receive: (from: MemberId, bytes: Uint8Array) => void): () => void;
  onUndelivered(failed: (to: MemberId) => void): () => void;
  /** Called when the connection to the server ends. Everything in flight is lost. */
  onLost(lost: () => void): () => void;
}

export const sdpCharactersMax = 50_000;
export const candidateCharactersMax = 2_048;

/**
 * One step of one attempt to connect. `attempt` separates the answers and candidates of this attempt from late ones of
 * an earlier attempt.
 */
export const negotiationStepSchema = v.strictObject({
  attempt: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
  // simple-peer also accepts `renegotiate` and `transceiverRequest`, which are not used here.
  signal: v.variant('type', [
    v.strictObject({
      type: v.picklist(['offer', 'answer']),
      sdp: v.pipe(v.string(), v.maxLength(sdpCharactersMax)),
    }),
    /** The sender has no link to the receiver, and asks it to dial. */
    v.strictObject({ type: v.literal('dialRequest') }),
    v.strictObject({
      type: v.literal('candidate'),
      candidate: v.strictObject({
        candidate: v.pipe(v.string(), v.maxLength(candidateCharactersMax)),
        sdpMLineIndex: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(255))),
        sdpMid: v.nullable(v.pipe(v.string(), v.maxLength(64))),
      }),
    }),
  ]),
});
export type NegotiationStep = v.InferOutput<typeof negotiationStepSchema>;

/** Parses a signal. Returns `null` if `data` is not a valid negotiation step. */
export function parseNegotiationStep(data: string): NegotiationStep | null {
  try {
    const result = v.safeParse(negotiationStepSchema, JSON.parse(data), { abortEarly: true });
    return result.success ? result.output : null;
  } catch {
    return null;
  }
}
