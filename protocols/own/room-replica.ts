/**
 * A student's file as a room and a replay run it: under safety and liveness monitors, on a disk that another file may
 * have written, and with a `step` that never throws for the file.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { FileError, type FileFailure, type Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { OwnReplica } from './adapter.ts';
import { SafetyAudit } from './audit.ts';
import type { FileCall, FileStep } from './calls.ts';
import { LivenessMonitor } from './liveness.ts';
import { compileRaft } from './file.ts';
import { FileChangeTracker } from './file-change.ts';
import type { OwnMessage } from './messages.ts';
import type { OwnNote } from './outline.ts';
import { storedLogLength } from './records.ts';
import type { AuditedState } from './room-outline.ts';

type Effects = readonly Effect<OwnMessage, OwnNote>[];

/** Receives console output and failures, which only the file's author may see. */
export interface AuthorOutput {
  readonly printLine?: (line: string) => void;
  /** Called when the file fails. The replica then halts. */
  readonly reportFailure?: (failure: FileFailure) => void;
}

/**
 * Whether an `Append` has an entry of term 0, or a nonzero term for index 0. Term 0 marks the log's placeholder for
 * index 0, so such a message would corrupt the log of a correct file.
 */
function isImpossibleAppend(event: Event<OwnMessage>): boolean {
  if (event.type !== 'receive' || event.message.type !== 'Append') return false;
  const { prevLogIndex, prevLogTerm, entries } = event.message;
  return (prevLogIndex === 0 && prevLogTerm !== 0) || entries.some(({ term }) => term === 0);
}

/** Whether a response acknowledges entries beyond the leader's log. That would crash most correct files. */
function isImpossibleAck(event: Event<OwnMessage>, state: AuditedState): boolean {
  if (event.type !== 'receive' || event.message.type !== 'Appended') return false;
  const { term, success, matchIndex } = event.message;
  const isLeader = state.role === 'leader' && state.term === term;
  return isLeader && success && matchIndex > storedLogLength(state.diskRecords);
}

export class RoomReplica implements Replica<OwnMessage, AuditedState, OwnNote> {
  readonly state: AuditedState;
  readonly #replica: OwnReplica;
  readonly #audit: SafetyAudit;
  readonly #livenessMonitor: LivenessMonitor;
  readonly #fileChangeTracker: FileChangeTracker;
  readonly #authorOutput: AuthorOutput;
  /** The file's calls in the current step; none if it has failed. */
  #fileCalls: (readonly [FileCall, FileStep])[] = [];

  constructor(
    context: ReplicaContext,
    { sandbox, source }: { readonly sandbox: Sandbox; readonly source: string },
    authorOutput: AuthorOutput,
  ) {
    this.#replica = new OwnReplica(context, {
      // Compile inside a step, so that a syntax error is reported like any other failure of the file.
      openFile: (setting) => compileRaft(sandbox, source)(setting),
      onStep: (call, step) => {
        this.#fileCalls.push([call, step]);
        for (const action of step.actions) {
          if (action.type === 'print') authorOutput.printLine?.(action.text);
        }
      },
    });
    this.state = Object.assign(this.#replica.state, { breach: null, missedDuty: null });
    this.#audit = new SafetyAudit(this.state);
    this.#livenessMonitor = new LivenessMonitor(this.state, context.timing);
    this.#fileChangeTracker = new FileChangeTracker(source);
    this.#authorOutput = authorOutput;
  }

  step(event: Event<OwnMessage>): Effects {
    if (isImpossibleAppend(event) || isImpossibleAck(event, this.state)) return [];
    this.#fileCalls = [];
    this.#audit.recordEvent(event);
    const effects = this.#stepReplica(event);
    const breach = this.#audit.checkEffects(effects);
    this.state.breach ??= breach;
    const writes = [...this.#audit.takeDueWrites(effects)];
    if (this.#fileCalls.length > 0) {
      for (const [call, step] of this.#fileCalls) this.#livenessMonitor.observeCall(call, step);
      this.state.missedDuty = this.#livenessMonitor.missedDuty;
      writes.push(...this.#fileChangeTracker.takeDueWrites(effects, this.state.term));
    }
    return writes.length > 0 ? [{ type: 'persist', writes }, ...effects] : effects;
  }

  /** Releases the sandbox's memory, so that the next incarnation can reuse it. */
  close(): void {
    this.#replica.close();
  }

  #stepReplica(event: Event<OwnMessage>): Effects {
    if (event.type === 'start') {
      return this.#replica.step({
        ...event,
        durable: this.#fileChangeTracker.loadRecords(event.durable),
      });
    }
    try {
      const effects = this.#replica.step(event);
      const { termToInject } = this.#fileChangeTracker;
      if (event.type !== 'answer' || termToInject === null) return effects;
      // The file has just started. Drop its messages so far, which carry an outdated term.
      return [...effects.filter(({ type }) => type !== 'send'), ...this.#injectTerm(termToInject)];
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#fileCalls = [];
      this.#authorOutput.reportFailure?.(error.failure);
      return [];
    }
  }

  /** Raises the file's term by delivering a refused vote: any Raft adopts a message's term (§5.1). */
  #injectTerm(term: number): Effects {
    const { voters, self } = this.state;
    const from = voters.find((id) => id !== self) as ReplicaId;
    const message = { type: 'Vote', term, granted: false } as const;
    return this.#replica.step({ type: 'receive', from, message });
  }
}
