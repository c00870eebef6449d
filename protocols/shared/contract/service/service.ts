/**
 * The service that executes a replicated log: the store, the table that makes each `(client, seq)` execute at most
 * once, the rights of members, and the `stop` that ends an epoch. All protocols share it. It is deterministic and part of
 * every snapshot.
 */
import * as v from 'valibot';
import { integerSchema, type ClientRequest, type Result, type ResultError } from './client.ts';
import { type Command, isAdminCommand, type AdminCommand, type StoreWrite } from './commands.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { type ClientId, type MemberId, type ReplicaId } from '../ids.ts';
import { limits } from '../limits.ts';
import {
  type InitialRights,
  noRights,
  Rights,
  rightsStateSchema,
  type QuotaId,
  commonQuota,
} from './rights.ts';
import { Sessions, sessionTableSchema, type RequestOutcome } from './sessions.ts';
import { KeyValueStore, type StoreSnapshot, storeSnapshotSchema } from './state-machine.ts';

/** Everything that a replica needs to continue within an epoch. Equal states serialise to equal texts. */
export const serviceCheckpointSchema = v.strictObject({
  ...storeSnapshotSchema.entries,
  ...sessionTableSchema.entries,
  rights: rightsStateSchema,
  /** The log index at which a `stop` executed. */
  stoppedAt: v.nullable(integerSchema),
});
export type ServiceCheckpoint = v.InferOutput<typeof serviceCheckpointSchema>;

/** A grant is refused once the grants and the client table's members add up to this, so each grantee finds room there. */
const membersMax = limits.clientSessionsMax / 2;

/** A change to the store, which may not be committed yet. */
export type StoreChange =
  | ({ readonly type: 'change'; readonly index: number } & StoreWrite)
  /** A checkpoint replaced the whole store. */
  | { readonly type: 'load' };

interface Sender {
  readonly member: MemberId;
  readonly quota: QuotaId;
}

export class Service {
  readonly store = new KeyValueStore();
  /** Set by the host while somebody watches keys. No core reads it. */
  onChange: ((change: StoreChange) => void) | null = null;
  /** The index of the last command that executed since the store was loaded; 0 for none. */
  lastExecutedIndex = 0;
  readonly #rights: Rights;
  readonly #sessions: Sessions;
  #stoppedAt: number | null = null;

  /**
   * The service at the start of an epoch.
   *
   * @param base the store that the epoch inherits. It inherits no client: each epoch has its own
   */
  constructor(rights: InitialRights = noRights, base: StoreSnapshot | null = null) {
    this.#rights = new Rights(rights);
    this.#sessions = new Sessions(this.#rights);
    if (base) this.store.restore(base);
  }

  /** Whether a `stop` executed. After it nothing executes. */
  get isStopped(): boolean {
    return this.#stoppedAt !== null;
  }

  /** All clients in the client table. */
  get clients(): ClientId[] {
    return this.#sessions.clients;
  }

  /** The index at which a `stop` executed; `null` if none did. */
  get stoppedAt(): number | null {
    return this.#stoppedAt;
  }

  /**
   * Executes `request` at `index` of the log. If it executed before, returns the first outcome. Refuses a request that
   * may have executed but is forgotten. If the client table or the common quota has no room for a request, nothing
   * executes and nothing is recorded. So the same request can execute later, such as after a grant.
   */
  execute(request: ClientRequest, index: number): RequestOutcome {
    const { seq, command, ackedBelow } = request;
    const recorded = this.outcomeOf(request);
    if (recorded) return recorded;
    if (this.isStopped) return refuse(index, 'epoch-ended');
    const session = this.#sessions.open(request.client);
    if (!session) return refuse(index, 'too-many-clients');
    this.#sessions.forgetBelow(session, Math.min(ackedBelow, seq));
    const quotaError = this.#sessions.makeRoom(session);
    if (quotaError) return refuse(index, quotaError);
    const result = this.#runCommand(command, session.owner, index);
    const lacksSpace = !result.ok && result.error === 'state-full';
    if (lacksSpace && session.owner.quota === commonQuota) {
      return refuse(index, 'too-many-clients');
    }
    const outcome = { index, result };
    this.#sessions.recordOutcome(session, seq, outcome);
    // This comes last, because a withdrawal may close the sender's own session.
    if (result.ok && (command.op === 'grant' || command.op === 'withdraw')) {
      this.#sessions.updateQuota(command.member);
    }
    return outcome;
  }

  /**
   * The outcome of `request` if it executed; `null` if it never did. If the table no longer knows, the outcome is the
   * error `forgotten`, at index 0.
   */
  outcomeOf({ client, seq }: Pick<ClientRequest, 'client' | 'seq'>): RequestOutcome | null {
    return this.#sessions.outcomeOf(client, seq);
  }

  /** The quota that the requests of `client` are charged to. */
  quotaOf(client: ClientId): QuotaId {
    return this.#sessions.quotaOf(client);
  }

  /** Updates the seats that vote on admin commands. Called after a membership change has executed. */
  setSeats(seats: readonly ReplicaId[]): void {
    this.#rights.setSeats(seats);
  }

  /** Reads without executing anything. Refused after a `stop`, since the next epoch may already have newer values. */
  query(key: string): Result {
    if (this.isStopped) return errorResult('epoch-ended');
    return { ok: true, value: this.store.read(key) };
  }

  /** The full state for continuing execution at any point of the epoch. */
  checkpoint(): ServiceCheckpoint {
    return {
      ...this.store.snapshot(),
      ...this.#sessions.snapshot(),
      rights: this.#rights.snapshot(),
      stoppedAt: this.#stoppedAt,
    };
  }

  /** Loads `checkpoint` of the same epoch. */
  restoreCheckpoint(checkpoint: ServiceCheckpoint): void {
    this.store.restore(checkpoint);
    this.#rights.restore(checkpoint.rights);
    this.#sessions.restore(checkpoint);
    this.#stoppedAt = checkpoint.stoppedAt;
    this.lastExecutedIndex = 0;
    this.onChange?.({ type: 'load' });
  }

  /** 64 lowercase hex digits over store, client table and rights. Equal on replicas that executed the same prefix. */
  digest(): string {
    const rest = sha256Hex(JSON.stringify([this.#sessions.snapshot(), this.#rights.snapshot()]));
    return sha256Hex(`synod/service/4 ${this.store.digest()} ${rest}`);
  }

  #runCommand(command: Command, { member, quota }: Sender, index: number): Result {
    const { onChange } = this;
    this.lastExecutedIndex = index;
    if (isAdminCommand(command)) return this.#runAdmin(command, member, index);
    if (!onChange) return this.store.apply(command, quota);
    return this.store.apply(command, quota, (write) =>
      onChange({ type: 'change', index, ...write }),
    );
  }

  #runAdmin(command: AdminCommand, sender: MemberId, index: number): Result {
    const rights = this.#rights;
    if (!rights.authorize(sender, command)) return errorResult('not-authorized');
    if (command.op === 'stop') {
      this.#stoppedAt = index;
      return { ok: true, value: command.successor };
    }
    if (command.op === 'withdraw') rights.withdraw(command.member);
    else if (rights.quotaOf(command.member) === commonQuota) {
      const { grantCount } = rights;
      const isFull =
        grantCount >= limits.grantsMax || grantCount + this.#sessions.memberCount >= membersMax;
      if (isFull) return errorResult('too-many-clients');
      rights.grant(command.member);
    }
    return { ok: true, value: null };
  }
}

/** Whether the request at `index` got the outcome of its earlier execution. */
export const isDuplicateRequest = (outcome: RequestOutcome, index: number): boolean =>
  outcome.index > 0 && outcome.index < index;

const errorResult = (error: ResultError): Result => ({ ok: false, error, value: null });

function refuse(index: number, error: ResultError): RequestOutcome {
  return { index, result: errorResult(error) };
}
