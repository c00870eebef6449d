/**
 * One guest in a hall: what its screen shows, and what its person can do. It needs only a connection to the server, so a
 * script can be a guest too.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { delegationSchema, type RoomIdentity } from '#signaling/rules/signed-policy.ts';
import type { GroupAssignment, GroupOrder, GroupStatus } from './group-messages.ts';
import { PairingRequest, type PairingRequestState } from './pairing-request.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import {
  emptyHallContent,
  audienceVoteSchema,
  type HallContent,
  type HallContentSchemas,
  type OwnAudienceVotes,
  type AudienceVote,
} from './content.ts';
import { HostChannel } from './host-channel.ts';
import type { HallIdentity, HallConnection, HallConnectionEvent, HallStore } from './connection.ts';
import {
  hallPutSchema,
  type HallCluster,
  type HallLostWrite,
  type HallGuestUpdate,
  type HallPut,
  type HallWriteOutcome,
  type HallWriteAvailability,
  type HallBroadcast,
} from './messages.ts';
import { RollCallAnswer, type RollCallStep } from './roll-call.ts';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';

export interface HallGuestOptions<View extends HallContent> {
  /** A connection that has not joined the hall yet: the guest learns its room from the `inHall` event. */
  readonly connection: HallConnection;
  readonly identity: HallIdentity;
  readonly crypto: Cryptography;
  readonly clock: Clock;
  readonly schemas: HallContentSchemas<View>;
  /** Saves the guest's vote and raised hand, so that they survive a reload. */
  readonly store?: HallStore;
  /** A screen that only watches. The host counts it neither as a person nor as a voter. */
  readonly isWatching?: boolean;
}

export interface HallWrite extends HallPut {
  readonly id: number;
  readonly outcome: HallWriteOutcome;
  /**
   * Set if a concurrent write overwrote this one: the id of its entry in `cluster.losses`. The entry's texts are not
   * copied here, so that a facilitator can still hide them.
   */
  readonly lossId?: string;
}

export interface HallGuestState<View extends HallContent = HallContent> {
  /** Whether the host is reachable. If not, the other fields keep the values that it sent last. */
  readonly isHostReachable: boolean;
  /** The display names of the host and of this guest; empty until the host has sent them. */
  readonly hostName: string;
  readonly name: string;
  /** The number of people in the hall, including this guest. */
  readonly people: number;
  /** Whether big screens show an empty page. */
  readonly isBlank: boolean;
  readonly view: View;
  /** The picture of the running cluster; `null` if none runs, or while a lesson has its own picture. */
  readonly cluster: HallCluster | null;
  /** The vote that the presenter has counted, and the score. */
  readonly own: OwnAudienceVotes;
  /** The last vote that this guest cast. The presenter has counted it once `own.vote` equals it. */
  readonly sent: AudienceVote | null;
  readonly isHandRaised: boolean;
  /** This guest's progress in a roll call; `null` unless the room asks everybody for the code on the wall. */
  readonly rollCall: RollCallStep | null;
  readonly pairing: PairingRequestState;
  /** The facilitator's instruction to split the room into groups; `null` unless the room is split. */
  readonly groupOrder: GroupOrder | null;
  /** The parts of the code that the room will need next, in this order. A name may be unknown to this build. */
  readonly upcomingCode: readonly string[];
  /** The latest group assignment that this guest received. */
  readonly assignment: GroupAssignment | null;
  readonly writing: HallWriteAvailability;
  /** When the quota allows the next write, by `options.clock`. */
  readonly writeAt: number;
  /** This guest's last few writes, newest first. */
  readonly writes: readonly HallWrite[];
}

const firstState: HallGuestState = {
  isHostReachable: false,
  hostName: '',
  name: '',
  people: 0,
  isBlank: false,
  view: emptyHallContent,
  cluster: null,
  own: { vote: null, score: null },
  sent: null,
  isHandRaised: false,
  rollCall: null,
  pairing: { step: 'idle' },
  groupOrder: null,
  upcomingCode: [],
  assignment: null,
  writing: 'no cluster',
  writeAt: 0,
  writes: [],
};

const storedSchema = v.strictObject({
  sent: v.nullable(audienceVoteSchema),
  hand: v.nullable(integerSchema),
  delegation: v.nullable(delegationSchema),
});

/** How often the guest checks its timeouts and retries. */
const tickMs = 500;
/** The interval between statuses: `retryMs` while a vote or a write is unconfirmed, else `refreshMs`. */
const retryMs = 3_000;
const refreshMs = 30_000;
/** The timeout of a write. After it, the outcome is unknown: the write or its answer may have been lost. */
const writeMsMax = 35_000;
const writesMax = 5;
/** The rate limit of statuses. Faster button presses are merged, so that the guest stays within the server's limit. */
const statusRate = { burst: 4, everyMs: 3_000 };

export class HallGuest<View extends HallContent = HallContent> {
  readonly id: MemberId;
  readonly #options: HallGuestOptions<View>;
  readonly #listeners = new Set<() => void>();
  readonly #stops: (() => void)[];
  readonly #pairing: PairingRequest;
  #state = firstState;
  #room: RoomIdentity | null = null;
  #host: HostChannel | null = null;
  #timer: TimerHandle | null = null;
  #status = { isDue: true, sentAt: -Infinity };
  readonly #statusLimiter = new RateLimiter(statusRate.burst * statusRate.everyMs);
  #wroteAt = -Infinity;
  /** When the hand was raised, in ms since 1970; `null` if it is down. Each `status` carries this value. */
  #hand: number | null = null;
  readonly #rollCall = new RollCallAnswer();
  #rollCallSentAt = -Infinity;
  #groupStatus: GroupStatus | null = null;
  #stored = '';
  /** The ids of the lost updates in the host's latest picture of the cluster. */
  #lossIds: ReadonlySet<string> = new Set();

  constructor(options: HallGuestOptions<View>) {
    this.id = options.identity.id;
    this.#options = options;
    this.#pairing = new PairingRequest({
      self: options.identity.id,
      clock: options.clock,
      send: (code) => this.#sendPairingCode(code),
      changed: () => this.#change({ pairing: this.#pairing.state }),
    });
    this.#stops = [
      options.connection.on((event) => this.#onConnectionEvent(event)),
      options.connection.onHallFrame((from, frame) => this.#host?.onFrame(from, frame)),
    ];
  }

  /** The current state. Returns the same object until something changes. */
  get state(): HallGuestState<View> {
    // The channel to the host has checked the view and its progress with the schemas of `View`.
    return this.#state as HallGuestState<View>;
  }

  /** Whether a host has ever sent this page its state. */
  get hasState(): boolean {
    return this.#state.hostName !== '';
  }

  /** Calls `changed` whenever the guest's state changes. Returns a function that unsubscribes. */
  onChange(changed: () => void): () => void {
    this.#listeners.add(changed);
    return () => this.#listeners.delete(changed);
  }

  /** Sends the vote, and retries until it is counted or the question closes. `vote.turn` identifies the question. */
  vote(vote: AudienceVote): void {
    this.#change({ sent: vote });
    this.#sendStatus();
  }

  /** Sets this guest's status in its group. Every `status` message carries it until the groups end. */
  sendGroupStatus(status: GroupStatus): void {
    this.#groupStatus = status;
    this.#sendStatus();
  }

  raiseHand(isHandRaised: boolean): void {
    this.#hand = isHandRaised ? (this.#hand ?? this.#options.clock.wallClock()) : null;
    this.#change({});
    this.#sendStatus();
  }

  /**
   * Sends a put, once. Its outcome appears in `state.writes`. Returns `false`, and sends nothing, if the put is outside
   * `hallLimits`, if the last one still waits, or if there is no host.
   */
  write({ key, value }: HallPut): boolean {
    const { writes, writeAt, isHostReachable } = this.#state;
    const put = { key, value };
    const id = Math.max(this.#options.clock.wallClock(), (writes[0]?.id ?? 0) + 1);
    if (!isHostReachable || this.#isWriting || !v.is(hallPutSchema, put)) return false;
    this.#wroteAt = this.#options.clock.now();
    // Refuse a write over the quota locally. The host would refuse it too, and would treat many of them as a flood.
    const isEarly = this.#wroteAt < writeAt;
    if (!isEarly && !this.#host?.send({ type: 'write', id, put })) return false;
    const outcome = isEarly
      ? ({ type: 'refused', why: 'quota' } as const)
      : ({ type: 'waiting' } as const);
    const write: HallWrite = { ...put, id, outcome };
    this.#change({ writes: [write, ...writes].slice(0, writesMax) });
    return true;
  }

  /** Sends the eight digits from the wall, and retries until `state.rollCall` has the verdict. */
  answerRollCall(code: string): void {
    this.#rollCall.give(code, this.#options.clock.wallClock());
    this.#rollCallSentAt = -Infinity;
    this.#tick();
  }

  /**
   * Asks to become a deputy, with the code that the founder's screen shows. This device stays in the hall until the
   * founder confirms its number.
   */
  askPairing(code: string): void {
    this.#pairing.ask(code);
  }

  endPairing(): void {
    this.#pairing.end();
  }

  close(): void {
    for (const stop of this.#stops) stop();
    if (this.#timer !== null) this.#options.clock.clear(this.#timer);
    this.#host = null;
    this.#listeners.clear();
  }

  get #isWriting(): boolean {
    return this.#state.writes[0]?.outcome.type === 'waiting';
  }

  /** The vote for the open question, or `null`. An older vote is not sent: it could count for the wrong question. */
  get #openVote(): AudienceVote | null {
    const { sent, view } = this.#state;
    return sent && view.lesson?.phase === 'ask' && sent.turn === view.lesson.question?.turn
      ? sent
      : null;
  }

  #onConnectionEvent(event: HallConnectionEvent): void {
    if (event.type !== 'inHall') return;
    const host = this.#host ?? this.#begin({ code: event.code, founder: event.founder });
    if (event.delegation) host.acceptDelegation(event.delegation);
    this.#sendStatus();
  }

  #begin(room: RoomIdentity): HostChannel {
    const host = new HostChannel({
      ...this.#options,
      room,
      onMessage: (message) => this.#onMessage(message),
      wantsStatus: () => this.#sendStatus(),
    });
    this.#host = host;
    void this.#load(room, host);
    return host;
  }

  async #load(room: RoomIdentity, host: HostChannel): Promise<void> {
    const record = await this.#options.store?.get(recordKey(room));
    const stored = v.safeParse(storedSchema, record?.value);
    this.#room = room;
    if (!stored.success) return;
    const { sent, hand, delegation } = stored.output;
    this.#hand ??= hand;
    if (delegation) host.acceptDelegation(delegation);
    this.#change({ sent: this.#state.sent ?? sent });
    this.#sendStatus();
  }

  #onMessage(message: HallBroadcast | HallGuestUpdate): void {
    if (message.type === 'update') return this.#onUpdate(message);
    const { people } = message;
    if (message.type === 'state') {
      const { hostName, isBlank, writing, view, cluster, groupOrder, upcomingCode } = message;
      this.#rollCall.call = message.rollCall;
      const writes = cluster ? this.#withLosses(cluster.losses) : this.#state.writes;
      return this.#change({
        hostName,
        isBlank,
        writing,
        view,
        cluster,
        groupOrder,
        upcomingCode,
        people,
        writes,
      });
    }
    const { view } = this.#state;
    const { progress } = message;
    const lesson = view.lesson && progress && { ...view.lesson, progress };
    this.#change({ people, view: lesson ? { ...view, lesson } : view });
  }

  /** Marks this guest's writes that were overwritten. Only new losses count: an old one cannot concern a later write. */
  #withLosses(losses: readonly HallLostWrite[]): readonly HallWrite[] {
    const fresh = losses.filter(({ id }) => !this.#lossIds.has(id));
    this.#lossIds = new Set(losses.map(({ id }) => id));
    return this.#state.writes.map((write) => {
      const loss = fresh.find((one) => isLossOf(write, one));
      return loss ? { ...write, lossId: loss.id } : write;
    });
  }

  #onUpdate(update: HallGuestUpdate): void {
    const { name, votes, loweredHand, receipt, pairing, write, writeInMs } = update;
    this.#rollCall.receipt = receipt;
    if (pairing && this.#host?.isHostFounder) this.#pairing.onAnswer(pairing);
    if (loweredHand === this.#hand) this.#hand = null;
    const { own, writes, writeAt } = this.#state;
    const now = this.#options.clock.now();
    this.#change({
      name: name || this.#state.name,
      own: votes ?? own,
      assignment: update.assignment ?? this.#state.assignment,
      writeAt: writeInMs > 0 ? now + writeInMs : Math.min(writeAt, now),
      writes: writes.map((one) => (one.id === write?.id ? { ...one, ...write } : one)),
    });
  }

  /**
   * Sends the pairing code, and returns whether it was sent. It is not sent while a `status` message is due, because
   * the host accepts nothing before the first `status`.
   */
  #sendPairingCode(code: string): boolean {
    const host = this.#host;
    if (!host?.isHostFounder || this.#status.isDue) return false;
    return host.send({ type: 'pair', code });
  }

  #sendStatus(): void {
    this.#status.isDue = true;
    this.#tick();
  }

  #tick(): void {
    const { clock } = this.#options;
    const host = this.#host;
    if (!host) return;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.#timer = clock.setTimeout(() => this.#tick(), tickMs);
    host.tick();
    this.#sendStatusIfDue(host, clock.now());
    this.#sendRollCallIfDue(host, clock.now());
    this.#pairing.tick();
    const [last, ...earlier] = this.#state.writes;
    const isLost = last && this.#isWriting && clock.now() - this.#wroteAt > writeMsMax;
    this.#change(isLost ? { writes: [{ ...last, outcome: { type: 'unknown' } }, ...earlier] } : {});
  }

  #sendStatusIfDue(host: HostChannel, now: number): void {
    const { isDue, sentAt } = this.#status;
    const { own, groupOrder } = this.#state;
    const vote = this.#openVote;
    const isWaiting = this.#isWriting || (vote !== null && !isSame(vote, own.vote));
    if (!isDue && now - sentAt < (isWaiting ? retryMs : refreshMs)) return;
    if (!this.#statusLimiter.isOpen(now)) return;
    const { isWatching = false } = this.#options;
    const group = this.#groupStatus?.split === groupOrder?.id ? this.#groupStatus : null;
    const status = { state: host.stateCount, vote, hand: this.#hand, isWatching };
    if (!host.send({ type: 'status', ...status, ...(group && { group }) })) return;
    this.#statusLimiter.spend(statusRate.everyMs, now);
    this.#status = { isDue: false, sentAt: now };
  }

  /**
   * Sends or retries the answer to a roll call. It waits while a `status` message is due, because the host accepts
   * nothing before the first `status`.
   */
  #sendRollCallIfDue(host: HostChannel, now: number): void {
    const { due } = this.#rollCall;
    if (!due || this.#status.isDue || now - this.#rollCallSentAt < retryMs) return;
    if (host.send({ type: 'rollCall', ...due })) this.#rollCallSentAt = now;
  }

  #change(changes: Partial<HallGuestState>): void {
    const isHostReachable =
      this.#options.connection.connected && (this.#host?.isHostReachable ?? false);
    const state = {
      ...this.#state,
      ...changes,
      isHostReachable,
      isHandRaised: this.#hand !== null,
      rollCall: isHostReachable ? this.#rollCall.step : null,
    };
    if (isSame(state, this.#state)) return;
    this.#state = state;
    this.#store();
    for (const changed of this.#listeners) changed();
  }

  /** Saves the vote, the hand and the delegation. Does nothing until `#load` has read the previous record. */
  #store(): void {
    const { sent } = this.#state;
    const stored = { sent, hand: this.#hand, delegation: this.#host?.delegation ?? null };
    const text = JSON.stringify(stored);
    if (!this.#room || text === this.#stored) return;
    this.#stored = text;
    void this.#options.store?.put(recordKey(this.#room), stored);
  }
}

const isLossOf = ({ key, value, outcome }: HallWrite, loss: HallLostWrite): boolean =>
  outcome.type !== 'refused' && isShownAs(key, loss.key) && isShownAs(value, loss.value);

const isShownAs = (whole: string, shown: string): boolean =>
  shown.endsWith('…') ? whole.startsWith(shown.slice(0, -1)) : whole === shown;

const recordKey = ({ code }: Pick<RoomIdentity, 'code'>): string => `hall-guest/${code}`;

/** Clears the saved raised hand of a guest who got a seat, so that it is not first in the queue when it returns. */
export async function lowerStoredHand(store: HallStore, code: string): Promise<void> {
  const stored = v.safeParse(storedSchema, (await store.get(recordKey({ code }))).value);
  if (stored.success && stored.output.hand !== null)
    await store.put(recordKey({ code }), { ...stored.output, hand: null });
}
