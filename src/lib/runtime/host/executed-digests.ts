/**
 * Digests of what a replica has executed, for screens to compare (DK5). Once a disk has lost writes, two logs may have
 * different entries of one term, and no rule of a protocol for crashes notices that.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import { shortDigestSchema } from '#protocols/shared/contract/display/summary.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { TracedEffect } from './trace.ts';

/** Of one report. A busy replica reports only its newest commands; the digest of its state covers the others. */
export const digestsPerReportMax = 16;
/** Of each hash. They only tell honest mistakes apart. A liar can report any digest anyway. */
const digitsKept = 6;

export const executedDigestSchema = v.strictTuple([
  /** `command`: a hash of the command at the index, then one of its result. `state`: of the store and the client table. */
  v.picklist(['command', 'state']),
  integerSchema,
  shortDigestSchema,
]);
export type ExecutedDigest = Readonly<v.InferOutput<typeof executedDigestSchema>>;

type Effects = readonly TracedEffect<unknown, unknown>[];
type Applied = Extract<Effects[number], { type: 'apply' }>;

/** Of a longer text, only its length and both ends count. Hashing all of it would slow a busy replica down. */
const endCharacters = 128;

/** For `JSON.stringify`. The order of a command's fields depends on the way it came, so they are sorted. */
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

  /** The commands since the last call. If there are none, the state: its digest costs too much for a busy replica. */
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
