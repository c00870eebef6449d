/**
 * Draws the liars of a run from its seed: who lies, how, to whom and from when, as steps that a script can replay. The
 * adversary also controls the network. With more liars than tolerated, this decides whether a fork happens.
 */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { SeededRandom } from '../random.ts';

export interface LiarPlan {
  readonly liars: readonly number[];
  /** The steps that turn machines into liars, sorted by time. */
  readonly turns: readonly ScriptStep[];
}

/** Probabilities that a lie starts at time 0, and that it targets only some replicas. */
const atOncePerMille = 600;
const toSomePerMille = 500;
/** The probability that a liar has two behaviours. */
const twoLiesPerMille = 500;
/** The two-word lie is the one that people tell most, so it has this probability beside its share of the menu. */
const twoWordsPerMille = 150;
/** The probability that all liars collude. It is higher with more liars than tolerated, because those runs need forks. */
const plotPerMille = 400;
const plotBeyondPerMille = 800;
/** If more liars collude than tolerated: the probability of a partition between their two groups of victims. */
const apartPerMille = 700;
/** The probability that liars who keep certificates to themselves, or edit by hand, tell no other lie. */
const noOtherLiePerMille = 850;
const latestTurn = 2_000;

type PlannedLie = Pick<Behaviour, 'what' | 'to'> & { readonly at: number };

interface Counts {
  readonly seed: number;
  readonly nodes: number;
  /** Number of liars; `tolerated`: a random number that the protocol tolerates. */
  readonly count: number | 'tolerated';
  readonly switches?: readonly string[];
  /** Whether the liars keep certificates to themselves (G24), mostly in the place of other lies. */
  readonly isHoarding?: boolean;
  /** Whether the liars edit messages by hand (X2), mostly in the place of other lies. */
  readonly isAtDesk?: boolean;
}

/** Returns the id of a random lie of the menu. */
export function drawLie({ behaviours }: AnyHarness, random: SeededRandom): string {
  const twoWords = behaviours.find(({ tellsWords }) => tellsWords);
  return (twoWords && random.chance(twoWordsPerMille) ? twoWords : random.pick(behaviours)).id;
}

export function drawLiarPlan(
  harness: AnyHarness,
  { seed, nodes, count, switches, isHoarding, isAtDesk }: Counts,
): LiarPlan {
  const { lieCombos, liarsTolerated } = harness;
  const random = new SeededRandom(seed, 'conspiracy');
  const all = Array.from({ length: nodes }, (_, i) => i);
  // In half of the runs, the first leader is a liar. A liar that hoards is mostly the second, which can spend a secret
  // of the first view.
  const [first, firstPerMille] = isHoarding ? [1, 700] : [0, 500];
  const others = all.filter((machine) => machine !== first);
  const order = random.chance(firstPerMille)
    ? [first, ...random.shuffle(others)]
    : random.shuffle(all);
  const most = liarsTolerated(nodes, switches);
  const liars = order.slice(0, count === 'tolerated' ? random.between(0, most) : count);
  const honest = order.slice(liars.length);
  const isBeyond = liars.length > most;
  const accomplices = (machine: number): number[] => liars.filter((other) => other !== machine);
  const some = (): number[] => all.filter(() => random.chance(500));
  const time = (): number => (random.chance(atOncePerMille) ? 0 : random.between(1, latestTurn));
  const turnOf = (machine: number, lie: PlannedLie): ScriptStep => ({
    type: 'turn',
    at: lie.at,
    machine,
    behaviour: { what: lie.what, to: lie.to, with: accomplices(machine), when: null },
  });
  const oftenPerMille = isBeyond ? plotBeyondPerMille : plotPerMille;
  const combo =
    lieCombos.length > 0 && random.chance(oftenPerMille) ? random.pick(lieCombos) : null;
  // Cooperating liars start at the same time and choose the same victims.
  const agreed = { at: time(), to: isBeyond ? halfOf(honest, random) : some() };
  const turns = liars.flatMap((machine) => {
    if (combo) return combo.map((what) => turnOf(machine, { ...agreed, what }));
    const lies = random.chance(twoLiesPerMille) ? 2 : 1;
    return Array.from({ length: lies }, () => {
      const to = random.chance(toSomePerMille) ? some() : null;
      return turnOf(machine, { at: time(), what: drawLie(harness, random), to });
    });
  });
  if (combo && isBeyond && random.chance(apartPerMille)) {
    const to = honest.filter((machine) => !agreed.to.includes(machine));
    turns.push({ type: 'cut', at: agreed.at, from: agreed.to, to, bothWays: true });
  }
  if ((isHoarding || isAtDesk) && random.chance(noOtherLiePerMille)) turns.length = 0;
  if (isAtDesk)
    turns.unshift(...liars.map((one) => turnOf(one, { at: 0, what: deskLieId, to: null })));
  if (isHoarding) {
    // While these victims are cut off, every quorum needs a liar. Mostly they are the last to lead.
    const spare = nodes - harness.protocol.quorum(nodes, switches);
    const preferred = random.chance(700)
      ? honest.toSorted((a, b) => b - a)
      : random.shuffle(honest);
    const to = preferred.slice(0, Math.max(1, spare - liars.length + 1));
    turns.unshift(
      ...liars.map((machine) => turnOf(machine, { at: 0, what: genericLie.hoard, to })),
    );
  }
  return { liars, turns: turns.sort((a, b) => a.at - b.at) };
}

/** Half of `machines`; for an odd number, the larger or the smaller half. */
function halfOf(machines: readonly number[], random: SeededRandom): number[] {
  const size = Math.floor((machines.length + random.between(0, 1)) / 2);
  return machines.slice(0, size).sort((a, b) => a - b);
}
