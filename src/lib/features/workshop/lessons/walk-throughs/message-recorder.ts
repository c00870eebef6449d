/** Records the messages that one replica sends and receives in one cluster. It sees every step, without sampling. */
import { treeOf } from '#protocols/hotstuff/summary.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { isQuery } from '#protocols/shared/contract/service/client.ts';
import { shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { SummarizedStep } from '#runtime/host/trace/trace.ts';
import type { LessonStringTable } from '../reports/replica-report.ts';
import { readProtocolMessage, type ReadMessage } from './message-readers.ts';
import {
  recordingLimits,
  type MessageFields,
  type MessageRecording,
  type RecordedState,
} from './recorded-message.ts';

const { messagesMax, entriesMax, seatsMax, numberMax } = recordingLimits;
/** Caps a number from a message, so that a huge value from a liar cannot make the receiver's report invalid. */
const clamped = (number = 0): number => Math.min(number, numberMax);
const client = [null];

export class MessageRecorder {
  /** The messages recorded so far. The array is replaced at every change. */
  recording: MessageRecording = [];
  readonly #protocol: ProtocolName;
  readonly #strings: LessonStringTable;
  readonly #seats: readonly ReplicaId[];
  #timerMs = 0;

  /** @param seats the ids of the cluster's replicas, in ring order */
  constructor(protocol: ProtocolName, seats: readonly ReplicaId[], strings: LessonStringTable) {
    this.#seats = seats.slice(0, seatsMax);
    this.#protocol = protocol;
    this.#strings = strings;
  }

  add({ event: { cause, effects }, summary }: SummarizedStep): void {
    const read = (message: unknown) => readProtocolMessage(this.#protocol, message);
    const seatsOf = (ids: readonly ReplicaId[]) =>
      this.#seats.flatMap((id, seat) => (ids.includes(id) ? seat : []));
    if (cause.type === 'receive')
      this.#record({ isSent: false, peers: seatsOf([cause.from]) }, read(cause.message), summary);
    if (cause.type === 'request') {
      const commands = cause.requests.flatMap((one) => (isQuery(one) ? [] : one.command));
      this.#record({ isSent: false, peers: client }, { name: 'Request', commands }, summary);
    }
    for (const effect of effects) {
      if (effect.type === 'send')
        this.#record({ isSent: true, peers: seatsOf(effect.to) }, read(effect.message), summary);
      if (effect.type === 'reply' && effect.reply.type === 'done') {
        const { index } = effect.reply;
        this.#record({ isSent: true, peers: client }, { name: 'Reply', index }, summary);
      }
    }
    // A pre-vote restarts the timer too, but diagrams leave pre-votes out.
    const hasMessage = [cause, ...effects].some((one) => 'message' in one && read(one.message));
    for (const effect of effects) {
      if (hasMessage && effect.type === 'setTimer' && effect.timer === 'election')
        this.#timerMs = effect.ticks;
    }
  }

  #record(
    { isSent, peers: all }: Pick<MessageRecording[number], 'isSent' | 'peers'>,
    read: ReadMessage | null,
    summary: ReplicaSummary,
  ): void {
    if (!read) return;
    const message = this.#fieldsOf(read);
    const known = this.recording
      .filter((one) => one.isSent === isSent && isSame(one.message, message))
      .flatMap((one) => one.peers);
    const peers = all.filter((peer) => !known.includes(peer));
    if (peers.length === 0) return;
    const state = this.#stateOf(summary);
    this.recording = [...this.recording, { isSent, peers, message, state }].slice(-messagesMax);
  }

  #fieldsOf(read: ReadMessage): MessageFields {
    const { name, phase = null, isRefusal = false, commands = [] } = read;
    return {
      name,
      term: clamped(read.term),
      index: clamped(read.index),
      earlierTerm: clamped(read.earlierTerm),
      commit: clamped(read.commit),
      digest: clamped(read.digest),
      phase,
      isRefusal,
      values: commands
        .slice(0, entriesMax)
        .map((command) => this.#strings.numberOf(command ? shortCommand(command) : '')),
      signatures: clamped(read.signatures),
    };
  }

  #stateOf(summary: ReplicaSummary): RecordedState {
    const isHotStuff = this.#protocol === 'hotstuff' || this.#protocol === 'basichotstuff';
    const tree = isHotStuff ? treeOf(summary) : null;
    return {
      term: clamped(summary.term),
      committed: clamped(summary.commitIndex),
      timerMs: clamped(this.#timerMs),
      certifiedView: clamped(tree?.highQC.view),
      lockedView: clamped(tree?.lock.view),
      log: summary.log.slice(-entriesMax).map((entry) => ({
        index: clamped(entry.index),
        term: clamped(entry.term),
        value: this.#strings.numberOfEntry(entry),
      })),
    };
  }
}
