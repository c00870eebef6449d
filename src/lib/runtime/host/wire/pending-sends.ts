/**
 * Decides when the messages of one turn leave. Those before the first write leave as soon as they are signed, the
 * others once the write is durable (K2). Disk and signer work in parallel.
 */
import type { ClientReply } from '#protocols/shared/contract/service/client.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Write } from '#protocols/shared/contract/replica.ts';
import { ReplicaOutbox } from './outbox.ts';
import { isPromise } from '../crypto/signer.ts';
import type { MessageSigner } from '../crypto/message-signer.ts';
import type { PersistOutcome } from '../storage/storage.ts';

export interface PendingSendsContext<M> {
  readonly self: ReplicaId;
  readonly signing: MessageSigner | null;
  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void;
  release(outbox: ReplicaOutbox<M>): void;
  /** Called if the disk or the signer fails. No more messages of this turn may be sent. */
  failed(why: string): void;
}

export class PendingSends<M> {
  readonly #context: PendingSendsContext<M>;
  #early = new ReplicaOutbox<M>();
  #late = new ReplicaOutbox<M>();
  #writes: Write[] | null = null;

  constructor(context: PendingSendsContext<M>) {
    this.#context = context;
  }

  write(writes: readonly Write[]): void {
    this.#writes ??= [];
    this.#writes.push(...writes);
  }

  reply(to: ClientId, reply: ClientReply): void {
    this.#outbox.reply(to, reply);
  }

  /**
   * Signs `message` if the protocol uses signatures, and queues it for the receivers `to`.
   * @param step the number of the step that sends the message
   * @returns the signed message, for delivery to the sender itself within this turn; `null` if the sender is not a
   * receiver, or if a write or signature is pending
   */
  send(to: readonly ReplicaId[], message: M, step: number): M | null {
    const { self, signing } = this.#context;
    const outbox = this.#outbox;
    const signed = signing ? signing.sign(message) : message;
    if (isPromise(signed)) outbox.await(message, signed);
    const outgoing = isPromise(signed) ? message : signed;
    let loopback: M | null = null;
    for (const receiver of to) {
      if (receiver !== self) outbox.address(receiver, outgoing, step);
      else if (this.#writes || outbox.awaitsSignatures) outbox.loopback.push(outgoing);
      else loopback = outgoing;
    }
    return loopback;
  }

  /** Ends the turn. `done` is called when all messages have left, and never if the disk or the signer failed. */
  finish(done: () => void): void {
    const { signing, persist, release, failed } = this.#context;
    signing?.endTurn();
    const early = this.#early;
    const late = this.#late;
    const writes = this.#writes;
    if (!early.isEmpty) this.#early = new ReplicaOutbox();
    if (!late.isEmpty) this.#late = new ReplicaOutbox();
    this.#writes = null;
    let awaited = 3;
    const next = (): void => {
      if (--awaited > 0) return;
      release(late);
      done();
    };
    this.#whenSigned(early, () => {
      release(early);
      next();
    });
    this.#whenSigned(late, next);
    if (!writes) return next();
    persist(writes, (outcome) => {
      if (outcome.ok) next();
      else failed(outcome.error);
    });
  }

  get #outbox(): ReplicaOutbox<M> {
    return this.#writes ? this.#late : this.#early;
  }

  #whenSigned(outbox: ReplicaOutbox<M>, then: () => void): void {
    if (!outbox.awaitsSignatures) return then();
    const failed = (error: unknown) => this.#context.failed(`It cannot sign: ${String(error)}`);
    // Continue in a separate microtask, because the promise would swallow the core's exceptions.
    outbox.signed().then(() => queueMicrotask(then), failed);
  }
}
