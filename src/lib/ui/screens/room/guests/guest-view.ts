/** The guests of a demo after *Add your phone*, and what each of them waits for, in words. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isLocalhostUrl } from '#ui/base/addresses/addresses.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { NamedMember } from '#ui/panels/bots/bot-seats.ts';

export type GuestState =
  | 'seated'
  /** The seat comes without a press. */
  | 'coming'
  /** The same, but the cluster does not commit. */
  | 'delayed'
  /** A lesson, an activity, groups or a freeze need the cluster as it is. */
  | 'paused'
  /** The demo's own replicas would be no quorum without more bots. */
  | 'needs a press'
  /** The room cannot have so many bots. */
  | 'no room';

export interface GuestView extends NamedMember {
  readonly state: GuestState;
}

/** Whether the invitation of this screen is *Add your phone*. */
export const addsPhones = ({ isDemo, facilitator }: RoomHeader): boolean => isDemo && facilitator;

const whenFaultsEnd =
  'a seat when the faults end, because the cluster must commit to pass on its store.';
const whenPauseEnds = 'a seat when the lesson, the activity or the freeze is over.';

/** For the demo's own screens. */
export function describeGuest({ name, state }: GuestView): string {
  switch (state) {
    case 'seated':
      return `${name} is a replica now.`;
    case 'coming':
      return `${name} has joined, and gets a seat in a moment.`;
    case 'delayed':
      return `${name} gets ${whenFaultsEnd}`;
    case 'paused':
      return `${name} gets ${whenPauseEnds}`;
    case 'needs a press':
      return `${name} watches. A seat also adds bots, so that this browser keeps a quorum.`;
    case 'no room':
      return `${name} watches, because the cluster is full.`;
  }
}

/** For the guest's own screen. */
function describeOwnWait(state: GuestState): string {
  switch (state) {
    case 'seated':
      return '';
    case 'coming':
      return 'You get a seat in a moment.';
    case 'delayed':
      return `You get ${whenFaultsEnd}`;
    case 'paused':
      return `You get ${whenPauseEnds}`;
    case 'needs a press':
      return 'The seats for guests are taken. Whoever runs the demo can give you a new one.';
    case 'no room':
      return 'The cluster is full. You get a seat when another guest leaves.';
  }
}

/** `header`, with what `self` waits for as the reason why it has no seat. */
export function withOwnWait<H extends Pick<RoomHeader, 'unseatedBecause'>>(
  header: H,
  guests: readonly GuestView[],
  self: MemberId,
): H {
  const own = guests.find(({ id }) => id === self);
  if (!own) return header;
  return { ...header, unseatedBecause: describeOwnWait(own.state) };
}

/** Why no phone can join by the invitation, and what helps; empty if no reason is known. */
export function invitationProblemOf({
  inviteUrl,
  signaling,
  locked,
}: Pick<RoomHeader, 'inviteUrl' | 'signaling' | 'locked'>): string {
  if (signaling.state !== 'connected') {
    const cause = signaling.text || 'This browser reaches none.';
    return `No phone can reach this demo now, because it needs a signaling server. ${cause} If that stays so, start the demo again in another network.`;
  }
  if (isLocalhostUrl(inviteUrl)) {
    return 'No phone can reach this address, because it works only on this computer. Join a Wi-Fi, and open Synod at this computer’s network address. Or use a hosted Synod.';
  }
  return locked ? 'No phone can join, because the room is locked. Unlock it under “People”.' : '';
}
