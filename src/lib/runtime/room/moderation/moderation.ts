/** What the screens of one member may show of other people: their names, and the keys and values that they wrote. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { isOnDoorList, type Door } from '#signaling/rules/signed-policy.ts';
import { botNameSchema, type RoomConfig } from '../config/room-config.ts';
import { namedRosterOf } from '#runtime/membership/genesis.ts';
import type { MemberDirectory } from '../member-directory.ts';
import { type NameRecord, buildNameTable, unknownName } from './name-table.ts';
import {
  noModeration,
  textFingerprintOf,
  type ModerationConfig,
  type TextReview,
} from './moderation-config.ts';
import { findReturningMembers, type ReturningMember } from './second-device.ts';
import { WriterIndex, type WriterTest } from './writer-index.ts';

/** What moderation reads of a session. */
export interface ModerationSource {
  readonly roomConfig: RoomConfig | null;
  readonly door: Door;
  readonly facilitators: readonly MemberId[];
  readonly members: MemberDirectory;
}

/** The merged moderation orders of all rooms that this member follows. The object is replaced only when they change. */
export interface ModerationRules extends ModerationConfig {
  /** The removed people whom this tab knows or the door's list names. For any other id, use `Moderation.isRemoved`. */
  readonly removed: ReadonlySet<MemberId>;
  /** Whether anybody is removed. */
  readonly hasRemoved: boolean;
  /** The reviews of today's facilitators that know every removal. */
  readonly reviews: TextReview[];
}

/** Whether `id` counts as removed because the room admits only its allowlist, and `id` is not on it. */
const isUnlisted = ({ door, facilitators }: ModerationSource, id: MemberId): boolean =>
  door.allowListOnly === true && !isOnDoorList(door, id) && !facilitators.includes(id);

const rosterOf = ({ genesis, seatNames }: RoomConfig): readonly NameRecord[] =>
  genesis ? namedRosterOf(genesis.genesis, seatNames) : [];

/** A fingerprint that changes with each removal. */
export const removalsOf = ({ door, roomConfig }: ModerationSource): string =>
  sha256Hex(JSON.stringify([door.removed, door.allowListOnly, roomConfig?.removalsOfMany])).slice(
    0,
    16,
  );

function currentReviewsOf(room: ModerationSource): readonly TextReview[] {
  const { reviews = [] } = room.roomConfig?.moderation ?? {};
  return reviews.filter(
    ({ id, removals }) => room.facilitators.includes(id) && removals === removalsOf(room),
  );
}

export class Moderation {
  readonly writers = new WriterIndex();
  /** Writers whom this tab has met in the room, also before a reload. Only a facilitator's tab keeps them. */
  metWriters: ReadonlySet<MemberId> = new Set();
  /** The names of the hall's guests, who have no links. Only a facilitator's tab knows them. */
  hall: { readonly named: readonly (NameRecord & { readonly isPresent: boolean })[] } = {
    named: [],
  };
  /** People whom a facilitator's messages still mention, and who may have left before this tab came. Replace the list to change it. */
  mentioned: readonly NameRecord[] = [];
  readonly #room: ModerationSource;
  /** The rooms whose orders apply to this member, its own room last. */
  #rooms: readonly ModerationSource[];
  /** Every bot that any room config has listed. Removed bots are kept, because views of the past still show them. */
  readonly #bots = new Map<MemberId, NameRecord>();
  /** The inputs from which the cached `#rules` and `#names` were computed. */
  #sources: readonly unknown[] = [];
  #rulesText = '';
  #rules: ModerationRules = { ...noModeration, reviews: [], removed: new Set(), hasRemoved: false };
  #verdicts: ReadonlyMap<string, boolean> = new Map();
  #names: ReadonlyMap<MemberId, string> = new Map();
  /** A lazy cache for {@link returners}, which takes a few ms to compute with a hall. */
  #returners: readonly ReturningMember[] | null = null;

  constructor(room: ModerationSource) {
    this.#room = room;
    this.#rooms = [room];
  }

  /**
   * Also applies the moderation orders of `other`, ahead of this room's own. A group applies those of the main room,
   * and a bot those of the person in whose tab it runs.
   */
  follow(other: Moderation): void {
    this.#rooms = [...other.#rooms, ...this.#rooms];
  }

  get rules(): ModerationRules {
    this.#update();
    return this.#rules;
  }

  /** By fingerprint, whether the facilitators' reviews show a text. */
  get verdicts(): ReadonlyMap<string, boolean> {
    this.#update();
    return this.#verdicts;
  }

  /** The name of each known member on all screens. It stays the same object until somebody comes, goes or is renamed. */
  get names(): ReadonlyMap<MemberId, string> {
    this.#update();
    return this.#names;
  }

  /** The current display name of `id`. Do not cache it, because the facilitator may change it. */
  nameOf(id: MemberId): string {
    return this.names.get(id) ?? unknownName;
  }

  /** Whether the person `id` is removed, also if this tab has never met that key. Nothing of such a person counts. */
  isRemoved(id: MemberId): boolean {
    return this.rules.removed.has(id) || (isUnlisted(this.#room, id) && !this.#bots.has(id));
  }

  /**
   * Whether `id` has entered the room, as far as this tab knows. A lying seat can write under keys that never entered,
   * and that nobody can remove.
   */
  hasEntered(id: MemberId): boolean {
    return (
      this.names.has(id) ||
      this.metWriters.has(id) ||
      this.#rooms.some(
        ({ door, facilitators }) => isOnDoorList(door, id) || facilitators.includes(id),
      )
    );
  }

  /**
   * Whether screens hide `text` because a removed person may have written some of it. The facilitators' reviews decide.
   * A text that none of them lists, such as one that is a moment old, needs writers that this tab knows.
   */
  lacksWriter(text: string): boolean {
    if (!this.rules.hasRemoved) return false;
    const { verdicts } = this;
    return !this.hasWriter(text, (one) => {
      const verdict = verdicts.size > 0 ? verdicts.get(textFingerprintOf(one)) : undefined;
      return verdict ?? (this.writers.isOwnQuote(one) || undefined);
    });
  }

  /** Whether people who have entered, and are not removed, wrote all of `text`. `verdictOf` overrides this tab's claims. */
  hasWriter(text: string, verdictOf: WriterTest['verdictOf']): boolean {
    const { removed, proxies } = this.rules;
    return this.writers.isAdmitted(text, {
      verdictOf,
      isAdmitted: (id) => this.hasEntered(id) && !this.isRemoved(id),
      removed,
      proxies: proxies.map(({ id }) => id),
    });
  }

  /**
   * The people who seem to be back on another device, and still lack their name and score. Claims to a facilitator's
   * name are left out.
   */
  returners(facilitators: readonly MemberId[]): readonly ReturningMember[] {
    const { given, removed } = this.rules;
    if (!this.#returners) {
      const replaced = new Set(given.map(({ was }) => was));
      const givenTo = new Map(given.map(({ id, name }) => [id, name]));
      const people = this.#typed(this.#rooms.flatMap(({ roomConfig }) => roomConfig ?? []))
        .filter(({ id, name }) => name !== '' && !this.#bots.has(id))
        .filter(({ id }) => !removed.has(id) && !replaced.has(id))
        .map((person) => ({ ...person, name: givenTo.get(person.id) ?? person.name }));
      this.#returners = findReturningMembers(people);
    }
    return this.#returners.filter(({ was }) => !facilitators.includes(was));
  }

  #update(): void {
    const sources: unknown[] = [this.mentioned, this.hall.named];
    for (const { roomConfig, door, members } of this.#rooms)
      sources.push(roomConfig, door, members.version);
    if (sources.every((source, i) => source === this.#sources[i])) return;
    this.#sources = sources;
    this.#returners = null;
    const roomConfigs = this.#rooms.flatMap(({ roomConfig }) => roomConfig ?? []);
    // A bot that was removed keeps its seat, and its name in `seatNames`, until the next epoch.
    const seats = roomConfigs.flatMap(rosterOf);
    const seatedBots = seats.filter(
      ({ id, name }) => v.is(botNameSchema, name) && !this.#isPerson(id),
    );
    for (const bot of [...seatedBots, ...roomConfigs.flatMap(({ bots }) => bots)])
      this.#bots.set(bot.id, bot);
    this.#applyOrders(roomConfigs);
    this.#names = buildNameTable({
      ...this.#rules,
      bots: [...this.#bots.values()],
      typed: this.#typed(roomConfigs),
    });
  }

  /** Whether `id` is a person. The signaling server announces names only for people, not for bots. */
  #isPerson(id: MemberId): boolean {
    return this.#rooms.some(({ members }) => {
      const name = members.get(id)?.name ?? '';
      return name !== '' && !v.is(botNameSchema, name);
    });
  }

  #applyOrders(roomConfigs: readonly RoomConfig[]): void {
    const all = roomConfigs.map(({ moderation }) => moderation);
    const removed = this.#rooms.flatMap((room) => [
      ...room.door.removed,
      ...this.#unlistedIn(room),
    ]);
    const allowLists = this.#rooms.flatMap(({ door }) =>
      door.allowListOnly ? [door.admitted, door.admittedGuests] : [],
    );
    const reviews = this.#rooms.flatMap(currentReviewsOf);
    const text = JSON.stringify([all, removed, allowLists, reviews.map(({ id }) => id)]);
    if (text === this.#rulesText) return;
    this.#rulesText = text;
    const drawing = all.find(({ drawn }) => drawn !== null);
    this.#rules = {
      given: all.flatMap(({ given }) => given),
      drawn: drawing?.drawn ?? null,
      ...(all.some(({ isDrawnForGood }) => isDrawnForGood) && { isDrawnForGood: true }),
      hidden: all.flatMap(({ hidden }) => hidden),
      blank: all.some(({ blank }) => blank),
      proxies: all.flatMap(({ proxies }) => proxies),
      reviews,
      removed: new Set(removed),
      hasRemoved: removed.length > 0 || allowLists.length > 0,
    };
    // One facilitator may know of a writer whom another has missed, so a text that any review shows is shown.
    this.#verdicts = new Map([
      ...reviews.flatMap(({ withheld }) => withheld.map((one) => [one, false] as const)),
      ...reviews.flatMap(({ shown }) => shown.map((one) => [one, true] as const)),
    ]);
  }

  /** The people of `room` whom this tab knows by name, and who count as removed because the allowlist omits them. */
  #unlistedIn(room: ModerationSource): readonly MemberId[] {
    if (!room.door.allowListOnly) return [];
    const known = [
      ...room.members.all(),
      ...(room.roomConfig ? rosterOf(room.roomConfig) : []),
      ...(room === this.#room ? [...this.hall.named, ...this.mentioned] : []),
    ];
    return known
      .filter(({ id, name }) => name !== '' && !v.is(botNameSchema, name) && !this.#bots.has(id))
      .map(({ id }) => id)
      .filter((id) => isUnlisted(room, id));
  }

  /**
   * All known people with their typed names. Seats come first, so that nobody takes a seat's name. The roster also
   * supplies seats that left before this tab joined.
   */
  #typed(
    roomConfigs: readonly RoomConfig[],
  ): readonly (NameRecord & { readonly present: boolean })[] {
    const roster = roomConfigs.flatMap(rosterOf);
    const seenMembers = [
      ...this.#rooms.flatMap(({ members }) => members.all()),
      ...this.hall.named.map(({ id, name, isPresent }) => ({ id, name, present: isPresent })),
    ];
    const ids = new Set([...roster, ...seenMembers, ...this.mentioned].map(({ id }) => id));
    const names = new Map([...this.mentioned, ...roster].map(({ id, name }) => [id, name]));
    for (const { id, name } of seenMembers.toReversed()) if (name !== '') names.set(id, name);
    const here = new Set(seenMembers.flatMap(({ id, present }) => (present ? id : [])));
    return [...ids].map((id) => ({ id, name: names.get(id) ?? '', present: here.has(id) }));
  }
}
