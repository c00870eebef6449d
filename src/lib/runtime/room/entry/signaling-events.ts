/** Events of the signaling client, and the parser for messages of the server. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { SignedPolicy } from '#signaling/rules/signed-policy.ts';
import { parseSmallJson } from '#signaling/rules/parse-inbound.ts';
import {
  signalingLimits,
  messageToTabSchema,
  type SignalingError,
  type MessageToTab,
} from '#signaling/rules/messages.ts';

export type SignalingState =
  | { readonly state: 'connecting' }
  /** A facilitator has to approve this member first. */
  | { readonly state: 'waiting' }
  | { readonly state: 'connected' }
  /** The client retries automatically. `why` is empty if the server cannot be reached. */
  | { readonly state: 'reconnecting'; readonly why: string }
  /** The room runs another version of Synod. The client keeps retrying, since the facilitator may reload. */
  | { readonly state: 'other version' }
  /** The client has given up. `why` is a sentence to show to the user. */
  | { readonly state: 'refused'; readonly error: SignalingError; readonly why: string }
  | { readonly state: 'closed' };

/** What the signaling server reports. */
export type SignalingEvent =
  | Extract<
      MessageToTab,
      { type: 'joined' | 'inHall' | 'arrived' | 'departed' | 'waiting' | 'hall' }
    >
  | { readonly type: 'state'; readonly state: SignalingState }
  /** The server refuses this member, and sends `policy` as proof. The policy is not verified yet. */
  | { readonly type: 'keptOut'; readonly policy: SignedPolicy }
  /** A request failed; `why` is a sentence for the person. */
  | { readonly type: 'failed'; readonly error: SignalingError; readonly why: string };

export type SignalingEntryRequest =
  | { readonly type: 'create' }
  /**
   * Joins a room. `founder` comes from the invitation link, and is absent if the code was typed. `wiped` is set if this
   * member replaces one whose disk was wiped.
   */
  | {
      readonly type: 'join';
      readonly code: string;
      readonly founder?: MemberId;
      readonly wiped?: true;
    }
  | { readonly type: 'resume'; readonly code: string; readonly founder: MemberId };

/** Parses a message from the signaling server. Returns `null` if it is oversized or malformed. */
export function parseServerMessage(data: unknown): MessageToTab | null {
  if (typeof data !== 'string' || data.length > signalingLimits.messageBytesMax) return null;
  const result = v.safeParse(messageToTabSchema, parseSmallJson(data), { abortEarly: true });
  return result.success ? result.output : null;
}

type Server = Extract<MessageToTab, { type: 'welcome' }>['iceServers'][number];

/** Leaves out missing fields: RTCPeerConnection does not accept `undefined`. */
export function toRtcIceServer({ urls, username, credential }: Server): RTCIceServer {
  return {
    urls,
    ...(username === undefined ? {} : { username }),
    ...(credential === undefined ? {} : { credential }),
  };
}
