/** One person's side of the printer: the program that prints a page, the session, and the watch that feeds both. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { KeyObservation, LockConfig } from '#features/printer/program/lock.ts';
import {
  PrintPageProgram,
  type PrintPageProgramInput,
  type PrintPageProgramOutput,
  type PrintJobPhase,
} from '#features/printer/program/page-program.ts';
import { linesPerPage, type PageLine } from '#features/printer/program/paper.ts';
import { SessionProgram } from '#features/printer/program/sessions.ts';
import {
  lockHolderIdOf,
  lockStateOf,
  printerLockKey,
  sessionKey,
  ttlMsMax,
  type LockState,
} from '#features/printer/program/lock-encoding.ts';
import type { TimeToLive } from '#features/printer/program/time-to-live.ts';
import type { WatchEvent, WatchUpdate } from '#protocols/shared/programs/watch.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import type { PrintingDevice } from './device.ts';
import { type PrintClientCommand, type PrinterStatusBoard, type PrintRequest } from './messages.ts';
import { LockView } from './lock-view.ts';

/** A request is resent every `repeatMs`, up to `repeatsMax` times after the last change. */
const repeatMs = 2_000;
const repeatsMax = 15;
/** How many recent watch events a print client keeps for its screen. */
const recentEventsMax = 60;

export interface PrintClientView {
  readonly phase: PrintJobPhase;
  /** The line that the program prepares, or its last one. */
  readonly line: PageLine;
  /** What is left of the lease, from 1 to 0, by the device's clock. */
  readonly leaseLeft: number;
  readonly ttl: TimeToLive;
  /** The key that could not be written because the store is full, or `null`. The client keeps retrying (LK17). */
  readonly lacksRoomFor: 'lock' | 'session' | null;
  /** `set`: the program will be stopped before a line. `asleep`: it is stopped now. */
  readonly sleepState: 'off' | 'set' | 'asleep';
  /** Whether the whole device is paused. */
  readonly isPaused: boolean;
  /** The lock's last observed state, and how long it has been unchanged by the program's clock; `null` if unknown. */
  readonly lock: { readonly state: LockState; readonly unchangedMs: number } | null;
  /** The state of the watch; `null` without a replica. `recentEvents` are ordered oldest first. */
  readonly watch: {
    readonly index: number;
    readonly recentEvents: readonly WatchEvent[];
    readonly here: readonly MemberId[];
  } | null;
}

export class PrintClient {
  readonly lockView: LockView;
  readonly #device: PrintingDevice;
  readonly #send: (request: PrintRequest) => void;
  readonly #page: PrintPageProgram;
  readonly #runner: ProgramRunner<PrintPageProgramInput, PrintPageProgramOutput>;
  #session: {
    readonly program: SessionProgram;
    readonly runner: ProgramRunner<KeyObservation, never>;
  } | null = null;
  #wantsSession = false;
  #sleepState: 'off' | 'set' | 'wakes on next page' = 'off';
  #recentEvents: readonly WatchEvent[] = [];
  #lines: PrintRequest['lines'] = [];
  #believes = false;
  /** Starts with one request due, which clears any belief that this member reported before a page reload. */
  #sent = { at: -Infinity, repeatsLeft: 1 };
  /** The lock key's observed value at the time of the last request to the print server. */
  #lastSentText: string | null | undefined;

  /** @param send sends to the print server; a request may get lost */
  constructor(device: PrintingDevice, send: (request: PrintRequest) => void) {
    this.#device = device;
    this.#send = send;
    this.#page = new PrintPageProgram(this.#lockConfig(printerLockKey));
    this.#runner = device.run(this.#page, (output) => this.#onOutput(output));
    this.lockView = new LockView(device, device.ttl().short / 10, (observed) =>
      (observed.key === printerLockKey ? this.#runner : this.#session?.runner)?.input(observed),
    );
    this.#updateKeys();
  }

  /** The fencing token under which this client holds the lock now, or `null` if it has no valid lease (LK4). */
  get token(): number | null {
    return this.#page.lock.leaseAt(this.#runner.now)?.token ?? null;
  }

  get phase(): PrintJobPhase {
    return this.#page.phase;
  }

  get view(): PrintClientView {
    const { now, isStopped, condition } = this.#runner;
    const { phase, line, lock } = this.#page;
    const { lockView } = this;
    const lease = lock.leaseAt(now);
    const observed = lockView.isPolling && phase !== 'waiting' ? null : lock.observed;
    const set = this.#sleepState === 'off' ? 'off' : 'set';
    return {
      phase,
      line,
      leaseLeft: lease ? (lease.until - now) / (lease.until - lease.from) : 0,
      ttl: this.#device.ttl(),
      lacksRoomFor: this.#lacksRoomFor,
      sleepState: isStopped ? 'asleep' : set,
      isPaused: condition.isPaused,
      lock: observed && { state: lockStateOf(observed.text), unchangedMs: now - observed.since },
      watch: lockView.isPolling
        ? null
        : {
            index: Math.max(0, lockView.watch.index),
            recentEvents: this.#recentEvents,
            here: lockView.here,
          },
    };
  }

  perform(command: PrintClientCommand): void {
    switch (command.type) {
      case 'print': {
        const { guard, waitsAtRandom } = this.#device.switches();
        return this.#runner.input({ type: 'print', isLocked: guard !== 'none', waitsAtRandom });
      }
      case 'cancel':
        return this.#runner.input({ type: 'cancel' });
      case 'sleep':
        this.#sleepState = 'set';
        return this.#runner.stopBefore(
          (effect) =>
            effect.type === 'output' &&
            effect.output.type === 'line' &&
            effect.output.number >= command.line,
        );
      case 'wake':
        this.#sleepState = 'off';
        return this.#runner.resume();
      case 'wakeOnNextPage':
        this.#sleepState = 'wakes on next page';
        return;
      case 'openSession':
        this.#wantsSession = true;
        return this.#updateSession();
    }
  }

  /** Applies a watch update from this device's replica, and returns the events that were not seen before. */
  onWatch(update: WatchUpdate): readonly WatchEvent[] {
    const events = this.lockView.applyUpdate(update);
    if (events.length > 0)
      this.#recentEvents = [...this.#recentEvents, ...events].slice(-recentEventsMax);
    return events;
  }

  onBoard({ paper }: PrinterStatusBoard): void {
    const last = paper.lines.at(-1);
    const isNextPage = last && last.token > this.#page.line.token && last.number >= 2;
    if (isNextPage && this.#sleepState === 'wakes on next page') this.perform({ type: 'wake' });
  }

  tick(): void {
    this.#updateKeys();
    this.#updateSession();
    const { at, repeatsLeft } = this.#sent;
    const isWaiting = this.#isWaiting;
    const isDue = this.#device.now() - at >= repeatMs;
    const hasChanged = isWaiting && this.#page.lock.observed?.text !== this.#lastSentText;
    if (hasChanged || (isDue && (repeatsLeft > 0 || this.#believes || isWaiting))) {
      this.#sendRequest(Math.max(0, repeatsLeft - 1));
    }
  }

  /** Ends its programs without notifying anybody, as closing the tab does. */
  close(): void {
    this.#runner.end();
    this.#session?.runner.end();
    this.lockView.close();
  }

  /** Whether this client is waiting for the lock. A paused client does not count, because it cannot take the lock. */
  get #isWaiting(): boolean {
    return this.phase === 'waiting' && !this.#runner.condition.isPaused;
  }

  get #lacksRoomFor(): PrintClientView['lacksRoomFor'] {
    if (this.#page.lock.lacksRoom) return 'lock';
    return this.#session?.program.lacksRoom ? 'session' : null;
  }

  /** The time until this client may take over the lock, in real ms (corrected for its clock's rate). */
  get #waitsMs(): number {
    const { observed, patience } = this.#page.lock;
    if (!observed) return 0;
    const { now, condition } = this.#runner;
    const left = (observed.since + patience - now) / condition.rate;
    return Math.round(Math.min(ttlMsMax, Math.max(0, left)));
  }

  #lockConfig(key: string): LockConfig {
    const { self, ttl, rules } = this.#device;
    return { key, holder: lockHolderIdOf(self, this.#device.random()), ttl, rules };
  }

  /**
   * Chooses the keys to follow. Each poll adds a log entry, so a device without a replica polls only while it waits for
   * the lock.
   */
  #updateKeys(): void {
    if (this.lockView.isPolling)
      this.lockView.updateKeys(this.phase === 'waiting' ? [printerLockKey] : []);
    else this.lockView.updateKeys([printerLockKey, sessionKey(this.#device.self)]);
  }

  /** Starts or ends the session. A device without a seat gets none, because nobody would read its renewals. */
  #updateSession(): void {
    if (this.lockView.isPolling) {
      this.#session?.runner.end();
      this.#session = null;
    } else if (this.#wantsSession && !this.#session) {
      const program = new SessionProgram(this.#lockConfig(sessionKey(this.#device.self)));
      this.#session = { program, runner: this.#device.run(program, () => undefined) };
    }
  }

  #onOutput(output: PrintPageProgramOutput): void {
    if (output.type === 'line') {
      const { number, token } = output;
      const serial = Math.max(
        Math.floor(this.#device.now()),
        (this.#lines.at(-1)?.serial ?? 0) + 1,
      );
      this.#lines = [...this.#lines, { serial, number, token }].slice(-linesPerPage);
    } else this.#believes = output.phase === 'printing' && this.#page.line.token > 0;
    this.#sendRequest(repeatsMax);
  }

  #sendRequest(repeatsLeft: number): void {
    this.#sent = { at: this.#device.now(), repeatsLeft };
    this.#lastSentText = this.#page.lock.observed?.text;
    const request = { epoch: this.#device.epoch(), believes: this.#believes, lines: this.#lines };
    this.#send(this.#isWaiting ? { ...request, waitsMs: this.#waitsMs } : request);
  }
}
