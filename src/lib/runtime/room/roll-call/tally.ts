/** The code of one roll call, and the keys that have answered it. Pure: time and randomness are passed in. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import {
  rollCallCodeSchema,
  rollCallDigits,
  type RollCallReceipt,
} from '#runtime/hall/roll-call.ts';
import type { RandomBelow } from '../random.ts';

export const rollCallLimits = {
  /**
   * How long the code is valid: enough for an audience to take out their phones. It also bounds how many Sybil
   * identities an attacker can bring in to guess the code.
   */
  openMs: 180_000,
  triesPerKey: 5,
  /** The most keys that can answer, because the door's allow list holds no more. */
  answersMax: policyLimits.admittedGuestsMax,
} as const;

export const storedTallySchema = v.strictObject({
  call: integerSchema,
  code: rollCallCodeSchema,
  /** When the code expires, in ms since 1970. */
  closesAt: integerSchema,
  answered: v.array(replicaIdSchema),
});
export type StoredTally = v.InferOutput<typeof storedTallySchema>;

export class RollCallTally {
  readonly call: number;
  readonly code: string;
  readonly #closesAt: number;
  readonly #answered: Set<MemberId>;
  /** For each member, the receipt of its last failed attempt, and the number of its failed attempts. */
  readonly #failed = new Map<MemberId, { receipt: RollCallReceipt; tries: number }>();

  constructor({ call, code, closesAt, answered }: StoredTally) {
    this.call = call;
    this.code = code;
    this.#closesAt = closesAt;
    this.#answered = new Set(answered);
  }

  /**
   * Creates the tally of a new roll call, with a random code.
   * @param now ms since 1970
   */
  static draw(call: number, now: number, below: RandomBelow): RollCallTally {
    const code = String(below(10 ** rollCallDigits)).padStart(rollCallDigits, '0');
    return new RollCallTally({ call, code, closesAt: now + rollCallLimits.openMs, answered: [] });
  }

  get answered(): ReadonlySet<MemberId> {
    return this.#answered;
  }

  get stored(): StoredTally {
    const { call, code } = this;
    return { call, code, closesAt: this.#closesAt, answered: [...this.#answered] };
  }

  secondsLeft(now: number): number {
    return Math.max(0, Math.ceil((this.#closesAt - now) / 1_000));
  }

  /** The verdict on a key's last attempt; `null` if it has not tried. */
  receiptOf(id: MemberId): RollCallReceipt | null {
    if (this.#answered.has(id)) return { call: this.call, attempt: 0, verdict: 'right' };
    return this.#failed.get(id)?.receipt ?? null;
  }

  /** Judges an attempt once. A copy of it costs no further try, and cannot change its verdict. */
  judge(
    id: MemberId,
    { attempt, isRight }: { attempt: number; isRight: boolean },
    now: number,
  ): void {
    const before = this.receiptOf(id);
    if (before && (before.verdict !== 'wrong' || before.attempt === attempt)) return;
    const isOpen = now < this.#closesAt && this.#answered.size < rollCallLimits.answersMax;
    if (isOpen && isRight) return void this.#answered.add(id);
    const tries = (this.#failed.get(id)?.tries ?? 0) + 1;
    const failure = tries < rollCallLimits.triesPerKey ? 'wrong' : 'no tries left';
    const receipt = { call: this.call, attempt, verdict: isOpen ? failure : 'too late' } as const;
    this.#failed.set(id, { receipt, tries });
  }
}
