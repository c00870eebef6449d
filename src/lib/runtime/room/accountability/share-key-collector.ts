/**
 * Asks members for their BLS keys when a roster with aggregates is written. Making a key takes a tenth of a second and
 * checking one takes a pairing, so rooms without aggregates do neither.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomSession } from '../session.ts';
import { PeerRequests } from '../peer-requests.ts';
import { createShareKey, shareKeyProblem } from './bls-share-keys.ts';
import type { ShareKey } from '#runtime/membership/share-key.ts';

/** Stop waiting when no key has come for this long, in ms: a slow phone takes one second. */
const quietMs = 5_000;
/** The timeout for all keys together, so that members cannot delay the start by answering one by one. */
const gatherMsMax = 20_000;

export class ShareKeyCollector {
  readonly #session: RoomSession;
  /** The pending requests for keys. Each resolves once the received key has been checked. */
  readonly #requests: PeerRequests<MemberId, ShareKey>;
  /** Members whose keys are being checked. Further keys from them are ignored. */
  readonly #checking = new Set<MemberId>();
  #own: Promise<ShareKey> | null = null;

  constructor(session: RoomSession) {
    this.#session = session;
    this.#requests = new PeerRequests(session.clock);
  }

  /** Requests the missing keys of `wanted`, and stores the valid ones that arrive in time. */
  async collect(wanted: readonly MemberId[]): Promise<void> {
    const { seat, clock, members, network } = this.#session;
    const until = clock.now() + gatherMsMax;
    const missing = wanted.filter((id) => !members.get(id)?.shareKey);
    if (missing.includes(seat.id)) members.note(seat.id, { shareKey: await this.#ownKey() });
    const ask = (id: MemberId): Promise<ShareKey | null> =>
      this.#requests.ask(id, {
        send: () => network.router.send(id, { type: 'shareKeyWanted' }),
        waitMs: quietMs,
        until,
      });
    await Promise.all(missing.filter((id) => id !== seat.id).map(ask));
  }

  async answer(from: MemberId): Promise<void> {
    const shareKey = await this.#ownKey();
    this.#session.network.router.send(from, { type: 'shareKey', shareKey });
  }

  /** This member's share key, created at the first call and then cached. */
  #ownKey(): Promise<ShareKey> {
    const { identity, signer } = this.#session.seat;
    return (this.#own ??= createShareKey(
      identity.secretKey,
      signer,
      this.#session.platform.crypto,
    ));
  }

  /** Verifies and stores a requested key. Resolves to why it was rejected, or `null`. */
  async onShareKey(from: MemberId, shareKey: ShareKey): Promise<string | null> {
    const { links, members, platform } = this.#session;
    const key = links.keyOf(from);
    if (!key || !this.#requests.isOpen(from) || this.#checking.has(from)) return null;
    this.#checking.add(from);
    const problem = await shareKeyProblem(bytesToHex(key), shareKey, platform.crypto);
    this.#checking.delete(from);
    if (problem === null) members.note(from, { shareKey });
    this.#requests.answer(from, shareKey);
    this.#requests.prolong();
    return problem;
  }
}
