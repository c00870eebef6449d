/** The proxy's side of routing (SH2): a member's client sends the hub's forwarded commands to its own bank. */
import * as v from 'valibot';
import type { Result } from '#protocols/shared/contract/client.ts';
import type { Program } from '#protocols/shared/programs/program.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import { carriedTextSchema, type BankingMessageOf, type CarriedResult } from './messages.ts';
import type { PhoneDevice } from './phone.ts';

type Errand = BankingMessageOf<'bankErrand'>;
interface Done {
  readonly id: number;
  readonly result: Result;
}

const forwarding: Program<Errand, Done> = {
  step(event) {
    if (event.type === 'input') {
      return [{ type: 'send', id: event.input.id, command: event.input.command }];
    }
    return event.type === 'answer' ? [{ type: 'output', output: event }] : [];
  },
};

/** `null` if the command has not executed. A value that cannot be forwarded is damaged, and becomes the empty text. */
function carried(result: Result): CarriedResult | null {
  const value = v.is(carriedTextSchema, result.value ?? '') ? result.value : '';
  if (result.ok) return { ok: true, value };
  const { error } = result;
  return error === 'cas-mismatch' || error === 'state-full' ? { ok: false, error, value } : null;
}

export class Carrier {
  readonly #device: PhoneDevice;
  #runner: ProgramRunner<Errand, Done> | null = null;

  constructor(device: PhoneDevice) {
    this.#device = device;
  }

  /** All commands until {@link close} belong to one ledger. */
  carry(errand: Errand): void {
    const { bank, run, say } = this.#device;
    if (!bank()) return;
    const output = ({ id, result: answer }: Done): void => {
      const result = carried(answer);
      const epoch = bank()?.epoch;
      if (result && epoch) say({ type: 'bankAnswer', ledger: errand.ledger, id, result, epoch });
    };
    if (!this.#runner || this.#runner.hasEnded) this.#runner = run(forwarding, { output });
    // A paused device must not collect commands. Their senders try another member.
    const { isPaused, isFrozen } = this.#runner.condition;
    if (!isPaused && !isFrozen) this.#runner.input(errand);
  }

  close(): void {
    this.#runner?.end();
  }
}
