/**
 * Holds the input of a replica while its room is frozen. Its owner may let single messages pass, in any order. The gate
 * comes before the `InboundVerifier`, which would hold back the votes that a quorum does not need.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaInput } from '../environment.ts';
import { envelopePart } from '../wire/envelope-part.ts';

export interface HeldInput<M> {
  /** A sequence number, in order of arrival. */
  readonly id: number;
  readonly from: MemberId;
  /** The input that is held back. If it is an envelope, it has exactly one message. */
  readonly arrival: ReplicaInput<M>;
}

export class FreezeInputGate<M> {
  readonly #deliver: (from: MemberId, arrival: ReplicaInput<M>) => void;
  /** The inputs that are held back; `null` while the gate is open. */
  #held: HeldInput<M>[] | null = null;
  #lastId = 0;

  constructor(deliver: (from: MemberId, arrival: ReplicaInput<M>) => void) {
    this.#deliver = deliver;
  }

  /** The inputs that are held back, oldest first; `null` while the gate is open. */
  get held(): readonly HeldInput<M>[] | null {
    return this.#held;
  }

  receive(from: MemberId, whole: ReplicaInput<M>): void {
    const held = this.#held;
    if (!held) return this.#deliver(from, whole);
    for (const arrival of splitByMessage(whole)) held.push({ id: ++this.#lastId, from, arrival });
    if (held.length > limits.inboxEnvelopesMax) this.#held = trimmed(held);
  }

  close(): void {
    this.#held ??= [];
  }

  /** Delivers the held inputs with these `ids`, oldest first. Unknown ids are ignored. */
  pass(ids: readonly number[]): void {
    for (const { from, arrival } of this.drop(ids)) this.#deliver(from, arrival);
  }

  /** Removes the held inputs with these `ids`, and returns them. */
  drop(ids: readonly number[]): readonly HeldInput<M>[] {
    const held = this.#held ?? [];
    this.#held &&= held.filter(({ id }) => !ids.includes(id));
    return held.filter(({ id }) => ids.includes(id));
  }

  /** Holds a copy of each held input with one of these `ids`. */
  repeat(ids: readonly number[]): void {
    const chosen = this.#held?.filter(({ id }) => ids.includes(id)) ?? [];
    for (const { from, arrival } of chosen) this.receive(from, arrival);
  }

  open(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const { from, arrival } of held) this.#deliver(from, arrival);
  }
}

/**
 * Trims `held` to the inbox limit. It drops the oldest inputs of the heaviest sender, so a flood hurts only that
 * sender.
 */
function trimmed<M>(held: readonly HeldInput<M>[]): HeldInput<M>[] {
  const counts = new Map<MemberId, number>();
  for (const { from } of held) counts.set(from, (counts.get(from) ?? 0) + 1);
  const [most] = [...counts].reduce((a, b) => (a[1] >= b[1] ? a : b));
  let excess = held.length - limits.inboxEnvelopesMax;
  const kept = held.filter(({ from }) => from !== most || excess-- <= 0);
  return kept.length > limits.inboxEnvelopesMax ? trimmed(kept) : kept;
}

function splitByMessage<M>(arrival: ReplicaInput<M>): readonly ReplicaInput<M>[] {
  if (!('envelope' in arrival)) return [arrival];
  const { envelope } = arrival;
  return envelope.messages.map((_, place) => ({
    ...arrival,
    envelope: envelopePart(envelope, [place]),
  }));
}
