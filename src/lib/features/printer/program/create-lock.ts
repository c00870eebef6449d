/** The printer's first command. It reads the lock (LK11), and creates the key while the store has room for it (LK17). */
import { wasExecuted } from '#protocols/shared/contract/service/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Program, ProgramEffect, ProgramEvent } from '#protocols/shared/programs/program.ts';
import { encodeFreeLock, printerLockKey } from './lock-encoding.ts';

/**
 * Creates the lock key if it is absent, and outputs its value (`null` if the store is full). The caller must then end
 * the program.
 */
export class CreateLockProgram implements Program<never, string | null> {
  readonly #retryTicks: Ticks;
  #sent = 0;

  constructor(retryTicks: Ticks) {
    this.#retryTicks = retryTicks;
  }

  step(event: ProgramEvent<never>): readonly ProgramEffect<string | null>[] {
    if (event.type === 'slept') return [];
    if (event.type !== 'answer') {
      const value = encodeFreeLock(0);
      const command = { op: 'cas', key: printerLockKey, expected: null, value } as const;
      return [{ type: 'send', id: ++this.#sent, command }];
    }
    return wasExecuted(event.result)
      ? [{ type: 'output', output: event.result.value }]
      : [{ type: 'setTimer', timer: 'retry', ticks: this.#retryTicks }];
  }
}
