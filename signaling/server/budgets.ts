/**
 * How fast each socket is read. Everything that a socket sends costs bytes of four budgets: of its member, its room,
 * its address and the server. Nothing is refused for that: a socket that has overspent waits, and TCP slows its sender.
 *
 * A hall shares one address, so a shared budget must not punish all for one. While it is empty, each of its sockets is
 * held to an equal quota of its rate. A script with 2,000 sockets makes that share small. So a socket saves up the
 * share that it does not use, and a facilitator gets more for each guest that it has to answer.
 *
 * The guests in the halls of an address have a budget of their own. So they take nothing from members and facilitators.
 */
import { incrementCount, type LabelledCounts } from './metrics.ts';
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

/** What work costs besides its bytes. 512 bytes stand for about 15 µs of processor time. */
export const workCostsInBytes = {
  /** A relayed frame, a ping or a pong. Stops floods of tiny frames. */
  frame: 512,
  /** A text, which is parsed and checked. */
  text: 1_024,
  /** Stops sockets opened in a loop. */
  connection: 16_384,
  /** With the check of its key. Stops signatures sent to keep the processor busy. */
  signature: 65_536,
} as const;

/**
 * While the server's budget is empty, addresses pay this many times as much. So it slows the addresses that use more
 * than an eighth of their own rate, and no others.
 */
const scarcityFactor = 8;

/** What one guest adds to its facilitator's quota, in bytes a second: about one answer. */
const sharePerGuest = 1_024;

/** A socket waits for its room's debt to the hall. A larger debt comes from new sockets, which have not waited. */
const hallDebtMsMax = 5_000;

interface Budget {
  readonly shape: BucketRate;
  readonly bytes: TokenBucket;
  /** Open sockets that pay from it. */
  sockets: number;
}

interface RoomBudget extends Budget {
  /** What its facilitators send to the whole hall. */
  readonly toHall: TokenBucket;
}

interface MemberBudget extends Budget {
  readonly messages: TokenBucket;
  /** What it sends from the hall. */
  readonly frames: TokenBucket;
}

/** Charges one socket. */
export interface SocketMeter {
  readonly address: string;
  /** The sockets of one queue take turns (socket-scheduler.ts): an address, or the guests in its halls. */
  readonly queue: string;
  /** Bytes charged since the socket opened. */
  readonly charged: number;
  charge(bytes: number): void;
  /**
   * A facilitator's frame of `bytes` to one guest costs only its room, its address and the server. Otherwise a script
   * with many keys could ask for so many answers that the facilitator has to wait.
   */
  refundAnswer(bytes: number): void;
  /** Charges a facilitator for a frame of `bytes` that goes to each of `guests`. `false`: it must be dropped. */
  takeToHall(bytes: number, guests: number): boolean;
  /** How long the socket has to wait for what was charged since the last call, in ms. */
  takeWaitMs(): number;
  /** Whether the member may send texts of this cost now; see `messageTokenCost`. */
  takeMessages(cost: number): boolean;
  /** Whether a guest in the hall may send a frame now. */
  takeFrame(): boolean;
  /**
   * From now on it pays as this member, whose budget outlasts the socket: reconnecting refills nothing.
   *
   * @param guestsServed how many guests of the hall it has to answer at the moment; none, if absent
   */
  enter(room: string, member: string, guestsServed?: () => number): void;
  /** The same for a guest in the hall. */
  enterHall(room: string, guest: string): void;
  close(): void;
}

export class ServerBudgets {
  readonly server: TokenBucket;
  readonly #queues = new Map<string, Budget>();
  readonly #rooms = new Map<string, RoomBudget>();
  readonly #members = new Map<string, MemberBudget>();

  /**
   * @param now monotonic, in ms
   * @param waits counts how often a socket had to wait, by the budget that was empty
   */
  constructor(
    readonly now: () => number,
    readonly waits: LabelledCounts,
  ) {
    this.server = createTokenBucket(signalingRates.bytesOfServer, now());
  }

  /** The meter of a new socket, which has paid for its connection. */
  open(address: string): SocketMeter {
    const meter = new BucketMeter(this, address);
    meter.charge(workCostsInBytes.connection);
    return meter;
  }

  ofQueue(queue: string, shape: BucketRate): Budget {
    return getOrCreate(this.#queues, queue, () => this.#fresh(shape));
  }

  ofRoom(room: string): RoomBudget {
    return getOrCreate(this.#rooms, room, () => ({
      ...this.#fresh(signalingRates.bytesPerRoom),
      toHall: createTokenBucket(signalingRates.bytesToEachGuest, this.now()),
    }));
  }

  ofMember(room: string, member: string): MemberBudget {
    return getOrCreate(this.#members, `${room} ${member}`, () => this.ofNewcomer());
  }

  ofNewcomer(): MemberBudget {
    const messages = createTokenBucket(signalingRates.messagesPerMember, this.now());
    const frames = createTokenBucket(signalingRates.framesPerGuest, this.now());
    return { ...this.#fresh(signalingRates.bytesPerMember), messages, frames };
  }

  /** Forgets the budgets that are full and have no socket. */
  forgetUnused(): void {
    const now = this.now();
    const isUnused = ({ sockets, bytes, shape }: Budget): boolean =>
      sockets === 0 && isBucketFull(bytes, shape, now);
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

  #fresh(shape: BucketRate): Budget {
    return { shape, bytes: createTokenBucket(shape, this.now()), sockets: 0 };
  }
}

function getOrCreate<T>(all: Map<string, T>, key: string, create: () => T): T {
  const value = all.get(key) ?? create();
  all.set(key, value);
  return value;
}

const noGuests = (): number => 0;

class BucketMeter implements SocketMeter {
  charged = 0;
  queue: string;
  #ofAddress: Budget;
  #ofMember: MemberBudget;
  #ofRoom: RoomBudget | null = null;
  #guestsServed = noGuests;
  /** Empty at first: reconnecting saves up nothing. */
  readonly #savedShare: TokenBucket;
  #debtMs = 0;
  #hallDebtMs = 0;
  #shareDebtMs = 0;

  constructor(
    private readonly budgets: ServerBudgets,
    readonly address: string,
  ) {
    this.queue = address;
    this.#ofAddress = budgets.ofQueue(address, signalingRates.bytesPerAddress);
    this.#ofMember = budgets.ofNewcomer();
    this.#savedShare = { tokens: 0, at: budgets.now() };
    this.#countSocket(1);
  }

  charge(bytes: number): void {
    const { server, waits } = this.budgets;
    const now = this.budgets.now();
    this.charged += bytes;
    this.#debtMs = spendWithDebt(this.#ofMember.bytes, signalingRates.bytesPerMember, now, bytes);
    if (this.#debtMs > 0) incrementCount(waits, 'member');
    const price = spendWithCappedDebt(server, signalingRates.bytesOfServer, now, bytes)
      ? bytes
      : bytes * scarcityFactor;
    const addressMs = this.#payShared(this.#ofAddress, now, price);
    const roomMs = this.#ofRoom ? this.#payShared(this.#ofRoom, now, bytes) : 0;
    const shareMs = Math.max(addressMs, roomMs);
    this.#shareDebtMs = spendWithDebt(this.#savedShare, signalingRates.savedShareMs, now, shareMs);
    if (shareMs > 0 && this.#shareDebtMs > 0) {
      incrementCount(waits, addressMs >= roomMs ? 'address' : 'room');
    }
  }

  refundAnswer(bytes: number): void {
    spendWithDebt(
      this.#ofMember.bytes,
      signalingRates.bytesPerMember,
      this.budgets.now(),
      -(bytes + workCostsInBytes.frame),
    );
  }

  /**
   * The room pays for one copy. So what a room can send grows only with the sockets that it holds, and no other room
   * of its address can use up its budget. The server pays for all copies.
   */
  takeToHall(bytes: number, guests: number): boolean {
    const { server, waits } = this.budgets;
    const now = this.budgets.now();
    const toHall = this.#ofRoom?.toHall;
    if (!toHall || spendWithDebt(toHall, signalingRates.bytesToEachGuest, now, 0) > hallDebtMsMax)
      return false;
    const cost = bytes + workCostsInBytes.frame;
    const isPlenty = spendWithCappedDebt(server, signalingRates.bytesOfServer, now, cost * guests);
    const price = isPlenty ? cost : cost * scarcityFactor;
    this.charged += cost * guests;
    this.#hallDebtMs = spendWithDebt(toHall, signalingRates.bytesToEachGuest, now, price);
    if (this.#hallDebtMs > 0) incrementCount(waits, 'hall');
    return true;
  }

  takeWaitMs(): number {
    const waitMs = Math.max(this.#debtMs, this.#hallDebtMs, this.#shareDebtMs);
    this.#hallDebtMs = 0;
    this.#debtMs = 0;
    this.#shareDebtMs = 0;
    return waitMs;
  }

  takeMessages(cost: number): boolean {
    return spendTokens(
      this.#ofMember.messages,
      signalingRates.messagesPerMember,
      this.budgets.now(),
      cost,
    );
  }

  takeFrame(): boolean {
    return spendTokens(this.#ofMember.frames, signalingRates.framesPerGuest, this.budgets.now());
  }

  enter(room: string, member: string, guestsServed = noGuests): void {
    this.#countSocket(-1);
    this.#guestsServed = guestsServed;
    this.queue = this.address;
    this.#ofAddress = this.budgets.ofQueue(this.queue, signalingRates.bytesPerAddress);
    this.#ofRoom = this.budgets.ofRoom(room);
    this.#ofMember = this.budgets.ofMember(room, member);
    this.#countSocket(1);
  }

  enterHall(room: string, guest: string): void {
    this.#countSocket(-1);
    this.#guestsServed = noGuests;
    this.queue = `${this.address} hall`;
    this.#ofAddress = this.budgets.ofQueue(this.queue, signalingRates.bytesOfGuestsPerAddress);
    this.#ofRoom = null;
    this.#ofMember = this.budgets.ofMember(room, guest);
    this.#countSocket(1);
  }

  close(): void {
    this.#countSocket(-1);
  }

  /** Pays from a shared budget. If that is empty: how long `bytes` take at this socket's quota of its rate, in ms. */
  #payShared({ bytes: bucket, shape, sockets }: Budget, now: number, bytes: number): number {
    if (spendWithCappedDebt(bucket, shape, now, bytes)) return 0;
    return (1_000 * bytes) / (shape.perSecond / sockets + sharePerGuest * this.#guestsServed());
  }

  #countSocket(change: 1 | -1): void {
    this.#ofAddress.sockets += change;
    this.#ofMember.sockets += change;
    if (this.#ofRoom) this.#ofRoom.sockets += change;
  }
}
