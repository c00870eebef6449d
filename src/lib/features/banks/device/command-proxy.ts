/** The proxy's side of routing (SH2): a member's client sends the hub's forwarded commands to its own bank. */
import * as v from 'valibot';
import type { Result } from '#protocols/shared/contract/client.ts';
import type { Program } from '#protocols/shared/programs/program.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import {
  forwardedBankValueSchema,
  type BankingMessageOf,
  type ForwardedBankResult,
} from './messages.ts';
import type { BankPhoneDevice } from './phone.ts';

type ForwardedCommand = BankingMessageOf<'bankRouted'>;
interface Answer {
  readonly id: number;
  readonly result: Result;
}

const forwarding: Program<ForwardedCommand, Answer> = {
  step(event) {
    if (event.type === 'input') {
      return [{ type: 'send', id: event.input.id, command: event.input.command }];
    }
    return event.type === 'answer' ? [{ type: 'output', output: event }] : [];
  },
};

/** `null` if the command has not executed. A value that cannot be forwarded is damaged, and becomes the empty text. */
function toForwardedResult(result: Result): ForwardedBankResult | null {
  const value = v.is(forwardedBankValueSchema, result.value ?? '') ? result.value : '';
  if (result.ok) return { ok: true, value };
  const { error } = result;
  return error === 'cas-mismatch' || error === 'state-full' ? { ok: false, error, value } : null;
}

export class CommandProxy {
  readonly #device: BankPhoneDevice;
  #runner: ProgramRunner<ForwardedCommand, Answer> | null = null;

  constructor(device: BankPhoneDevice) {
    this.#device = device;
  }

  /** All commands until {@link close} belong to one ledger. */
  forward(forwarded: ForwardedCommand): void {
    const { bank, run, send } = this.#device;
    if (!bank()) return;
    const output = ({ id, result: answer }: Answer): void => {
      const result = toForwardedResult(answer);
      const epoch = bank()?.epoch;
      if (result && epoch)
        send({ type: 'bankAnswer', ledger: forwarded.ledger, id, result, epoch });
    };
    if (!this.#runner || this.#runner.hasEnded) this.#runner = run(forwarding, { output });
    // A paused device must not collect commands. Their senders try another member.
    const { isPaused, isFrozen } = this.#runner.condition;
    if (!isPaused && !isFrozen) this.#runner.input(forwarded);
  }

  close(): void {
    this.#runner?.end();
  }
}
