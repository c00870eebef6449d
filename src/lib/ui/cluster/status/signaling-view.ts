/** The state of the signaling server, for a screen. */
import type { SignalingState } from '#runtime/room/entry/signaling-client.ts';

export interface SignalingView {
  readonly state: 'connecting' | 'connected' | 'reconnecting' | 'refused' | 'none';
  /** A sentence that says what to do; empty if all is well. */
  readonly text: string;
  /** Set if `text` matters only to somebody who invites another device. */
  readonly isOnlyForInvitation?: boolean;
}

const noAnswer = 'The signaling server does not answer.';

export function signalingView(state: SignalingState): SignalingView {
  switch (state.state) {
    case 'connecting':
    case 'connected':
      return { state: state.state, text: '' };
    case 'refused':
      return { state: 'refused', text: state.why };
    case 'waiting':
      return { state: 'refused', text: 'Wait until the facilitator lets you in.' };
    case 'other version':
      return { state: 'refused', text: 'The room runs another version.' };
    case 'closed':
      return { state: 'none', text: '' };
    case 'reconnecting':
      return { state: 'reconnecting', text: state.why || noAnswer };
  }
}

/** Four digits from a member's id. They tell apart guests who wait with the same name. */
export const applicantNumberOf = (id: string): string =>
  String(Number.parseInt(id.slice(0, 8), 16) % 10_000).padStart(4, '0');
