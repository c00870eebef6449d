/** One person's side of the printer: the program that prints a page, the session, and the watch that feeds both. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { KeySeen, LockSetting } from '#features/printer/program/lock.ts';
import {
  PageProgram,
  type PageInput,
  type PageOutput,
  type PagePhase,
} from '#features/printer/program/page.ts';
import { linesPerPage, type PageLine } from '#features/printer/program/paper.ts';
import { SessionProgram } from '#features/printer/program/sessions.ts';
import {
  holderOf,
  lockStateOf,
  printerKey,
  sessionKey,
  type LockState,
} from '#features/printer/program/text.ts';
import type { WatchEvent, WatchUpdate } from '#protocols/shared/programs/watch.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import type { PrintingDevice } from './device.ts';
import { printingLimits, type DeskOrder, type PrinterBoard, type Slip } from './messages.ts';
import { Sight } from './sight.ts';

/** A request goes out again after this many ms, and so many times after the last change. */
const repeatMs = 2_000;
const repeatsMax = 15;
/** The events of its watch that a client keeps for its screen. */
const heardMax = 60;

export interface DeskView {
  readonly phase: PagePhase;
  /** The line that the program prepares, or its last one. */
  readonly line: PageLine;
  /** What is left of the lease, from 1 to 0, by the device's clock. */
  readonly leaseLeft: number;
  /** `set`: it will stop the program before a line. `asleep`: it has. */
  readonly lever: 'off' | 'set' | 'asleep';
  /** Whether the whole device is paused. */
  readonly isPaused: boolean;
  /** The lock as the program knows it, and for how many ms of its clock; `null` if it knows nothing. */
  readonly lock: { readonly state: LockState; readonly unchangedMs: number } | null;
  /** `null` without a replica. `recentEvents`: its newest events, oldest first. */
  readonly watch: {
    readonly index: number;
    readonly heard: readonly WatchEvent[];
    readonly here: readonly MemberId[];
  } | null;
}

export class PrintingDesk {
  readonly sight: Sight;
  readonly #device: PrintingDevice;
  readonly #send: (slip: Slip) => void;
  readonly #page: PageProgram;
  readonly #runner: ProgramRunner<PageInput, PageOutput>;
  #session: ProgramRunner<KeySeen, never> | null = null;
  #hasArrived = false;
  #lever: 'off' | 'set' | 'wakes on next page' = 'off';
  #heard: readonly WatchEvent[] = [];
  #lines: Slip['lines'] = [];
  #believes = false;
  /** A first request tells the printer that an earlier page of this member no longer believes anything. */
  #sent = { at: -Infinity, repeatsLeft: 1 };
  /** The lock's text, as the program knew it at the last request. */
  #toldText: string | null | undefined;

  /** @param send sends to the print server; a request may get lost */
  constructor(device: PrintingDevice, send: (slip: Slip) => void) {
    this.#device = device;
    this.#send = send;
    this.#page = new PageProgram(this.#lockSetting(printerKey));
    this.#runner = device.run(this.#page, (output) => this.#onOutput(output));
    this.sight = new Sight(device, device.ttl / 10, (seen) =>
      (seen.key === printerKey ? this.#runner : this.#session)?.input(seen),
    );
    this.#follow();
  }

  /** LK4: the token under which its program holds the lock now; `null` if it does not. */
  get token(): number | null {
    return this.#page.lock.leaseAt(this.#runner.now)?.token ?? null;
  }

  get phase(): PagePhase {
    return this.#page.phase;
  }

  get view(): DeskView {
    const { now, isStopped, condition } = this.#runner;
    const { phase, line, lock } = this.#page;
    const { sight } = this;
    const leftTicks = (lock.leaseAt(now)?.until ?? now) - now;
    const seen = sight.isPolling && phase !== 'waiting' ? null : lock.seen;
    const set = this.#lever === 'off' ? 'off' : 'set';
    return {
      phase,
      line,
      leaseLeft: leftTicks / (0.8 * this.#device.ttl),
      lever: isStopped ? 'asleep' : set,
      isPaused: condition.isPaused,
      lock: seen && { state: lockStateOf(seen.text), unchangedMs: now - seen.since },
      watch: sight.isPolling
        ? null
        : { index: Math.max(0, sight.watch.index), heard: this.#heard, here: sight.here },
    };
  }

  perform(order: DeskOrder): void {
    switch (order.type) {
      case 'print': {
        const { guard, waitsAtRandom } = this.#device.switches();
        return this.#runner.input({ type: 'print', isLocked: guard !== 'none', waitsAtRandom });
      }
      case 'cancel':
        return this.#runner.input({ type: 'cancel' });
      case 'sleep':
        this.#lever = 'set';
        return this.#runner.stopBefore(
          (effect) =>
            effect.type === 'output' &&
            effect.output.type === 'line' &&
            effect.output.number >= order.line,
        );
      case 'wake':
        this.#lever = 'off';
        return this.#runner.goOn();
      case 'wakeOnNextPage':
        this.#lever = 'wakes on next page';
        return;
      case 'arrive':
        this.#hasArrived = true;
        return this.#followSeat();
    }
  }

  /** Takes a watch update of the own replica, and returns the events that are new. */
  onWatch(news: WatchUpdate): readonly WatchEvent[] {
    const events = this.sight.addNews(news);
    if (events.length > 0) this.#heard = [...this.#heard, ...events].slice(-heardMax);
    return events;
  }

  onBoard({ paper }: PrinterBoard): void {
    const last = paper.lines.at(-1);
    const isNextPage = last && last.token > this.#page.line.token && last.number >= 2;
    if (isNextPage && this.#lever === 'wakes on next page') this.perform({ type: 'wake' });
  }

  tick(): void {
    this.#follow();
    this.#followSeat();
    const { at, repeatsLeft } = this.#sent;
    const isWaiting = this.#isWaiting;
    const isDue = this.#device.now() - at >= repeatMs;
    const hasNews = isWaiting && this.#page.lock.seen?.text !== this.#toldText;
    if (hasNews || (isDue && (repeatsLeft > 0 || this.#believes || isWaiting))) {
      this.#sendSlip(Math.max(0, repeatsLeft - 1));
    }
  }

  /** Ends its programs without notifying anybody, as closing the tab does. */
  close(): void {
    this.#runner.end();
    this.#session?.end();
    this.sight.close();
  }

  /** A paused program takes no lock. */
  get #isWaiting(): boolean {
    return this.phase === 'waiting' && !this.#runner.condition.isPaused;
  }

  /** In true ms. */
  get #waitsMs(): number {
    const { seen } = this.#page.lock;
    if (!seen || lockStateOf(seen.text).type === 'free') return 0;
    const { now, condition } = this.#runner;
    const left = (seen.since + this.#device.ttl - now) / condition.rate;
    return Math.round(Math.min(printingLimits.waitsMsMax, Math.max(0, left)));
  }

  #lockSetting(key: string): LockSetting {
    const { self, ttl, rules } = this.#device;
    return { key, holder: holderOf(self, this.#device.random()), ttl, rules };
  }

  /** Each poll is an entry of the log, so a device without a replica polls only while it waits. */
  #follow(): void {
    if (this.sight.isPolling) this.sight.follow(this.phase === 'waiting' ? [printerKey] : []);
    else this.sight.follow([printerKey, sessionKey(this.#device.self)]);
  }

  /** Only a seat has a session. Nobody would read the renewals of another device. */
  #followSeat(): void {
    if (this.sight.isPolling) {
      this.#session?.end();
      this.#session = null;
    } else if (this.#hasArrived) {
      this.#session ??= this.#device.run(
        new SessionProgram(this.#lockSetting(sessionKey(this.#device.self))),
        () => undefined,
      );
    }
  }

  #onOutput(output: PageOutput): void {
    if (output.type === 'line') {
      const { number, token } = output;
      const serial = Math.max(
        Math.floor(this.#device.now()),
        (this.#lines.at(-1)?.serial ?? 0) + 1,
      );
      this.#lines = [...this.#lines, { serial, number, token }].slice(-linesPerPage);
    } else this.#believes = output.phase === 'printing' && this.#page.line.token > 0;
    this.#sendSlip(repeatsMax);
  }

  #sendSlip(repeatsLeft: number): void {
    this.#sent = { at: this.#device.now(), repeatsLeft };
    this.#toldText = this.#page.lock.seen?.text;
    const slip = { epoch: this.#device.epoch(), believes: this.#believes, lines: this.#lines };
    this.#send(this.#isWaiting ? { ...slip, waitsMs: this.#waitsMs } : slip);
  }
}
