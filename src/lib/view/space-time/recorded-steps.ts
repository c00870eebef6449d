/** Asks the members of the room for their recordings, to show the state of a replica at one of its steps. */
import type { MemberId } from '#protocols/contract/ids.ts';
import type { RecordedStep } from '../../replay/recorded-step.ts';
import type { Bytes } from '../../room/recording/text.ts';
import type { RoomSession } from '../../room/session.ts';
import type { Point } from './chart.ts';
import { Tagging } from '../foreign/tagging.ts';

export type FindStep = (point: Point) => Promise<RecordedStep | null>;

/** @returns a function that resolves to `null` if nobody has a recording of the step */
export function recordedSteps(session: RoomSession): FindStep {
  const tagging = new Tagging(session.moderation.writers);
  const find = finderOf(session);
  return async (point) => tagging.data(await find(point), point.seat);
}

function finderOf({ gossip, id: self }: RoomSession): FindStep {
  const known = new Map<MemberId, Bytes>();
  return async ({ seat, event, incarnation }) => {
    if (!event) return null;
    const { recordedStep } = await import('../../replay/recorded-step.ts');
    const step = { member: seat, incarnation, number: event.number };
    const old = known.get(seat);
    const found = old ? await recordedStep(old, step) : null;
    if (found) return found;
    const { recordings } = gossip;
    const recording = await (seat === self ? recordings.own() : recordings.of(seat));
    if (!recording) return null;
    known.set(seat, recording);
    return recordedStep(recording, step);
  };
}
