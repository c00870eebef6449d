/** Finds one step in a recording, and the state of the replica before and after it. */
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { isHead, parseLine } from '#runtime/room/recording/lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readLines } from '#runtime/room/recording/text.ts';
import { requestWords, wordsOf } from '#runtime/tab/message-words.ts';
import type { ClientMessage } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ReplayedLife, type LoadSandbox } from './life.ts';

export interface RecordedStep {
  /** The message, requests or operation that the replica received: `term 3, lastLogIndex 4, …`; empty for other events. */
  readonly took: string;
  readonly before: ReplicaSummary;
  readonly after: ReplicaSummary;
}

export interface StepPlace {
  readonly member: MemberId;
  /** Which of its lives. */
  readonly incarnation: number;
  /** From 1. */
  readonly number: number;
}

/**
 * `null` if `recording` does not have the step. A stranger's recording needs a worker: see `workers.ts`.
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
      if (line.type === 'step' && before && after)
        return { took: tookIn(line.event), before, after };
    }
  }
  return null;
}

/** The input of a step, in words. */
export function tookIn(event: { readonly type: string; readonly [key: string]: unknown }): string {
  if ('message' in event) return wordsOf(event['message']);
  if (event.type === 'request') return requestWords(event['requests'] as ClientMessage[]);
  return event.type === 'operate' ? wordsOf(event['operation']) : '';
}
