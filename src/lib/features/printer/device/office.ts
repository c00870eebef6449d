/** The facilitator's side: the printer (LK9 to LK11, LK13), the sweeper of sessions, and the board that all screens show. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Frozen } from '#protocols/shared/contract/summary.ts';
import type { KeySeen } from '#features/printer/program/lock.ts';
import { afterLine, newPrinter } from '#features/printer/program/printer.ts';
import { SweeperProgram } from '#features/printer/program/sessions.ts';
import { sessionKey, tokenIn } from '#features/printer/program/text.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import { Beliefs } from './beliefs.ts';
import type { PrintingDevice } from './device.ts';
import { paperSchema, type PrinterBoard, type Slip } from './messages.ts';
import { Sight } from './sight.ts';
import { readLock, TokenCheck, type DoubtedToken } from './token-check.ts';
import { Waiters } from './waiters.ts';

/** More than a room has members. */
const sendersMax = 128;
/** How long the sender of a false token is ignored, in ms. Not for good: somebody else may have lowered the lock's token. */
export const ignoredMs = 60_000;

export const officeMemorySchema = v.strictObject({
  printer: v.strictObject({
    highest: v.nullable(integerSchema),
    paper: paperSchema,
    page: v.nullable(
      v.strictObject({ from: replicaIdSchema, token: integerSchema, isMixed: v.boolean() }),
    ),
  }),
  /** The serial of the last line of each sender. */
  serials: v.array(v.strictTuple([replicaIdSchema, integerSchema])),
  /** `highest` belongs to the store of these epochs. */
  firstEpoch: integerSchema,
  lastEpoch: integerSchema,
});
/** What the print server stores across a reload. */
export type OfficeMemory = Frozen<v.InferOutput<typeof officeMemorySchema>>;

export interface OfficeDisk {
  readonly kept: OfficeMemory | null;
  /** Returns when it is stored. If it is lost, the printer reads the lock again, which is safe too. */
  keep(memory: OfficeMemory): void;
}

/** It serves one store. After an epoch that starts empty, the driver makes a new one with the same storage. */
export class Office {
  readonly sight: Sight;
  readonly #device: PrintingDevice;
  readonly #disk: OfficeDisk;
  readonly #sweeper: ProgramRunner<KeySeen, never>;
  readonly #check: TokenCheck;
  readonly #beliefs = new Beliefs();
  readonly #waiters = new Waiters();
  /** Oldest first. */
  #ignored: readonly { member: MemberId; token: number; until: number }[] = [];
  #reader: ReturnType<typeof readLock> | null = null;
  #memory: OfficeMemory;

  constructor(device: PrintingDevice, disk: OfficeDisk) {
    const { kept } = disk;
    const epoch = device.epoch();
    this.#device = device;
    this.#disk = disk;
    this.#memory =
      kept?.lastEpoch === epoch
        ? kept
        : {
            printer: { ...(kept?.printer ?? newPrinter), highest: null },
            serials: kept?.serials ?? [],
            firstEpoch: epoch,
            lastEpoch: epoch,
          };
    this.#sweeper = device.run(new SweeperProgram(device.ttl), () => undefined);
    this.sight = new Sight(device, device.ttl / 4, (seen) => this.#sweeper.input(seen));
    this.#check = new TokenCheck(device, (doubted) => this.#onFalseToken(doubted));
    if (this.#memory.printer.highest === null) this.#readHighest();
  }

  get board(): PrinterBoard {
    const now = this.#device.now();
    const { here } = this.sight;
    const ignored = this.#ignored.at(-1);
    return {
      paper: this.#memory.printer.paper,
      beliefs: this.#beliefs.at(now),
      here,
      beats: here.map((member) => this.sight.beatOf(member) ?? 0),
      waiting: this.#waiters.at(now),
      ignored: ignored ? { member: ignored.member, token: ignored.token } : null,
    };
  }

  /** Lines that come too early are not lost: their client repeats them. */
  onSlip(from: MemberId, { epoch, believes, waitsMs, lines }: Slip): void {
    const device = this.#device;
    const isOfEarlierStore = epoch < this.#memory.firstEpoch;
    const isIgnored = this.#ignored.some(({ member }) => member === from);
    this.#beliefs.hear(from, believes && !isOfEarlierStore && !isIgnored, device.now());
    if (isIgnored) return;
    this.#waiters.hear(from, waitsMs, device.now());
    const fence = device.switches().guard === 'fencing' ? device.rules.passesFence : null;
    for (const { serial, ...line } of lines) {
      const { printer, serials } = this.#memory;
      const { highest } = printer;
      if (highest === null || epoch > device.epoch()) return;
      if (serials.some(([sender, last]) => sender === from && last >= serial)) continue;
      const others = serials.filter(([sender]) => sender !== from).slice(1 - sendersMax);
      const check = isOfEarlierStore ? () => false : fence;
      this.#keep({
        printer: afterLine({ ...printer, highest }, { ...line, from }, check),
        serials: [...others, [from, serial]],
      });
      if (isOfEarlierStore) continue;
      if (line.token > highest) this.#check.doubt({ token: line.token, from });
      else if (fence && line.token < highest) this.#check.doubt({ token: highest, from: null });
    }
  }

  tick(): void {
    this.#ignored = this.#ignored.filter(({ until }) => until > this.#device.now());
    this.sight.follow(this.#device.seats().map(sessionKey));
  }

  close(): void {
    this.#sweeper.end();
    this.#reader?.end();
    this.#check.close();
    this.sight.close();
  }

  /** LK11: through the log, so that no line with a higher token can have been printed before. */
  #readHighest(): void {
    this.#reader = readLock(this.#device, (text) => this.#keepHighest(tokenIn(text)));
  }

  /** LK13. */
  #onFalseToken({ token, from }: DoubtedToken): void {
    const until = this.#device.now() + ignoredMs;
    if (from !== null) this.#ignored = [...this.#ignored, { member: from, token, until }];
    this.#keepHighest(null);
    this.#readHighest();
  }

  #keepHighest(highest: number | null): void {
    this.#keep({ printer: { ...this.#memory.printer, highest } });
  }

  #keep(change: Partial<OfficeMemory>): void {
    const memory = { ...this.#memory, ...change, lastEpoch: this.#device.epoch() };
    this.#disk.keep(memory);
    this.#memory = memory;
  }
}
