/**
 * Asks members for their BLS keys when a roster with aggregates is written. Making a key takes a tenth of a second and
 * checking one takes a pairing, so rooms without aggregates do neither.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { MemberDirectory } from '../member-directory.ts';
import type { RoomMessage } from '../messages.ts';
import type { Seat } from '../seats/seats.ts';
import { PeerRequests } from '../peer-requests.ts';
import { createShareKey, shareKeyProblem } from './bls-share-keys.ts';
import type { ShareKey } from '#runtime/membership/share-key.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** Stop waiting when no key has come for this long, in ms: a slow phone takes one second. */
const quietMs = 5_000;
/** The timeout for all keys together, so that members cannot delay the start by answering one by one. */
const gatherMsMax = 20_000;

export interface ShareKeyCollectorOptions {
  readonly platform: Pick<Platform, 'crypto'>;
  readonly seat: Seat;
  readonly clock: Clock;
  /** The key that a member proved over a link; `null` before its first link. */
  readonly keyOf: (member: MemberId) => Uint8Array | null;
}

export class ShareKeyCollector {
  readonly #options: ShareKeyCollectorOptions;
  readonly #members: MemberDirectory;
  readonly #send: (to: MemberId, message: RoomMessage) => void;
  /** The pending requests for keys. Each resolves once the received key has been checked. */
  readonly #requests: PeerRequests<MemberId, ShareKey>;
  /** Members whose keys are being checked. Further keys from them are ignored. */
  readonly #checking = new Set<MemberId>();
  #own: Promise<ShareKey> | null = null;

  constructor(
    options: ShareKeyCollectorOptions,
    members: MemberDirectory,
    send: (to: MemberId, message: RoomMessage) => void,
  ) {
    this.#options = options;
    this.#members = members;
    this.#send = send;
    this.#requests = new PeerRequests(options.clock);
  }

  /** Requests the missing keys of `wanted`, and stores the valid ones that arrive in time. */
  async collect(wanted: readonly MemberId[]): Promise<void> {
    const { seat, clock } = this.#options;
    const until = clock.now() + gatherMsMax;
    const missing = wanted.filter((id) => !this.#members.get(id)?.shareKey);
    if (missing.includes(seat.id)) this.#members.note(seat.id, { shareKey: await this.#ownKey() });
    const ask = (id: MemberId): Promise<ShareKey | null> =>
      this.#requests.ask(id, {
        send: () => this.#send(id, { type: 'shareKeyWanted' }),
        waitMs: quietMs,
        until,
      });
    await Promise.all(missing.filter((id) => id !== seat.id).map(ask));
  }

  async answer(from: MemberId): Promise<void> {
    this.#send(from, { type: 'shareKey', shareKey: await this.#ownKey() });
  }

  /** This member's share key, created at the first call and then cached. */
  #ownKey(): Promise<ShareKey> {
    const { identity, signer } = this.#options.seat;
    return (this.#own ??= createShareKey(
      identity.secretKey,
      signer,
      this.#options.platform.crypto,
    ));
  }

  /** Verifies and stores a requested key. Resolves to why it was rejected, or `null`. */
  async onShareKey(from: MemberId, shareKey: ShareKey): Promise<string | null> {
    const key = this.#options.keyOf(from);
    if (!key || !this.#requests.isOpen(from) || this.#checking.has(from)) return null;
    this.#checking.add(from);
    const problem = await shareKeyProblem(bytesToHex(key), shareKey, this.#options.platform.crypto);
    this.#checking.delete(from);
    if (problem === null) this.#members.note(from, { shareKey });
    this.#requests.answer(from, shareKey);
    this.#requests.prolong();
    return problem;
  }
}
