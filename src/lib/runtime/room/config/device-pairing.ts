/**
 * How the founder makes a second device a deputy. The founder's screen may be the projector, so the code is no secret,
 * and gives nothing: a guest in the hall who sends it stays there. The right comes from the founder's confirmation.
 *
 * 1. On request, the founder's screen shows a code. Any number of devices may send it, so a script cannot use it up.
 * 2. Each gets a nonce of its own, from a secret of the founder's tab. Both derive a number from the nonce and the
 *    device's id. So nobody can search for a key that gives a chosen number.
 * 3. The founder confirms the number that her own device shows. That ends the code for all others.
 *
 * All of this is only in the memory of the founder's page.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { RoomConfigStore } from './config-store.ts';
import {
  PairingRequest,
  pairingAnswerSchema,
  pairingNumber,
  pairingSilenceMsMax,
  type PairingAnswer,
  type PairingRequestState,
} from '#runtime/hall/pairing-request.ts';
import { generateRoomCode, randomBelowOf } from '../random.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** A code expires after this long, in ms. */
export const pairingMsMax = 120_000;

/** A device sends the founder the code that it has read from the founder's screen. */
export const pairRequestSchema = v.strictObject({
  type: v.literal('pairRequest'),
  code: roomCodeSchema,
});
/** The founder's answer to a `pairRequest`. */
export const pairAnswerSchema = v.strictObject({
  type: v.literal('pairAnswer'),
  ...pairingAnswerSchema.entries,
});
export type PairingMessage = v.InferOutput<typeof pairRequestSchema | typeof pairAnswerSchema>;

/** A device that has sent the code, and the number that it shows. */
export interface PairingDevice {
  readonly id: MemberId;
  readonly number: string;
}

/** The state of pairing. `offering` and `expired` occur in the founder's tab; other tabs have their request's state. */
export type PairingState =
  | { readonly step: 'offering'; readonly code: string; readonly devices: readonly PairingDevice[] }
  | { readonly step: 'expired' }
  | PairingRequestState;

export interface DevicePairingOptions {
  readonly platform: Pick<Platform, 'randomBytes'>;
  readonly self: MemberId;
  readonly founder: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  readonly configStore: Pick<RoomConfigStore, 'facilitators' | 'delegate'>;
  readonly send: (to: MemberId, message: PairingMessage) => void;
  readonly changed: () => void;
}

interface Offer {
  readonly code: string;
  readonly secret: string;
  readonly expiresAt: number;
  readonly devices: Map<MemberId, PairingDevice & { readonly nonce: string; heardAt: number }>;
}

const digitsOf = (number: string): string => number.replace(/\D/g, '');

export class DevicePairing {
  readonly #options: DevicePairingOptions;
  readonly #request: PairingRequest;
  #offer: Offer | null = null;
  #hasExpired = false;

  constructor(options: DevicePairingOptions) {
    this.#options = options;
    this.#request = new PairingRequest({
      ...options,
      send: (code) => {
        options.send(options.founder, { type: 'pairRequest', code });
        return true;
      },
    });
  }

  get state(): PairingState {
    const offer = this.#offer;
    if (offer) return { step: 'offering', code: offer.code, devices: [...offer.devices.values()] };
    if (this.#hasExpired) return { step: 'expired' };
    return this.#isFacilitator ? { step: 'idle' } : this.#request.state;
  }

  /** Founder only: generates a new code, which invalidates the previous one. */
  offer(): void {
    const { self, founder, platform, clock, changed } = this.#options;
    if (self !== founder) return;
    this.#offer = {
      code: generateRoomCode(randomBelowOf(platform)),
      secret: bytesToHex(platform.randomBytes(16)),
      expiresAt: clock.now() + pairingMsMax,
      devices: new Map(),
    };
    changed();
  }

  /**
   * Founder only: makes the device that shows `number` a deputy. Only the digits count. Resolves to `false`, and changes
   * nothing, unless exactly one device has that number.
   */
  async confirm(number: string): Promise<boolean> {
    this.tick();
    const offer = this.#offer;
    const [device, other] = [...(offer?.devices.values() ?? [])].filter(
      (one) => digitsOf(one.number) === digitsOf(number),
    );
    if (!device || other) return false;
    await this.#options.configStore.delegate((deputies) => [...deputies, device.id]);
    if (offer === this.#offer) this.end();
    return true;
  }

  /** Guests only: sends the code from the founder's screen. */
  ask(code: string): void {
    if (!this.#isFacilitator) this.#request.ask(code);
  }

  /** Cancels the pairing. Either device may call it. */
  end(): void {
    this.#offer = null;
    this.#hasExpired = false;
    this.#request.end();
  }

  /**
   * Answers a member or hall guest who sent a pairing code. Returns `null` if this tab is not the founder's, or the
   * sender is already a facilitator.
   */
  answer(from: MemberId, code: string): PairingAnswer | null {
    const { self, founder, configStore, clock, changed } = this.#options;
    // A device that was just confirmed may not know it yet, and must not be refused.
    if (self !== founder || configStore.facilitators.includes(from)) return null;
    const offer = this.#offer;
    const now = clock.now();
    if (offer?.code !== code || now >= offer.expiresAt) return { code, nonce: null };
    const known = offer.devices.get(from);
    if (known) {
      known.heardAt = now;
      return { code, nonce: known.nonce };
    }
    const nonce = sha256Hex(`synod/pairing-nonce/1 ${offer.secret} ${from}`).slice(0, 32);
    offer.devices.set(from, { id: from, number: pairingNumber(nonce, from), nonce, heardAt: now });
    // The screen shows the same for two devices as for more, so further devices need no update.
    if (offer.devices.size <= 2) changed();
    return { code, nonce };
  }

  onMessage(from: MemberId, message: PairingMessage): void {
    const { founder, send } = this.#options;
    if (message.type === 'pairRequest') {
      const answer = this.answer(from, message.code);
      if (answer) send(from, { type: 'pairAnswer', ...answer });
    } else if (from === founder) this.#request.onAnswer(message);
  }

  /** A device that has become a deputy stops asking. It must not ask again if the founder withdraws it. */
  followFacilitators(): void {
    if (this.#isFacilitator && this.#request.state.step !== 'idle') this.#request.end();
  }

  /** Resends this device's request, and expires the code and silent devices. Call it every second or two. */
  tick(): void {
    const { clock, changed } = this.#options;
    this.#request.tick();
    const offer = this.#offer;
    if (!offer) return;
    const now = clock.now();
    const before = offer.devices.size;
    for (const { id, heardAt } of offer.devices.values())
      if (now - heardAt >= pairingSilenceMsMax) offer.devices.delete(id);
    this.#hasExpired = now >= offer.expiresAt;
    if (this.#hasExpired) this.#offer = null;
    if (this.#hasExpired || offer.devices.size !== before) changed();
  }

  get #isFacilitator(): boolean {
    return this.#options.configStore.facilitators.includes(this.#options.self);
  }
}
