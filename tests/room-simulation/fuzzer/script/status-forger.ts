/** Keys in the hall that send well-formed false statuses while the room is split. None ever enters the room of a group. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { GroupPlace, GroupReport, GroupStatus } from '#runtime/hall/group-messages.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { ScriptKey } from './script-key.ts';

const forgeries = [
  /** Its group has a cluster that this key has made up. */
  'false roster',
  /** It names the real cluster, and speaks for all seats. */
  'false seats',
  /** The same for a group that it is not in. */
  'other group',
  /** It is in the room of its group, and no cluster ever begins. */
  'never starts',
  'asks to move',
  'is a screen',
] as const;
type Forgery = (typeof forgeries)[number];

/** All other keys say nothing of groups. They are drawn all the same, and never come. */
const forgingKeysMax = 12;
const repeatMs = 2_000;

export class StatusForger {
  readonly #room: SimulatedRoom;
  readonly #random: SeededRandom;
  readonly #forgeries = new Map<ScriptKey, Forgery>();
  /** By the number of a group: the keys that have accused its people as its members. */
  readonly #accusers = new Map<number, Set<ScriptKey>>();
  #sentAt = -Infinity;

  constructor(room: SimulatedRoom) {
    this.#room = room;
    this.#random = new SeededRandom(room.world.seed, 'false statuses');
  }

  /** Up to `count` more of `keys` forge from now on, first those in people's groups. Returns whether any does. */
  add(keys: readonly ScriptKey[], count: number): boolean {
    const neighbours = this.#places.flatMap(({ members }) => members.map(({ id }) => id));
    const added = keys
      .filter((key) => key.canSpeak && !this.#forgeries.has(key))
      .sort((a, b) => Number(neighbours.includes(b.id)) - Number(neighbours.includes(a.id)))
      .slice(0, Math.min(count, forgingKeysMax - this.#forgeries.size));
    for (const key of added) this.#forgeries.set(key, this.#random.pick(forgeries));
    return added.length > 0;
  }

  speaksFor(id: MemberId): boolean {
    return [...this.#forgeries.keys()].some((key) => key.id === id && key.canSpeak);
  }

  accusersIn(number: number): number {
    return this.#accusers.get(number)?.size ?? 0;
  }

  /** To be called whenever people look at their screens. */
  tick(): void {
    const { now, people } = this.#room;
    const [split] = people.flatMap(({ screen }) => screen?.session.roomConfig?.split?.id ?? []);
    if (split === undefined || now - this.#sentAt < repeatMs) return;
    this.#sentAt = now;
    for (const [key, forgery] of this.#forgeries) {
      const place = key.assignment?.split === split ? key.assignment.place : null;
      const request: GroupStatus['request'] =
        forgery === 'asks to move'
          ? { attempt: Math.floor(now), number: this.#random.between(1, 4) }
          : null;
      const report = place && this.#reportOf(key, forgery, place);
      const isWatching = forgery === 'is a screen' && this.#random.chance(900);
      key.sendGroupStatus({ group: { split, request, report }, isWatching });
    }
  }

  /** The script looks over people's shoulders. */
  get #places(): readonly GroupPlace[] {
    return this.#room.people.flatMap(({ groups }) => groups?.place ?? []);
  }

  #reportOf(key: ScriptKey, forgery: Forgery, own: GroupPlace): GroupReport | null {
    if (forgery === 'never starts') return { code: own.code, cluster: null };
    const place =
      forgery === 'other group' ? this.#places.find(({ number }) => number !== own.number) : own;
    if (!place) return null;
    if (place === own)
      this.#accusers.set(
        own.number,
        (this.#accusers.get(own.number) ?? new Set<ScriptKey>()).add(key),
      );
    const member = this.#room.people.find(({ groups }) => groups?.place?.code === place.code);
    const isInside = member?.screen?.session.code === place.code;
    const real = isInside && forgery !== 'false roster' ? member.screen?.session : null;
    const seats =
      real?.run?.genesis.roster.map(({ id }) => (real.nameOf(id).startsWith('Bot ') ? null : id)) ??
      place.members.map(({ id }) => id);
    const convicted = [...seats.keys()];
    const replicas = convicted.map((seat) => ({
      seat,
      condition: this.#random.pick(['running', 'crashed'] as const),
      leader: seats.length - 1,
      commits: this.#random.chance(500),
      lies: true,
      says: seat % 2,
    }));
    const id = real?.run?.setting.cluster ?? 'f'.repeat(16);
    const harm = this.#random.pick(['forked', 'stopped', null] as const);
    const told = [0, 1] as const;
    return {
      code: place.code,
      cluster: { id, seats, replicas, convicted, liars: seats.length, harm, isNext: false, told },
    };
  }
}
