/** One instance of a user's lie in the sandbox. All output of the sandbox is treated as untrusted. */
import * as v from 'valibot';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import {
  FileError,
  type FileIncarnation,
  type Sandbox,
} from '#protocols/shared/contract/sandbox.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { hasLongCommand } from '#runtime/budget/command-limit.ts';
import type { LieCall } from './comparison.ts';
import { lieHelpers, type AnyLiarContext } from './helpers.ts';
import { validateLieMessage, prepareLieForSigning } from './messages.ts';
import { lieSandboxRuntime } from './sandbox-runtime.ts';

/** Limits on one call of `lie`. The sandbox limits its work and its memory. */
const callLimits = {
  /** Messages that one call may return: as many as the lie *Flood* sends. This bounds the signing work on a phone. */
  messagesMax: 8,
  /** JSON characters allowed beyond `messagesMax` copies of the honest message: a heartbeat must not grow to megabytes. */
  extraCharactersMax: 65_536,
  /** Helper calls are limited because they run outside the sandbox, where their work is not metered. */
  helperCallsMax: 16,
  /** The number and length of `console.log` outputs. Further ones are dropped, and longer ones are truncated. */
  printsMax: 4,
  printCharactersMax: 200,
} as const;

const questionSchema = v.tuple([v.picklist(['digestOf', 'secondProposal', 'print']), v.unknown()]);

interface LieFileContext {
  readonly sandbox: Sandbox;
  readonly harness: AnyHarness;
  readonly liar: AnyLiarContext;
  /** The largest command that the receivers accept. */
  readonly commandBytesMax: number;
}

export class LieFile {
  readonly #instance: FileIncarnation;
  readonly #harness: AnyHarness;
  readonly #liar: AnyLiarContext;
  readonly #commandBytesMax: number;
  #prints: string[] = [];
  #helperCalls = 0;

  /** Runs the file from its top. @throws FileError */
  constructor(source: string, { sandbox, harness, liar, commandBytesMax }: LieFileContext) {
    const { self, voters } = liar;
    const me = voters.indexOf(self) + 1;
    this.#harness = harness;
    this.#liar = liar;
    this.#commandBytesMax = commandBytesMax;
    this.#instance = sandbox.compile(source, lieSandboxRuntime).startIncarnation(me);
    this.#guarded(() => {
      if (this.#call(JSON.stringify({ me, voters })) === 'true') return;
      throw new FileError('The file declares no function lie(to, message).', 1);
    });
  }

  /**
   * Calls the user's `lie` function. An unchanged message is returned as the original `honest` object.
   * @param to the receiver's place on the roster, from 1
   * @throws FileError. The file is then closed
   */
  rewrite(to: number, honest: unknown): LieCall {
    return this.#guarded(() => {
      const text = JSON.stringify(honest);
      const answer = this.#call(`[${to},${text}]`);
      const sent =
        answer === `[${text}]` ? [honest] : this.#messagesIn(answer, honest, text.length);
      return {
        to,
        honest,
        sent,
        lines: this.#instance.executedLines(),
        prints: this.#prints.splice(0),
      };
    });
  }

  #messagesIn(answer: string, honest: unknown, honestLength: number): unknown[] {
    const { messagesMax, extraCharactersMax } = callLimits;
    if (answer.length > messagesMax * honestLength + extraCharactersMax) {
      throw new FileError('lie returns far more data than the honest message has.', null);
    }
    const values = parsed(answer);
    if (!Array.isArray(values)) {
      throw new FileError('lie must return a list: [message] sends it, and [] does not.', null);
    }
    if (values.length > messagesMax) {
      throw new FileError(`lie may return ${messagesMax} messages, not ${values.length}.`, null);
    }
    return values.map((value: unknown, i) => {
      const what = values.length === 1 ? 'What lie returns' : `Item ${i + 1} of the list`;
      const checked = validateLieMessage(value, this.#harness.protocol, what);
      if (hasLongCommand(checked, this.#commandBytesMax)) {
        throw new FileError(
          `A command in a room has at most ${this.#commandBytesMax} bytes.`,
          null,
        );
      }
      const message = prepareLieForSigning(checked, honest, this.#liar.self);
      return isSame(message, honest) ? honest : message;
    });
  }

  #call(text: string): string {
    this.#helperCalls = 0;
    return this.#instance.call(text, (question) => JSON.stringify(this.#answer(question)));
  }

  #answer(question: string): unknown {
    const { helperCallsMax, printsMax, printCharactersMax } = callLimits;
    const [name, value] = v.parse(questionSchema, parsed(question));
    if (name === 'print') {
      const text = shorten(String(value), printCharactersMax);
      if (this.#prints.length < printsMax) this.#prints.push(text);
      return null;
    }
    if (++this.#helperCalls > helperCallsMax) {
      throw new FileError(`One call of lie may use a helper ${helperCallsMax} times.`, null);
    }
    return lieHelpers[name](value, this.#harness, this.#liar);
  }

  /** Makes every error a `FileError` with the line that ran last, because no lie may stop its replica. */
  #guarded<T>(run: () => T): T {
    try {
      return run();
    } catch (error) {
      this.#instance.close();
      const known = error instanceof FileError ? error.failure : null;
      const text = known?.text ?? 'The replica cannot use this value.';
      throw new FileError(text, known?.line ?? this.#instance.currentLine());
    }
  }
}

/** Parses the sandbox's output. The text is empty for a value that JSON cannot represent. */
const parsed = (text: string): unknown => (text === '' ? null : parseBoundedJson(text));
