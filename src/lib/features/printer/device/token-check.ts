/**
 * Checks that the lock really issued the printer's highest token (LK13). The check runs after a line is printed or
 * refused, so it delays no line (LK9).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { lockStateOf, printerLockKey } from '#features/printer/program/lock-encoding.ts';
import { PollProgram, type PollResult } from '#protocols/shared/programs/poll.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import type { PrintingDevice } from './device.ts';

export interface SuspectFencingToken {
  readonly token: number;
  /** The member that has just sent the token; `null` if the printer already knew the token. */
  readonly from: MemberId | null;
}

/** Reads the lock once, through the log. The read begins now, and is repeated until it has an answer. */
function readLock(
  device: PrintingDevice,
  onText: (text: string | null) => void,
): ProgramRunner<readonly string[], PollResult> {
  const reader = device.run(new PollProgram(device.ttl().short / 10), ({ value }) => {
    reader.end();
    onText(value);
  });
  reader.input([printerLockKey]);
  return reader;
}

export class FencingTokenCheck {
  readonly #device: PrintingDevice;
  readonly #onFalse: (suspect: SuspectFencingToken) => void;
  #reader: ReturnType<typeof readLock> | null = null;
  /** The highest suspect token that arrived during the current read. It needs a new read. */
  #next: SuspectFencingToken | null = null;

  /** @param onFalse called if the lock has a lower token. All other suspect tokens are dropped then. */
  constructor(device: PrintingDevice, onFalse: (suspect: SuspectFencingToken) => void) {
    this.#device = device;
    this.#onFalse = onFalse;
  }

  /** Checks a token against the lock. If a read is in flight, only the highest token waits for the next read. */
  verify(suspect: SuspectFencingToken): void {
    if (this.#reader) {
      if (!this.#next || suspect.token > this.#next.token) this.#next = suspect;
      return;
    }
    this.#reader = readLock(this.#device, (text) => {
      const lock = lockStateOf(text);
      const next = this.#next;
      this.#reader = null;
      this.#next = null;
      // A real token never exceeds the lock's: tokens only rise (LKI1), and are committed before they are used.
      if (lock.type !== 'foreign' && lock.token < suspect.token) this.#onFalse(suspect);
      else if (next) this.verify(next);
    });
  }

  close(): void {
    this.#reader?.end();
  }
}
