/** The page's interface to the tab's client: commands, results, and the connections to the replicas. */
import type { ReadMode, ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import {
  clientId,
  type ClientId,
  type MemberId,
  type ReplicaId,
} from '#protocols/shared/contract/ids.ts';
import type { TimeoutStretch } from '#protocols/shared/contract/timing.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { DeviceSettings } from '#runtime/controls/actions.ts';
import { signingDomainOf } from '../epoch-keys.ts';
import type { ReplicaMachine } from '../replica/replica-machine.ts';
import type { ClientLoadOptions } from './load.ts';
import { FlowWindows } from '../flow-control.ts';
import type {
  EpochConfig,
  FromClientWorker,
  ClientLoadReport,
  ToClientWorker,
} from '../worker-messages.ts';
import type { MemberPlatform } from '../member-platform.ts';
import type { WorkerHandle } from '#runtime/platform/platform.ts';

export type SettledCommand = Extract<FromClientWorker, { type: 'settled' }>;

/** The course of an operation: its call, each time that it is sent, and its answer. */
export type OperationEvent =
  | {
      readonly type: 'called';
      readonly id: number;
      readonly command: Command;
      readonly served: ServedReadMode;
    }
  | Extract<FromClientWorker, { type: 'requested' | 'settled' }>;

/** The events of a client for its owner: the messages of its worker, or `codeMissing` if its script did not load. */
export type ClientMachineEvent =
  | Exclude<FromClientWorker, { readonly type: 'loaded' }>
  | OperationEvent
  | { readonly type: 'codeMissing' };

export interface ClientMachineOptions {
  /** The member whose client it is. */
  readonly self: MemberId;
  /** The 32-byte seed of its Ed25519 key. */
  readonly secretKey: Uint8Array;
  readonly publicKey: Uint8Array;
  readonly epoch: EpochConfig;
}

export class ClientMachine {
  readonly #platform: MemberPlatform;
  readonly #emit: (event: ClientMachineEvent) => void;
  #worker: WorkerHandle;
  /** The messages for a worker whose script may still fail to load; `null` once the worker has sent something. */
  #unconfirmed: ToClientWorker[] | null = [];
  #replica: ReplicaMachine | null = null;
  readonly #windows = new FlowWindows();
  #nextId = 1;
  readonly id: ClientId;
  #loaded: (report: ClientLoadReport) => void = () => undefined;

  /** Starts a new session in a new worker. */
  constructor(
    platform: MemberPlatform,
    { self, publicKey, secretKey, epoch }: ClientMachineOptions,
    emit: (event: ClientMachineEvent) => void,
  ) {
    this.#platform = platform;
    this.#emit = emit;
    this.#worker = this.#startWorker();
    this.id = clientId(self, nonceAt(platform.clock.wallClock()));
    const protocol = protocolNamed(epoch.protocol);
    const n = epoch.voters.length;
    this.#post({
      type: 'boot',
      self: this.id,
      secretKey,
      publicKey,
      epoch,
      domain: protocol.signed ? signingDomainOf(epoch) : null,
      repliesNeeded: protocol.repliesNeeded(n, epoch.switches),
      quorum: protocol.quorum(n),
      backupsWatchRequests: protocol.backupsWatchRequests ?? false,
      isStamping: protocol.isUnordered ?? false,
    });
  }

  /** Call this after `codeMissing`. The first worker never ran, so a new one gets all its messages. */
  replaceWorker(): void {
    this.#worker.terminate();
    this.#worker = this.#startWorker();
    for (const message of this.#unconfirmed ?? []) this.#worker.postMessage(message);
    this.connect(this.#replica);
  }

  /**
   * Submits a command and returns its id. A `settled` event with this id brings the result; until then, the outcome is
   * unknown.
   */
  submit(command: Command): number {
    const id = this.#nextId++;
    this.#emit({ type: 'called', id, command, served: 'log' });
    this.#post({ type: 'submit', id, command });
    return id;
  }

  /** Reads `key` without a log entry, in one of the protocol's `readModes`. Answered like a command. */
  query(key: string, read: ReadMode): number {
    const id = this.#nextId++;
    this.#emit({ type: 'called', id, command: { op: 'get', key }, served: read });
    this.#post({ type: 'query', id, key, read });
    return id;
  }

  /** Runs a load and resolves to its measurements. One load at a time. Its commands cause no events. */
  load(options: ClientLoadOptions): Promise<ClientLoadReport> {
    this.#post({ type: 'load', ...options });
    return new Promise((resolve) => (this.#loaded = resolve));
  }

  /** Connects the client directly to the tab's own replica, which has just started; `null`: it is gone. */
  connect(replica: ReplicaMachine | null): void {
    this.#replica = replica;
    if (!replica) return this.#post({ type: 'replica', port: null });
    const [port1, port2] = this.#platform.createPorts();
    replica.connectClient(port1);
    this.#worker.postMessage({ type: 'replica', port: port2 } satisfies ToClientWorker, [port2]);
  }

  /** While the tab's own replica is paused, the client uses the others. */
  setReplicaPaused(isPaused: boolean): void {
    this.#post({ type: isPaused ? 'replicaPaused' : 'replicaWoke' });
  }

  setFrozen(frozen: boolean): void {
    this.#post({ type: frozen ? 'freeze' : 'unfreeze' });
  }

  setDevice(device: DeviceSettings): void {
    this.#post({ type: 'device', device });
  }

  stretchTimeouts(stretch: TimeoutStretch): void {
    this.#post({ type: 'stretch', stretch });
  }

  /** Sends the unanswered commands again. */
  retry(): void {
    this.#post({ type: 'retry' });
  }

  /** Backpressure: whether the worker has read enough replies from this replica to accept more. */
  isReadyFor(from: ReplicaId): boolean {
    return this.#windows.isOpen(from);
  }

  deliver(from: ReplicaId, bytes: Uint8Array): void {
    this.#post({ type: 'reply', from, bytes: this.#windows.post(from, bytes) });
  }

  close(): void {
    this.#worker.terminate();
  }

  #startWorker(): WorkerHandle {
    const worker = this.#platform.startWorker('client');
    worker.onmessage = ({ data }: MessageEvent<FromClientWorker>) => {
      this.#unconfirmed = null;
      if (data.type === 'read') this.#windows.confirm(data);
      if (data.type === 'loaded') this.#loaded(data.report);
      else this.#emit(data);
    };
    worker.onerror = ({ message }) => {
      // An error event without a message means that the worker's script did not load.
      if (!message) this.#emit({ type: 'codeMissing' });
    };
    return worker;
  }

  #post(message: ToClientWorker): void {
    this.#unconfirmed?.push(message);
    this.#worker.postMessage(message);
  }
}

/** A session nonce of 8 hex digits. It grows with time, because the client table evicts a member's oldest sessions. */
function nonceAt(wallClock: number): string {
  const tenthsOfSecond = Math.floor(wallClock / 100) % 2 ** 32;
  return tenthsOfSecond.toString(16).padStart(8, '0');
}
