/** Shows the state of a replica at one of its steps, from its recording. Only a facilitator gets that of another tab. */
import { protocolNamed } from '#protocols/registry.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { summarySchema } from '#protocols/shared/contract/summary.ts';
import type { RecordedStep } from '#runtime/replay/recorded-step.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { descriptionSchema } from '#runtime/tab/message-words.ts';
import type { ChartPoint } from '#ui/cluster/model/story/chart.ts';
import { Tagging } from '#ui/cluster/model/foreign/tagging.ts';

/** This tab may not ask for the recording. */
export class NotAllowed extends Error {}

export type FindStep = (point: ChartPoint) => Promise<RecordedStep | null>;

/** @returns a function that resolves to `null` if nobody has a recording of the step */
export function recordedSteps(session: RoomSession): FindStep {
  const tagging = new Tagging(session.moderation);
  const find = finderOf(session);
  return async (point) => {
    const step = await find(point);
    if (!step) return null;
    const schema = summarySchema(protocolNamed(step.protocol).detail);
    return {
      protocol: step.protocol,
      took: tagging.data(descriptionSchema, step.took, point.seat),
      before: tagging.data(schema, step.before, point.seat),
      after: tagging.data(schema, step.after, point.seat),
    };
  };
}

function finderOf(session: RoomSession): FindStep {
  const known = new Map<MemberId, Bytes>();
  return async ({ seat, event, incarnation }) => {
    if (!event) return null;
    const isOwn = seat === session.id;
    if (!isOwn && !session.isFacilitator) throw new NotAllowed();
    const { stepInWorker } = await import('#runtime/replay/workers.ts');
    const step = { member: seat, incarnation, number: event.number };
    const old = known.get(seat);
    const found = old ? await stepInWorker(old, step, 'run') : null;
    if (found) return found;
    const { recordings } = session;
    const recording = isOwn ? await recordings.own() : (await recordings.of(seat)).packed;
    if (recording.byteLength === 0) return null;
    known.set(seat, recording);
    return stepInWorker(recording, step, 'run');
  };
}
