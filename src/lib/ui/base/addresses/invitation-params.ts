/** A room is named after its facilitator. The invitation carries that name, so the first screen need not ask a server. */
import { parseName } from '#signaling/rules/names.ts';

export const roomDisplayName = (code: string, facilitator: string): string =>
  facilitator === '' ? `Room ${code}` : `${facilitator}’s room`;

export const withFacilitatorName = (url: string, by: string): string =>
  by === '' ? url : `${url}${url.includes('?') ? '&' : '?'}${new URLSearchParams({ by })}`;

/** Says in an invitation that the room has a hall, so that a phone does not load the code of members in vain. */
export const hallInvitationUrl = (url: string): string =>
  `${url}${url.includes('?') ? '&' : '?'}hall`;

/** Only a hint: the server says where a guest belongs. */
export const isHallInvitation = (invitation: string): boolean =>
  new URLSearchParams(/#.*?\?(.*)/s.exec(invitation)?.[1]).has('hall');

/** An invitation for the lecturer's own phone. It enters without a name, and gets no right by this. */
export const remoteInvitationUrl = (url: string): string =>
  `${url}${url.includes('?') ? '&' : '?'}remote`;

export const isRemoteInvitation = (invitation: string): boolean =>
  new URLSearchParams(invitation.split('?')[1]).has('remote');

/** Empty if the invitation names nobody. Anybody can write a link, so this is only a heading. */
export const parseFacilitatorName = (invitation: string): string =>
  parseName(new URLSearchParams(invitation.split('?')[1]).get('by') ?? '') ?? '';
