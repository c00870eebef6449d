/** The words below a node of the ring. */
import { standing } from '#lib/ui/model/seat-words.ts';
import { screenOf } from '#lib/ui/protocols/registry.ts';
import type { Person } from '../../person.ts';
import { seatOn, viewOf } from './screen.ts';

/** `follower`, `disk wiped`, `stale 4.1 s`; empty if the screen of `viewer` has no seat of `owner`. */
export function standingOn(viewer: Person, owner: Person): string {
  const seat = seatOn(viewer, owner);
  return seat ? standing(seat, screenOf(viewOf(viewer).header.protocol).terms) : '';
}
