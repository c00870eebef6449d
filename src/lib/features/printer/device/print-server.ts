/**
 * The print server in the facilitator's tab. It runs the printer (LK9 to LK11, LK13), ends expired sessions, and
 * produces the status board that all screens show.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { CreateLockProgram } from '#features/printer/program/create-lock.ts';
import type { KeyObservation } from '#features/printer/program/lock.ts';
import {
  applyLineToPrinter,
  initialPrinterState,
} from '#features/printer/program/printer-state.ts';
import { SessionSweeperProgram } from '#features/printer/program/sessions.ts';
import { sessionKey, lockTokenOf } from '#features/printer/program/lock-encoding.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import { LockBeliefTracker } from './belief-tracker.ts';
import type { PrintingDevice } from './device.ts';
import { printerPaperSchema, type PrinterStatusBoard, type PrintRequest } from './messages.ts';
import { LockView } from './lock-view.ts';
import { FencingTokenCheck, type SuspectFencingToken } from './token-check.ts';
import { LockWaiterTracker } from './waiter-tracker.ts';

/** How many senders' serials are remembered. It exceeds the number of members in a room. */
const sendersMax = 128;
/**
 * How long the printer ignores a sender whose token the lock never issued, in ms. The ban expires because the sender
 * may be innocent: somebody else may have overwritten the lock with a lower token.
 */
export const falseTokenBanMs = 60_000;

export const printServerStateSchema = v.strictObject({
  printer: v.strictObject({
    highest: v.nullable(integerSchema),
    paper: printerPaperSchema,
    page: v.nullable(
      v.strictObject({ from: replicaIdSchema, token: integerSchema, isMixed: v.boolean() }),
    ),
  }),
  /** The serial of the last line of each sender. */
  serials: v.array(v.strictTuple([replicaIdSchema, integerSchema])),
  /** The range of epochs that share the store from which the token `highest` comes. */
  firstEpoch: integerSchema,
  lastEpoch: integerSchema,
});
/** What the print server stores across a reload. */
export type PrintServerState = DeepReadonly<v.InferOutput<typeof printServerStateSchema>>;

export interface PrintServerStorage {
  readonly stored: PrintServerState | null;
  /** Stores the state synchronously. Losing it is safe: the printer then reads the lock again. */
  save(state: PrintServerState): void;
}

/** The print server for one store. When an epoch starts empty, the driver makes a new server on the same storage. */
export class PrintServer {
  readonly lockView: LockView;
  readonly #device: PrintingDevice;
  readonly #storage: PrintServerStorage;
  readonly #sweeper: ProgramRunner<KeyObservation, never>;
  readonly #check: FencingTokenCheck;
  readonly #beliefs = new LockBeliefTracker();
  readonly #waiters = new LockWaiterTracker();
  /** The senders that are banned for a false token, oldest first. */
  #ignored: readonly { member: MemberId; token: number; until: number }[] = [];
  #reader: ProgramRunner<never, string | null> | null = null;
  #state: PrintServerState;

  constructor(device: PrintingDevice, storage: PrintServerStorage) {
    const { stored } = storage;
    const epoch = device.epoch();
    this.#device = device;
    this.#storage = storage;
    this.#state =
      stored?.lastEpoch === epoch
        ? stored
        : {
            printer: { ...(stored?.printer ?? initialPrinterState), highest: null },
            serials: stored?.serials ?? [],
            firstEpoch: epoch,
            lastEpoch: epoch,
          };
    this.#sweeper = device.run(new SessionSweeperProgram(device.ttl), () => undefined);
    this.lockView = new LockView(device, device.ttl().short / 4, (observed) =>
      this.#sweeper.input(observed),
    );
    this.#check = new FencingTokenCheck(device, (suspect) => this.#onFalseToken(suspect));
    if (this.#state.printer.highest === null) this.#readHighest();
  }

  get board(): PrinterStatusBoard {
    const now = this.#device.now();
    const ignored = this.#ignored.at(-1);
    return {
      paper: this.#state.printer.paper,
      beliefs: this.#beliefs.at(now),
      here: this.lockView.here,
      waiting: this.#waiters.at(now),
      ignored: ignored ? { member: ignored.member, token: ignored.token } : null,
    };
  }

  /** Handles a client's request. Lines that arrive before the printer is ready are dropped; the client resends them. */
  onRequest(from: MemberId, { epoch, believes, waitsMs, lines }: PrintRequest): void {
    const device = this.#device;
    const isOfEarlierStore = epoch < this.#state.firstEpoch;
    const isIgnored = this.#ignored.some(({ member }) => member === from);
    this.#beliefs.record(from, believes && !isOfEarlierStore && !isIgnored, device.now());
    if (isIgnored) return;
    this.#waiters.record(from, waitsMs, device.now());
    const fence = device.switches().guard === 'fencing' ? device.rules.passesFence : null;
    for (const { serial, ...line } of lines) {
      const { printer, serials } = this.#state;
      const { highest } = printer;
      if (highest === null || epoch > device.epoch()) return;
      if (serials.some(([sender, last]) => sender === from && last >= serial)) continue;
      const others = serials.filter(([sender]) => sender !== from).slice(1 - sendersMax);
      const check = isOfEarlierStore ? () => false : fence;
      this.#save({
        printer: applyLineToPrinter({ ...printer, highest }, { ...line, from }, check),
        serials: [...others, [from, serial]],
      });
      if (isOfEarlierStore) continue;
      if (line.token > highest) this.#check.verify({ token: line.token, from });
      else if (fence && line.token < highest) this.#check.verify({ token: highest, from: null });
    }
  }

  tick(): void {
    this.#ignored = this.#ignored.filter(({ until }) => until > this.#device.now());
    this.lockView.updateKeys(this.#device.seats().map(sessionKey));
  }

  close(): void {
    this.#sweeper.end();
    this.#reader?.end();
    this.#check.close();
    this.lockView.close();
  }

  /** Initialises `highest` by reading the lock through the log. A stale read could miss a printed token (LK11). */
  #readHighest(): void {
    const device = this.#device;
    const reader = device.run(new CreateLockProgram(device.ttl().short / 10), (text) => {
      reader.end();
      this.#saveHighest(lockTokenOf(text));
    });
    this.#reader = reader;
  }

  /** Bans the sender of a token that the lock never issued, and reads the real token again (LK13). */
  #onFalseToken({ token, from }: SuspectFencingToken): void {
    const until = this.#device.now() + falseTokenBanMs;
    if (from !== null) this.#ignored = [...this.#ignored, { member: from, token, until }];
    this.#saveHighest(null);
    this.#readHighest();
  }

  #saveHighest(highest: number | null): void {
    this.#save({ printer: { ...this.#state.printer, highest } });
  }

  #save(change: Partial<PrintServerState>): void {
    const state = { ...this.#state, ...change, lastEpoch: this.#device.epoch() };
    this.#storage.save(state);
    this.#state = state;
  }
}
