/**
 * A roll call: the room starts again with only those who type a fresh code from the wall.
 *
 * 1. A facilitator's order names the *counter*: the tab that hosts the hall. That tab draws the code, and shows it. The
 *    code never leaves it.
 * 2. Every other screen asks for the code, and repeats the answer until the counter has judged it.
 * 3. A facilitator sees the count, and confirms. The counter then ends the roll call and removes all others, in one order.
 *
 * Until then the door stays as it is, so a roll call that is cancelled has changed nothing.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { HallHost, HallHostEvent } from '#runtime/hall/host.ts';
import { RollCallAnswer, type RollCallStep } from '#runtime/hall/roll-call.ts';
import { sharedSecretOf } from '#runtime/host/crypto/key-agreement.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { DoorController } from '../entry/door-controller.ts';
import { firstFacilitatorOf } from '../entry/hall-hosting.ts';
import { randomBelowOf } from '../random.ts';
import { stateAfterRemoval } from '../epoch/removed-seats.ts';
import type { RoomSession } from '../session.ts';
import type { RollCallCount, RollCallMessage, RollCallOrder } from './messages.ts';
import { RollCallTally, storedTallySchema } from './tally.ts';

/** How often answers, counts and verdicts are sent, and the tally is stored, in ms. */
const tickMs = 1_000;

export class RollCall {
  readonly #session: RoomSession;
  readonly #door: DoorController;
  readonly #hall: HallHost;
  readonly #answer = new RollCallAnswer();
  readonly #secrets = new MemberMap<Uint8Array>();
  readonly #listeners = new Set<() => void>();
  /** The tally of the last roll call that this tab has counted. */
  #tally: RollCallTally | null = null;
  #storedAnswers = 0;
  #count: RollCallCount | null = null;
  #timer: TimerHandle | null = null;
  #isFinishing = false;

  constructor(session: RoomSession, door: DoorController, hall: HallHost) {
    this.#session = session;
    this.#door = door;
    this.#hall = hall;
  }

  /** Loads the stored tally and listens until the session's clock is closed. Call it before the session begins. */
  async begin(): Promise<void> {
    const kept = await this.#session.seat.get(this.#key);
    const stored = v.safeParse(storedTallySchema, kept.ok ? kept.value : undefined);
    if (stored.success) this.#tally = new RollCallTally(stored.output);
    this.#hall.listen((event) => this.#onHallEvent(event));
    this.#session.listen((event) => {
      if (event.type === 'roomConfig') this.#follow();
      if (event.type === 'rollCall') this.#onMessage(event.from, event.message);
    });
  }

  /** Calls `listener` with each change. Returns a function that stops listening. */
  listen(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The running roll call; `null` if there is none. */
  get order(): RollCallOrder | null {
    return this.#session.roomConfig?.rollCall ?? null;
  }

  /** The eight-digit code to show on the wall; `null` except in the counting tab. */
  get code(): string | null {
    return this.#ownTally?.code ?? null;
  }

  /** The latest count, which the counting tab sends every second; `null` until one has arrived. */
  get count(): RollCallCount | null {
    return this.#count?.call === this.order?.id ? this.#count : null;
  }

  /** The progress of this user's answer; `null` without a roll call, and for a facilitator, who need not answer. */
  get step(): RollCallStep | null {
    return this.#session.isFacilitator ? null : this.#answer.step;
  }

  /** Facilitators only: starts a roll call, unless one is running. */
  start(): Promise<void> {
    const { config, clock, id: own } = this.#session;
    const counter = firstFacilitatorOf(this.#session) ?? own;
    const order = { id: clock.wallClock(), counter, isConfirmed: false };
    return config.store.update(({ rollCall }) => ({ rollCall: rollCall ?? order }));
  }

  /**
   * Facilitators only: tells the counting tab to remove everybody who has not answered. If that tab is away, it does so
   * when it returns.
   */
  finish(): Promise<void> {
    return this.#change((order) => ({ ...order, isConfirmed: true }));
  }

  /** Facilitators only: ends the roll call without removing anybody. */
  cancel(): Promise<void> {
    return this.#change(() => null);
  }

  /** Sends the eight digits that this tab's person has typed. {@link step} shows the verdict. */
  answer(code: string): void {
    this.#answer.give(code, this.#session.clock.wallClock());
    this.#sendAnswer();
    this.#changed();
  }

  /** Changes only the roll call that is shown now, even if the config store retries the change later. */
  #change(change: (order: RollCallOrder) => RollCallOrder | null): Promise<void> {
    const shown = this.order?.id;
    return this.#session.config.store.update(({ rollCall }) =>
      rollCall && rollCall.id === shown ? { rollCall: change(rollCall) } : {},
    );
  }

  get #ownTally(): RollCallTally | null {
    return this.#tally?.call === this.order?.id ? this.#tally : null;
  }

  #follow(): void {
    const { order } = this;
    const { id, platform, clock } = this.#session;
    this.#answer.call = order?.id ?? null;
    this.#hall.showRollCall(order?.id ?? null);
    if (order?.counter === id && !this.#ownTally) {
      const below = randomBelowOf(platform);
      this.#tally = RollCallTally.draw(order.id, clock.wallClock(), below);
      this.#store(this.#tally);
    }
    const tally = this.#ownTally;
    if (tally && order?.isConfirmed) void this.#removeOthers(tally);
    if (order && this.#timer === null) this.#tick();
    this.#changed();
  }

  #tick(): void {
    this.#timer = null;
    if (!this.order) return;
    this.#timer = this.#session.clock.setTimeout(() => this.#tick(), tickMs);
    const tally = this.#ownTally;
    if (!tally) return this.#sendAnswer();
    if (tally.answered.size !== this.#storedAnswers) this.#store(tally);
    this.#sendStatus(tally);
    this.#changed();
  }

  #sendAnswer(): void {
    const { order } = this;
    const { due } = this.#answer;
    const proof = order && due && this.#proofOf(order.counter, due.call, due.code);
    if (!proof) return;
    const { call, attempt } = due;
    this.#session.network.router.send(order.counter, {
      type: 'rollCallAnswer',
      call,
      attempt,
      proof,
    });
  }

  #sendStatus(tally: RollCallTally): void {
    const { id: own, members, roomConfig, facilitators, network, clock } = this.#session;
    const isBot = (id: MemberId): boolean => roomConfig?.bots.some((bot) => bot.id === id) ?? false;
    const isMissing = (id: MemberId): boolean =>
      !tally.answered.has(id) && !facilitators.includes(id) && !isBot(id);
    const people = members.present().filter(({ id }) => id !== own && !isBot(id));
    const here = [...people, ...this.#hall.guests.filter(({ isPresent }) => isPresent)];
    const count = {
      call: tally.call,
      answered: tally.answered.size,
      missing: here.filter(({ id }) => isMissing(id)).length,
      emptiesStore: stateAfterRemoval(this.#session, isMissing) === 'empty',
      secondsLeft: tally.secondsLeft(clock.wallClock()),
    };
    this.#count = count;
    for (const { id } of people)
      network.router.send(id, { type: 'rollCallStatus', count, receipt: tally.receiptOf(id) });
  }

  #onMessage(from: MemberId, message: RollCallMessage): void {
    if (message.type === 'rollCallAnswer') {
      const isRight = (code: string) => message.proof === this.#proofOf(from, message.call, code);
      return this.#judge(from, message, isRight);
    }
    if (from !== this.order?.counter) return;
    this.#count = message.count;
    this.#answer.receipt = message.receipt;
    this.#changed();
  }

  #onHallEvent(event: HallHostEvent): void {
    if (event.type === 'rollCall') this.#judge(event.from, event, (code) => code === event.code);
    if (event.type !== 'rollCall' && event.type !== 'welcomed') return;
    const tally = this.#ownTally;
    if (tally) this.#hall.setReceipt(event.from, tally.receiptOf(event.from));
  }

  #judge(
    from: MemberId,
    { call, attempt }: { readonly call: number; readonly attempt: number },
    isRight: (code: string) => boolean,
  ): void {
    const tally = this.#ownTally;
    if (tally?.call !== call || this.order?.isConfirmed) return;
    const now = this.#session.clock.wallClock();
    tally.judge(from, { attempt, isRight: isRight(tally.code) }, now);
  }

  /** Hashes the code with the secret shared with `peer`; `null` while the key of `peer` is unknown. */
  #proofOf(peer: MemberId, call: number, code: string): string | null {
    const { network, seat } = this.#session;
    const key = network.relays.keyOf(peer);
    const secret = this.#secrets.get(peer) ?? (key && sharedSecretOf(seat.identity.secretKey, key));
    if (!secret) return null;
    this.#secrets.set(peer, secret);
    return sha256Hex(`synod/roll-call/1 ${bytesToHex(secret)} ${call} ${code}`);
  }

  async #removeOthers(tally: RollCallTally): Promise<void> {
    if (this.#isFinishing) return;
    this.#isFinishing = true;
    const removeOthers = this.#door.keepingOnly([...tally.answered]);
    await this.#session.config.store.updateWithDoor(({ roomConfig, door }) =>
      roomConfig.rollCall?.id === tally.call
        ? removeOthers({ roomConfig: { ...roomConfig, rollCall: null }, door })
        : {},
    );
    this.#isFinishing = false;
  }

  /** Stores the tally. If a reload loses an answer, its sender gets no receipt and sends it again. */
  #store(tally: RollCallTally): void {
    this.#storedAnswers = tally.answered.size;
    void this.#session.seat.put(this.#key, tally.stored);
  }

  get #key(): string {
    return `roll-call/${this.#session.code}`;
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}
