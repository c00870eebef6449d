/**
 * Digests of what a replica has executed, which screens compare to detect divergence (DK5). After a disk has lost
 * writes, two logs may hold different entries with the same term, and crash-tolerant protocols do not notice.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import { shortDigestSchema } from '#protocols/shared/contract/display/summary.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { TracedEffect } from './trace.ts';

/** A busy replica reports only this many of its newest commands. The digest of its state covers the others. */
export const digestsPerReportMax = 16;
/** Hex digits kept of each hash. A few suffice to detect honest divergence; a liar can report any digest anyway. */
const digitsKept = 6;

export const executedDigestSchema = v.strictTuple([
  /**
   * The kind of digest. `command` hashes the command at the index, then its result. `state` hashes the store and the
   * client table.
   */
  v.picklist(['command', 'state']),
  integerSchema,
  shortDigestSchema,
]);
export type ExecutedDigest = Readonly<v.InferOutput<typeof executedDigestSchema>>;

type Effects = readonly TracedEffect<unknown, unknown>[];
type Applied = Extract<Effects[number], { type: 'apply' }>;

/** For a long text, we hash only its length and this many characters at each end, to keep a busy replica fast. */
const endCharacters = 128;

/** A replacer for `JSON.stringify`. It shortens long texts, and sorts fields, whose order may differ between replicas. */
function comparable(_: string, value: unknown): unknown {
  if (typeof value === 'string' && value.length > 2 * endCharacters) {
    return [value.length, value.slice(0, endCharacters), value.slice(-endCharacters)];
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
}

const hashOf = (value: unknown): string =>
  sha256Hex(JSON.stringify(value, comparable)).slice(0, digitsKept);

function digestOf({ index, command, result }: Applied): ExecutedDigest {
  return ['command', index, hashOf(command) + hashOf(result)];
}

/** The part of a `command` digest that does not depend on the result. */
export const commandHashIn = (digest: string): string => digest.slice(0, digitsKept);

/** One digest for each command that `effects` execute. */
export const commandDigestsIn = (effects: Effects): ExecutedDigest[] =>
  effects.filter((effect) => effect.type === 'apply').map(digestOf);

/** Collects the digests of one incarnation of a replica. */
export class ExecutedDigests {
  readonly #service: Pick<Service, 'digest'> | null;
  #applied: Applied[] = [];
  /** The index that the state has reached. */
  #index = 0;
  #state: ExecutedDigest | null = null;

  /**
   * Replicas that sign report no digest of their state, which may be ahead of the committed commands. Rooms compare a
   * digest of their whole history instead (`room/accountability/divergence-detector.ts`).
   */
  constructor({ signed }: { readonly signed: boolean }, service: Pick<Service, 'digest'>) {
    this.#service = signed ? null : service;
  }

  add(effects: Effects): void {
    for (const effect of effects) {
      if (effect.type !== 'apply' && effect.type !== 'restore') continue;
      this.#index = effect.index;
      if (effect.type === 'apply') this.#applied.push(effect);
    }
    if (this.#applied.length > 2 * digestsPerReportMax)
      this.#applied = this.#applied.slice(-digestsPerReportMax);
  }

  /**
   * Returns the digests of the commands executed since the last call. If there are none, it returns the digest of the
   * state, which is too expensive for a busy replica.
   */
  nextReport(): readonly ExecutedDigest[] {
    const commands = this.#applied.slice(-digestsPerReportMax).map(digestOf);
    this.#applied = [];
    if (commands.length > 0 || this.#index === 0 || !this.#service) return commands;
    if (this.#state?.[1] !== this.#index) {
      this.#state = ['state', this.#index, this.#service.digest().slice(0, digitsKept)];
    }
    return [this.#state];
  }
}
