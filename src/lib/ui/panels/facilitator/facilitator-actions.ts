/**
 * The facilitator's actions. The lobby, the controls of a running room, *People* and lessons all call them. Most
 * actions publish a new room config (room/config). Errors are shown as sentences.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomPace } from '#protocols/shared/contract/timing.ts';
import type { ProtocolName, RoomProtocolName } from '#protocols/registry.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { seatTransferRequest, type SeatTransfer } from '#ui/panels/bots/bot-seats.ts';
import { hallStatusOf } from '#ui/cluster/status/hall-status.ts';
import { type DoorActions, doorActionsOf } from './door-actions.ts';
import { type GroupActions, groupActionsOf } from './group-actions.ts';
import { type ModerationActions, moderationActionsOf } from './moderation-actions.ts';
import {
  plannedVoters,
  changeVoters,
  type SeatingActions,
  seatingActionsOf,
} from './seating-actions.ts';
import { type EpochChoice, seatPlanOf } from '#ui/panels/epoch/epoch-choice.ts';
import { type ClusterChange, ClusterStarter } from './cluster-starter.ts';

/** The facilitator's actions. Each resolves once its change is written, and shows any failure on the screen. */
export interface FacilitatorActions
  extends DoorActions, ModerationActions, SeatingActions, GroupActions {
  chooseProtocol(protocol: RoomProtocolName): Promise<void>;
  /** Turns the protocol's switch `name` on or off. */
  turnSwitch(name: string, on: boolean): Promise<void>;
  chooseProfile(profile: RoomPace): Promise<void>;
  /** Sets the number of seats of the first epoch (at least 1). Every person who wants a seat still gets one. */
  chooseSeats(size: number): Promise<void>;
  /**
   * Starts the first epoch with all who want a seat, up to the protocol's maximum. Hall guests and bots fill free
   * seats.
   */
  start(): Promise<void>;
  /** Like {@link start}, but replaces the running epoch with an empty one. */
  startAnew(): Promise<void>;
  /** Starts the first epoch with exactly these people, and with bots up to `size` seats. */
  startWith(people: readonly MemberId[], size: number): Promise<void>;
  /** Requests the next epoch, and adds the bots that it needs. Resolves as {@link newEpoch} does. */
  changeCluster(change: ClusterChange): Promise<void>;
  /**
   * Restarts under `protocol` with the same people, adding bots as needed. The store starts empty, as the logs may have
   * diverged. The liar gets the first seat, and tells its two words again.
   */
  repeatLieUnder(protocol: ProtocolName): Promise<void>;
  /**
   * Requests exactly this epoch. If it carries the state over, it may still be pending when this resolves: see
   * `RoomHeader.nextEpoch`.
   */
  newEpoch(plan: EpochChoice): Promise<void>;
  freeze(frozen: boolean): Promise<void>;
  /** Lets every user step their own replica by hand, until the next call of `freeze`. */
  playByHand(): Promise<void>;
  /** Sets whether a message that is held at a desk stops all clocks. */
  allowClockStops(allowed: boolean): Promise<void>;
  /** Starts the clocks that desks have stopped. */
  startClocks(): Promise<void>;
  /** Cuts all links between the two sides. `null` joins them again; the faults that people have set stay. */
  partition(sides: PartitionSides | null): Promise<void>;
  healAll(): Promise<void>;
  /**
   * Starts an epoch without the seats of removed people, if any. It starts empty if the remaining voters are not a
   * quorum.
   */
  dropRemovedSeats(): Promise<void>;
  /** Sets whether members may make their own replicas lie. */
  allowLies(allowed: boolean): Promise<void>;
  /** Turns the room's automatic writes on or off. */
  keepWriting(isOn: boolean): Promise<void>;
  /** Sets whether the guests of the hall may write to the cluster. */
  allowHallWrites(allowed: boolean): Promise<void>;
  /** Turns the recording of the room on or off. */
  record(recorded: boolean): Promise<void>;
  /** Makes all tabs delete what they have recorded. */
  deleteRun(): Promise<void>;
  remove(member: MemberId): Promise<void>;
  /** Starts `more` additional bots in this tab. */
  addBots(more: number): Promise<void>;
  /** A person gets the seat of a bot, which leaves. */
  giveSeat(
    transfer: Pick<SeatTransfer, 'by'> & Record<'person' | 'bot', { readonly id: MemberId }>,
  ): Promise<void>;
  /** In a demo: from now on, newcomers get seats without a press, while the demo's own replicas remain a quorum. */
  seatNewcomers(): Promise<void>;
  /** In a demo: gives a further guest a seat, and adds the bots with which the own replicas remain a quorum. */
  seatGuest(guest: MemberId): Promise<void>;
  /** Founder only: makes a member a deputy. */
  delegate(member: MemberId): Promise<void>;
  /** Founder only: makes a deputy a guest again. */
  withdraw(deputy: MemberId): Promise<void>;
  /** Founder only: shows a code for a second device. */
  offerPairing(): void;
  /** Founder only: makes the device that shows `number` a deputy. Resolves to `false` unless exactly one device matches. */
  confirmPairing(number: string): Promise<boolean>;
  /** On the second device: sends the code that {@link offerPairing} showed. */
  askPairing(code: string): void;
  /** Cancels the pairing, on either device. */
  endPairing(): void;
}

type TimeActions = Pick<
  FacilitatorActions,
  'freeze' | 'playByHand' | 'allowClockStops' | 'startClocks'
>;

function timeActionsOf({ facilitator }: JoinedRoom): TimeActions {
  return {
    freeze: (frozen) => facilitator.freeze(frozen),
    playByHand: () => facilitator.playByHand(),
    allowClockStops: (allowed) => facilitator.allowClockStops(allowed),
    startClocks: () => facilitator.startClocks(),
  };
}

/**
 * Creates the facilitator's actions for a room.
 * @param onProblem shows an error message to the user; an empty string clears it
 */
export function facilitatorActionsOf(
  handle: JoinedRoom,
  onProblem: (problem: string) => void,
): FacilitatorActions {
  const { facilitator, door, session } = handle;
  const { pairing } = session.config;

  /** The pending writes of lobby settings to the room config. A start waits for them. */
  let choices: Promise<unknown> = Promise.resolve();
  const beforeStart = <T>(choice: Promise<T>): Promise<T> => {
    choices = Promise.allSettled([choices, choice]);
    return choice;
  };

  const starter = new ClusterStarter(handle, onProblem);

  async function remove(member: MemberId): Promise<void> {
    if (!(await handle.bots.remove(member))) await door.remove(member);
  }

  async function chooseSeats(size: number): Promise<void> {
    const { people, bots } = seatPlanOf(session, hallStatusOf(handle));
    await facilitator.setSeats(size);
    for (const bot of bots.slice(Math.max(0, size - people.length))) await remove(bot);
  }

  return {
    ...doorActionsOf(handle),
    ...moderationActionsOf(handle),
    ...seatingActionsOf(handle),
    remove,
    start: () => starter.start(choices),
    startAnew: () => starter.startAnew(choices),
    startWith: (people, size) => starter.startWith(people, size),
    changeCluster: (change) => starter.change(change),
    repeatLieUnder: (protocol) => starter.repeatLieUnder(protocol),
    newEpoch: (choice) => starter.order(choice),
    chooseSeats: (size) => beforeStart(chooseSeats(size)),
    chooseProtocol: (protocol) => beforeStart(facilitator.setProtocol(protocol)),
    turnSwitch: (name, on) => beforeStart(facilitator.turnSwitch(name, on)),
    chooseProfile: (profile) => beforeStart(facilitator.setProfile(profile)),
    ...groupActionsOf(handle),
    ...timeActionsOf(handle),
    partition: (sides) => facilitator.partition(sides),
    healAll: () => facilitator.healAll(),
    dropRemovedSeats: () => starter.dropRemovedSeats(),
    allowLies: (allowed) => facilitator.allowLies(allowed),
    keepWriting: (isOn) => beforeStart(facilitator.keepWriting(isOn)),
    allowHallWrites: (allowed) => facilitator.allowHallWrites(allowed),
    record: (recorded) => facilitator.record(recorded),
    deleteRun: () => facilitator.deleteRun(),
    delegate: (member) => facilitator.delegate(member),
    withdraw: (deputy) => facilitator.withdraw(deputy),
    offerPairing: () => pairing.offer(),
    confirmPairing: (number) => pairing.confirm(number),
    askPairing: (code) => pairing.ask(code),
    endPairing: () => pairing.end(),
    seatNewcomers: () => facilitator.seatNewcomers(),
    seatGuest: (guest) => starter.seatGuest(guest),
    async addBots(more) {
      onProblem((await beforeStart(handle.bots.add(more))).problem);
    },
    async giveSeat({ person, bot, by }) {
      const { run } = session;
      if (!run) return;
      const change = { person: person.id, bot: bot.id };
      const leader = handle.bots.sessions.find(({ id }) => id === by);
      // Change the membership in place only if no epoch is pending, because that epoch's roster would undo the change.
      if (leader && !session.roomConfig?.next) {
        const operation = seatTransferRequest(run.membership, change);
        return leader.controls.perform({ type: 'operate', operation });
      }
      const voters = plannedVoters(session).map((id) => (id === bot.id ? person.id : id));
      onProblem(await changeVoters(handle, [...new Set(voters)]));
    },
  };
}
