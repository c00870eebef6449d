/** Finds one step in a recording, and the state of the replica before and after it. */
import * as v from 'valibot';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { type ReplicaSummary, summarySchema } from '#protocols/shared/contract/display/summary.ts';
import {
  isIncarnationHeader,
  parseSavedRunLine,
} from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readGzipLines } from '#runtime/room/recording/gzip-lines.ts';
import {
  describeMessage,
  describeRequests,
  type MessageDescription,
} from '#runtime/tab/message-description.ts';
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ReplayedIncarnation, type LoadSandbox } from './replayed-incarnation.ts';

export interface RecordedStep {
  readonly protocol: RoomProtocolName;
  /** The message, requests or operation that the replica received. For other events it has no fields. */
  readonly input: MessageDescription;
  readonly before: ReplicaSummary;
  readonly after: ReplicaSummary;
}

export interface RecordedStepId {
  readonly member: MemberId;
  /** The number of the member's incarnation that took the step. */
  readonly incarnation: number;
  /** The number of the step in that incarnation, from 1. */
  readonly number: number;
}

/**
 * Replays `recording` up to one step. An untrusted recording needs a worker: see `workers.ts`.
 * @param pause called between two lines
 * @param loadSandbox without it, the steps of untrusted code are not found
 * @returns `null` if the step is missing, or the replica's state fails the schema for traces
 */
export async function findRecordedStep(
  recording: Bytes,
  { member, incarnation, number }: RecordedStepId,
  pause: () => Promise<void> | void = () => undefined,
  loadSandbox?: LoadSandbox,
): Promise<RecordedStep | null> {
  let replayed: ReplayedIncarnation | null = null;
  for (const { lines } of readGzipLines(recording)) {
    await pause();
    for (const text of lines) {
      if (!replayed && !isIncarnationHeader(text)) continue;
      await pause();
      const line = parseSavedRunLine(text);
      if (line.type === 'run') continue;
      if (line.type === 'life') {
        const isIt = line.member === member && line.incarnation === incarnation;
        replayed = isIt
          ? await ReplayedIncarnation.begin(line, { anonymous: false, loadSandbox })
          : null;
        continue;
      }
      const isIt = line.type === 'step' && replayed?.steps === number - 1;
      const before = isIt ? replayed?.summary : null;
      await replayed?.playLine(line);
      const after = replayed?.summary;
      if (line.type !== 'step' || !replayed || !before || !after) continue;
      const { protocol } = replayed.head.genesis;
      const schema = summarySchema(protocolNamed(protocol).detail);
      if (!v.is(schema, before) || !v.is(schema, after)) return null;
      return { protocol, input: describeStepInput(line.event), before, after };
    }
  }
  return null;
}

/** Describes the input of a step. */
export function describeStepInput(event: {
  readonly type: string;
  readonly [key: string]: unknown;
}): MessageDescription {
  if ('message' in event) return describeMessage(event['message']);
  if (event.type === 'request') return describeRequests(event['requests'] as ClientMessage[]);
  return describeMessage(event.type === 'operate' ? event['operation'] : null);
}
