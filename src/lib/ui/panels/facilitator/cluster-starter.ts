/** Starts the first cluster of a room, or changes the running one. Both add the bots that are missing. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { defaultRoomSwitches, protocolNamed, seatsForOneFault } from '#protocols/registry.ts';
import { promoteGuests } from '#runtime/room/entry/promote-guests.ts';
import { stateAfterRemoval } from '#runtime/room/epoch/removed-seats.ts';
import { waitUntil } from '#runtime/room/wait-until.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { hallStatusOf } from '#ui/cluster/status/hall-status.ts';
import { seatOrder } from '#ui/panels/bots/bot-seats.ts';
import {
  type EpochChoice,
  firstEpochChoice,
  firstEpochSeats,
  hallLineOf,
  seatPlanOf,
} from '#ui/panels/epoch/epoch-choice.ts';
import { plannedRules, plannedVoters } from './seating-actions.ts';

/**
 * What differs in the next cluster. By default it keeps the state, the timeouts and the protocol, whose switches and bug
 * go with it. Its replicas stay if they still want a seat, and members who wait take the free ones.
 */
export interface ClusterChange extends Partial<EpochChoice> {
  /** Bots fill it up to this many seats. By default it does not shrink, and tolerates a fault. */
  readonly size?: number;
}

/** A new bot links within its tab, so only a very busy machine needs this long, in ms. */
const botLinkMsMax = 120_000;

export class ClusterStarter {
  readonly #handle: JoinedRoom;
  readonly #onProblem: (problem: string) => void;
  /** The start or change that is under way. A second press joins it, and so adds no more bots. */
  #work: Promise<void> | null = null;

  /** @param onProblem shows a sentence to the person; an empty one clears it. */
  constructor(handle: JoinedRoom, onProblem: (problem: string) => void) {
    this.#handle = handle;
    this.#onProblem = onProblem;
  }

  /** Starts the first cluster. A screen may still show *Start* when another facilitator has done so. */
  async start(choices: Promise<unknown>): Promise<void> {
    if (this.#epoch === 0) await this.startAnew(choices);
  }

  /** Starts an empty cluster as the room config describes it, once `choices` are written there. */
  startAnew(choices: Promise<unknown>): Promise<void> {
    return this.#once(async () => {
      const { session } = this.#handle;
      const epoch = this.#epoch;
      await choices;
      const hall = hallStatusOf(this.#handle);
      const { size, bots, fromHall } = seatPlanOf(session, hall);
      await promoteGuests(this.#handle, { line: hallLineOf(hall), seats: fromHall.length });
      const people = () => seatPlanOf(session, hallStatusOf(this.#handle)).people;
      await this.#orderWithBots(epoch, size - people().length - bots.length, (added) => ({
        ...firstEpochChoice(session),
        // A guest who has come meanwhile takes the seat of a bot.
        seats: [...people(), ...bots, ...added].slice(0, Math.max(size, people().length)),
      }));
    });
  }

  /** Starts the first cluster with exactly these `people`, and with bots up to `size` seats. */
  startWith(people: readonly MemberId[], size: number): Promise<void> {
    return this.#once(async () => {
      const { session, bots } = this.#handle;
      if (this.#epoch > 0) return;
      const seats = [...people, ...bots.handles.map((bot) => bot.session.id)].slice(0, size);
      await this.#orderWithBots(0, size - seats.length, (added) => ({
        ...firstEpochChoice(session),
        seats: [...seats, ...added],
      }));
    });
  }

  change(change: ClusterChange): Promise<void> {
    return this.#once(async () => {
      const { session } = this.#handle;
      const rules = plannedRules(session);
      if (!rules) return;
      const { protocol = rules.protocol, profile = rules.profile, state = 'carried' } = change;
      const kept =
        protocol === rules.protocol
          ? rules
          : { switches: defaultRoomSwitches(protocol), bug: null };
      const { switches = kept.switches, bug = kept.bug } = change;
      const usual = Math.max(plannedVoters(session).length, seatsForOneFault(protocol, switches));
      const size = Math.min(change.size ?? usual, protocolNamed(protocol).votersMax);
      const seats = change.seats ?? this.#candidates().slice(0, size);
      await this.#orderWithBots(this.#epoch, size - seats.length, (added) => ({
        protocol,
        profile,
        state,
        switches,
        bug,
        seats: seatOrder(protocol, [...seats, ...added], session.roomConfig?.bots ?? []),
      }));
    });
  }

  /** Starts empty. A screen may still show this offer when another facilitator has taken it. */
  async switchToPbft(): Promise<void> {
    const running = this.#handle.session.roomConfig?.genesis?.genesis;
    if (running?.protocol !== 'pbft') await this.change({ protocol: 'pbft', state: 'empty' });
  }

  /** Bots fill the cluster up only until it tolerates a fault. */
  async dropRemovedSeats(): Promise<void> {
    const { session } = this.#handle;
    // A change that is under way may have chosen its seats before the removal.
    while (this.#work) await this.#work;
    const state = stateAfterRemoval(session);
    const rules = plannedRules(session);
    if (!state || !rules) return;
    const seats = plannedVoters(session).filter((id) => !session.moderation.isRemoved(id));
    const size = Math.max(seats.length, seatsForOneFault(rules.protocol, rules.switches));
    await this.change({ seats, size, state });
  }

  /** Orders exactly this epoch. */
  async order(choice: EpochChoice): Promise<void> {
    this.#onProblem('');
    const outcome = await this.#handle.facilitator.epochs.order(choice);
    if (!outcome.ok) this.#onProblem(outcome.error);
  }

  /** Orders nothing if another facilitator has started a cluster since `epoch`. */
  async #orderWithBots(
    epoch: number,
    missing: number,
    choose: (added: readonly MemberId[]) => EpochChoice,
  ): Promise<void> {
    const { bots, session } = this.#handle;
    const isObsolete = (): boolean => this.#epoch !== epoch;
    const { added, problem } = missing > 0 ? await bots.add(missing) : { added: [], problem: '' };
    if (problem !== '') return this.#onProblem(problem);
    // The tab's person signs the roster, also if a bot's screen is shown.
    const person = bots.sessions[0] ?? session;
    const isLinked = (id: MemberId): boolean => person.links.isReachable(id);
    await waitUntil(person, botLinkMsMax, () => added.every(isLinked) || isObsolete());
    if (!isObsolete()) return this.order(choose(added.filter(isLinked)));
    const seated = plannedVoters(session);
    for (const id of added) if (!seated.includes(id)) await bots.remove(id);
  }

  /** Who wants a seat: those who have one, in their order, and then the others. */
  #candidates(): readonly MemberId[] {
    const { session } = this.#handle;
    const staying = plannedVoters(session).filter((id) => {
      const member = session.members.get(id);
      return member?.present && member.wantsSeat;
    });
    return [...new Set([...staying, ...firstEpochSeats(session).map(({ id }) => id)])];
  }

  /** 0 in the lobby. */
  get #epoch(): number {
    return this.#handle.session.roomConfig?.genesis?.genesis.epoch ?? 0;
  }

  #once(work: () => Promise<void>): Promise<void> {
    return (this.#work ??= work().finally(() => (this.#work = null)));
  }
}
