/** The rude keys and values of a room: who wrote each, and which of them the screens may still show. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { storeReportEntriesMax } from '#runtime/room/messages.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';

export class RudeTexts {
  readonly #room: SimulatedRoom;
  readonly #writers = new Map<string, MemberId>();
  /** By text: the fingerprint under which a facilitator has hidden it. */
  readonly #fingerprints = new Map<string, string>();

  constructor(room: SimulatedRoom) {
    this.#room = room;
  }

  /** A text that nobody else writes, and that is no part of another. */
  newText(writer: MemberId): string {
    const text = `rude${this.#writers.size + 1}!`;
    this.#writers.set(text, writer);
    return text;
  }

  has(text: string): boolean {
    return this.#writers.has(text);
  }

  get writers(): readonly MemberId[] {
    return [...new Set(this.#writers.values())];
  }

  noteHidden(text: string, fingerprint: string): void {
    this.#fingerprints.set(text, fingerprint);
  }

  /** A hidden text on a screen of `people`, or an innocent key that a store has and its screen lacks; `null` if none. */
  problemOn(people: readonly Person[]): string | null {
    const session = this.#room.founder.screen?.session;
    if (!session) return null;
    const texts = [...this.#writers.keys()];
    const hidden = texts.filter((text) => this.#isHidden(text, session));
    const replicas = this.#room.world.inspectReplicas();
    for (const { name, view, guest, memberId } of people) {
      const shown = JSON.stringify(view ?? guest?.state.view ?? null);
      const leaked = hidden.find((text) => shown.includes(text));
      if (leaked) {
        const at = shown.indexOf(leaked);
        return `${name} still sees ${leaked} in ${shown.slice(Math.max(0, at - 80), at + 40)}`;
      }
      const own = replicas.find(
        ({ id, cluster }) => id === memberId && cluster === session.run?.setting.cluster,
      );
      if (!own || !view?.header.seated || view.store.total > storeReportEntriesMax) continue;
      const keys = view.store.entries.map(({ key }) => key);
      const missed = texts.find(
        (key) => own.read(key) !== null && !hidden.includes(key) && !keys.includes(key),
      );
      if (missed) return `${name} does not see the key ${missed}, whose writer is not removed`;
    }
    return null;
  }

  #isHidden(text: string, { moderation }: RoomSession): boolean {
    const writer = this.#writers.get(text) as MemberId;
    return (
      moderation.isRemoved(writer) ||
      moderation.rules.hidden.includes(this.#fingerprints.get(text) ?? '')
    );
  }
}
