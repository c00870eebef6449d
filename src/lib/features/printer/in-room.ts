/** One member's print client in a room, and the print server if this tab has it. `simulation/` does the same alone. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { printerActivity } from './activity.ts';
import { lockRules } from './program/rules.ts';
import { timeToLiveOf } from './program/text.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { PrintingDesk } from './device/desk.ts';
import { tickMs, watchedPrefixes, type PrintingDevice } from './device/device.ts';
import type { PrinterBoard, PrinterOrder, PrintingMessage, Slip } from './device/messages.ts';
import { Office, officeMemorySchema, type OfficeDisk } from './device/office.ts';
import type { TimerHandle } from '#runtime/tab/clock.ts';
import { configOf } from '#runtime/room/activity.ts';
import type { ActivityChannel } from '#runtime/room/router.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { continues } from '#runtime/room/epoch/genesis.ts';
import { runProgram } from '#runtime/room/programs.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';

/** In ms: the board goes out this often if the paper has not changed, and without it the printer counts as gone. */
const boardMs = 1_000;
const silentMs = 6_000;

const noteSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.strictObject({ id: v.number(), memory: officeMemorySchema }),
);

/** The components that serve one printer and one store. */
interface Parts {
  readonly desk: PrintingDesk;
  readonly office: Office | null;
  readonly ttl: number;
  run: EpochRun;
}

/** It follows one printer config, and the switches of later configs with the same `id` and `tab`. */
export class RoomPrinting {
  /** The printer's newest; `null` before the first. */
  board: PrinterBoard | null = null;
  readonly #session: RoomSession;
  readonly #order: PrinterOrder;
  readonly #changed: () => void;
  readonly #channel: ActivityChannel<PrintingMessage>;
  readonly #stop: readonly (() => void)[];
  #parts: Parts | null = null;
  #timer: TimerHandle;
  #heardAt: number;
  #told: { readonly paper: PrinterBoard['paper']; readonly at: number } | null = null;

  /** @param changed called a few times a second */
  constructor(session: RoomSession, order: PrinterOrder, changed: () => void) {
    const { clock } = session.options;
    this.#session = session;
    this.#order = order;
    this.#changed = changed;
    this.#heardAt = clock.now();
    this.#channel = session.router.channel(printerActivity);
    this.#stop = [
      session.listen((news) => this.#onNews(news)),
      this.#channel.listen((from, message) => this.#onMessage(from, message)),
    ];
    if (session.run) this.#enter(session.run);
    this.#timer = clock.setTimeout(() => this.#tick(), 0);
  }

  /** `null` before the first epoch, and under a protocol without a log. */
  get desk(): PrintingDesk | null {
    return this.#parts?.desk ?? null;
  }

  get isPrinterSilent(): boolean {
    return this.#session.options.clock.now() - this.#heardAt > silentMs;
  }

  close(): void {
    for (const stop of this.#stop) stop();
    this.#session.options.clock.clear(this.#timer);
    this.#parts?.run.watch([]);
    this.#closeParts();
  }

  #closeParts(): void {
    this.#parts?.desk.close();
    this.#parts?.office?.close();
    this.#parts = null;
  }

  #onNews(news: SessionEvent): void {
    if (news.type === 'epoch') this.#enter(news.run);
    if (news.type === 'watched') {
      this.#parts?.desk.onWatch(news);
      this.#parts?.office?.sight.addNews(news);
    }
  }

  #onMessage(from: MemberId, message: PrintingMessage): void {
    const { id, tab } = this.#order;
    if (message.printer !== id) return;
    if (message.type === 'printerSlip') this.#onSlip(from, message.slip);
    else if (from === tab) this.#onBoard(message.board);
  }

  /** Programs go on in an epoch with the same store and the same T (LK7). */
  #enter(run: EpochRun): void {
    if (!hasLog(protocolNamed(run.genesis.protocol))) {
      this.board = null;
      return this.#closeParts();
    }
    const parts = this.#parts;
    const ttl = timeToLiveOf(run.setting.timing);
    if (parts && parts.ttl === ttl && continues(run.genesis, parts.run.genesis)) {
      parts.run = run;
      parts.desk.sight.onEpoch();
      parts.office?.sight.onEpoch();
    } else {
      this.#closeParts();
      this.#heardAt = this.#session.options.clock.now();
      const device = this.#device(ttl);
      const office = this.#order.tab === device.self ? new Office(device, this.#disk()) : null;
      this.#parts = {
        desk: new PrintingDesk(device, (slip) => this.#send(slip)),
        office,
        ttl,
        run,
      };
    }
    run.watch(watchedPrefixes);
  }

  #send(slip: Slip): void {
    const { id: printer, tab } = this.#order;
    if (tab === this.#session.id) this.#onSlip(tab, slip);
    else this.#channel.send(tab, { type: 'printerSlip', printer, slip });
  }

  /** In a lesson, only the players print. */
  #onSlip(from: MemberId, slip: Slip): void {
    const { conductor, run } = this.#session;
    if (conductor === null || run?.membership.voters.includes(from)) {
      this.#parts?.office?.onSlip(from, slip);
    }
  }

  #onBoard(board: PrinterBoard): void {
    this.board = board;
    this.#heardAt = this.#session.options.clock.now();
    this.desk?.onBoard(board);
  }

  #tick(): void {
    const { options, conductor } = this.#session;
    const { desk, office } = this.#parts ?? {};
    const now = options.clock.now();
    this.#timer = options.clock.setTimeout(() => this.#tick(), tickMs);
    // In a lesson, a step says when sessions open.
    if (conductor === null) desk?.perform({ type: 'arrive' });
    desk?.tick();
    if (office) {
      office.tick();
      const { board } = office;
      this.#onBoard(board);
      if (this.#told?.paper !== board.paper || now - this.#told.at >= boardMs) {
        this.#told = { paper: board.paper, at: now };
        this.#channel.broadcast({ type: 'printerBoard', printer: this.#order.id, board });
      }
    }
    this.#changed();
  }

  #device(ttl: number): PrintingDevice {
    const session = this.#session;
    return {
      self: session.id,
      ttl,
      rules: lockRules,
      now: () => session.options.clock.wallClock(),
      random: session.options.platform.random,
      epoch: () => session.run?.genesis.epoch ?? 0,
      seats: () => session.run?.membership.voters ?? [],
      switches: () => configOf(session.roomConfig, printerActivity) ?? this.#order,
      run: (program, output) => runProgram(session, program, { output }),
    };
  }

  #disk(): OfficeDisk {
    const { id } = this.#order;
    const { tabStorage } = this.#session.options.platform;
    const key = `synod-printer/${this.#session.id}`;
    const note = v.safeParse(noteSchema, tabStorage.get(key));
    return {
      kept: note.success && note.output.id === id ? note.output.memory : null,
      keep(memory) {
        // An older state must not outlive a newer one that the browser has refused.
        tabStorage.drop(key);
        tabStorage.set(key, JSON.stringify({ id, memory }));
      },
    };
  }
}
