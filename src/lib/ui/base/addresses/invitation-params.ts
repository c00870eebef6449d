/** A room is named after its facilitator. The invitation carries that name, so the first screen need not ask a server. */
import { parseName } from '#signaling/rules/names.ts';

export const roomDisplayName = (code: string, facilitator: string): string =>
  facilitator === '' ? `Room ${code}` : `${facilitator}’s room`;

export const withFacilitatorName = (url: string, by: string): string =>
  by === '' ? url : `${url}${url.includes('?') ? '&' : '?'}${new URLSearchParams({ by })}`;

/** Marks an invitation to a room with a hall, so that a phone does not download code that only members need. */
export const hallInvitationUrl = (url: string): string =>
  `${url}${url.includes('?') ? '&' : '?'}hall`;

/** Whether the invitation says that the room has a hall. This is a hint: the server decides where a guest goes. */
export const isHallInvitation = (invitation: string): boolean =>
  new URLSearchParams(/#.*?\?(.*)/s.exec(invitation)?.[1]).has('hall');

/** An invitation for the lecturer's own phone. The phone enters without a name. The link grants no privileges. */
export const remoteInvitationUrl = (url: string): string =>
  `${url}${url.includes('?') ? '&' : '?'}remote`;

export const isRemoteInvitation = (invitation: string): boolean =>
  new URLSearchParams(invitation.split('?')[1]).has('remote');

/** The facilitator's name in an invitation, or `''`. Anybody can forge a link, so use it only for display. */
export const parseFacilitatorName = (invitation: string): string =>
  parseName(new URLSearchParams(invitation.split('?')[1]).get('by') ?? '') ?? '';
