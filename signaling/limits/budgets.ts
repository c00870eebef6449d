/**
 * Rate limits for inbound bytes. Each byte is charged to four token buckets ("budgets"): those of the member, the room,
 * the address and the server. Nothing is dropped: the server pauses reading, and TCP backpressure slows the sender.
 *
 * A whole audience may share one address, so one flooder must not starve the others. While a shared budget is empty,
 * each socket gets an equal quota of its rate. An attacker with 2,000 sockets makes that share small. So a socket saves
 * up its unused share, and a facilitator gets extra for each guest that it serves.
 *
 * The hall guests of an address have a separate budget, so they cannot starve members and facilitators.
 */
import type { Counter } from 'prom-client';
import {
  createTokenBucket,
  spendWithCappedDebt,
  isBucketFull,
  signalingRates,
  spendWithDebt,
  spendTokens,
  type TokenBucket,
  type BucketRate,
} from '../rules/token-bucket.ts';

/** The CPU cost of each operation, charged as extra bytes. 512 bytes stand for about 15 µs. */
export const workCostsInBytes = {
  /** A relayed frame, a ping or a pong. Stops floods of tiny frames. */
  frame: 512,
  /** Parsing and validating a JSON message. */
  text: 1_024,
  /** Opening a socket. Stops a client that reconnects in a loop. */
  connection: 16_384,
  /** Verifying a signature and its public key. Stops CPU exhaustion by signatures. */
  signature: 65_536,
} as const;

/**
 * Multiplies the charge to each address while the server's budget is empty. This throttles only the addresses that use
 * more than an eighth of their own rate.
 */
const overloadCostFactor = 8;

/** What one guest adds to its facilitator's quota, in bytes a second: about one answer. */
const sharePerGuest = 1_024;

/** Hall broadcasts are dropped beyond this debt. Only a sender that reconnects to evade throttling can reach it. */
const hallDebtMsMax = 5_000;

interface Budget {
  readonly rate: BucketRate;
  readonly bytes: TokenBucket;
  /** The number of open sockets that are charged to this budget. */
  sockets: number;
}

interface RoomBudget extends Budget {
  /** Limits the bytes that facilitators broadcast to the hall. */
  readonly toHall: TokenBucket;
}

interface MemberBudget extends Budget {
  readonly messages: TokenBucket;
  /** Limits the member's frames while it is a hall guest. */
  readonly frames: TokenBucket;
}

export class ServerBudgets {
  readonly server: TokenBucket;
  readonly #queues = new Map<string, Budget>();
  readonly #rooms = new Map<string, RoomBudget>();
  readonly #members = new Map<string, MemberBudget>();
  readonly now: () => number;
  readonly waits: Counter<'budget'>;

  /**
   * @param now monotonic, in ms
   * @param waits counts how often a socket had to wait, by the budget that was empty
   */
  constructor(now: () => number, waits: Counter<'budget'>) {
    this.now = now;
    this.waits = waits;
    this.server = createTokenBucket(signalingRates.bytesOfServer, now());
  }

  /** Creates the meter of a new socket, and charges it for the connection. */
  open(address: string): SocketMeter {
    const meter = new SocketMeter(this, address);
    meter.charge(workCostsInBytes.connection);
    return meter;
  }

  queueBudget(queue: string, rate: BucketRate): Budget {
    return getOrCreate(this.#queues, queue, () => this.#createBudget(rate));
  }

  roomBudget(room: string): RoomBudget {
    return getOrCreate(this.#rooms, room, () => ({
      ...this.#createBudget(signalingRates.bytesPerRoom),
      toHall: createTokenBucket(signalingRates.bytesToEachGuest, this.now()),
    }));
  }

  memberBudget(room: string, member: string): MemberBudget {
    return getOrCreate(this.#members, `${room} ${member}`, () => this.createMemberBudget());
  }

  createMemberBudget(): MemberBudget {
    const messages = createTokenBucket(signalingRates.messagesPerMember, this.now());
    const frames = createTokenBucket(signalingRates.framesPerGuest, this.now());
    return { ...this.#createBudget(signalingRates.bytesPerMember), messages, frames };
  }

  /** Forgets the budgets that are full and have no socket. */
  pruneUnused(): void {
    const now = this.now();
    const isUnused = ({ sockets, bytes, rate }: Budget): boolean =>
      sockets === 0 && isBucketFull(bytes, rate, now);
    for (const [queue, budget] of this.#queues) {
      if (isUnused(budget)) this.#queues.delete(queue);
    }
    for (const [room, budget] of this.#rooms) {
      const isPaid = isBucketFull(budget.toHall, signalingRates.bytesToEachGuest, now);
      if (isPaid && isUnused(budget)) this.#rooms.delete(room);
    }
    for (const [member, budget] of this.#members) {
      const hasAllMessages = isBucketFull(budget.messages, signalingRates.messagesPerMember, now);
      const hasAllFrames = isBucketFull(budget.frames, signalingRates.framesPerGuest, now);
      if (hasAllMessages && hasAllFrames && isUnused(budget)) this.#members.delete(member);
    }
  }

  #createBudget(rate: BucketRate): Budget {
    return { rate, bytes: createTokenBucket(rate, this.now()), sockets: 0 };
  }
}

function getOrCreate<T>(all: Map<string, T>, key: string, create: () => T): T {
  const value = all.get(key) ?? create();
  all.set(key, value);
  return value;
}

const noGuests = (): number => 0;

/** Charges one socket's traffic to its budgets, and computes how long to throttle it. */
export class SocketMeter {
  /** Bytes charged since the socket opened. */
  charged = 0;
  /** The socket's queue in socket-scheduler.ts. Each address has one for hall guests and one for all others. */
  queue: string;
  #addressBudget: Budget;
  #memberBudget: MemberBudget;
  #roomBudget: RoomBudget | null = null;
  #guestsServed = noGuests;
  /** The socket's unused fair share, in ms. It starts empty, so that reconnecting gains nothing. */
  readonly #savedShare: TokenBucket;
  #debtMs = 0;
  #hallDebtMs = 0;
  #shareDebtMs = 0;
  readonly #budgets: ServerBudgets;
  readonly address: string;

  constructor(budgets: ServerBudgets, address: string) {
    this.#budgets = budgets;
    this.address = address;
    this.queue = address;
    this.#addressBudget = budgets.queueBudget(address, signalingRates.bytesPerAddress);
    this.#memberBudget = budgets.createMemberBudget();
    this.#savedShare = { tokens: 0, at: budgets.now() };
    this.#countSocket(1);
  }

  charge(bytes: number): void {
    const { server, waits } = this.#budgets;
    const now = this.#budgets.now();
    this.charged += bytes;
    this.#debtMs = spendWithDebt(
      this.#memberBudget.bytes,
      signalingRates.bytesPerMember,
      now,
      bytes,
    );
    if (this.#debtMs > 0) waits.inc({ budget: 'member' });
    const price = spendWithCappedDebt(server, signalingRates.bytesOfServer, now, bytes)
      ? bytes
      : bytes * overloadCostFactor;
    const addressMs = this.#payShared(this.#addressBudget, now, price);
    const roomMs = this.#roomBudget ? this.#payShared(this.#roomBudget, now, bytes) : 0;
    const shareMs = Math.max(addressMs, roomMs);
    this.#shareDebtMs = spendWithDebt(this.#savedShare, signalingRates.savedShareMs, now, shareMs);
    if (shareMs > 0 && this.#shareDebtMs > 0) {
      waits.inc({ budget: addressMs >= roomMs ? 'address' : 'room' });
    }
  }

  /**
   * Refunds a frame for one guest to the facilitator's member budget; the room, the address and the server still pay.
   * Otherwise Sybil identities could request so many answers that the facilitator is throttled.
   */
  refundAnswer(bytes: number): void {
    spendWithDebt(
      this.#memberBudget.bytes,
      signalingRates.bytesPerMember,
      this.#budgets.now(),
      -(bytes + workCostsInBytes.frame),
    );
  }

  /**
   * Charges a facilitator for a frame of `bytes` that goes to each of `guests`. `false`: it must be dropped.
   * The room is charged for one copy, and the server for all copies. The address is not charged for them, so another
   * room behind the same NAT cannot block this room's broadcasts.
   */
  chargeBroadcast(bytes: number, guests: number): boolean {
    const { server, waits } = this.#budgets;
    const now = this.#budgets.now();
    const toHall = this.#roomBudget?.toHall;
    if (!toHall || spendWithDebt(toHall, signalingRates.bytesToEachGuest, now, 0) > hallDebtMsMax)
      return false;
    const cost = bytes + workCostsInBytes.frame;
    const hasCapacity = spendWithCappedDebt(
      server,
      signalingRates.bytesOfServer,
      now,
      cost * guests,
    );
    const price = hasCapacity ? cost : cost * overloadCostFactor;
    this.charged += cost * guests;
    this.#hallDebtMs = spendWithDebt(toHall, signalingRates.bytesToEachGuest, now, price);
    if (this.#hallDebtMs > 0) waits.inc({ budget: 'hall' });
    return true;
  }

  /** How long the socket has to wait for what was charged since the last call, in ms. */
  takeWaitMs(): number {
    const waitMs = Math.max(this.#debtMs, this.#hallDebtMs, this.#shareDebtMs);
    this.#hallDebtMs = 0;
    this.#debtMs = 0;
    this.#shareDebtMs = 0;
    return waitMs;
  }

  /** Takes `cost` tokens (`messageTokenCost`) from the member's JSON message limit; `false` if too few are left. */
  takeMessages(cost: number): boolean {
    return spendTokens(
      this.#memberBudget.messages,
      signalingRates.messagesPerMember,
      this.#budgets.now(),
      cost,
    );
  }

  /** Whether a guest in the hall may send a frame now. */
  takeFrame(): boolean {
    return spendTokens(
      this.#memberBudget.frames,
      signalingRates.framesPerGuest,
      this.#budgets.now(),
    );
  }

  /**
   * Charges further traffic to this member's budget. The budget outlives the socket, so reconnecting refills nothing.
   *
   * @param guestsServed returns how many hall guests this member currently serves; 0 by default
   */
  enter(room: string, member: string, guestsServed = noGuests): void {
    this.#countSocket(-1);
    this.#guestsServed = guestsServed;
    this.queue = this.address;
    this.#addressBudget = this.#budgets.queueBudget(this.queue, signalingRates.bytesPerAddress);
    this.#roomBudget = this.#budgets.roomBudget(room);
    this.#memberBudget = this.#budgets.memberBudget(room, member);
    this.#countSocket(1);
  }

  /** Like {@link enter}, for a hall guest. */
  enterHall(room: string, guest: string): void {
    this.#countSocket(-1);
    this.#guestsServed = noGuests;
    this.queue = `${this.address} hall`;
    this.#addressBudget = this.#budgets.queueBudget(
      this.queue,
      signalingRates.bytesOfGuestsPerAddress,
    );
    this.#roomBudget = null;
    this.#memberBudget = this.#budgets.memberBudget(room, guest);
    this.#countSocket(1);
  }

  close(): void {
    this.#countSocket(-1);
  }

  /** Charges a shared budget. Returns 0, or if it is empty, the ms that `bytes` take at this socket's fair share. */
  #payShared({ bytes: bucket, rate, sockets }: Budget, now: number, bytes: number): number {
    if (spendWithCappedDebt(bucket, rate, now, bytes)) return 0;
    return (1_000 * bytes) / (rate.perSecond / sockets + sharePerGuest * this.#guestsServed());
  }

  #countSocket(change: 1 | -1): void {
    this.#addressBudget.sockets += change;
    this.#memberBudget.sockets += change;
    if (this.#roomBudget) this.#roomBudget.sockets += change;
  }
}
