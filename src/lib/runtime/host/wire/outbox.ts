/** Collects the messages of one turn, so that all messages for one peer travel in one frame. */
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ClientReply } from '#protocols/shared/contract/service/client.ts';
import type { AddressedReply, Envelope, OutgoingMessages } from '../environment.ts';

export class ReplicaOutbox<M> {
  readonly #receivers: {
    readonly to: ReplicaId;
    readonly steps: number[];
    readonly messages: M[];
  }[] = [];
  /** The pending signed copy of each message, keyed by the core's unsigned original. */
  #unsigned: Map<M, Promise<M>> | null = null;
  readonly #replies: AddressedReply[] = [];
  /** Messages of the replica to itself. */
  readonly loopback: M[] = [];

  address(to: ReplicaId, message: M, step: number): void {
    for (const receiver of this.#receivers) {
      if (receiver.to !== to) continue;
      receiver.steps.push(step);
      receiver.messages.push(message);
      return;
    }
    this.#receivers.push({ to, steps: [step], messages: [message] });
  }

  reply(client: ClientId, reply: ClientReply): void {
    this.#replies.push({ client, reply });
  }

  /** Sends the result of `signed` in place of `message`. */
  await(message: M, signed: Promise<M>): void {
    (this.#unsigned ??= new Map()).set(message, signed);
  }

  get awaitsSignatures(): boolean {
    return this.#unsigned !== null;
  }

  /** Resolves once all messages are signed. */
  async signed(): Promise<void> {
    const pairs = [...(this.#unsigned ?? [])].map(
      async ([message, later]) => [message, await later] as const,
    );
    const signed = new Map(await Promise.all(pairs));
    this.#unsigned = null;
    const lists = this.#receivers.map(({ messages }) => messages);
    for (const messages of [this.loopback, ...lists]) {
      for (const [i, message] of messages.entries()) messages[i] = signed.get(message) ?? message;
    }
  }

  get isEmpty(): boolean {
    return !this.hasOutgoing && this.loopback.length === 0;
  }

  /** Whether there are messages for others. */
  get hasOutgoing(): boolean {
    return this.#receivers.length > 0 || this.#replies.length > 0;
  }

  outgoing(head: Omit<Envelope<M>, 'steps' | 'messages'>): OutgoingMessages<M> {
    const groups: { to: ReplicaId[]; envelope: Envelope<M> }[] = [];
    const { cluster, incarnation, lamport, clock } = head;
    for (const { to, steps, messages } of this.#receivers) {
      const same = groups.find(
        ({ envelope }) => areSame(envelope.messages, messages) && areSame(envelope.steps, steps),
      );
      if (same) same.to.push(to);
      else {
        const envelope = { cluster, incarnation, lamport, clock, steps, messages };
        groups.push({ to: [to], envelope });
      }
    }
    return { messages: groups, replies: this.#replies };
  }
}

/** Compares by identity: a core sends the same object to all receivers, so it is encoded only once. */
function areSame<M>(a: readonly M[], b: readonly M[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
