/**
 * Holds the input of a replica while its room is frozen. Its owner may let single messages pass, in any order. The gate
 * comes before the intake, which would keep back the votes that a quorum does not need.
 */
import type { MemberId } from '#protocols/contract/ids.ts';
import { limits } from '#protocols/contract/limits.ts';
import type { Arrival } from './environment.ts';

export interface Held<M> {
  /** Grows with the time of arrival. */
  readonly id: number;
  readonly from: MemberId;
  /** An envelope has exactly one message here. */
  readonly arrival: Arrival<M>;
}

export class Gate<M> {
  readonly #deliver: (from: MemberId, arrival: Arrival<M>) => void;
  /** `null`: the gate is open. */
  #held: Held<M>[] | null = null;
  #lastId = 0;

  constructor(deliver: (from: MemberId, arrival: Arrival<M>) => void) {
    this.#deliver = deliver;
  }

  /** Oldest first; `null` while the gate is open. */
  get held(): readonly Held<M>[] | null {
    return this.#held;
  }

  receive(from: MemberId, whole: Arrival<M>): void {
    const held = this.#held;
    if (!held) return this.#deliver(from, whole);
    for (const arrival of singly(whole)) held.push({ id: ++this.#lastId, from, arrival });
    // The oldest are lost, as in a full inbox.
    held.splice(0, held.length - limits.inboxEnvelopesMax);
  }

  close(): void {
    this.#held ??= [];
  }

  /** Delivers those of `ids` that still wait, oldest first. */
  pass(ids: readonly number[]): void {
    const held = this.#held;
    if (!held) return;
    this.#held = held.filter(({ id }) => !ids.includes(id));
    for (const { id, from, arrival } of held) if (ids.includes(id)) this.#deliver(from, arrival);
  }

  open(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const { from, arrival } of held) this.#deliver(from, arrival);
  }
}

function singly<M>(arrival: Arrival<M>): readonly Arrival<M>[] {
  if (!('envelope' in arrival)) return [arrival];
  const { envelope } = arrival;
  return envelope.messages.map((one) => ({
    ...arrival,
    envelope: { ...envelope, messages: [one] },
  }));
}
