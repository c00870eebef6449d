/** Finds a replica's state at one step in its recording. Only a facilitator may read another tab's recording. */
import { protocolNamed } from '#protocols/registry.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { summarySchema } from '#protocols/shared/contract/display/summary.ts';
import type { RecordedStep } from '#runtime/replay/recorded-step.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { messageDescriptionSchema } from '#runtime/tab/message-description.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { Moderate } from '#ui/cluster/message/message-text.ts';
import type { SpaceTimePoint } from '#ui/cluster/model/events/space-time-chart.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';

/** Thrown if this tab is not allowed to request the recording. */
export class RecordingAccessError extends Error {}

export interface FoundStep extends RecordedStep {
  /** In a room, tags the untrusted text in a part of `messages`. The other fields have their tags already. */
  readonly tag?: Moderate;
}

export type RecordedStepFinder = (point: SpaceTimePoint) => Promise<FoundStep | null>;

/** @returns a function that resolves to `null` if nobody has a recording of the step */
export function createStepFinder(session: ScreenSession): RecordedStepFinder {
  const tagger = new UntrustedTextTagger(session.moderation);
  const find = finderOf(session);
  return async (point) => {
    const step = await find(point);
    if (!step) return null;
    const schema = summarySchema(protocolNamed(step.protocol).detail);
    return {
      ...step,
      tag: (partSchema, part) => tagger.data(partSchema, part, point.seat),
      input: tagger.data(messageDescriptionSchema, step.input, point.seat),
      before: tagger.data(schema, step.before, point.seat),
      after: tagger.data(schema, step.after, point.seat),
    };
  };
}

function finderOf(session: ScreenSession): RecordedStepFinder {
  const known = new Map<MemberId, Bytes>();
  return async ({ seat, event, incarnation }) => {
    if (!event) return null;
    const isOwn = seat === session.id;
    if (!isOwn && !session.trustedFacilitators.includes(session.id))
      throw new RecordingAccessError();
    const { findStepInWorker } = await import('#runtime/replay/workers.ts');
    const step = { member: seat, incarnation, number: event.number };
    const old = known.get(seat);
    const found = old ? await findStepInWorker(old, step, 'run') : null;
    if (found) return found;
    const { recordings } = session;
    const recording = isOwn ? await recordings.own() : (await recordings.of(seat)).packed;
    if (recording.byteLength === 0) return null;
    known.set(seat, recording);
    return findStepInWorker(recording, step, 'run');
  };
}
