/** A second device's side of pairing (device-pairing.ts), for a member and for a guest in the hall alike. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/**
 * A device repeats its pairing request this often, in ms. It continues while it shows its confirmation number, to learn
 * when the code expires.
 */
export const pairingRepeatMs = 3_000;
/** Each side abandons the pairing after this long without a message from the other, in ms. */
export const pairingSilenceMsMax = 30_000;

/** The founder's answer to a pairing code. `nonce` is `null` if the code is wrong or has expired. */
export const pairingAnswerSchema = v.strictObject({
  code: roomCodeSchema,
  nonce: v.nullable(v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/))),
});
export type PairingAnswer = v.InferOutput<typeof pairingAnswerSchema>;

/** The steps of pairing. In `asking` the device waits for the founder; in `comparing` it shows its number. */
export type PairingRequestState =
  | { readonly step: 'idle' | 'asking' }
  | { readonly step: 'comparing'; readonly number: string }
  | { readonly step: 'refused' | 'unanswered' };

/** Derives the six-digit number that the founder compares to confirm a device: `123 456`. */
export function pairingNumber(nonce: string, device: MemberId): string {
  const digest = sha256Hex(`synod/pairing/1 ${nonce} ${device}`);
  const digits = String(Number.parseInt(digest.slice(0, 12), 16) % 1_000_000).padStart(6, '0');
  return `${digits.slice(0, 3)} ${digits.slice(3)}`;
}

export interface PairingRequestOptions {
  readonly self: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  /** Sends the code to the founder. Returns `false` if it cannot yet. */
  readonly send: (code: string) => boolean;
  readonly changed: () => void;
}

export class PairingRequest {
  readonly #options: PairingRequestOptions;
  #state: PairingRequestState = { step: 'idle' };
  /** The pairing code that is being sent; `null` unless this device is asking or comparing. */
  #code: string | null = null;
  #sentAt = -Infinity;
  #silentSince = 0;

  constructor(options: PairingRequestOptions) {
    this.#options = options;
  }

  get state(): PairingRequestState {
    return this.#state;
  }

  /** Sends the code from the founder's screen. */
  ask(code: string): void {
    this.#sentAt = -Infinity;
    this.#become({ step: 'asking' }, code);
    this.tick();
  }

  end(): void {
    this.#become({ step: 'idle' }, null);
  }

  /** Handles the answer to a code. The caller must have checked that it comes from the founder. */
  onAnswer({ code, nonce }: PairingAnswer): void {
    if (code !== this.#code) return;
    if (nonce === null) return this.#become({ step: 'refused' }, null);
    this.#become({ step: 'comparing', number: pairingNumber(nonce, this.#options.self) }, code);
  }

  /** Resends the code, or times out. Call it at least every second or two. */
  tick(): void {
    const { clock, send } = this.#options;
    const now = clock.now();
    if (this.#code === null) return;
    if (now - this.#silentSince >= pairingSilenceMsMax) this.#become({ step: 'unanswered' }, null);
    else if (now - this.#sentAt >= pairingRepeatMs && send(this.#code)) this.#sentAt = now;
  }

  #become(state: PairingRequestState, code: string | null): void {
    this.#state = state;
    this.#code = code;
    this.#silentSince = this.#options.clock.now();
    this.#options.changed();
  }
}
