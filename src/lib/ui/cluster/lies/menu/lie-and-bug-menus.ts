/** The choices of the bug lab and of the menu of lies. Both are loaded only on demand. */
import {
  type Behaviour,
  type ClusterCounts,
  type LieTarget,
  type LieWords,
} from '#protocols/shared/checking/behaviour.ts';
import type { BugEffect } from '#protocols/shared/checking/bug-effect.ts';
import {
  isBuiltIn,
  protocolNamed,
  type ProtocolName,
  type RoomProtocolName,
} from '#protocols/registry.ts';
import type { LiarView } from '../evidence/forensics.ts';
import { comesWithWrites, type LieDescription } from '../lie-text.ts';
import { lieWordsBesides } from './two-words.ts';

export interface BugChoice extends BugEffect {
  readonly name: string;
  /** What the code does wrong, in a sentence. */
  readonly title: string;
  readonly seenIn: string;
  /** Switches that must be on for the bug to show. */
  readonly switches?: readonly string[];
}

export async function loadBugChoices(protocol: ProtocolName): Promise<readonly BugChoice[]> {
  return (await protocolNamed(protocol).harness()).bugs;
}

/** One line of the menu of lies. Its `tellsWords` holds for the replica's present role. */
export interface LieMenuItem extends Omit<LieDescription, 'targetsHalf'> {
  readonly attacks: LieTarget;
  /** One sentence that predicts the lie's effect in this room. */
  readonly forecast: string;
  /** Whether evidence may convict the liar. */
  readonly isProvable: boolean;
  /** Whether the lie targets half of the other replicas by default. The liar can choose other victims. */
  readonly targetsHalf: boolean;
}

/** Lists all lies, each with its predicted effect in `room`. The first ones suit the replica's role, so they trigger soon. */
export type LieMenu = (
  room: ClusterCounts & { readonly isLeader: boolean },
) => readonly LieMenuItem[];

export async function loadLieMenu(protocol: RoomProtocolName): Promise<LieMenu> {
  if (!isBuiltIn(protocol)) return () => [];
  const {
    behaviours,
    featuredLies,
    defaultLies,
    protocol: rules,
  } = await protocolNamed(protocol).harness();
  const offered = behaviours.filter(({ needsSignatures }) => rules.signed || !needsSignatures);
  const featured = featuredLies.flatMap((card) => offered.filter(({ id }) => id === card));
  return (room) => {
    const first = offered.filter(
      ({ id }) => id === defaultLies?.[room.isLeader ? 'leader' : 'other'],
    );
    const ready = featured.filter(({ waitsFor }) => comesWithWrites(waitsFor, rules, room));
    return [...new Set([...first, ...ready, ...featured, ...offered])].map((kind) => {
      const { id, title, attacks, waitsFor, convictedBy, targetsHalf = false } = kind;
      const isProvable = rules.accountability !== null && convictedBy.length > 0;
      const forecast = kind.forecast(room);
      const item = { id, title, attacks, waitsFor, forecast, isProvable, targetsHalf };
      if (!kind.tellsWords) return item;
      return { ...item, tellsWords: room.isLeader ? 'at once' : kind.tellsWords };
    });
  };
}

/** The number of lies that the menu offers before *More lies* is pressed. */
export const frontLiesCount = 3;

/** The headings of the groups, in their order on the menu. */
const groupTitles: Readonly<Record<LieTarget, string>> = {
  proposals: 'Proposals and their order',
  votes: 'Votes and promises',
  elections: 'Elections',
  clients: 'Clients',
  'catching up': 'Catching up',
  identity: 'Names and signatures',
  network: 'The network',
};

/** Groups `lies` by what they attack. No group is empty. */
export const lieGroupsOf = (lies: readonly LieMenuItem[]) =>
  Object.entries(groupTitles)
    .map(([target, title]) => ({ title, lies: lies.filter(({ attacks }) => attacks === target) }))
    .filter((group) => group.lies.length > 0);

export async function loadLieDescriptions(
  protocol: RoomProtocolName,
): Promise<readonly LieDescription[]> {
  return isBuiltIn(protocol) ? (await protocolNamed(protocol).harness()).behaviours : [];
}

/** The victims and accomplices that the user has selected, as indexes into the roster. */
export interface LieParties {
  readonly victims: readonly number[];
  readonly accomplices: readonly number[];
  /** For a lie that `tellsWords`. The victims are told the second word. */
  readonly words?: LieWords;
}

/** Returns the replica's active lies with the chosen lie added. */
export function lyingWith(
  { lying, others, presentWords }: Pick<LiarView, 'lying' | 'others' | 'presentWords'>,
  { id: what, targetsHalf, tellsWords }: LieMenuItem,
  { victims, accomplices, words = lieWordsBesides(presentWords) }: LieParties = {
    victims: [],
    accomplices: [],
  },
): readonly Behaviour[] {
  // Pick victims among live followers. Each half needs a receiver, and a leader would forward the lie to all.
  const followers = others.filter(({ isAway, leads }) => !isAway && !leads);
  // Neighbours on the ring get different versions, so the lines that show their comparisons do not cross.
  const candidates = followers.length > 0 ? followers : others;
  // The smaller half gets the second word, so that the first can win its slot without a timeout.
  const parity = tellsWords && candidates.length > 1 ? 1 : 0;
  const half = candidates.filter((_, i) => i % 2 === parity);
  const usual = targetsHalf ? half.map(({ place }) => place) : null;
  const to = victims.length > 0 ? [...victims] : usual;
  const kept = lying.filter((other) => other.what !== what);
  return [...kept, { what, to, with: [...accomplices], when: null, ...(tellsWords && { words }) }];
}
