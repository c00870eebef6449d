/** *Try it under PBFT*, or under Raft: the liar of one cluster tells the same two words in the next, from its first seat. */
import type { Behaviour, LieWords } from '#protocols/shared/checking/behaviour.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn, protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import type { RoomSession } from '../session.ts';
import type { ProgressReport } from '../traces/progress.ts';

/** A lie with two words, in a form that outlasts its roster. */
export interface ToldWords<Id> {
  readonly words: LieWords;
  /** The replicas that were told the second word. */
  readonly victims: readonly Id[];
}

/** The newest of `lies` that has words; `null` if none has. */
export function toldWordsIn<Id>(
  lies: readonly Behaviour[],
  roster: readonly Id[],
): ToldWords<Id> | null {
  const { words, to } = lies.findLast((lie) => lie.words) ?? {};
  return words ? { words, victims: roster.filter((_, place) => to?.includes(place)) } : null;
}

/** Turns the ring so that `liar` has the first seat, which leads the first view. Neighbours stay neighbours. */
export function withLiarFirst<Id>(seats: readonly Id[], liar: Id): readonly Id[] {
  const place = Math.max(0, seats.indexOf(liar));
  return [...seats.slice(place), ...seats.slice(0, place)];
}

/** The lie with which the first seat of `roster` tells the same words. New replicas are told the first word. */
export async function repeatedLie<Id>(
  protocol: ProtocolName,
  { words, victims }: ToldWords<Id>,
  roster: readonly Id[],
): Promise<Behaviour | null> {
  const what = (await protocolNamed(protocol).harness()).defaultLies?.leader;
  const places = roster.flatMap((id, place) => (place > 0 && victims.includes(id) ? place : []));
  // Both words must be used, also if all who heard one of them have left.
  const to = places.length > 0 && places.length < roster.length - 1 ? places : [1];
  return what ? { what, to, with: [], when: null, words } : null;
}

/** How long the lie waits for replicas that are not ready, in ms. */
const startMsMax = 8_000;

interface PendingLie {
  readonly unready: Set<MemberId>;
  readonly awaitsWrite: boolean;
  readonly tell: () => void;
}

/** Repeats this member's last lie with words, if an epoch asks for that and gives it the first seat. */
export class LieRepeater {
  readonly #session: RoomSession;
  #told: ToldWords<MemberId> | null = null;
  #pending: PendingLie | null = null;

  constructor(session: RoomSession) {
    this.#session = session;
    session.listen((event) => {
      if (event.type === 'epoch') this.#begin(event.run);
      // New words for the same victims do not change the declaration, so they bring no `declared` event.
      if (event.type === 'changed' && session.forensics.isLying) this.#remember();
    });
  }

  close(): void {
    this.#pending = null;
  }

  /** The words outlast *Stop lying*, because the offer does too. */
  #remember(): void {
    const { run, forensics } = this.#session;
    const roster = run?.genesis.roster.map(({ id }) => id) ?? [];
    this.#told = toldWordsIn(forensics.lying, roster) ?? this.#told;
  }

  #begin({ genesis }: EpochRun): void {
    const { id: self, clock, platform } = this.#session;
    const { protocol, repeatsLie } = genesis;
    const roster = genesis.roster.map(({ id }) => id);
    const told = this.#told;
    this.#told = null;
    this.#pending = null;
    if (!told || !repeatsLie || roster[0] !== self || !isBuiltIn(protocol)) return;

    const behave = (lie: Behaviour | null): void => {
      const { run, roomConfig, forensics } = this.#session;
      if (lie && run?.genesis === genesis && roomConfig?.lies && !forensics.isLying)
        this.#session.controls.perform({ type: 'behave', behaviours: [lie] });
    };
    const tell = (): void => {
      if (this.#pending?.tell !== tell) return;
      this.#pending = null;
      // A failed load is ignored here, because the page shows its own notice for it.
      platform.load(() => repeatedLie(protocol, told, roster)).then(behave, () => undefined);
    };
    this.#pending = {
      unready: new Set(roster),
      awaitsWrite: !protocolNamed(protocol).signed,
      tell,
    };
    clock.setTimeout(tell, startMsMax);
  }

  /**
   * A replica that has not started would miss its word. So would one that lacks the entry before it: where the first seat
   * need not lead, the lie waits until the room's first write is no longer on its way.
   */
  onProgress(id: MemberId, { hasWritten }: ProgressReport): void {
    const pending = this.#pending;
    if (!pending || (pending.awaitsWrite && !hasWritten)) return;
    pending.unready.delete(id);
    if (pending.unready.size === 0) pending.tell();
  }
}
