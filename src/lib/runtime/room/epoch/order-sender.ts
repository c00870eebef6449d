/**
 * Sends this member's orders to the running cluster (`protocols/shared/contract/service/rights.ts`): a `grant` for each
 * latecomer, a `withdraw` for each removed member, and the `stop` of an epoch that waits. The founder sends them. A seat
 * sends them in the founder's place, and only for what it has seen itself: a proved key, or a signed room config.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { AdminCommand } from '#protocols/shared/contract/service/commands.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { admissionOf } from '#signaling/rules/signed-policy.ts';
import type { SettledCommand } from '#runtime/tab/client/client-machine.ts';
import type { RoomSession } from '../session.ts';
import type { EpochRun } from './epoch-run.ts';

/** Seats send the grants once the founder has been away this long. The delay lets links recover after a reload. */
const founderAwayMs = 5_000;

const recordKey = 'grants';
const recordSchema = v.strictObject({ cluster: v.string(), granted: v.array(replicaIdSchema) });

/** What this member has ordered in one epoch. */
interface EpochOrders {
  readonly run: EpochRun;
  /** The members with a grant, from the genesis or this member's orders; `null` until loaded from disk. */
  granted: Set<MemberId> | null;
  /** Grants and withdrawals without an answer, by their id in `run`. */
  readonly unanswered: Map<number, Exclude<AdminCommand, { op: 'stop' }>>;
  /** Members whose grant failed with `too-many-clients`. They are retried after a withdrawal. */
  readonly refused: Set<MemberId>;
  /** Whether this member's replica has run out of room for clients without a grant. Latecomers then need one to write. */
  isCrowded: boolean;
  /** The request id of this member's `stop`; `null` if it still has to be sent. */
  stop: number | null;
  isStopWanted: boolean;
}

/**
 * The members who should get a grant: the bots, and the present people who have proved their keys. A connection to the
 * server alone is not enough.
 */
export function membersToGrant(session: RoomSession): MemberId[] {
  const people = session.members
    .present()
    .map(({ id }) => id)
    .filter((id) => session.links.hasProvedKey(id) && !isKeptOut(session, id));
  const bots = session.roomConfig?.bots.map(({ id }) => id) ?? [];
  return [...new Set([session.id, ...people, ...bots])];
}

const isKeptOut = ({ policy, roomConfig }: RoomSession, member: MemberId): boolean =>
  admissionOf(policy, member) !== 'admitted' && !roomConfig?.bots.some(({ id }) => id === member);

export class OrderSender {
  readonly #session: RoomSession;
  #epoch: EpochOrders | null = null;
  #founderSeenAt: number;

  constructor(session: RoomSession) {
    this.#session = session;
    this.#founderSeenAt = session.clock.now();
    session.listen((event) => {
      if (event.type === 'epoch') void this.#begin(event.run);
      if (event.type === 'settled') this.#onSettled(event);
      if (event.type === 'roomConfig') this.#sendStop();
    });
  }

  /** Call it once the order for the next epoch is stored and forwarded. The founder's tab then sends its `stop`. */
  endEpoch(): void {
    if (this.#epoch) this.#epoch.isStopWanted = true;
    this.#sendStop();
  }

  /** Records that this member's replica has run out of room for clients without a grant. */
  onCrowded(): void {
    if (this.#epoch) this.#epoch.isCrowded = true;
  }

  /** Sends the orders that are due. Call it every second or two. */
  tick(): void {
    const { presence, founder, clock } = this.#session;
    if (presence.facilitators.isHere(founder)) this.#founderSeenAt = clock.now();
    this.#sendStop();
    this.#sendGrants();
  }

  get #isFounder(): boolean {
    return this.#session.id === this.#session.founder;
  }

  get #isVoter(): boolean {
    return this.#epoch?.run.membership.voters.includes(this.#session.id) ?? false;
  }

  async #begin(run: EpochRun): Promise<void> {
    this.#epoch = null;
    if (!hasLog(protocolNamed(run.setting.protocol))) return;
    const epoch: EpochOrders = {
      run,
      granted: null,
      unanswered: new Map(),
      refused: new Set(),
      isCrowded: false,
      stop: null,
      isStopWanted: false,
    };
    this.#epoch = epoch;
    const stored = await this.#session.seat.get(recordKey);
    const record = v.safeParse(recordSchema, stored.ok ? stored.value : undefined);
    const isOfThisEpoch = record.success && record.output.cluster === run.setting.cluster;
    const { founder, members } = run.genesis;
    const initial = [founder, ...run.setting.voters, ...members];
    epoch.granted = new Set(isOfThisEpoch ? record.output.granted : initial);
  }

  /**
   * Submits the `stop` if a next epoch is waiting. A voter other than the founder submits it only while a deputy is
   * present to start that epoch.
   */
  #sendStop(): void {
    const epoch = this.#epoch;
    const { roomConfig, facilitators, presence } = this.#session;
    if (!epoch || epoch.stop !== null || !roomConfig?.next) return;
    const hasDeputy = facilitators.slice(1).some((deputy) => presence.facilitators.isHere(deputy));
    if (this.#isFounder ? !epoch.isStopWanted : !this.#isVoter || !hasDeputy) return;
    const successor = `cluster ${roomConfig.next.draft.epoch}`;
    epoch.stop = epoch.run.submit({ op: 'stop', successor });
  }

  /** Sends the due grants or withdrawals. It waits until earlier ones are answered, so that they execute in order. */
  #sendGrants(): void {
    const session = this.#session;
    const epoch = this.#epoch;
    if (!epoch?.granted || epoch.unanswered.size > 0) return;
    const isFounderAway = session.clock.now() - this.#founderSeenAt >= founderAwayMs;
    if (!this.#isFounder && !(this.#isVoter && (isFounderAway || epoch.isCrowded))) return;
    // Send nothing during a lesson or a freeze: an extra log entry could change what is being demonstrated.
    if (session.presenter && !epoch.isCrowded) return;
    if (session.isFrozen || session.roomConfig?.next) return;
    const { run, granted, refused, unanswered } = epoch;
    const removed = [...granted].filter((member) => isKeptOut(session, member));
    const latecomers = membersToGrant(session)
      .filter((member) => !granted.has(member) && !refused.has(member))
      .slice(0, Math.max(0, limits.grantsMax - granted.size));
    const op = removed.length > 0 ? 'withdraw' : 'grant';
    for (const member of removed.length > 0 ? removed : latecomers) {
      unanswered.set(run.submit({ op, member }), { op, member });
    }
  }

  /** Records the result of an order. After most errors, the next tick sends the order again. */
  #onSettled({ id, result }: SettledCommand): void {
    const epoch = this.#epoch;
    if (!epoch) return;
    const error = result.ok ? null : result.error;
    // With `not-authorized`, this seat's vote was counted, and the order only waits for other seats.
    const isDone = error === null || error === 'not-authorized' || error === 'epoch-ended';
    if (id === epoch.stop && !isDone) epoch.stop = null;
    const { run, granted, unanswered, refused } = epoch;
    const order = unanswered.get(id);
    if (!order || !granted) return;
    unanswered.delete(id);
    if (error === 'too-many-clients') refused.add(order.member);
    if (isDone && order.op === 'grant') granted.add(order.member);
    if (isDone && order.op === 'withdraw') {
      granted.delete(order.member);
      refused.clear();
    }
    if (unanswered.size > 0) return;
    const record = { cluster: run.setting.cluster, granted: [...granted] };
    void this.#session.seat.put(recordKey, record);
  }
}
