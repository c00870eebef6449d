/**
 * Sends the host's broadcasts to the hall. A new state goes out at once; data that changes every second goes in a small
 * `progress` frame. The broadcaster stays below the server's rate limit, because the server would otherwise stop
 * reading from this tab.
 */
import { isSame } from '#protocols/shared/kit/same.ts';
import { relayHeaderBytes, signalingLimits } from '#signaling/rules/messages.ts';
import {
  createTokenBucket,
  signalingRates,
  spendWithDebt,
  spendTokens,
  type TokenBucket,
} from '#signaling/rules/token-bucket.ts';
import type { Ed25519Sign } from '#runtime/host/crypto/ed25519.ts';
import { encodeJson } from '#runtime/host/wire/wire.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { HallState, HallBroadcast } from './messages.ts';
import {
  newHallKey,
  resignedHostRank,
  sealBroadcast,
  type HallKeyTicket,
} from './sealed-frames.ts';
import { hostHeartbeatMs, hostMessageRules } from './message-table.ts';

type Frame = Uint8Array<ArrayBuffer>;

/** The rate limit on the bytes of broadcasts: half of what the server allows for each guest. */
const byteRate = {
  burst: signalingRates.bytesToEachGuest.burst / 2,
  perSecond: signalingRates.bytesToEachGuest.perSecond / 2,
};
/** An upper bound on the bytes that encryption and signing add to a frame. */
const sealBytes = 128;
const packedBytesMax = signalingLimits.messageBytesMax - relayHeaderBytes - sealBytes;
/** The picture of the running cluster is sent at most this often, in ms. */
const clusterEveryMs = 1_000;
/** Outside lessons, each guest adds this to `clusterEveryMs`, because guests and replicas share the Wi-Fi. */
const clusterMsPerPerson = 10;

export interface HallBroadcasterOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly sign: Ed25519Sign;
  readonly send: (frame: Frame) => void;
}

/** The part of `state` whose changes are sent at once: everything except progress and live pictures. */
function coreOf({ view, ...state }: HallState): unknown {
  const { lesson } = view;
  const isLive = ['setup', 'act', 'watch'].includes(lesson?.phase ?? '');
  const core = lesson && { ...lesson, progress: null, ...(isLive && { scene: null }) };
  return { ...state, people: 0, cluster: null, view: { ...view, lesson: core } };
}

function picturesOf({ view: { lesson }, cluster }: HallState): unknown {
  return [cluster, lesson && { ...lesson, progress: null }];
}

const progressOf = ({ view, people }: HallState) => ({
  people,
  progress: view.lesson?.progress ?? null,
});

/** Sends all broadcasts that are encrypted with one hall key. A new key needs a new broadcaster. */
export class HallBroadcaster {
  readonly #options: HallBroadcasterOptions;
  readonly #key = newHallKey();
  readonly #states: TokenBucket;
  readonly #bytes: TokenBucket;
  #count = 0;
  #last: { readonly state: HallState; readonly count: number; readonly at: number } | null = null;
  #lastFrame: Frame | null = null;
  #lastSent = { progress: null as unknown, rank: -1, at: -Infinity };
  #paidAt = -Infinity;
  /** A promise chain that keeps frames in sequence order, although signing is asynchronous. */
  #sending: Promise<void> = Promise.resolve();

  constructor(options: HallBroadcasterOptions) {
    this.#options = options;
    this.#states = createTokenBucket(hostMessageRules.state.rate, options.clock.now());
    this.#bytes = createTokenBucket(byteRate, options.clock.now());
  }

  get ticket(): HallKeyTicket {
    return { key: this.#key, since: this.#last?.count ?? 0 };
  }

  /** The size of the newest state frame, which {@link repeat} sends. */
  get stateBytes(): number {
    return this.#lastFrame?.length ?? 0;
  }

  /** Calls `send` with the frame of the newest state, as soon as it is signed. */
  repeat(send: (frame: Frame) => void): void {
    void this.#sending.then(() => this.#lastFrame && send(this.#lastFrame));
  }

  /** Broadcasts the state or its progress, if one is due. Call it at each change, and several times a second. */
  update(state: HallState, rank: number): void {
    const now = this.#options.clock.now();
    if (this.#isDue(state, now) && spendTokens(this.#states, hostMessageRules.state.rate, now)) {
      this.#send(state, rank);
      this.#last = { state, count: this.#count, at: now };
    } else if (this.#last && isSame(coreOf(state), coreOf(this.#last.state))) {
      const progress = progressOf(state);
      const hasChanged = rank !== this.#lastSent.rank || !isSame(progress, this.#lastSent.progress);
      const pauseMs = hasChanged
        ? 1_000 / hostMessageRules.progress.rate.perSecond
        : hostHeartbeatMs;
      if (now - this.#lastSent.at < pauseMs) return;
      this.#send({ type: 'progress', state: this.#last.count, ...progress }, rank);
    } else return;
    this.#lastSent = { progress: progressOf(state), rank, at: now };
  }

  /** Announces that this tab stops hosting, so that the hall's guests switch to another host. */
  resign(): void {
    const last = this.#last;
    if (!last) return;
    this.#send(
      { type: 'progress', state: last.count, ...progressOf(last.state) },
      resignedHostRank,
    );
  }

  #isDue(state: HallState, now: number): boolean {
    const last = this.#last;
    if (!last) return true;
    if (now < this.#paidAt) return false;
    if (!isSame(coreOf(state), coreOf(last.state))) return true;
    // Pictures may use only half of the byte budget. The rest is reserved for the next question.
    const mayDraw =
      spendWithDebt(this.#bytes, byteRate, now, 0) === 0 && this.#bytes.tokens > byteRate.burst / 2;
    const crowdMs = state.view.lesson ? 0 : state.people * clusterMsPerPerson;
    const isOld = now - last.at >= clusterEveryMs + crowdMs;
    return mayDraw && isOld && !isSame(picturesOf(state), picturesOf(last.state));
  }

  #send(message: HallBroadcast, rank: number): void {
    const { clock, sign, send } = this.#options;
    const plain = encodeJson(message);
    const head = { key: this.#key, rank, count: ++this.#count };
    if (plain.length > packedBytesMax)
      return console.error(`The hall cannot get a state of ${plain.length} bytes.`);
    this.#paidAt = clock.now() + spendWithDebt(this.#bytes, byteRate, clock.now(), plain.length);
    this.#sending = this.#sending.then(async () => {
      const frame = await sealBroadcast(plain, head, sign);
      if (message.type === 'state') this.#lastFrame = frame;
      send(frame);
    });
  }
}
