/**
 * Why a tab ends a link or refuses one. A `bye` carries only the position in this list, so a peer cannot put its own
 * text on a screen. New reasons go at the end.
 */
export const linkCloseReasons = [
  'it left the room',
  'it went to another room',
  'it went to the room of its group',
  'it was drawn into another group',
  'it was called back',
  'it comes back',
  'it could not enter',
  'it was taken away',
  'its tab was closed or reloaded',
  'its disk was wiped',
  'its seat moved to another tab',
  'others pass on what it says',
  'the facilitator removed it',
  'a facilitator removed this member',
  'the room is locked',
  'no facilitator has approved this member yet',
  'too many messages came over the link, so it stays closed for a while',
  'a newer page of this member is linked',
  'it did not introduce itself in time',
  'it spoke before it introduced itself',
  'it is not the member it was introduced as',
  'it could not prove its key',
  'malformed hello',
  'malformed proof',
  'it went to the hall',
] as const;
export type CloseReason = (typeof linkCloseReasons)[number];

/** The `why` of a link that its peer has ended. */
export const goodbyeText = (reason: string): string => `it said goodbye: ${reason}`;
