/**
 * Enforces the table of message rules (T3) on all messages, direct or relayed, before they are unpacked or handled. It
 * rejects unknown types, oversized messages and unsolicited answers. A message that may not pass yet waits unparsed, in
 * a queue for its sender and type, if:
 * - Its sender lacks the required role. The room config that grants the role may be in flight, so it waits for a while.
 * - It exceeds the rate limit. Honest bursts are only delayed. A full queue drops its oldest message, never the newest.
 * - Its worker has not read the earlier messages (backpressure).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { unpackedSizeOf } from '#runtime/host/wire/packing.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { MemberBudgets, type MemberBudgetsOptions } from './member-budgets.ts';
import type { MessageRule, SenderRole } from './message-rule.ts';
import { classifySection, type ClassifiedSection } from './sections.ts';
import {
  messageCostMsOf,
  roomMessageRules,
  type LinkMessageType,
  type MessageTable,
  type MessageType,
} from './message-table.ts';

/** The rate limiter's burst allowance: a sender may send this many ms' worth of messages at once. */
export const guardBurstMs = 2_000;
/** A queue's capacity: as many messages as their rate limit allows in this time. */
export const guardQueueMs = 4_000;
/** The memory limit for all queues together. Above it, the largest queue loses its oldest message. */
export const guardQueueBytesMax = 8_388_608;
/** The memory that a queued message takes in addition to its payload, in bytes. */
const overheadBytes = 256;
/** How long a message waits for its sender's role, in ms. A slow phone takes seconds to check a roster's BLS keys. */
export const senderRoleWaitMs = 15_000;
/** How long the guard accepts answers to a request of this tab, in ms. */
const answerMs = 60_000;
/** How often queues are polled, in ms. */
const pollMs = 50;
/** Caps every type's rate when it is relayed, because each tab on the path must verify each message's signature. */
const relayedRate = { messages: 256, kB: 2_000 } as const;

export interface MessageGuardOptions extends MemberBudgetsOptions {
  readonly self: MemberId;
  readonly table: MessageTable;
  /** The roles that a member has now; none if it was removed. */
  readonly rolesOf: (member: MemberId) => readonly SenderRole[];
  /** Backpressure: whether the handler for messages of `type` can take another one from `from`. */
  readonly isReady: (from: MemberId, type: MessageType) => boolean;
}

/** A message that came by relay, with a valid signature of `author`. */
export interface ForwardedSection {
  readonly author: MemberId;
  readonly forwarder: MemberId;
  /** The recipient; `null` for a broadcast. */
  readonly to: MemberId | null;
  readonly section: FrameSection;
}

/** Called once the message may pass. */
export type OnMessageAdmitted = (message: ClassifiedSection) => void;

interface Arrival {
  readonly message: ClassifiedSection;
  readonly pass: OnMessageAdmitted;
  /**
   * Whether the message came directly from its author. A forwarder can delay and replay signed messages, so an author
   * is blamed for the content of a forwarded message, but not for its timing.
   */
  readonly isFirstHand: boolean;
  /** Whether this tab is a recipient. If not, it only forwards the message. */
  readonly isForUs: boolean;
}

interface Waiting extends Arrival {
  readonly at: number;
}

/** The queue and rate limiter for one sender, message type and path. */
interface Lane {
  readonly from: MemberId;
  readonly type: MessageType;
  readonly rule: MessageRule;
  readonly path: 'link' | 'relay';
  readonly limiter: RateLimiter;
  /** The waiting messages, oldest first. `queuedMs` and `queuedBytes` are their total cost and size. */
  readonly queue: Waiting[];
  queuedMs: number;
  queuedBytes: number;
  /** Whether the sender ever had the required role. If so, a message without it counts as late, not as a violation. */
  hadRole: boolean;
}

interface Sender {
  readonly lanes: Record<Lane['path'], Partial<Record<MessageType, Lane>>>;
  /** By type of answer: how many this tab still expects, and until when. */
  readonly asked: Partial<Record<MessageType, { count: number; readonly until: number }>>;
}

const answerTo = new Map<MessageType, MessageType>();
for (const [type, { answers }] of Object.entries(roomMessageRules)) {
  if (answers) answerTo.set(answers, type);
}

export class MessageGuard {
  readonly table: MessageTable;
  readonly budgets: MemberBudgets;
  readonly #options: MessageGuardOptions;
  readonly #clock: Clock;
  readonly #senders = new MemberMap<Sender>();
  /** The lanes in which messages wait. */
  readonly #queued = new Set<Lane>();
  #waitingBytes = 0;
  #isPollScheduled = false;

  constructor(options: MessageGuardOptions) {
    this.#options = options;
    this.#clock = options.clock;
    this.table = options.table;
    this.budgets = new MemberBudgets(options);
  }

  /** The memory of all waiting messages. */
  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  /** Charges a frame or a carried section to its sender's rate limit. Returns whether it should be read. */
  count(from: MemberId, type: LinkMessageType, bytes: number): boolean {
    const { budgets } = this;
    if (budgets.isMuted(from)) return false;
    budgets.onTraffic(from);
    const rule = this.table.ruleOf(type);
    if (bytes > rule.kB * 1_000) {
      budgets.refuse(from, 'invalid');
      return false;
    }
    const costMs = messageCostMsOf(rule, bytes);
    const { limiter } = this.#laneOf(from, type, 'link');
    if (!limiter.trySpend(costMs, this.#clock.now())) budgets.exceed(from, type, costMs);
    return true;
  }

  /** Checks a message that came over the direct link from `from`, and calls `pass` once it is admitted. */
  fromLink(from: MemberId, section: FrameSection, pass: OnMessageAdmitted): void {
    const message = this.#read(from, section);
    if (message) this.#admit(from, 'link', { message, pass, isFirstHand: true, isForUs: true });
  }

  /** Checks a relayed message, whether for this tab or to be forwarded, and calls `pass` once it is admitted. */
  fromRelay({ author, forwarder, to, section }: ForwardedSection, pass: OnMessageAdmitted): void {
    const message = this.#read(author, section);
    if (!message) return;
    if (!isRelayable(message.rule, to)) return this.budgets.refuse(author, 'invalid');
    const isForUs = to === null || to === this.#options.self;
    this.#admit(author, 'relay', { message, pass, isFirstHand: forwarder === author, isForUs });
  }

  /**
   * Records an outgoing message. Sending a request permits its answer. Sending an answer charges its cost to the
   * requester's rate limit, because a request of a hundred bytes may cause a megabyte (amplification).
   */
  sent(to: MemberId, section: FrameSection): void {
    const message = section.kind === 'room' ? classifySection(section, this.table) : null;
    if (!message) return;
    const now = this.#clock.now();
    const answer = answerTo.get(message.type);
    if (answer) {
      const { asked } = this.#senderOf(to);
      const before = asked[answer];
      const open = before && before.until > now ? before.count : 0;
      const { answersMax = 1 } = this.table.ruleOf(answer);
      asked[answer] = { count: open + answersMax, until: now + answerMs };
    }
    const question = message.rule.answers;
    if (!question) return;
    const costMs = unpackedSizeOf(message.body) / message.rule.rate[1];
    for (const path of ['link', 'relay'] as const) {
      this.#laneOf(to, question, path).limiter.spend(costMs, now);
    }
  }

  /** Releases the queued messages that may pass now, round-robin between the lanes. */
  tick(): void {
    for (let hasMoved = true; hasMoved;) {
      hasMoved = false;
      for (const lane of [...this.#queued]) if (this.#advance(lane)) hasMoved = true;
    }
  }

  /** Classifies a section. Returns `null` if its sender is muted or removed, or if it is unknown or too large. */
  #read(from: MemberId, section: FrameSection): ClassifiedSection | null {
    if (this.budgets.isMuted(from) || this.#options.rolesOf(from).length === 0) return null;
    const message = classifySection(section, this.table);
    if (message && fitsSizeLimit(message)) return message;
    this.budgets.refuse(from, 'invalid');
    return null;
  }

  #admit(from: MemberId, path: Lane['path'], arrival: Arrival): void {
    const { message, isForUs, isFirstHand, pass } = arrival;
    if (isForUs && message.rule.answers && !this.#spendQuestion(from, message.type)) {
      if (isFirstHand) this.budgets.refuse(from, 'unasked');
      return;
    }
    const lane = this.#laneOf(from, message.type, path);
    if (lane.queue.length === 0 && this.#hasRole(lane) && this.#takeTurn(lane, arrival)) {
      return pass(message);
    }
    this.#enqueue(lane, arrival);
  }

  #spendQuestion(from: MemberId, answer: MessageType): boolean {
    const asked = this.#senderOf(from).asked[answer];
    if (!asked || asked.count === 0 || asked.until <= this.#clock.now()) return false;
    asked.count--;
    return true;
  }

  #hasRole(lane: Lane): boolean {
    const { from } = lane.rule;
    const hasRole = this.#options.rolesOf(lane.from).some((role) => from.includes(role));
    lane.hadRole ||= hasRole;
    return hasRole;
  }

  #takeTurn(lane: Lane, { message, isForUs }: Arrival): boolean {
    if (isForUs && !this.#options.isReady(lane.from, lane.type)) return false;
    return lane.limiter.trySpend(laneCostMs(lane, message), this.#clock.now());
  }

  #enqueue(lane: Lane, arrival: Arrival): void {
    // Copy the bytes, because a view would keep the whole frame in memory.
    const message = { ...arrival.message, body: arrival.message.body.slice() };
    while (lane.queue.length > 0 && lane.queuedMs >= guardQueueMs) this.#drop(lane);
    lane.queue.push({ ...arrival, message, at: this.#clock.now() });
    this.#weigh(lane, message, 1);
    this.#queued.add(lane);
    while (this.#waitingBytes > guardQueueBytesMax) {
      this.#drop([...this.#queued].reduce((a, b) => (a.queuedBytes >= b.queuedBytes ? a : b)));
    }
    this.#schedulePoll();
  }

  #drop(lane: Lane): void {
    const { message, isFirstHand } = this.#dequeue(lane);
    const { from, type, rule } = lane;
    if (isFirstHand) this.budgets.exceed(from, type, messageCostMsOf(rule, bytesOf(message)));
  }

  /** Passes or discards the oldest message of `lane`. Returns whether it did. */
  #advance(lane: Lane): boolean {
    const [oldest] = lane.queue;
    if (!oldest) return false;
    if (this.budgets.isMuted(lane.from)) this.#dequeue(lane);
    else if (this.#hasRole(lane)) {
      if (!this.#takeTurn(lane, oldest)) return false;
      this.#dequeue(lane).pass(oldest.message);
    } else {
      if (this.#clock.now() - oldest.at < senderRoleWaitMs) return false;
      this.#dequeue(lane);
      if (oldest.isFirstHand && !lane.hadRole) this.budgets.refuse(lane.from, 'role');
    }
    return true;
  }

  #dequeue(lane: Lane): Waiting {
    const oldest = lane.queue.shift() as Waiting;
    this.#weigh(lane, oldest.message, -1);
    if (lane.queue.length === 0) this.#queued.delete(lane);
    return oldest;
  }

  #weigh(lane: Lane, message: ClassifiedSection, sign: 1 | -1): void {
    const bytes = sign * (message.body.byteLength + overheadBytes);
    lane.queuedMs += sign * laneCostMs(lane, message);
    lane.queuedBytes += bytes;
    this.#waitingBytes += bytes;
  }

  #schedulePoll(): void {
    if (this.#isPollScheduled || this.#queued.size === 0) return;
    this.#isPollScheduled = true;
    this.#clock.setTimeout(() => {
      this.#isPollScheduled = false;
      this.tick();
      this.#schedulePoll();
    }, pollMs);
  }

  #laneOf(from: MemberId, type: MessageType, path: Lane['path']): Lane {
    return (this.#senderOf(from).lanes[path][type] ??= {
      from,
      type,
      rule: this.table.ruleOf(type),
      path,
      limiter: new RateLimiter(guardBurstMs),
      queue: [],
      queuedMs: 0,
      queuedBytes: 0,
      hadRole: false,
    });
  }

  #senderOf(member: MemberId): Sender {
    return this.#senders.getOrCreate(member, () => ({ lanes: { link: {}, relay: {} }, asked: {} }));
  }
}

/** Whether the table lets such a message travel by relay to `to`; `null`: to everybody. */
export function isRelayable({ travels }: MessageRule, to: MemberId | null): boolean {
  return travels === 'to all' || travels === 'newest' || (travels === 'to one' && to !== null);
}

export const fitsSizeLimit = (message: ClassifiedSection): boolean =>
  bytesOf(message) <= message.rule.kB * 1_000;

/** The larger of a message's packed and unpacked sizes. Relay envelopes have no packing flag in their first byte. */
function bytesOf({ type, body }: ClassifiedSection): number {
  const mayBePacked = type !== 'relayed' && type !== 'relayedTrace' && type !== 'relayAsk';
  return mayBePacked ? Math.max(body.byteLength, unpackedSizeOf(body)) : body.byteLength;
}

const laneCostMs = ({ rule, path }: Lane, message: ClassifiedSection): number =>
  path === 'link' ? messageCostMsOf(rule, bytesOf(message)) : relayCostMsOf(message);

/** The cost of a relayed `message` for the rate limiter, in ms. */
export function relayCostMsOf(message: ClassifiedSection): number {
  const bytes = bytesOf(message);
  const costMs = messageCostMsOf(message.rule, bytes);
  return Math.max(costMs, 1_000 / relayedRate.messages, bytes / relayedRate.kB);
}
