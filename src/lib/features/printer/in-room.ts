/**
 * Runs a member's print client in a room, and the print server if this tab hosts it. `simulation/` runs both in the
 * simulator.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { printerActivity } from './activity.ts';
import { lockRules } from './program/rules.ts';
import { timeToLiveOf, type TimeToLive } from './program/time-to-live.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { PrintClient } from './device/print-client.ts';
import { printerTickMs, lockWatchKeyPrefixes, type PrintingDevice } from './device/device.ts';
import type {
  PrinterStatusBoard,
  PrinterConfig,
  PrintingMessage,
  PrintRequest,
} from './device/messages.ts';
import {
  PrintServer,
  printServerStateSchema,
  type PrintServerStorage,
} from './device/print-server.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import { activityConfigOf } from '#runtime/room/activity.ts';
import type { ActivityChannel } from '#runtime/room/router.ts';
import { continuesEpoch } from '#runtime/membership/genesis.ts';
import { runClientProgram } from '#runtime/room/run-client-program.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { EpochHandle, RoomHandle } from '#runtime/room/handle.ts';

/** An unchanged board is broadcast every `boardMs`. After `silentMs` without a board, the printer counts as gone. */
const boardMs = 1_000;
const silentMs = 6_000;

const storedStateSchema = v.strictObject({ id: v.number(), state: printServerStateSchema });
type StoredState = DeepReadonly<v.InferOutput<typeof storedStateSchema>>;

/** The components that serve one printer and one store. */
interface Components {
  readonly printClient: PrintClient;
  readonly printServer: PrintServer | null;
  run: EpochHandle;
}

/** Runs one printer in a room. It also applies the switches of later configs with the same `id` and `tab`. */
export class RoomPrinterDriver {
  /** The latest status board from the printer; `null` until one arrives. */
  board: PrinterStatusBoard | null = null;
  readonly #room: RoomHandle;
  readonly #config: PrinterConfig;
  readonly #onChange: () => void;
  readonly #channel: ActivityChannel<PrintingMessage>;
  readonly #stop: readonly (() => void)[];
  #components: Components | null = null;
  /** The time to live in the latest epoch that has a log. No program runs before the first such epoch. */
  #ttl: TimeToLive = { short: 0, full: 0 };
  #timer: TimerHandle;
  #receivedAt: number;
  #lastBroadcast: { readonly paper: PrinterStatusBoard['paper']; readonly at: number } | null =
    null;

  /** @param onChange called a few times a second */
  constructor(room: RoomHandle, config: PrinterConfig, onChange: () => void) {
    const { clock } = room;
    this.#room = room;
    this.#config = config;
    this.#onChange = onChange;
    this.#receivedAt = clock.now();
    this.#channel = room.channel(printerActivity);
    this.#stop = [
      room.listen((event) => this.#onSessionEvent(event)),
      this.#channel.listen((from, message) => this.#onMessage(from, message)),
    ];
    if (room.run) this.#enter(room.run);
    this.#timer = clock.setTimeout(() => this.#tick(), 0);
  }

  /** This member's print client; `null` before the first epoch, and under a protocol without a log. */
  get printClient(): PrintClient | null {
    return this.#components?.printClient ?? null;
  }

  get isPrinterSilent(): boolean {
    return this.#room.clock.now() - this.#receivedAt > silentMs;
  }

  close(): void {
    for (const stop of this.#stop) stop();
    this.#room.clock.clear(this.#timer);
    this.#components?.run.watch([]);
    this.#closeComponents();
  }

  #closeComponents(): void {
    this.#components?.printClient.close();
    this.#components?.printServer?.close();
    this.#components = null;
  }

  #onSessionEvent(event: SessionEvent): void {
    if (event.type === 'epoch') this.#enter(event.run);
    if (event.type === 'watched') {
      this.#components?.printClient.onWatch(event);
      this.#components?.printServer?.lockView.applyUpdate(event);
    }
  }

  #onMessage(from: MemberId, message: PrintingMessage): void {
    const { id, tab } = this.#config;
    if (message.printer !== id) return;
    if (message.type === 'printRequest') this.#onRequest(from, message.request);
    else if (from === tab) this.#onBoard(message.board);
  }

  /** Enters a new epoch. The programs keep running if it continues the same store (LK7), and restart otherwise. */
  #enter(run: EpochHandle): void {
    const protocol = protocolNamed(run.genesis.protocol);
    if (!hasLog(protocol)) {
      this.board = null;
      return this.#closeComponents();
    }
    const components = this.#components;
    this.#ttl = timeToLiveOf(protocol, run.setting);
    if (components && continuesEpoch(run.genesis, components.run.genesis)) {
      components.run = run;
      components.printClient.lockView.onEpoch();
      components.printServer?.lockView.onEpoch();
    } else {
      this.#closeComponents();
      this.#receivedAt = this.#room.clock.now();
      const device = this.#device();
      const printServer =
        this.#config.tab === device.self ? new PrintServer(device, this.#storage()) : null;
      this.#components = {
        printClient: new PrintClient(device, (request) => this.#send(request)),
        printServer,
        run,
      };
    }
    run.watch(lockWatchKeyPrefixes);
  }

  #send(request: PrintRequest): void {
    const { id: printer, tab } = this.#config;
    if (tab === this.#room.id) this.#onRequest(tab, request);
    else this.#channel.send(tab, { type: 'printRequest', printer, request });
  }

  /** Passes a request to the print server. During a lesson, it drops requests from members without a seat. */
  #onRequest(from: MemberId, request: PrintRequest): void {
    const { presenter, run } = this.#room;
    if (presenter === null || run?.membership.voters.includes(from)) {
      this.#components?.printServer?.onRequest(from, request);
    }
  }

  #onBoard(board: PrinterStatusBoard): void {
    this.board = board;
    this.#receivedAt = this.#room.clock.now();
    this.printClient?.onBoard(board);
  }

  #tick(): void {
    const { clock, presenter } = this.#room;
    const { printClient, printServer } = this.#components ?? {};
    const now = clock.now();
    this.#timer = clock.setTimeout(() => this.#tick(), printerTickMs);
    // Open the session automatically, except in a lesson, where one of the lesson's steps opens it.
    if (presenter === null) printClient?.perform({ type: 'openSession' });
    printClient?.tick();
    if (printServer) {
      printServer.tick();
      const { board } = printServer;
      this.#onBoard(board);
      if (this.#lastBroadcast?.paper !== board.paper || now - this.#lastBroadcast.at >= boardMs) {
        this.#lastBroadcast = { paper: board.paper, at: now };
        this.#channel.broadcast({ type: 'printerBoard', printer: this.#config.id, board });
      }
    }
    this.#onChange();
  }

  #device(): PrintingDevice {
    const room = this.#room;
    return {
      self: room.id,
      ttl: () => this.#ttl,
      rules: lockRules,
      now: () => room.clock.wallClock(),
      random: room.platform.random,
      epoch: () => room.run?.genesis.epoch ?? 0,
      seats: () => room.run?.membership.voters ?? [],
      switches: () => activityConfigOf(room.roomConfig, printerActivity) ?? this.#config,
      run: (program, output) => runClientProgram(room, program, { output }),
    };
  }

  #storage(): PrintServerStorage {
    const { id } = this.#config;
    const value = this.#room.storage.inTab<StoredState>('printer', storedStateSchema, {
      label: 'your print job',
    });
    const last = value.load();
    return {
      stored: last?.id === id ? last.state : null,
      save: (state) => value.save({ id, state }),
    };
  }
}
