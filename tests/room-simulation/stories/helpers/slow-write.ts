/** Watches a write on the stage of its writer, and compares its dots with the messages that left the replicas. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { sendingStepAt } from '#runtime/host/wire/envelope-part.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { TabEnvironment } from '#runtime/tab/replica/tab-environment.ts';
import { type PhaseCaption, phaseCaptionOf } from '#ui/cluster/headline/phase-caption.ts';
import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import { presentPictureOf } from '#ui/screens/room/slow-write.ts';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import { sendPut, type SimulatedRoom } from '../../simulated-room.ts';
import { watch } from '../../traffic.ts';
import { viewOf } from './screen.ts';

/** How often the stage is read, in ms: several times in the shortest phase. */
const lookMs = 100;
/** No write stays on the stage for longer, in ms. */
const watchMsMax = 12_000;

export interface WatchedPhase {
  readonly caption: PhaseCaption;
  readonly picture: StagePicture;
}

export interface WatchedWrite {
  /** The names of the phases that the stage showed. */
  readonly names: readonly string[];
  readonly phases: readonly WatchedPhase[];
  /** The time from the first phase until the stage showed the present again, in ms. */
  readonly playedMs: number;
  /** Each dot that never left its replica, or left before the dot of its cause had arrived, in words. */
  readonly falseDots: readonly string[];
}

interface RealMessage {
  readonly link: string;
  /** The link and kind of the message that caused this one; `null` if no other replica's message did. */
  readonly cause: string | null;
}

const linkOf = (from: ReplicaId, to: ReplicaId, message: MessageSummary): string =>
  [from, to, message.name, message.term, message.shape, message.heavy].join(' ');

/** Lists what the replicas' hosts hand to the network from now on. It reads no published trace. */
function watchMessages(writer: Person): { messages: RealMessage[]; stop: () => void } {
  const protocol = protocolNamed(viewOf(writer).header.protocol);
  const summarize = (message: unknown) => safeMessageSummary(protocol, message);
  const steps = new Map<object, TraceEvent<unknown, unknown>[]>();
  const messages: RealMessage[] = [];
  const prototype: TabEnvironment<unknown, unknown> = TabEnvironment.prototype;
  const stops = [
    watch(prototype, 'trace', (host, step) => steps.set(host, [...(steps.get(host) ?? []), step])),
    watch(prototype, 'send', (host, outgoing) => {
      for (const { to, envelope } of outgoing.messages) {
        for (const [place, message] of envelope.messages.entries()) {
          const step = steps
            .get(host)
            ?.find((one) => one.number === sendingStepAt(envelope, place));
          if (!step) continue;
          const { replica, cause } = step;
          const isCaused = cause.type === 'receive' && cause.from !== replica;
          for (const receiver of to) {
            messages.push({
              link: linkOf(replica, receiver, summarize(message)),
              cause: isCaused ? linkOf(cause.from, replica, summarize(cause.message)) : null,
            });
          }
        }
      }
    }),
  ];
  return { messages, stop: () => stops.forEach((stop) => stop()) };
}

function falseDotsAmong(dots: readonly InFlightMessage[], real: readonly RealMessage[]): string[] {
  const unused = new Set(real);
  return dots.flatMap(({ from, to, message, startedAt }) => {
    const link = linkOf(from, to, message);
    const hasArrived = (cause: RealMessage['cause']): boolean => {
      const drawn = dots.find((dot) => linkOf(dot.from, dot.to, dot.message) === cause);
      return !drawn || drawn.startedAt + drawn.durationMs <= startedAt;
    };
    const sent = [...unused].filter((one) => one.link === link);
    const match = sent.find(({ cause }) => hasArrived(cause));
    if (match) unused.delete(match);
    return match ? [] : `${sent.length > 0 ? 'before its cause' : 'invented'}: ${link}`;
  });
}

/** `writer` writes `lunch = word`, and looks at the stage until it shows the present again. */
export async function watchWrite(
  room: SimulatedRoom,
  writer: Person,
  word: string,
): Promise<WatchedWrite> {
  const { messages, stop } = watchMessages(writer);
  const phases: WatchedPhase[] = [];
  let playedMs = 0;
  try {
    sendPut(writer, { key: 'lunch', value: word });
    await room.pass(3 * lookMs);
    for (const end = room.now + watchMsMax; viewOf(writer).slowWrite && room.now < end;) {
      const view = viewOf(writer);
      const { progress } = present(view.slowWrite);
      if (progress) {
        const caption = phaseCaptionOf(progress, view);
        phases[progress.current] = { caption, picture: presentPictureOf(view) };
        playedMs += lookMs;
      }
      await room.pass(lookMs);
    }
  } finally {
    stop();
  }
  const dots = phases.flatMap(({ picture }) => picture.flights);
  const names = phases.map(({ caption }, i) => present(caption.names[i]));
  return { names, phases, playedMs, falseDots: falseDotsAmong(dots, messages) };
}
