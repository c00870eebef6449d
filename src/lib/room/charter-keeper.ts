/**
 * Keeps the charter that outranks all others: accepts charters from anyone, checks them and stores the newest. The
 * facilitator writes the next one. Others may take the room over by the rules of signaling/succession.ts.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/contract/ids.ts';
import type { Json } from '#protocols/contract/replica.ts';
import type { Step } from '#signaling/messages.ts';
import {
  answerMs,
  answerTo,
  facilitatorOf,
  holderOf,
  namedNext,
  type Turn,
  turnsOf,
} from '#signaling/succession.ts';
import type { Clock, TimerHandle } from '../tab/clock.ts';
import type { Attendance } from './attendance.ts';
import {
  type Charter,
  charterProblem,
  firstCharter,
  type Handover,
  handoverOf,
  outranks,
  signCharter,
  type SignedCharter,
  signedCharterSchema,
  signGenesis,
  stepOf,
} from './charter.ts';
import type { Seat } from './seats/seats.ts';

const recordKey = (room: string): string => `charter/${room}`;

export interface KeeperOptions {
  readonly seat: Pick<Seat, 'id' | 'signer' | 'get' | 'put'>;
  readonly code: string;
  /** Who opened the room. */
  readonly founder: MemberId;
  readonly clock: Clock;
  readonly attendance: Pick<Attendance, 'here' | 'wasHere'>;
  /** Called when a charter outranks all earlier ones. The caller passes it on to everybody. */
  readonly heard: (signed: SignedCharter) => void;
  readonly adopted: (news: Adopted) => void;
}

/** The charter that this tab follows from now on. */
export interface Adopted {
  readonly charter: Charter;
  /** `null`: this tab did not know the room. */
  readonly before: Charter | null;
  /** How the room got a new facilitator with this charter; `null` if it did not. */
  readonly handover: Handover | null;
}

export interface Support {
  readonly former: string;
  readonly supporters: readonly Step['supporters'][number][];
}

type Change = (charter: Charter) => Partial<Charter> | Promise<Partial<Charter>>;

export class CharterKeeper {
  readonly #options: KeeperOptions;
  #newest: SignedCharter | null = null;
  /** The last charter passed to `adopted`. A charter that is replaced while it is being stored is never passed. */
  #adopted: SignedCharter | null = null;
  /** By this device's clock, in ms since 1970. */
  #newestAt = 0;
  /** A take-over that outranks the charter, while the facilitator still has time to answer it. */
  #claim: { signed: SignedCharter; readonly timer: TimerHandle } | null = null;
  /** Orders are written one after the other: each builds on the one before. */
  #writing: Promise<void> = Promise.resolve();

  constructor(options: KeeperOptions) {
    this.#options = options;
  }

  /** The charter that this tab follows. */
  get newest(): SignedCharter | null {
    return this.#newest;
  }

  /** The charter that others must hear of. */
  get greatest(): SignedCharter | null {
    return this.#claim?.signed ?? this.#newest;
  }

  get facilitator(): MemberId {
    return facilitatorOf(this.#newest?.succession ?? [], this.#options.founder);
  }

  /** Whether this tab's user had the room before, and may therefore take it back. */
  get mayTakeBack(): boolean {
    const { seat, founder } = this.#options;
    const before = this.#newest?.succession.slice(0, -1).map(holderOf) ?? [];
    return this.facilitator !== seat.id && [founder, ...before].includes(seat.id);
  }

  /** Who may take the room over when its facilitator is gone. */
  get turns(): readonly Turn[] {
    return turnsOf(this.#newest?.succession ?? [], this.#options.attendance.here());
  }

  /** Loads the charter that this seat had before a reload. */
  async load(): Promise<void> {
    const kept = await this.#options.seat.get(recordKey(this.#options.code));
    if (!kept.ok || kept.value === undefined) return;
    const parsed = v.safeParse(signedCharterSchema, kept.value);
    if (parsed.success) await this.offer(parsed.output);
  }

  /** Handles a charter from another member. Resolves to what is wrong with it, `null` if nothing is. */
  async offer(signed: SignedCharter): Promise<string | null> {
    if (!this.#isNews(signed)) return null;
    const problem = await charterProblem(signed, this.#options.code);
    if (problem) return problem;
    // A newer one may have come while the signatures were checked.
    if (!this.#isNews(signed)) return null;
    const { seat, founder, attendance } = this.#options;
    const known = this.#newest;
    const witness = {
      self: seat.id,
      founder,
      handedTo: known?.charter.handedTo ?? null,
      here: attendance.here(),
      wasHere: attendance.wasHere(this.#newestAt),
    };
    const answer = known ? answerTo(signed.succession, known.succession, witness) : 'follow';
    if (answer === 'follow') await this.#adopt(signed);
    else if (answer === 'object') await this.claim(null);
    else this.#wait(signed);
    return null;
  }

  /** To be called every second or two: the facilitator adds newcomers to its successors. */
  look(): void {
    const { seat, attendance } = this.#options;
    if (!this.#newest || this.facilitator !== seat.id) return;
    const { handedTo, removed } = this.#newest.charter;
    const { named } = stepOf(this.#newest);
    const here = attendance.here();
    // The member to whom the room was being handed has left.
    if (handedTo && !here.some((id) => id === handedTo))
      void this.order(() => ({ handedTo: null }));
    const next = handedTo ? named : namedNext(named, { here, removed });
    if (next.some((id) => !named.includes(id))) void this.order(() => ({}));
  }

  /** Facilitator only: writes a new charter with `change`. */
  order(change: Change): Promise<void> {
    return this.#inTurn(async () => {
      if (this.facilitator !== this.#options.seat.id) return;
      const { supporters = [], edition = 0 } = (this.#newest && stepOf(this.#newest)) ?? {};
      await this.#write(change, { supporters, edition });
    });
  }

  /**
   * This tab's user runs the room from now on. Nothing else changes. If they had the room before, their new step ends
   * everything that followed their old one. `support`: signatures of those who miss the facilitator of the step
   * `former`.
   */
  claim(support: Support | null): Promise<void> {
    return this.#inTurn(async () => {
      const steps = this.#newest?.succession ?? [];
      // Somebody else was faster.
      if (support && steps.at(-1)?.signature !== support.former) return;
      const own = steps.find((step) => holderOf(step) === this.#options.seat.id);
      const again = own && { supporters: own.supporters, edition: own.edition + 1 };
      const { signer } = this.#options.seat;
      await this.#write(
        async ({ genesis }) => ({
          handedTo: null,
          genesis: genesis && (await signGenesis(genesis.genesis, signer)),
        }),
        again ?? { supporters: [...(support?.supporters ?? [])], edition: 0 },
      );
    });
  }

  #inTurn(write: () => Promise<void>): Promise<void> {
    const written = this.#writing.then(write);
    this.#writing = written.catch(() => undefined);
    return written;
  }

  async #write(change: Change, step: Pick<Step, 'supporters' | 'edition'>): Promise<void> {
    const { seat, code, attendance } = this.#options;
    const newest = this.#newest;
    const before = newest?.charter ?? firstCharter(code);
    const charter = { ...before, ...(await change(before)) };
    const steps = newest?.succession ?? [];
    const own = steps.findIndex((one) => holderOf(one) === seat.id);
    const earlier = steps.at(-1)?.named ?? [];
    const { handedTo, removed } = charter;
    const people = { here: attendance.here().filter((id) => id !== seat.id), removed };
    const named = handedTo ? [handedTo] : namedNext(earlier, people);
    // A successor that is no longer named must not use an earlier step.
    const isShorter = !earlier.every((id) => named.includes(id) || id === seat.id);
    const signed = await signCharter(
      charter,
      {
        ...step,
        former: own < 0 ? steps : steps.slice(0, own),
        edition: step.edition + Number(isShorter),
        number: Math.max(Date.now(), (steps[own]?.number ?? 0) + 1),
        named: named.filter((id) => id !== seat.id),
      },
      seat.signer,
    );
    await this.#adopt(signed);
  }

  #isNews(signed: SignedCharter): boolean {
    const { greatest } = this;
    return greatest === null || outranks(signed, greatest, this.#options.founder);
  }

  #wait(signed: SignedCharter): void {
    const { clock, heard } = this.#options;
    const over = (): void => {
      if (this.#claim) void this.#adopt(this.#claim.signed);
    };
    if (this.#claim) this.#claim.signed = signed;
    else this.#claim = { signed, timer: clock.setTimeout(over, answerMs) };
    heard(signed);
  }

  async #adopt(signed: SignedCharter): Promise<void> {
    const { clock, seat, code, founder, heard, adopted } = this.#options;
    const isTold = this.#claim?.signed === signed;
    if (this.#claim) clock.clear(this.#claim.timer);
    this.#claim = null;
    [this.#newest, this.#newestAt] = [signed, Date.now()];
    await seat.put(recordKey(code), signed as unknown as Json);
    if (this.#newest !== signed) return;
    const before = this.#adopted;
    this.#adopted = signed;
    if (!isTold) heard(signed);
    const { charter } = signed;
    const handover = before && handoverOf(before, signed, founder);
    adopted({ charter, before: before?.charter ?? null, handover });
    if (charter.handedTo === seat.id) void this.claim(null);
  }
}
