/** Who is in which group. Only the facilitators have this table, and only the coordinator changes it. Pure. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { roomCodeSchema } from '#signaling/rules/messages.ts';
import { protocolNameSchema } from '#runtime/room/epoch/genesis.ts';
import { generateRoomCode, shuffledCopy, type RandomBelow } from '#runtime/room/random.ts';
import {
  formerMembersSchema,
  groupLimits,
  groupNumberSchema,
  type GroupRefusal,
} from './messages.ts';
import { groupSizes } from './rules.ts';

const { groupsMax, seatsMax, movesMax, formerMax } = groupLimits;

const memberSchema = v.strictObject({
  id: replicaIdSchema,
  /** How many times this member has changed groups. */
  moves: integerSchema,
  /** Whether the member joined after the group was last formed. */
  isLate: v.boolean(),
  /** Whether this member has been replaced as a group's first member. */
  hasFailed: v.boolean(),
});
type Member = v.InferOutput<typeof memberSchema>;

const groupSchema = v.strictObject({
  number: groupNumberSchema,
  code: roomCodeSchema,
  /** The first member is the founder of the group's room. A group without members keeps its number. */
  members: v.pipe(v.array(memberSchema), v.maxLength(seatsMax)),
  former: formerMembersSchema,
});
export type BreakoutGroup = v.InferOutput<typeof groupSchema>;

export const groupTableSchema = v.strictObject({
  split: integerSchema,
  /** A counter that grows with each change. Of two tables of one split, the facilitators keep the higher version. */
  version: integerSchema,
  protocol: protocolNameSchema,
  groups: v.pipe(v.array(groupSchema), v.maxLength(groupsMax)),
});
export type GroupTable = v.InferOutput<typeof groupTableSchema>;

export interface GroupTableContext {
  readonly below: RandomBelow;
  readonly isPresent: (id: MemberId) => boolean;
  /** Whether a member's tab reports from its group's room, so that it could start a cluster at once. */
  readonly isReady: (id: MemberId) => boolean;
}

const newMember = (id: MemberId): Member => ({ id, moves: 0, isLate: false, hasFailed: false });

/**
 * Assigns `people`, given in order of arrival, to random groups. If there are too few places, the earliest get them.
 * The earliest person of a group becomes its first member: that phone has had the most time to load the app, and a
 * flood of Sybil identities arrives late.
 */
export function drawGroupTable(
  split: { readonly id: number; readonly protocol: RoomProtocolName },
  people: readonly MemberId[],
  below: RandomBelow,
): GroupTable {
  const placed = people.slice(0, groupsMax * seatsMax);
  const undrawn = shuffledCopy(placed, below);
  const groups = groupSizes(placed.length, split.protocol).map((size, i) => {
    const drawn = undrawn.splice(0, size);
    const members = placed.filter((id) => drawn.includes(id)).map(newMember);
    return { number: i + 1, code: generateRoomCode(below), members, former: [] };
  });
  return { split: split.id, version: 0, protocol: split.protocol, groups };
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

  groupOf(id: MemberId): BreakoutGroup | undefined {
    return this.#groupOf.get(id);
  }

  /**
   * Adds a latecomer to the smallest group with somebody present, or else to an empty or new group. Returns `false` if
   * all groups are full.
   */
  addLatecomer(id: MemberId): boolean {
    const open = this.table.groups
      .map((group) => ({ group, size: this.#presentIn(group) }))
      .filter(({ size }) => size < seatsMax)
      .sort((a, b) => a.size - b.size);
    const group = (open.find(({ size }) => size > 0) ?? open[0])?.group ?? this.#addGroup();
    if (group) this.#add(newMember(id), group);
    return group !== null;
  }

  /** Moves member `id` into the group `number`. Returns the reason for a refusal, or `null` on success. */
  move(id: MemberId, number: number): GroupRefusal | null {
    const from = this.groupOf(id);
    const to = this.table.groups[number - 1];
    const member = from?.members.find((one) => one.id === id) ?? newMember(id);
    if (!to) return 'no such group';
    if (to === from) return null;
    if (member.moves >= movesMax) return 'too many moves';
    if (this.#presentIn(to) >= seatsMax) return 'full';
    this.remove(id);
    this.#add({ ...member, moves: member.moves + 1 }, to);
    return null;
  }

  /** Removes `id` from its group. If it was the founder (the first member), the group is re-formed. */
  remove(id: MemberId): void {
    const group = this.groupOf(id);
    if (!group) return;
    const wasFirst = group.members[0]?.id === id;
    group.members = group.members.filter((one) => one.id !== id);
    group.former = [...group.former, id].slice(-formerMax);
    this.#groupOf.delete(id);
    this.table.version++;
    if (wasFirst) this.#form(group);
  }

  /** Re-forms `group` in a new room. Another member becomes its founder, if one is present. */
  replaceFirst(group: BreakoutGroup): void {
    const [first, ...others] = group.members;
    if (!first) return;
    group.members = [...others, { ...first, hasFailed: true }];
    this.#form(group);
  }

  /** Changes the protocol and re-forms all groups, so that the change does not depend on their first members. */
  setProtocol(protocol: RoomProtocolName): void {
    if (protocol === this.table.protocol) return;
    this.table.protocol = protocol;
    this.table.version++;
    for (const group of this.table.groups) this.#form(group);
  }

  /** Gives `group` a new room, and so an empty store. */
  #form(group: BreakoutGroup): void {
    const { isReady, isPresent, below } = this.#context;
    const { members } = group;
    const first =
      members.find(({ id, hasFailed }) => isReady(id) && !hasFailed) ??
      members.find(({ id }) => isReady(id)) ??
      members.find(({ id }) => isPresent(id));
    group.members = members
      .toSorted((a, b) => Number(b === first) - Number(a === first))
      .map((member) => ({ ...member, isLate: false }));
    group.code = generateRoomCode(below);
    group.former = [];
    this.table.version++;
  }

  /** Adds `member` to `group`. If the group is full, an absent member is evicted. */
  #add(member: Member, group: BreakoutGroup): void {
    const absent = group.members.findLast(({ id }) => !this.#context.isPresent(id));
    if (absent && group.members.length >= seatsMax) this.remove(absent.id);
    group.members.push({ ...member, isLate: true });
    group.former = group.former.filter((id) => id !== member.id);
    this.#groupOf.set(member.id, group);
    this.table.version++;
  }

  #addGroup(): BreakoutGroup | null {
    const { groups } = this.table;
    if (groups.length >= groupsMax) return null;
    const code = generateRoomCode(this.#context.below);
    const group = { number: groups.length + 1, code, members: [], former: [] };
    groups.push(group);
    return group;
  }

  #presentIn({ members }: BreakoutGroup): number {
    return members.filter(({ id }) => this.#context.isPresent(id)).length;
  }
}
