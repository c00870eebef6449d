/** Finds one step in a recording, and the state of the replica before and after it. */
import * as v from 'valibot';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { type ReplicaSummary, summarySchema } from '#protocols/shared/contract/summary.ts';
import { isHead, parseLine } from '#runtime/room/recording/lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readLines } from '#runtime/room/recording/text.ts';
import {
  describeMessage,
  describeRequests,
  type MessageDescription,
} from '#runtime/tab/message-words.ts';
import type { ClientMessage } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ReplayedLife, type LoadSandbox } from './life.ts';

export interface RecordedStep {
  readonly protocol: RoomProtocolName;
  /** The message, requests or operation that the replica received. For other events it has no fields. */
  readonly took: MessageDescription;
  readonly before: ReplicaSummary;
  readonly after: ReplicaSummary;
}

export interface StepPlace {
  readonly member: MemberId;
  /** Which of its incarnations. */
  readonly incarnation: number;
  /** From 1. */
  readonly number: number;
}

/**
 * `null` if `recording` does not have the step, or gives its replica a state that no trace may have.
 * A stranger's recording needs a worker: see `workers.ts`.
 *
 * @param pause called between the lines
 * @param loadSandbox without it, the steps of strangers' code are not found
 */
export async function recordedStep(
  recording: Bytes,
  { member, incarnation, number }: StepPlace,
  pause: () => Promise<void> | void = () => undefined,
  loadSandbox?: LoadSandbox,
): Promise<RecordedStep | null> {
  let life: ReplayedLife | null = null;
  for (const { lines } of readLines(recording)) {
    await pause();
    for (const text of lines) {
      if (!life && !isHead(text)) continue;
      await pause();
      const line = parseLine(text);
      if (line.type === 'run') continue;
      if (line.type === 'life') {
        const isIt = line.member === member && line.incarnation === incarnation;
        life = isIt ? await ReplayedLife.begin(line, { anonymous: false, loadSandbox }) : null;
        continue;
      }
      const isIt = line.type === 'step' && life?.steps === number - 1;
      const before = isIt ? life?.summary : null;
      await life?.playLine(line);
      const after = life?.summary;
      if (line.type !== 'step' || !life || !before || !after) continue;
      const { protocol } = life.head.genesis;
      const schema = summarySchema(protocolNamed(protocol).detail);
      if (!v.is(schema, before) || !v.is(schema, after)) return null;
      return { protocol, took: tookIn(line.event), before, after };
    }
  }
  return null;
}

/** Describes the input of a step. */
export function tookIn(event: {
  readonly type: string;
  readonly [key: string]: unknown;
}): MessageDescription {
  if ('message' in event) return describeMessage(event['message']);
  if (event.type === 'request') return describeRequests(event['requests'] as ClientMessage[]);
  return describeMessage(event.type === 'operate' ? event['operation'] : null);
}
