/**
 * How the founder makes a second device a deputy. The founder's screen may be the projector, so the code is no secret:
 * it only says which device asks. The right comes from the founder's confirmation.
 *
 * 1. On request, the founder's screen shows a code. The first device that sends it uses it up.
 * 2. Only then the founder's tab draws a nonce, and sends it to that device. Both derive a number from the nonce and
 *    the device's id. So nobody can search for a key that gives a chosen number.
 * 3. The founder compares the numbers on both screens, and confirms. If somebody else was faster, the founder's own
 *    device shows no number.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { RoomConfigStore } from './config-store.ts';
import { generateRoomCode, randomBelowOf } from '../epoch/random-groups.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** A code expires after this long, in ms, and so does a request that the founder has not confirmed. */
export const pairingMsMax = 120_000;
/** A device that has just entered has no link to the founder yet. It repeats its request for this long, in ms. */
const askingMsMax = 30_000;

/** To the founder: the sender has read this code. */
export const pairRequestSchema = v.strictObject({
  type: v.literal('pairRequest'),
  code: roomCodeSchema,
});
/** From the founder. `null`: the code is wrong, used or expired, or the founder has said no. */
export const pairAnswerSchema = v.strictObject({
  type: v.literal('pairAnswer'),
  nonce: v.nullable(v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/))),
});
export type PairingMessage = v.InferOutput<typeof pairRequestSchema | typeof pairAnswerSchema>;

export type PairingState =
  | { readonly step: 'idle' }
  /** In the founder's tab: the code is on the screen; a device has sent it; the time is over. */
  | { readonly step: 'offering'; readonly code: string }
  | { readonly step: 'confirming'; readonly device: MemberId; readonly nonce: string }
  | { readonly step: 'expired' }
  /** In the device's tab: it waits for the answer; it shows its number; it has failed. */
  | { readonly step: 'asking'; readonly code: string }
  | { readonly step: 'comparing'; readonly nonce: string }
  | { readonly step: 'refused' | 'unanswered' };

/** Six digits, as `123 456`. */
export function pairingNumber(nonce: string, device: MemberId): string {
  const digest = sha256Hex(`synod/pairing/1 ${nonce} ${device}`);
  const digits = String(Number.parseInt(digest.slice(0, 12), 16) % 1_000_000).padStart(6, '0');
  return `${digits.slice(0, 3)} ${digits.slice(3)}`;
}

export interface DevicePairingOptions {
  readonly platform: Pick<Platform, 'randomBytes'>;
  readonly self: MemberId;
  readonly founder: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  readonly configStore: Pick<RoomConfigStore, 'facilitators' | 'delegate'>;
  readonly send: (to: MemberId, message: PairingMessage) => void;
  readonly changed: () => void;
}

export class DevicePairing {
  readonly #options: DevicePairingOptions;
  #state: PairingState = { step: 'idle' };
  #since = 0;

  constructor(options: DevicePairingOptions) {
    this.#options = options;
  }

  get state(): PairingState {
    return this.#state;
  }

  /** Founder only: draws a new code. An earlier code or request ends. */
  offer(): void {
    if (this.#options.self !== this.#options.founder) return;
    this.end();
    this.#become({
      step: 'offering',
      code: generateRoomCode(randomBelowOf(this.#options.platform)),
    });
  }

  /** Founder only: both screens show the same number. */
  async confirm(): Promise<void> {
    this.tick();
    const state = this.#state;
    if (state.step !== 'confirming') return;
    this.#become({ step: 'idle' });
    await this.#options.configStore.delegate((deputies) => [...deputies, state.device]);
  }

  /** Guests only: sends the code from the founder's screen. */
  ask(code: string): void {
    const { self, configStore } = this.#options;
    if (configStore.facilitators.includes(self)) return;
    this.#become({ step: 'asking', code });
    this.tick();
  }

  /** Gives up, on either device. */
  end(): void {
    this.#refuseDevice();
    this.#become({ step: 'idle' });
  }

  onMessage(from: MemberId, message: PairingMessage): void {
    if (message.type === 'pairRequest') this.#onRequest(from, message.code);
    else if (from === this.#options.founder) this.#onAnswer(message.nonce);
  }

  /** To be called every second or two. */
  tick(): void {
    const { self, founder, clock, configStore, send } = this.#options;
    const state = this.#state;
    const ageMs = clock.now() - this.#since;
    switch (state.step) {
      case 'offering':
      case 'confirming':
        if (ageMs < pairingMsMax) return;
        this.#refuseDevice();
        return this.#become({ step: 'expired' });
      case 'asking':
        if (ageMs >= askingMsMax) return this.#become({ step: 'unanswered' });
        return send(founder, { type: 'pairRequest', code: state.code });
      case 'comparing':
        if (configStore.facilitators.includes(self)) return this.#become({ step: 'idle' });
        if (ageMs >= pairingMsMax) this.#become({ step: 'unanswered' });
        return;
      default:
        return;
    }
  }

  #onRequest(from: MemberId, code: string): void {
    const { self, founder, send } = this.#options;
    if (self !== founder) return;
    this.tick();
    if (this.#state.step === 'offering' && this.#state.code === code) {
      this.#become({
        step: 'confirming',
        device: from,
        nonce: bytesToHex(this.#options.platform.randomBytes(16)),
      });
    }
    const state = this.#state;
    const nonce = state.step === 'confirming' && state.device === from ? state.nonce : null;
    send(from, { type: 'pairAnswer', nonce });
  }

  #onAnswer(nonce: string | null): void {
    const { step } = this.#state;
    if (step !== 'asking' && step !== 'comparing') return;
    this.#become(nonce === null ? { step: 'refused' } : { step: 'comparing', nonce });
  }

  #refuseDevice(): void {
    const state = this.#state;
    if (state.step !== 'confirming') return;
    this.#options.send(state.device, { type: 'pairAnswer', nonce: null });
  }

  #become(state: PairingState): void {
    this.#state = state;
    this.#since = this.#options.clock.now();
    this.#options.changed();
  }
}
