/**
 * The service that executes a replicated log: the store, the table that makes each `(client, seq)` execute at most
 * once, and the `stop` that ends an epoch. All protocols share it. It is deterministic and part of every snapshot.
 */
import * as v from 'valibot';
import { integerSchema, type ClientRequest, type Result, type ResultError } from './client.ts';
import type { StoreWrite } from './commands.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { ClientId } from './ids.ts';
import { limits } from './limits.ts';
import { Sessions, sessionTableSchema, type RequestOutcome } from './sessions.ts';
import { KeyValueStore } from './state-machine.ts';

/** The wire form of {@link ServiceSnapshot}, with limited counts; the bytes are limited before parsing. */
export const serviceSnapshotSchema = v.strictObject({
  store: v.pipe(
    v.array(
      v.strictTuple([
        v.pipe(v.string(), v.maxLength(limits.keyCharactersMax)),
        v.pipe(v.string(), v.maxLength(limits.valueCharactersMax)),
      ]),
    ),
    // An entry counts at least two bytes.
    v.maxLength(limits.stateBytesMax / 2),
  ),
  ...sessionTableSchema.entries,
});
/** Everything a replica needs to continue from here. Sorted, so that equal states serialise to equal texts. */
export type ServiceSnapshot = v.InferOutput<typeof serviceSnapshotSchema>;

/** A snapshot to continue from within an epoch: it also records where a `stop` executed. */
export const serviceCheckpointSchema = v.strictObject({
  ...serviceSnapshotSchema.entries,
  stoppedAt: v.nullable(integerSchema),
});
export type ServiceCheckpoint = v.InferOutput<typeof serviceCheckpointSchema>;

/** What happens to the store, committed or not. */
export type StoreChange =
  | ({ readonly type: 'change'; readonly index: number } & StoreWrite)
  /** It was replaced as a whole. */
  | { readonly type: 'load' };

export class Service {
  readonly store = new KeyValueStore();
  /** Set by the host while somebody watches keys. No core reads it. */
  onChange: ((change: StoreChange) => void) | null = null;
  /** The index of the last command that executed since the store was loaded; 0 for none. */
  executedAt = 0;
  readonly #sessions = new Sessions();
  #stoppedAt: number | null = null;

  /** Whether a `stop` executed. After it nothing executes. */
  get stopped(): boolean {
    return this.#stoppedAt !== null;
  }

  /** All clients in the client table, from this epoch and earlier ones. */
  get clients(): ClientId[] {
    return this.#sessions.clients;
  }

  /** The index at which a `stop` executed; `null` if none did. */
  get stoppedAt(): number | null {
    return this.#stoppedAt;
  }

  /**
   * Executes `request` at `index` of the log. If it executed before, returns the first outcome. Refuses a request that
   * may have executed but is forgotten. If the client table refuses a request, nothing executes, and the client's next
   * request is not affected.
   */
  execute(request: ClientRequest, index: number): RequestOutcome {
    const { seq, command, ackedBelow } = request;
    const recorded = this.outcomeOf(request);
    if (recorded) return recorded;
    if (this.stopped) return refuse(index, 'epoch-ended');
    const session = this.#sessions.open(request.client);
    if (!session) return refuse(index, 'too-many-clients');
    this.#sessions.forgetBelow(session, Math.min(ackedBelow, seq));
    if (!this.#sessions.makeRoom(session)) return refuse(index, 'too-many-in-flight');
    const outcome = { index, result: this.#run(command, index) };
    this.#sessions.keep(session, seq, outcome);
    return outcome;
  }

  /**
   * The outcome of `request` if it executed; `null` if it never did. If the table no longer knows, the outcome is the
   * error `forgotten`, at index 0.
   */
  outcomeOf({ client, seq }: Pick<ClientRequest, 'client' | 'seq'>): RequestOutcome | null {
    return this.#sessions.outcomeOf(client, seq);
  }

  /** Reads without executing anything. Refused after a `stop`, since the next epoch may already have newer values. */
  query(key: string): Result {
    if (this.stopped) return { ok: false, error: 'epoch-ended', value: null };
    return this.store.apply({ op: 'get', key });
  }

  snapshot(): ServiceSnapshot {
    return { store: this.store.snapshot(), ...this.#sessions.snapshot() };
  }

  /** The full state for continuing execution at any point of the epoch. */
  checkpoint(): ServiceCheckpoint {
    return { ...this.snapshot(), stoppedAt: this.#stoppedAt };
  }

  /** Loads `snapshot` as the start of an epoch: its log is empty, and no `stop` has executed. */
  restore(snapshot: ServiceSnapshot): void {
    this.resume({ ...snapshot, stoppedAt: null });
  }

  /** Loads `checkpoint` of the same epoch. */
  resume({ store, stoppedAt, ...table }: ServiceCheckpoint): void {
    this.store.restore(store);
    this.#sessions.restore(table);
    this.#stoppedAt = stoppedAt;
    this.executedAt = 0;
    this.onChange?.({ type: 'load' });
  }

  /** 64 lowercase hex digits over store and client table. Equal on replicas that executed the same prefix. */
  digest(): string {
    const { sessions, closed } = this.#sessions.snapshot();
    const table = sha256Hex(JSON.stringify([sessions, closed]));
    return sha256Hex(`synod/service/3 ${this.store.digest()} ${table}`);
  }

  #run(command: ClientRequest['command'], index: number): Result {
    const { onChange } = this;
    this.executedAt = index;
    if (command.op === 'stop') {
      this.#stoppedAt = index;
      return { ok: true, value: command.successor };
    }
    if (!onChange) return this.store.apply(command);
    return this.store.apply(command, (write) => onChange({ type: 'change', index, ...write }));
  }
}

/** Whether the request at `index` got the outcome of its earlier execution. */
export const isRepeat = (outcome: RequestOutcome, index: number): boolean =>
  outcome.index > 0 && outcome.index < index;

function refuse(index: number, error: ResultError): RequestOutcome {
  return { index, result: { ok: false, error, value: null } };
}
