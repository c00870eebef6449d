/** A student's file as a room and a replay run it: under an audit, and with a `step` that never throws for the file. */
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { FileError, type FileFailure, type Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { OwnReplica } from './adapter.ts';
import { Audit } from './audit.ts';
import { compileRaft } from './file.ts';
import type { OwnMessage } from './messages.ts';
import type { OwnNote } from './protocol.ts';
import type { AuditedState } from './room-outline.ts';

/** Hears what only the file's own person may see. */
export interface FileWatcher {
  readonly printed?: (line: string) => void;
  /** The replica does nothing after this. */
  readonly failed?: (failure: FileFailure) => void;
}

export class RoomReplica implements Replica<OwnMessage, AuditedState, OwnNote> {
  readonly state: AuditedState;
  readonly #replica: OwnReplica;
  readonly #audit: Audit;
  readonly #watcher: FileWatcher;

  constructor(
    context: ReplicaContext,
    { sandbox, source }: { readonly sandbox: Sandbox; readonly source: string },
    watcher: FileWatcher,
  ) {
    this.#replica = new OwnReplica(context, {
      // It compiles in a step, so that wrong syntax is a failure like any other.
      open: (setting) => compileRaft(sandbox, source)(setting),
      onStep: (_, { actions }) => {
        for (const action of actions) if (action.type === 'print') watcher.printed?.(action.text);
      },
    });
    this.state = Object.assign(this.#replica.state, { breach: null });
    this.#audit = new Audit(this.state);
    this.#watcher = watcher;
  }

  step(event: Event<OwnMessage>): readonly Effect<OwnMessage, OwnNote>[] {
    this.#audit.before(event);
    const effects = this.#effectsOf(event);
    const breach = this.#audit.after(effects);
    this.state.breach ??= breach;
    const writes = this.#audit.writesBefore(effects);
    return writes.length > 0 ? [{ type: 'persist', writes }, ...effects] : effects;
  }

  /** Gives the memory of its sandbox to the next life. */
  close(): void {
    this.#replica.close();
  }

  #effectsOf(event: Event<OwnMessage>): readonly Effect<OwnMessage, OwnNote>[] {
    try {
      return this.#replica.step(event);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#watcher.failed?.(error.failure);
      return [];
    }
  }
}
