/** Publishes what this member's replica does, and gives the traces of all replicas to the screen and to the forensics. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { EpochEvent, EpochRun } from '../epoch/epoch-run.ts';
import { refusalForDecodeError } from '../guard/member-budgets.ts';
import type { TraceMessageType } from '../guard/message-table.ts';
import type { TraceMessage } from '../relays/trace-decoder.ts';
import type { RoomSession } from '../session.ts';
import type { SessionOptions } from '../session-options.ts';
import { progressOf, type ProgressReport } from './progress.ts';
import { StatusReporter } from './status-reporter.ts';
import { TraceReceiver } from './trace-receiver.ts';
import { TraceSender } from './trace-sender.ts';

export class TraceExchange {
  readonly sender: TraceSender;
  readonly receiver: TraceReceiver;
  readonly reporter: StatusReporter;
  readonly #session: RoomSession;
  readonly #runInTab: SessionOptions['runInTab'];

  constructor(session: RoomSession, { runInTab }: SessionOptions) {
    this.sender = new TraceSender(session);
    this.receiver = new TraceReceiver(session);
    this.reporter = new StatusReporter(session);
    this.#session = session;
    this.#runInTab = runInTab;
  }

  /** Sends a batch of this member's replica to the other screens, and gives it to its own. */
  publish(run: EpochRun, { bytes, notes }: Extract<EpochEvent, { type: 'trace' }>): void {
    const { id, isSecretlyCutOff, emit } = this.#session;
    const decoded = this.#decode(id, 'steps', bytes);
    const batch = decoded?.type === 'steps' ? decoded : null;
    if (run.seated && !isSecretlyCutOff) this.sender.send(run, bytes, batch);
    this.reporter.traced(batch);
    if (batch) this.#onTrace(id, batch);
    if (notes.length > 0) emit({ type: 'noted', notes });
    run.machine?.traceTaken(this.sender.mostDetailWanted);
  }

  /** Handles a trace message that the guard let pass. */
  receive(from: MemberId, type: TraceMessageType, body: Uint8Array): void {
    const message = this.#decode(from, type, body);
    if (message) this.#onTrace(from, message);
  }

  /** Decodes a trace message; `null` if it is invalid or belongs to another epoch. */
  #decode(from: MemberId, type: TraceMessageType, body: Uint8Array): TraceMessage | null {
    const { id, run, network } = this.#session;
    const decoder = run?.traceDecoder;
    const sender = this.#runInTab?.(from)?.traceDecoder;
    const decoded =
      from === id ? decoder?.decodeOwnBatch(body) : decoder?.decode(type, body, sender);
    if (decoded?.ok) return decoded.value;
    if (decoded) network.refuse(from, refusalForDecodeError(decoded.error));
    return null;
  }

  #onTrace(from: MemberId, message: TraceMessage): void {
    const { id, run, epochs, network, emit } = this.#session;
    switch (message.type) {
      case 'steps':
        if (from === id) epochs.seatClaims.learn(message.summary);
        this.#onProgress(from, progressOf(message));
        return emit({ type: 'steps', from, batch: message });
      case 'progress':
        return this.#onProgress(from, message);
      case 'machine':
        network.relays.reported(from, message);
        return emit({ type: 'machine', from, report: message });
      case 'store':
        emit(run?.seated ? { type: 'otherStore', from, report: message } : { ...message, from });
    }
  }

  #onProgress(from: MemberId, progress: ProgressReport): void {
    const { mesh, forensics, epochs } = this.#session;
    // A facilitator's screen gets traces from across a partition, but its forensics must not use them.
    if (!mesh.isOnOtherSide(from)) forensics.compare(from, progress);
    epochs.lieRepeater.onProgress(from, progress);
  }
}
