/** Finds one step in a recording, and the state of the replica before and after it. */
import * as v from 'valibot';
import { protocolNamed, type AnyOutline, type RoomProtocolName } from '#protocols/registry.ts';
import type { Direction } from '#protocols/shared/checking/desk-act.ts';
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
import { type ClientMessage, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { FileError } from '#protocols/shared/contract/sandbox.ts';
import { validateLieMessage } from '#runtime/lie/messages.ts';
import { ReplayedIncarnation, type LoadSandbox } from './replayed-incarnation.ts';

/** A whole message. It fits its protocol's schema, but one that the replica sent may lack its signatures. */
export interface StepMessage {
  readonly direction: Direction;
  /** Its sender, or its receivers. */
  readonly peers: readonly MemberId[];
  readonly message: unknown;
}

export interface RecordedStep {
  readonly protocol: RoomProtocolName;
  /** The message, requests or operation that the replica received. For other events it has no fields. */
  readonly input: MessageDescription;
  /** The message that it received, and then those that it sent. */
  readonly messages: readonly StepMessage[];
  /** The epoch's voters, in roster order. */
  readonly voters: readonly MemberId[];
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
      const { protocol, roster } = replayed.head.genesis;
      const schema = summarySchema(protocolNamed(protocol).detail);
      if (!v.is(schema, before) || !v.is(schema, after)) return null;
      const messages = wholeMessagesOf(protocolNamed(protocol), line.event, replayed.effects);
      const voters = roster.map(({ id }) => id);
      return { protocol, input: describeStepInput(line.event), messages, voters, before, after };
    }
  }
  return null;
}

const receiveSchema = v.object({ from: replicaIdSchema, message: v.unknown() });
const sendSchema = v.object({
  type: v.literal('send'),
  to: v.pipe(v.array(replicaIdSchema), v.maxLength(2 * limits.votersMax)),
  message: v.unknown(),
});
const stepMessagesMax = 64;

/** The messages of a step, without those that do not fit the schema: a liar or a forged recording may have any. */
export function wholeMessagesOf(
  protocol: AnyOutline,
  event: unknown,
  effects: readonly unknown[],
): StepMessage[] {
  const received: StepMessage[] = v.is(receiveSchema, event)
    ? [{ direction: 'in', peers: [event.from], message: event.message }]
    : [];
  const sent = effects
    .filter((effect) => v.is(sendSchema, effect))
    .map(({ to, message }): StepMessage => ({ direction: 'out', peers: to, message }));
  return [...received, ...sent].slice(0, stepMessagesMax).filter(({ message }) => {
    try {
      validateLieMessage(message, protocol, 'This');
      return true;
    } catch (error) {
      if (error instanceof FileError) return false;
      throw error;
    }
  });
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
