/**
 * The list of people in the room, in order of arrival. It keeps absent members, but drops those who left the server
 * without ever making a link. A facilitator's seat stores the list, because a locked room admits only the people on it.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import { namedRosterOf } from '#runtime/membership/genesis.ts';
import type { RoomSession } from '../session.ts';

const recordKey = (code: string): string => `guests/${code}`;

const guestSchema = v.strictObject({
  id: replicaIdSchema,
  name: v.string(),
  /** When this tab first heard of the guest, in ms since 1970. */
  since: integerSchema,
  /** Whether the guest has ever proved its key to this seat. */
  hasLinked: v.boolean(),
});
export type ListedGuest = v.InferOutput<typeof guestSchema>;

export class GuestList {
  readonly #session: RoomSession;
  #guests: readonly ListedGuest[] = [];
  #stored = '[]';

  constructor(session: RoomSession) {
    this.#session = session;
  }

  /** Every person but this tab's own, earliest first. Removed people are among them. */
  get all(): readonly ListedGuest[] {
    return this.#guests;
  }

  /** The guests who are connected to the signaling server, have no seat, and have never made a link. */
  get unlinked(): readonly ListedGuest[] {
    const { members, run } = this.#session;
    return this.#guests.filter(
      ({ id, hasLinked }) =>
        !hasLinked && members.get(id)?.isAtServer && !run?.membership.members.includes(id),
    );
  }

  /** Loads the list stored before a reload, and adds its guests to the session as absent. */
  async load(): Promise<void> {
    const { seat, code } = this.#session;
    const kept = await seat.get(recordKey(code));
    const parsed = v.safeParse(v.array(guestSchema), kept.ok ? kept.value : undefined);
    this.#guests = parsed.success ? parsed.output : [];
    for (const { id, name } of this.#guests) this.#noteAbsent(id, name);
  }

  /** Brings the list up to date with what the session knows. */
  update(): void {
    const session = this.#session;
    const { members } = session;
    const { run, roomConfig } = session;
    const roster = run?.genesis.roster ?? [];
    const seats = run?.membership.members ?? [];
    const { admitted, removed } = session.door;
    // Add the people whom the room config names: another facilitator may have met them before they went offline.
    if (session.isFacilitator) {
      const namedSeats = run ? namedRosterOf(run.genesis, roomConfig?.seatNames) : [];
      for (const { id, name } of namedSeats) this.#noteAbsent(id, name);
      for (const id of [...seats, ...admitted, ...removed]) this.#noteAbsent(id, '');
    }
    const named = new Set([...roster.map(({ id }) => id), ...seats, ...admitted, ...removed]);
    const guests = this.#merged();
    const absent = guests.filter(({ id }) => !named.has(id) && !members.get(id)?.present);
    // If Sybil identities overfill the list, keep the earliest guests that have made a link.
    const places = policyLimits.admittedMax - (guests.length - absent.length - removed.length);
    const kept = new Set(absent.filter((guest) => guest.hasLinked).slice(0, Math.max(0, places)));
    // Keep an unreachable guest who is still connected to the server, so that a facilitator can see and remove it.
    const forgotten = new Set(
      absent.filter((guest) => !kept.has(guest) && !members.get(guest.id)?.isAtServer),
    );
    for (const { id } of forgotten) members.forget(id);
    this.#guests = guests.filter((guest) => !forgotten.has(guest));
    if (session.isFacilitator) this.#store();
  }

  #merged(): readonly ListedGuest[] {
    const session = this.#session;
    const bots = new Set(session.roomConfig?.bots.map(({ id }) => id));
    const guests = new Map(this.#guests.map((guest) => [guest.id, guest]));
    for (const { id, name } of session.members.all()) {
      const before = guests.get(id);
      guests.set(id, {
        id,
        name: name || (before?.name ?? ''),
        since: before?.since ?? session.clock.wallClock(),
        hasLinked: (before?.hasLinked ?? false) || session.links.hasProvedKey(id),
      });
    }
    return [...guests.values()].filter(({ id }) => id !== session.id && !bots.has(id));
  }

  #noteAbsent(id: MemberId, name: string): void {
    const session = this.#session;
    if (!session.members.get(id)) session.presence.onServerReport(id, { name, present: false });
  }

  #store(): void {
    const text = JSON.stringify(this.#guests);
    if (text === this.#stored) return;
    this.#stored = text;
    const { seat, code } = this.#session;
    void seat.put(recordKey(code), [...this.#guests]);
  }
}
