/** Asks the other successors whether they miss the facilitator too, before one of them takes the room over. */
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/contract/ids.ts';
import { successionLimits, type Step } from '#signaling/messages.ts';
import { holderOf, supportText } from '#signaling/succession.ts';
import type { Clock } from '../tab/clock.ts';
import type { Attendance } from './attendance.ts';
import { stepOf } from './charter.ts';
import type { CharterKeeper, Support } from './charter-keeper.ts';
import { verifySignature } from './seats/identity.ts';
import type { RoomMessage } from './messages.ts';
import type { Seat } from './seats/seats.ts';

type Supporter = Step['supporters'][number];

/** How long to wait for answers, in ms. */
const quietMs = 1_500;

export interface SupportOptions {
  readonly seat: Pick<Seat, 'id' | 'signer'>;
  readonly code: string;
  readonly clock: Clock;
  readonly attendance: Pick<Attendance, 'here' | 'goneMs'>;
  readonly keeper: CharterKeeper;
  readonly say: (to: MemberId, message: RoomMessage) => void;
}

export class SupportRound {
  readonly #options: SupportOptions;
  /** Members who were asked and have not answered. */
  readonly #asked = new Set<MemberId>();
  #found: Supporter[] = [];
  #done: () => void = () => undefined;
  /** The last step for which this tab has supported somebody: it does so once per step. */
  #supported = '';

  constructor(options: SupportOptions) {
    this.#options = options;
  }

  /** Collects support for a take-over by this tab's user; `null`: no charter is known yet. */
  async gather(): Promise<Support | null> {
    const { seat, clock, attendance, keeper, say } = this.#options;
    const last = keeper.newest && stepOf(keeper.newest);
    if (!last) return null;
    this.#supported = last.signature;
    this.#found = [];
    this.#asked.clear();
    const named = attendance.here().filter((id) => id !== seat.id && last.named.includes(id));
    for (const id of named) {
      this.#asked.add(id);
      say(id, { type: 'supportWanted', former: last.signature });
    }
    if (named.length > 0) {
      await new Promise<void>((resolve) => {
        this.#done = resolve;
        clock.setTimeout(resolve, quietMs);
      });
    }
    this.#asked.clear();
    const supporters = this.#found.slice(0, successionLimits.supportersMax);
    return { former: last.signature, supporters };
  }

  /** `from` wants to take the room over after the step with the signature `former`. */
  async answer(from: MemberId, former: string): Promise<void> {
    const { seat, code, attendance, keeper, say } = this.#options;
    const last = keeper.newest && stepOf(keeper.newest);
    const isMissed = attendance.goneMs !== null && last?.signature === former;
    if (!isMissed || !last.named.includes(from) || this.#supported === former) return;
    this.#supported = former;
    const text = supportText({ room: code, former, successor: from });
    const signature = bytesToHex(await seat.signer.sign(utf8ToBytes(text)));
    const publicKey = bytesToHex(seat.signer.publicKey);
    say(from, { type: 'support', supporter: { publicKey, signature } });
  }

  /** Resolves to what is wrong with it, `null` if nothing is. */
  async take(from: MemberId, supporter: Supporter): Promise<string | null> {
    const { seat, code, keeper } = this.#options;
    if (!this.#asked.delete(from) || !keeper.newest) return null;
    const { signature: former } = stepOf(keeper.newest);
    const text = supportText({ room: code, former, successor: seat.id });
    const [key, signature] = [hexToBytes(supporter.publicKey), hexToBytes(supporter.signature)];
    const isGood =
      holderOf(supporter) === from && (await verifySignature(key, utf8ToBytes(text), signature));
    if (isGood) this.#found.push(supporter);
    if (this.#asked.size === 0) this.#done();
    return isGood ? null : 'a supporter who did not sign';
  }
}
