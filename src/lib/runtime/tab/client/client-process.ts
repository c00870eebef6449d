/** The program of the client's worker: the pure client, its timer, and its connections to the replicas. */
import { Client } from '#protocols/shared/client/core.ts';
import { isQuery, type ClientEffect } from '#protocols/shared/contract/service/client.ts';
import { type Command, isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import {
  rescaleTicks,
  realTimeTicks,
  type ClockRate,
} from '#protocols/shared/contract/device-clock.ts';
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { commandBytesOf } from '#protocols/shared/contract/service/command-size.ts';
import { RequestSigner } from '#runtime/host/crypto/request-signer.ts';
import { createEpochSigner } from '#runtime/host/crypto/signatures.ts';
import type { AddressedReply } from '#runtime/host/environment.ts';
import { decodeReplies, encodeJson, isHostileDecodeError } from '#runtime/host/wire/wire.ts';
import { ReadReceipts } from '../flow-control.ts';
import { ClientLoad } from './load.ts';
import type {
  FromClientWorker,
  ReplicaToClientMessage,
  ClientToReplicaMessage,
  ToClientWorker,
} from '../worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';

type Boot = Extract<ToClientWorker, { type: 'boot' }>;
type Settled = Extract<FromClientWorker, { type: 'settled' }>;

/** A command that waits for its result. `id` is `null` if a load test submitted it. */
interface Submitted {
  readonly id: number | null;
  readonly at: number;
  sends: number;
}

export class ClientProcess {
  readonly #post: (message: FromClientWorker) => void;
  readonly #submitted = new Map<number, Submitted>();
  readonly #queried = new Map<number, Submitted>();
  readonly #platform: Platform;
  readonly #clock: Clock;
  readonly #receipts: ReadReceipts;
  #boot: Boot | null = null;
  #client: Client | null = null;
  /** The direct connection to this tab's replica, while it runs. */
  #replicaPort: MessagePort | null = null;
  #load: ClientLoad | null = null;
  /** Signs the client's requests; `null` in a protocol whose clients do not sign. */
  #signing: Promise<RequestSigner> | null = null;
  /** Resolves when all earlier messages are signed and sent. */
  #forwarded: Promise<void> = Promise.resolve();
  #frozen = false;
  /** The client's timer; it does not run during a freeze. */
  #timer: { readonly handle: TimerHandle; readonly dueAt: number } | null = null;
  #rate: ClockRate = 1;
  #offsetMs = 0;
  #stretch = 1;

  constructor(platform: Platform, post: (message: FromClientWorker) => void) {
    this.#platform = platform;
    this.#clock = platform.clock;
    this.#post = post;
    this.#receipts = new ReadReceipts(post);
  }

  onMessage(message: ToClientWorker): void {
    switch (message.type) {
      case 'boot':
        return this.#start(message);
      case 'replica':
        return this.#connect(message.port);
      case 'submit':
        // A protocol without a log does not support orders such as `stop`. Drop them here: other replicas reject them
        // by schema, but the tab's own replica does not validate local requests.
        if (this.#boot?.isStamping && isAdminCommand(message.command)) return;
        if (commandBytesOf(message.command) > this.#platform.commandBytesMax)
          return this.#refuseLongCommand(message.id);
        return this.#submit(message.id, [message.command]);
      case 'query':
        return this.#query(message);
      case 'load':
        this.#load = new ClientLoad(
          this.#clock,
          message,
          (commands) => this.#submit(null, commands),
          (report) => this.#post({ type: 'loaded', report }),
        );
        return;
      case 'reply':
        this.#receive(message.from, message.bytes);
        return this.#receipts.read(message.from, message.bytes);
      case 'device':
        this.#offsetMs = message.device.clock.offsetMs;
        return this.#setRate(message.device.clock.rate);
      case 'stretch':
        return this.#setStretch(message.stretch ?? 1);
      case 'freeze':
        this.#frozen = true;
        return this.#stopTimer();
      case 'unfreeze':
        this.#frozen = false;
        return this.#onTimer();
      case 'retry':
        return this.#perform(this.#client?.retry() ?? []);
      case 'replicaPaused':
        return this.#onOwnAway();
      case 'replicaWoke':
        return this.#onOwnBack();
    }
  }

  /** CK2: the rest of a running timer passes at the new rate. */
  #setRate(rate: ClockRate): void {
    const timer = this.#timer;
    if (timer) this.#startTimer(rescaleTicks(timer.dueAt - this.#clock.now(), this.#rate, rate));
    this.#rate = rate;
  }

  /** The client waits as much longer as the replicas do. Otherwise its retries would add to the load of a slow room. */
  #setStretch(stretch: number): void {
    const timer = this.#timer;
    if (timer) this.#startTimer(((timer.dueAt - this.#clock.now()) * stretch) / this.#stretch);
    this.#stretch = stretch;
  }

  #startTimer(ms: number): void {
    this.#stopTimer();
    this.#timer = {
      handle: this.#clock.setTimeout(() => this.#onTimer(), ms),
      dueAt: this.#clock.now() + ms,
    };
  }

  #stopTimer(): void {
    if (this.#timer) this.#clock.clear(this.#timer.handle);
    this.#timer = null;
  }

  #onTimer(): void {
    this.#stopTimer();
    if (this.#client) this.#perform(this.#client.onTimer());
  }

  #submit(id: number | null, commands: readonly Command[]): void {
    const client = this.#client;
    if (!client) return;
    const at = this.#clock.now();
    const first = client.nextSeq;
    for (const i of commands.keys()) this.#submitted.set(first + i, { id, at, sends: 0 });
    const timeOfDay = this.#boot?.isStamping ? this.#clock.wallClock() + this.#offsetMs : null;
    this.#perform(client.submit(commands, timeOfDay));
  }

  /** Answers at once, because no replica would. The command gets no `seq`. */
  #refuseLongCommand(id: number): void {
    const unsent = { id, at: this.#clock.now(), sends: 0 };
    const result = { ok: false, error: 'command-too-long', value: null } as const;
    this.#settle(unsent, { served: 'log', index: 0, result, tentative: false });
  }

  #query({ id, key, read }: Extract<ToClientWorker, { type: 'query' }>): void {
    const client = this.#client;
    if (!client) return;
    this.#queried.set(client.nextQueryId, { id, at: this.#clock.now(), sends: 0 });
    this.#perform(client.query(key, read));
  }

  #start(boot: Boot): void {
    this.#boot = boot;
    const { self, publicKey, secretKey, epoch, domain, repliesNeeded, quorum } = boot;
    const own = ownerOf(self);
    if (domain) {
      const signer = this.#platform.crypto
        .createSign(secretKey)
        .then((sign) => createEpochSigner({ self: own, publicKey, sign }, domain));
      this.#signing = signer.then((one) => new RequestSigner(one));
    }
    // The tab's own replica comes first. Each client rotates the others differently, to spread the load of watchers.
    const others = epoch.voters.filter((voter) => voter !== own);
    const turn = others.length > 0 ? parseInt(self.slice(-8), 16) % others.length : 0;
    const rotated = [...others.slice(turn), ...others.slice(0, turn)];
    const isSeated = epoch.voters.includes(own);
    this.#client = new Client({
      self,
      replicas: isSeated ? [own, ...rotated] : rotated,
      ownReplica: isSeated ? own : null,
      backupsWatchRequests: boot.backupsWatchRequests,
      flightTicks: epoch.timing.flightTicks,
      repliesNeeded,
      quorum,
      retryTicks: epoch.timing.clientRetryTicks,
    });
    // This tab's replica cannot be reached until its direct connection exists.
    this.#onOwnAway();
  }

  #onOwnAway(): void {
    if (!this.#boot || !this.#client) return;
    const effects = this.#client.onUnavailable(ownerOf(this.#boot.self));
    // In a frozen room, resend only on `retry`. Otherwise another replica would forward the commands to the next
    // leader.
    if (!this.#frozen) this.#perform(effects);
  }

  #onOwnBack(): void {
    if (this.#boot) this.#client?.onAvailable(ownerOf(this.#boot.self));
  }

  #connect(port: MessagePort | null): void {
    if (!this.#boot || !this.#client) return;
    const own = ownerOf(this.#boot.self);
    this.#replicaPort?.close();
    this.#replicaPort = port;
    if (!port) return this.#onOwnAway();
    port.onmessage = ({ data }: MessageEvent<ReplicaToClientMessage>) => this.#onReplies(own, data);
    this.#onOwnBack();
  }

  #receive(from: ReplicaId, bytes: Uint8Array): void {
    const decoded = decodeReplies(bytes);
    if (!decoded.ok) {
      const as = isHostileDecodeError(decoded.error) ? 'invalid' : 'lie';
      return this.#post({ type: 'refused', from, as });
    }
    const { cluster, replies } = decoded.value;
    if (cluster === this.#boot?.epoch.cluster) this.#onReplies(from, replies);
  }

  /** Ignores replies to this tab's sessions from before a reload, whose requests had the same sequence numbers. */
  #onReplies(from: ReplicaId, replies: readonly AddressedReply[]): void {
    const self = this.#boot?.self;
    const own = replies.filter(({ client }) => client === self).map(({ reply }) => reply);
    this.#perform(this.#client?.onReply(from, own) ?? []);
  }

  #perform(effects: readonly ClientEffect[]): void {
    const loaded: number[] = [];
    this.#reportRequests(effects);
    for (const effect of effects) {
      switch (effect.type) {
        case 'send':
          this.#send(effect.to, effect.requests);
          break;
        case 'setTimer': {
          // Wait 1 to 1.5 times as long, at random, so that clients do not retry together.
          const wait = this.#stretch * effect.ticks * (1 + this.#platform.random() / 2);
          if (!this.#frozen) this.#startTimer(realTimeTicks(wait, this.#rate));
          break;
        }
        case 'settled': {
          const submitted = this.#submitted.get(effect.seq);
          if (!submitted) break;
          this.#submitted.delete(effect.seq);
          if (submitted.id === null) loaded.push(this.#clock.now() - submitted.at);
          else this.#settle(submitted, { ...effect, served: 'log' });
          break;
        }
        case 'answered': {
          const queried = this.#queried.get(effect.query);
          this.#queried.delete(effect.query);
          if (queried) this.#settle(queried, effect);
          break;
        }
      }
    }
    if (loaded.length > 0) this.#load?.settled(loaded);
  }

  /** Tells the page where `effects` send each command, with one message for all its receivers. */
  #reportRequests(effects: readonly ClientEffect[]): void {
    const sent = new Map<number, { readonly seq: number; readonly to: readonly ReplicaId[] }>();
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      for (const request of effect.requests) {
        const seq = isQuery(request) ? request.query : request.seq;
        const id = (isQuery(request) ? this.#queried : this.#submitted).get(seq)?.id;
        if (id) sent.set(id, { seq, to: [...(sent.get(id)?.to ?? []), effect.to] });
      }
    }
    for (const [id, request] of sent) this.#post({ type: 'requested', id, ...request });
  }

  #settle(
    { id, at, sends }: Submitted,
    answer: Pick<Settled, 'served' | 'index' | 'result' | 'tentative'>,
  ): void {
    if (id === null) return;
    const { served, index, result, tentative } = answer;
    const latencyMs = this.#clock.now() - at;
    this.#post({ type: 'settled', id, served, index, result, tentative, latencyMs, sends });
  }

  #send(to: ReplicaId, requests: ClientToReplicaMessage): void {
    for (const request of requests) {
      const submitted = isQuery(request) ? undefined : this.#submitted.get(request.seq);
      if (submitted) submitted.sends++;
    }
    if (!this.#signing) return this.#forward(to, requests);
    const signed = this.#signing.then((signing) => signing.sign(requests));
    this.#forwarded = this.#forwarded.then(async () => this.#forward(to, await signed));
  }

  #forward(to: ReplicaId, requests: ClientToReplicaMessage): void {
    const boot = this.#boot as Boot;
    if (to === ownerOf(boot.self)) this.#replicaPort?.postMessage(requests);
    else {
      const bytes = encodeJson({ cluster: boot.epoch.cluster, requests });
      const sections = [{ kind: 'request', bytes }] as const;
      this.#post({ type: 'send', dispatches: [{ to: [to], sections }] });
    }
  }
}
