/** The environment of one host for tests. Its clock, disk and signer only move on command. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event, Write } from '#protocols/shared/contract/replica.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { ReplicaHost } from '#runtime/host/host.ts';
import type { HostEnvironment, OutgoingMessages } from '#runtime/host/environment.ts';
import type { Signer } from '#runtime/host/crypto/signer.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';

export const replicaIdOf = (n: number): ReplicaId => n.toString(16).padStart(32, '0') as ReplicaId;
export const selfId = replicaIdOf(1);
export const peerId = replicaIdOf(2);
export const thirdId = replicaIdOf(3);

export type ScriptedStep<M> = (event: Event<M>) => readonly Effect<M, string>[];

export interface TestEnvironmentOptions<M> {
  readonly signer: Signer | null;
  readonly onStatement: ((statement: Signed) => void) | null;
  /** Formats a message for the log. */
  readonly format: (message: M) => string;
}

export class TestHostEnvironment<M = string> implements HostEnvironment<M, string> {
  time = 1_000;
  alarmAt: number | null = null;
  /** Sent messages and finished writes, in order. */
  readonly log: string[] = [];
  readonly sent: M[] = [];
  readonly events: Event<M>[] = [];
  readonly traces: TraceEvent<M, string>[] = [];
  readonly disk: ((outcome: PersistOutcome) => void)[] = [];
  readonly host: ReplicaHost<M, null, string>;
  readonly #options: TestEnvironmentOptions<M>;
  why = '';
  isUnderLoad = false;

  constructor(
    script: ScriptedStep<M>,
    options: TestEnvironmentOptions<M> = { signer: null, onStatement: null, format: String },
  ) {
    const replica = {
      state: null,
      step: (event: Event<M>) => {
        this.events.push(event);
        return script(event);
      },
    };
    const { signer, onStatement } = (this.#options = options);
    this.host = new ReplicaHost(replica, this, {
      self: selfId,
      voters: [selfId, peerId, thirdId],
      cluster: 'c',
      incarnation: 1,
      stallTicks: 300,
      timeouts: ['election'],
      isUnderLoad: () => this.isUnderLoad,
      signer,
      onStatement,
      turnEnded: null,
    });
  }
  now = (): number => this.time;
  wallClock = (): number => this.time;
  random = (): number => 0;
  setAlarm(at: number | null): void {
    this.alarmAt = at;
  }
  send({ messages }: OutgoingMessages<M>): void {
    for (const { to, envelope } of messages) {
      const texts = envelope.messages.map((message) => this.#options.format(message));
      this.log.push(`${to.map((t) => Number(`0x${t}`)).join('+')}: ${texts.join(' ')}`);
      this.sent.push(...envelope.messages);
    }
  }
  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    this.log.push(`write ${writes.map((w) => (w.type === 'put' ? w.key : 'range')).join(' ')}`);
    this.disk.push(done);
  }
  trace(event: TraceEvent<M, string>): void {
    this.traces.push(event);
  }
  halted(why: string): void {
    this.why = why;
  }
  /** The disk finishes its oldest write. */
  written(outcome: PersistOutcome = { ok: true }): void {
    this.disk.shift()?.(outcome);
  }
  pass(ms: number): void {
    this.time += ms;
    if (this.alarmAt !== null && this.alarmAt <= this.time) this.host.alarm();
  }
  start(): this {
    this.host.start(new Map());
    return this;
  }
}
