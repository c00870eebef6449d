/** What the seats of a cluster say about its safety. Headlines and the reports of groups both judge by it. */
import { findHarm, type Harm } from '#runtime/forks/harm.ts';
import { liarsTolerated } from '#runtime/forks/tolerance.ts';
import { isVotingSeat, type SeatView } from './seat-view.ts';

/** The parts of a picture that decide how many liars a cluster has, and how many it tolerates. */
interface LiarBasis {
  readonly header: Parameters<typeof liarsTolerated>[0];
  readonly seats: readonly SeatView[];
}

export const liarsToleratedIn = ({ header, seats }: LiarBasis): number =>
  liarsTolerated(header, seats.filter(isVotingSeat).length);

/** Whether the replica lies, is convicted, or has lost writes that it had persisted. */
export const isUntrusted = ({ liar, hasLostWrites }: SeatView): boolean =>
  liar !== null || hasLostWrites;

export const wasEverUntrusted = (seat: SeatView): boolean => seat.hasLied || isUntrusted(seat);

/** Whether more replicas have lied in this epoch than the protocol tolerates. It then promises nothing any more. */
export const hasTooManyLiars = (picture: LiarBasis): boolean =>
  picture.seats.filter(wasEverUntrusted).length > liarsToleratedIn(picture);

export const harmIn = (picture: LiarBasis): Harm | null =>
  findHarm(picture, { hasTooManyLiars: hasTooManyLiars(picture) });
