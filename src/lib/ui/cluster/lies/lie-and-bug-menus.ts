/** The choices of the bug lab and of the menu of lies. Both are loaded only on demand. */
import type { LiarsRoom } from '#protocols/shared/checking/behaviour.ts';
import {
  isBuiltIn,
  protocolNamed,
  type ProtocolName,
  type RoomProtocolName,
} from '#protocols/registry.ts';

export interface BugChoice {
  readonly name: string;
  /** What the code does wrong, in a sentence. */
  readonly title: string;
  readonly seenIn: string;
  readonly breaks: 'safety' | 'liveness';
  /** Switches that must be on for the bug to show. */
  readonly switches?: readonly string[];
}

export async function loadBugChoices(protocol: ProtocolName): Promise<readonly BugChoice[]> {
  return (await protocolNamed(protocol).harness()).bugs;
}

/** One line of the menu of lies. */
export interface LieMenuItem {
  readonly id: string;
  readonly title: string;
  /** What it will do in this room, in a sentence. */
  readonly forecast: string;
  /** Whether evidence may convict the liar. */
  readonly isProvable: boolean;
}

/** All ways to lie, with what each would do in `room`. The first is one that this replica will soon tell. */
export type LieMenu = (room: LiarsRoom & { readonly isLeader: boolean }) => readonly LieMenuItem[];

export async function loadLieMenu(protocol: RoomProtocolName): Promise<LieMenu> {
  if (!isBuiltIn(protocol)) return () => [];
  const { behaviours, cards, firstLies, protocol: rules } = await protocolNamed(protocol).harness();
  const offered = behaviours.filter(({ needsSignatures }) => rules.signed || !needsSignatures);
  return (room) => {
    const ids = [firstLies?.[room.isLeader ? 'leader' : 'other'], ...cards];
    const first = ids.flatMap((card) => offered.filter(({ id }) => id === card));
    return [...new Set([...first, ...offered])].map((kind) => {
      const { id, title, convictedBy } = kind;
      const isProvable = rules.accountability !== null && convictedBy.length > 0;
      return { id, title, forecast: kind.forecast(room), isProvable };
    });
  };
}

/** By the id of the lie. */
export async function loadLieTitles(
  protocol: RoomProtocolName,
): Promise<ReadonlyMap<string, string>> {
  if (!isBuiltIn(protocol)) return new Map();
  const { behaviours } = await protocolNamed(protocol).harness();
  return new Map(behaviours.map(({ id, title }) => [id, title]));
}
