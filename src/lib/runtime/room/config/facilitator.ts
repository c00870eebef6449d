/** The orders of a room's facilitators. Each is a new room config. In the tab of a guest they do nothing. */
import { defaultSwitchChoice, protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { withChosenSwitch } from '#protocols/shared/contract/switches.ts';
import type { RoomPace } from '#protocols/shared/contract/timing.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { policySignerOf, type Door } from '#signaling/rules/signed-policy.ts';
import {
  activityConfigOf,
  withActivityConfig,
  type Activity,
  type ActivityConfigChange,
} from '../activity.ts';
import { isRunKept } from '../recording/recording-order.ts';
import { nextConfigCounterValue, type RoomConfig } from './room-config.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { firstFacilitatorOf } from '../entry/hall-hosting.ts';
import type { RoomConfigUpdate } from './config-store.ts';
import { withoutPrivacy } from './door-changes.ts';
import { EpochChanger } from './epoch-changer.ts';
import {
  assignRandomNames,
  type ModerationChange,
  moderationEntriesMax,
} from '../moderation/moderation-config.ts';
import { fullMeshMembersMax, roomTopologyOf } from '../relays/relay-manager.ts';
import type { RoomSession } from '../session.ts';
import { randomBelowOf } from '../random.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';

type Split = NonNullable<RoomConfig['split']>;

/** The protocol that all breakout groups run, the instruction that their phones show, and their experiment, if any. */
export type GroupPlan = Pick<Split, 'protocol' | 'instruction' | 'experiment'>;

/** Ends the experiment of `split`, and takes its instruction away. */
const inFreePlay = ({ experiment, ...split }: Split): Split =>
  experiment ? { ...split, instruction: '' } : split;

const instructionLineOf = (typed: string): string =>
  shorten(typed.trim(), groupLimits.instructionCharactersMax);

/** The room returns to a full mesh after few people have been present for this long. The delay outlasts short outages. */
const fewPresentMs = 40_000;

export class Facilitator {
  readonly epochs: EpochChanger;
  readonly #session: RoomSession;
  /** Whether relaying is on because the room is large. If a measurement in this tab switched it on, it stays on. */
  #relays = false;
  /** Since when a room that uses relays has had only a few people; `null` otherwise. */
  #fewSince: number | null = null;
  /** Whether the order that ends relaying is being written. */
  #isEndingRelays = false;
  /** Whether an order that assigns random names is being written. */
  #isDrawing = false;

  constructor(session: RoomSession) {
    this.#session = session;
    this.epochs = new EpochChanger(session);
    session.listen((event) => {
      if (!session.isFacilitator) return;
      if (event.type === 'roomConfig') this.#noteRelays(event);
      this.#relayWhenMany();
      this.#linkAllWhenFew();
      this.#drawForNewcomers();
    });
  }

  /** Whether this tab may give orders. */
  get isOpen(): boolean {
    return this.#session.isFacilitator;
  }

  /** Founder only: `member` may give all orders from now on, but cannot remove a facilitator or delegate. */
  delegate(member: MemberId): Promise<void> {
    return this.#session.config.store.delegate((deputies) => [...deputies, member]);
  }

  /**
   * Founder only: revokes a deputy's rights. All orders that it signs from now on are invalid, whatever their number.
   * Its seated bots stay until the next epoch, because the quorum may need them.
   */
  async withdraw(deputy: MemberId): Promise<void> {
    const { config, run, founder } = this.#session;
    if (deputy === founder) return;
    const seated = run?.membership.members ?? [];
    await config.store.delegate(
      (deputies) => deputies.filter((id) => id !== deputy),
      ({ bots }) => ({ bots: bots.filter(({ id, tab }) => tab !== deputy || seated.includes(id)) }),
    );
  }

  /** Changes the door. `change` is retried after a concurrent order, so it must have no side effects. */
  changeDoor(change: (before: Door) => Door): Promise<void> {
    return this.#session.config.store.updateDoor(change);
  }

  setProfile(profile: RoomPace): Promise<void> {
    return this.#update(() => ({ profile }));
  }

  /** Sets the next epoch's protocol, and resets the switches to its defaults. */
  setProtocol(protocol: RoomProtocolName): Promise<void> {
    return this.#update(() => ({ protocol, ...defaultSwitchChoice(protocol) }));
  }

  /** Bots fill the first epoch up to this many seats. */
  setSeats(seats: number): Promise<void> {
    return this.#update(() => ({ seats }));
  }

  turnSwitch(name: string, on: boolean): Promise<void> {
    return this.#update((config) =>
      withChosenSwitch(config, name, on, protocolNamed(config.protocol).switches),
    );
  }

  /** Whether people may make their own replicas lie. If not, lying replicas stop at once. */
  allowLies(lies: boolean): Promise<void> {
    return this.#update(() => ({ lies }));
  }

  /** Sets whether the replicas' clients generate writes automatically. */
  keepWriting(keepWriting: boolean): Promise<void> {
    return this.#update(() => ({ keepWriting }));
  }

  /** Ends a demo's privacy. From now on, other devices can enter, and get seats without a press. */
  seatNewcomers(): Promise<void> {
    return this.#session.config.store.updateWithDoor(({ roomConfig, door }) => ({
      roomConfig: { ...roomConfig, seatsNewcomers: true },
      door: withoutPrivacy(door),
    }));
  }

  /** Whether the guests of the hall may write. If not, their writes that wait are refused. */
  allowHallWrites(hallWrites: boolean): Promise<void> {
    return this.#update(() => ({ hallWrites }));
  }

  /** Starts or stops recording. After a stop, all tabs keep what they have. */
  record(recorded: boolean): Promise<void> {
    return this.#update((config) => ({
      recorded,
      keepsRun: isRunKept(config) && (config.genesis !== null || config.split !== null),
    }));
  }

  /** Stops recording, and makes all tabs delete what they have. A tab that is away does so when it returns. */
  deleteRun(): Promise<void> {
    return this.#update(({ runDeletions = 0 }) => ({
      recorded: false,
      keepsRun: false,
      runDeletions: nextConfigCounterValue(runDeletions),
    }));
  }

  setPresenter(presenter: MemberId | null): Promise<void> {
    return this.#update(() => ({ presenter }));
  }

  /** Tells all tabs which code they will need next, in this order. */
  setUpcomingCode(upcomingCode: RoomConfig['upcomingCode']): Promise<void> {
    return this.#update(() => ({ upcomingCode }));
  }

  /** Starts, changes or ends an activity. */
  setActivity<Config>(
    activity: Activity<Config>,
    change: ActivityConfigChange<Config>,
  ): Promise<void> {
    return this.#update((roomConfig) => {
      const config = change(activityConfigOf(roomConfig, activity));
      return { activities: withActivityConfig(roomConfig.activities, activity, config) };
    });
  }

  freeze(frozen: boolean): Promise<void> {
    return this.#update(() => ({
      frozen: frozen ? this.#session.clock.wallClock() : null,
      byHand: false,
    }));
  }

  /** Freezes the room in manual mode, in which people advance their replicas one step at a time. */
  playByHand(): Promise<void> {
    return this.#update(() => ({ frozen: this.#session.clock.wallClock(), byHand: true }));
  }

  /** Whether a message that is held at a desk stops all clocks. */
  allowClockStops(clockStops: boolean): Promise<void> {
    return this.#update(() => ({ clockStops }));
  }

  /** Starts the clocks that desks have stopped. The messages stay held. */
  startClocks(): Promise<void> {
    return this.#update(({ clockStarts = 0 }) => ({
      clockStarts: nextConfigCounterValue(clockStarts),
    }));
  }

  /** Cuts all links between two sides, until the next partition, healing or epoch. `null` ends only this cut. */
  partition(partition: PartitionSides | null): Promise<void> {
    return this.#update(() => ({ partition }));
  }

  /** Ends the faults of all links. Crashed replicas stay crashed: only their own people restart them. */
  healAll(): Promise<void> {
    return this.#update(({ heals }) => ({ heals: nextConfigCounterValue(heals), partition: null }));
  }

  /** Gives or takes back names, hides values, or blanks the wall. */
  moderate(change: ModerationChange): Promise<void> {
    return this.#update(({ moderation }) => ({
      moderation: { ...moderation, ...change(moderation) },
    }));
  }

  /** Lets neighbours form groups until {@link split} starts the clusters. Clusters that run already go on. */
  gather(plan: GroupPlan): Promise<void> {
    return this.#planGroups(plan, {});
  }

  /** Starts a cluster in each group. People who have no group yet are drawn at random. */
  split(plan: GroupPlan): Promise<void> {
    return this.#planGroups(plan, { isGathering: false });
  }

  /** A plan with an experiment begins a new try of it. */
  #planGroups(
    { protocol, instruction, experiment }: GroupPlan,
    phase: { readonly isGathering?: false },
  ): Promise<void> {
    const id = randomBelowOf(this.#session.platform)(2 ** 32);
    const plan = { protocol, instruction: instructionLineOf(instruction) };
    return this.#update(({ split }) => {
      const before = split ? inFreePlay(split) : { id, heals: 0, tries: 0, isGathering: true };
      const nextTry = experiment && { experiment, tries: nextConfigCounterValue(before.tries) };
      return { split: { ...before, ...phase, ...plan, ...nextTry } };
    });
  }

  /** Ends the experiment. All groups start again, and people get all controls. */
  playFreely(): Promise<void> {
    return this.#changeFreePlay(() => ({}));
  }

  /** Sets the instruction that the phones of all groups show. An empty string clears it. */
  instructGroups(instruction: string): Promise<void> {
    return this.#changeFreePlay(() => ({ instruction: instructionLineOf(instruction) }));
  }

  /** All groups start again with this protocol, the same people and an empty store. */
  setGroupProtocol(protocol: RoomProtocolName): Promise<void> {
    return this.#changeFreePlay(() => ({ protocol }));
  }

  /** Ends all faults in all groups: also crashes, pauses and lies. */
  healGroups(): Promise<void> {
    return this.#changeFreePlay(({ heals }) => ({ heals: nextConfigCounterValue(heals) }));
  }

  /** Such a change would spoil an experiment, so it ends that. */
  #changeFreePlay(change: (split: Split) => Partial<Split>): Promise<void> {
    return this.#update(({ split }) => ({
      split: split && { ...inFreePlay(split), ...change(split) },
    }));
  }

  /** Ends the split: everybody returns from the groups to this room. */
  callBack(): Promise<void> {
    return this.#update(() => ({ split: null }));
  }

  /** Updates `#relays` if another facilitator, or this tab before a reload, has switched relaying on or off. */
  #noteRelays({ roomConfig, before, policy }: RoomConfigUpdate): void {
    if (before?.relayed === roomConfig.relayed) return;
    if (!before || policySignerOf(policy) !== this.#session.id) this.#relays = roomConfig.relayed;
  }

  /**
   * Switches relaying on for watchers when the room is too large for a full mesh. Signaling sockets without a link do
   * not count: they would get places in the relay tree, and forward nothing.
   */
  #relayWhenMany(): void {
    const { roomConfig } = this.#session;
    if (this.#relays || !roomConfig || roomConfig.relayed) return;
    const { present } = roomTopologyOf(this.#session);
    const linked = present.filter((id) => this.#session.links.hasProvedKey(id));
    if (linked.length <= fullMeshMembersMax) return;
    this.#relays = true;
    void this.#update(() => ({ relayed: true }));
  }

  /**
   * Returns to a full mesh once the crowd is in the hall, was removed, or has left. Absent people count for a while,
   * because they may come back and links should not flap. Only the first facilitator decides, so that two with
   * different member lists do not undo each other's orders.
   */
  #linkAllWhenFew(): void {
    const session = this.#session;
    const { roomConfig, members, door, moderation } = session;
    if (!roomConfig?.relayed || this.#isEndingRelays) return;
    if (firstFacilitatorOf(session) !== session.id) return;
    if (!this.#relays && !door.hall) return;
    const people = members
      .all()
      .filter(({ id, present }) => present || !(session.isInHall(id) || moderation.isRemoved(id)));
    const areFew = (count: number) => count - roomConfig.bots.length <= fullMeshMembersMax / 2;
    const now = session.clock.now();
    this.#fewSince = areFew(members.present().length) ? (this.#fewSince ?? now) : null;
    const hasCrowdLeft = this.#fewSince !== null && now - this.#fewSince >= fewPresentMs;
    if (!hasCrowdLeft && !areFew(people.length)) return;
    this.#fewSince = null;
    this.#relays = false;
    this.#isEndingRelays = true;
    void this.#update(() => ({ relayed: false })).finally(() => (this.#isEndingRelays = false));
  }

  /** Registers newcomers for random names. Names may collide, so the config fixes an order that all screens use. */
  #drawForNewcomers(): void {
    const { roomConfig, members } = this.#session;
    const drawn = new Set(roomConfig?.moderation.drawn);
    if (drawn.size === 0 || drawn.size >= moderationEntriesMax || this.#isDrawing) return;
    const people = members.present().map(({ id }) => id);
    if (people.every((id) => drawn.has(id))) return;
    this.#isDrawing = true;
    const drawing = this.moderate((before) =>
      before.drawn ? assignRandomNames(people)(before) : {},
    );
    void drawing.finally(() => (this.#isDrawing = false));
  }

  #update(change: (roomConfig: RoomConfig) => Partial<RoomConfig>): Promise<void> {
    return this.#session.config.store.update(change);
  }
}
