/** Who is in which group, and what has happened there. Only the facilitators have this table, and only the coordinator changes it. Pure. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { generateRoomCode, shuffledCopy, type RandomBelow } from '#runtime/room/random.ts';
import type { BreakoutGroup, GroupTable } from '#runtime/room/split/table-schema.ts';
import {
  groupsDoneIn,
  type ExperimentName,
  type Trial,
} from '#runtime/hall/experiment-messages.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import type { GroupChoice, GroupRefusal } from '#runtime/hall/group-messages.ts';
import { experimentResultOf } from './experiments/results.ts';
import { groupSizeOf, groupSizes } from './rules.ts';

const { groupsMax, seatsMax, movesMax, formerMax } = groupLimits;
/** When the clusters start, a group of fewer people is joined with others. */
const peopleMin = 3;

type Member = BreakoutGroup['members'][number];

/** What most members of a group confirm about its present cluster. */
export interface GroupFindings {
  readonly confirmed: BreakoutGroup['confirmed'];
  /** The members who have a seat, and have reported from it. */
  readonly voters: readonly MemberId[];
}

export interface GroupTableContext {
  readonly below: RandomBelow;
  readonly isPresent: (id: MemberId) => boolean;
  /** Whether a member's tab reports from its group's room, so that it could start a cluster at once. */
  readonly isReady: (id: MemberId) => boolean;
  /** Whether a member's tab has been silent for so long that its person has probably left. */
  readonly hasLeft: (id: MemberId) => boolean;
  /** Whether a group works or starts, so that a latecomer would get a replica there. */
  readonly isHealthy: (group: BreakoutGroup) => boolean;
}

const newMember = (id: MemberId): Member => ({
  id,
  moves: 0,
  isDrawn: false,
  hasFailed: false,
  keepsVote: false,
});
const drawnMember = (id: MemberId): Member => ({ ...newMember(id), isDrawn: true });

const emptyTrial: Trial = { deal: null, outcome: null, lie: null };

/** What the order wants all groups to run. */
interface OrderedPlan {
  readonly protocol: RoomProtocolName;
  readonly experiment?: ExperimentName;
  readonly tries: number;
}

/** The table with which a split begins. It keeps the groups and the results of the room's `last` split. */
export function initialGroupTable(
  split: { readonly id: number; readonly protocol: RoomProtocolName },
  last?: GroupTable,
): GroupTable {
  const { results = [], groups = [], version = 0, isGathering } = last ?? {};
  const kept = groups.map((group) => ({
    ...group,
    // A gathering that was broken off goes on, so its small groups are still joined at the start.
    members: isGathering ? group.members : group.members.map(({ id }) => drawnMember(id)),
    confirmed: null,
    trial: emptyTrial,
  }));
  return {
    split: split.id,
    version,
    protocol: split.protocol,
    isGathering: true,
    heals: 0,
    experiment: null,
    tries: 0,
    isUnderWay: false,
    results,
    groups: kept,
  };
}

/** Changes a table in place. */
export class GroupTableEditor {
  readonly table: GroupTable;
  readonly #context: GroupTableContext;
  readonly #groupOf = new Map<MemberId, BreakoutGroup>();

  constructor(table: GroupTable, context: GroupTableContext) {
    this.table = table;
    this.#context = context;
    for (const group of table.groups)
      for (const { id } of group.members) this.#groupOf.set(id, group);
  }

  get people(): readonly Member[] {
    return this.table.groups.flatMap(({ members }) => members);
  }

  /** The groups that have members. */
  get occupied(): readonly BreakoutGroup[] {
    return this.table.groups.filter(({ members }) => members.length > 0);
  }

  groupOf(id: MemberId): BreakoutGroup | undefined {
    return this.#groupOf.get(id);
  }

  /**
   * Ends the gathering. Small groups are joined, and filled with `people` who have no group. The rest are drawn into
   * new groups, unless they are so few that they can join as latecomers.
   *
   * @param people in order of arrival. If there are too few places, the earliest get them
   */
  start(people: readonly MemberId[]): void {
    const size = groupSizeOf(this.table.protocol);
    const rest = people.filter((id) => !this.groupOf(id));
    this.#joinSmallGroups();
    for (const group of this.occupied.filter(({ members }) => members.length < peopleMin)) {
      if (this.#presentIn(group) === 0) continue;
      for (const id of rest.splice(0, size - group.members.length))
        this.#add(drawnMember(id), group);
    }
    if (rest.length >= peopleMin || this.occupied.length === 0) this.#draw(rest);
    for (const group of this.occupied) this.form(group);
    this.table.isGathering = false;
    this.table.version++;
  }

  /**
   * Adds a latecomer to the smallest healthy group that is below the usual size, or else to a new group. Groups grow
   * further only when no number is free, or during an experiment: a new group would keep all others waiting. Returns `false` if all groups are full.
   */
  addLatecomer(id: MemberId): boolean {
    const { isHealthy, isPresent, hasLeft } = this.#context;
    const sizeOf = ({ members }: BreakoutGroup): number =>
      members.filter((one) => isPresent(one.id) || !hasLeft(one.id)).length;
    const open = this.occupied
      .filter((group) => this.#presentIn(group) < seatsMax)
      .sort((a, b) => sizeOf(a) - sizeOf(b));
    const { experiment, protocol } = this.table;
    // An experiment breaks its clusters, and the next one forms them anew.
    const healthy = open.find(
      (group) => this.#presentIn(group) > 0 && (experiment || isHealthy(group)),
    );
    const hasRoom = healthy && (experiment || sizeOf(healthy) < groupSizeOf(protocol));
    const group = hasRoom ? healthy : (this.#emptyGroup() ?? healthy ?? open[0]);
    if (group) this.#add(newMember(id), group);
    return group !== undefined;
  }

  /** Moves person `id` into the chosen group. Returns the reason for a refusal, or `null` on success. */
  move(id: MemberId, choice: GroupChoice): GroupRefusal | null {
    if (choice === 'new') return this.#moveToNewGroup(id);
    const from = this.groupOf(id);
    const to = this.occupied.find(({ number }) => number === choice);
    const member = from?.members.find((one) => one.id === id) ?? newMember(id);
    if (!to) return 'no such group';
    if (to === from) return null;
    if (from && this.table.experiment && !this.table.isGathering) return 'experiment';
    if (member.moves >= movesMax) return 'too many moves';
    if (this.#presentIn(to) >= seatsMax) return 'full';
    if (from?.confirmed?.harm && from.members[0] === member) return 'broken';
    this.remove(id);
    const moves = this.table.isGathering ? 0 : member.moves + 1;
    this.#add({ ...member, moves, isDrawn: false }, to);
    return null;
  }

  /**
   * Removes `id` from its group. If it was the founder (the first member), the group is re-formed. So is a group that
   * cannot list another former member, because it could no longer hide that one's name and values.
   */
  remove(id: MemberId): void {
    const group = this.groupOf(id);
    if (!group) return;
    const wasFirst = group.members[0]?.id === id;
    group.members = group.members.filter((one) => one.id !== id);
    group.former = [...group.former, id];
    this.#groupOf.delete(id);
    this.table.version++;
    if (wasFirst || group.former.length > formerMax) this.form(group);
    this.#count();
  }

  /** Re-forms `group` in a new room. Another member becomes its founder, if one is present. */
  replaceFirst(group: BreakoutGroup): void {
    const [first, ...others] = group.members;
    if (!first) return;
    group.members = [...others, { ...first, hasFailed: true }];
    this.form(group);
  }

  /**
   * Follows a change of the protocol, of the experiment, or of its try. All groups are re-formed, so that no earlier
   * fault stays, and the change does not depend on their first members.
   */
  follow({ protocol, experiment, tries }: OrderedPlan): void {
    const plan = { protocol, experiment: experiment ?? null, tries };
    if (isSame({ ...this.table, ...plan }, this.table)) return;
    Object.assign(this.table, plan, { isUnderWay: experiment !== undefined });
    this.table.version++;
    for (const group of this.table.groups) {
      group.trial = emptyTrial;
      // The first member leads PBFT's first view, so each try gives that role to another person.
      if (experiment) group.members = [...group.members.slice(1), ...group.members.slice(0, 1)];
      this.form(group);
    }
    this.#count();
  }

  /** Remembers how far `group` has come in the running try. */
  recordTrial(group: BreakoutGroup, trial: Trial): void {
    if (isSame(trial, group.trial)) return;
    group.trial = trial;
    this.table.version++;
    this.#count();
  }

  setUnderWay(isUnderWay: boolean): void {
    if (isUnderWay !== this.table.isUnderWay) this.table.version++;
    this.table.isUnderWay = isUnderWay;
  }

  /** Remembers what most members of `group` have confirmed about its present cluster. */
  record(group: BreakoutGroup, { confirmed, voters }: GroupFindings): void {
    const before = structuredClone(group);
    group.confirmed = confirmed;
    for (const member of group.members) member.keepsVote = voters.includes(member.id);
    if (!isSame(group, before)) this.table.version++;
  }

  /** Begins the healing with this count. It takes the seats of absent members, and so their votes. */
  beginHealing(heals: number): void {
    for (const group of this.occupied) group.isHealing = true;
    for (const member of this.people) member.keepsVote &&= this.#context.isPresent(member.id);
    this.table.heals = heals;
    this.table.version++;
  }

  /** Ends the present healing for `group`, which keeps its store. */
  endHealing(group: BreakoutGroup): void {
    group.isHealing = false;
    this.table.version++;
  }

  /** Updates the result of the running experiment. That of an earlier try stays until a group is done. */
  #count(): void {
    const { experiment, groups, results } = this.table;
    if (!experiment) return;
    const result = experimentResultOf(experiment, groups);
    const others = results.filter(({ count }) => count.experiment !== experiment);
    const isFirstTry = others.length === results.length;
    if (isFirstTry || groupsDoneIn(result.count) > 0) this.table.results = [...others, result];
  }

  #moveToNewGroup(id: MemberId): GroupRefusal | null {
    if (!this.table.isGathering) return 'no new group';
    if (this.groupOf(id)?.members.length === 1) return null;
    const group = this.#emptyGroup();
    if (!group) return 'no new group';
    this.remove(id);
    this.#add(newMember(id), group);
    return null;
  }

  /** Joins each small group that has just gathered to the one before it. The groups of an earlier split stay. */
  #joinSmallGroups(): void {
    const small = this.occupied.filter(
      ({ members }) => members.length < peopleMin && !members.some(({ isDrawn }) => isDrawn),
    );
    let target: BreakoutGroup | undefined;
    for (const group of small) {
      const { members } = group;
      if (!target || target.members.length + members.length > groupSizeOf(this.table.protocol)) {
        target = group;
        continue;
      }
      for (const { id } of members) this.move(id, target.number);
    }
  }

  /**
   * Assigns `people` to new random groups. The earliest person of a group becomes its first member: that phone has had
   * the most time to load the app, and a flood of Sybil identities arrives late.
   */
  #draw(people: readonly MemberId[]): void {
    const sizes = groupSizes(people.length, this.table.protocol, this.occupied.length);
    const placed = people.slice(
      0,
      sizes.reduce((sum, size) => sum + size, 0),
    );
    const undrawn = shuffledCopy(placed, this.#context.below);
    for (const size of sizes) {
      const drawn = undrawn.splice(0, size);
      const group = this.#emptyGroup();
      for (const id of placed) if (group && drawn.includes(id)) this.#add(drawnMember(id), group);
    }
  }

  /** Gives `group` a new room, and so an empty store. A result of the running try stays. */
  form(group: BreakoutGroup): void {
    const { isReady, isPresent, below } = this.#context;
    const { members } = group;
    const first =
      members.find(({ id, hasFailed }) => isReady(id) && !hasFailed) ??
      members.find(({ id }) => isReady(id)) ??
      members.find(({ id }) => isPresent(id));
    group.members = members.toSorted((a, b) => Number(b === first) - Number(a === first));
    group.code = generateRoomCode(below);
    group.former = [];
    group.confirmed = null;
    group.isHealing = false;
    if (!group.trial.outcome) group.trial = emptyTrial;
    for (const member of members) member.keepsVote &&= isPresent(member.id);
    this.table.version++;
  }

  /** Adds `member` to `group`. If the group is full, an absent member is evicted. */
  #add(member: Member, group: BreakoutGroup): void {
    const absent = group.members.findLast(({ id }) => !this.#context.isPresent(id));
    if (absent && group.members.length >= seatsMax) this.remove(absent.id);
    group.members.push(member);
    group.former = group.former.filter((id) => id !== member.id);
    this.#groupOf.set(member.id, group);
    this.table.version++;
  }

  /** A group without members, in a new room; `null` if all numbers are taken. */
  #emptyGroup(): BreakoutGroup | null {
    const { groups } = this.table;
    const unused = groups.find(({ members }) => members.length === 0);
    const number = unused?.number ?? groups.length + 1;
    if (number > groupsMax) return null;
    const group = {
      number,
      code: generateRoomCode(this.#context.below),
      members: [],
      former: [],
      confirmed: null,
      isHealing: false,
      trial: emptyTrial,
    };
    groups[number - 1] = group;
    return group;
  }

  #presentIn({ members }: BreakoutGroup): number {
    return members.filter(({ id }) => this.#context.isPresent(id)).length;
  }
}
