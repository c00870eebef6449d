/** Which tactics a run uses, and how they change its swarm. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultFreeNetwork } from '../../network.ts';
import { SeededRandom } from '../../random.ts';
import { faultKinds, withoutFaultKind, type SwarmConfig } from '../swarm.ts';

/**
 * How many of 1,000 runs with freely drawn tactics use each. `start-tactics.ts` lists those that act during the run. The
 * others change the swarm or the healing:
 *
 * - `quiet`: the network is fast and loses nothing, and three of four blind faults are off
 * - `reshuffle`: people transfer leadership and change the voters several times in each election timeout
 * - `babble`: the machines outside the healed core have fast clocks, so they ask for elections all the time
 * - `desert`: all clients vanish at the healing, so no request makes the cluster finish its work
 */
const shares = {
  quiet: 700,
  reshuffle: 300,
  coup: 450,
  sentry: 400,
  lease: 200,
  echo: 300,
  aim: 300,
  mimic: 400,
  visit: 400,
  versatile: 500,
  churn: 300,
  blackout: 100,
  ambush: 500,
  sieve: 450,
  haste: 350,
  lag: 300,
  witness: 350,
  exile: 200,
  tangle: 250,
  babble: 350,
  desert: 350,
  hoard: 150,
  desk: 150,
  clocks: 100,
  disks: 100,
  collide: 100,
} as const;

export type TacticName = keyof typeof shares;
export const tacticNames = Object.keys(shares) as readonly TacticName[];

/** Tactics that stress timestamps. An unordered protocol adds each in half of its runs. */
const forStamps: readonly TacticName[] = ['clocks', 'disks', 'collide'];

/** Tactics that find much more together than each does alone. Each combination also has `quiet`. */
const combinations: readonly (readonly TacticName[])[] = [
  // A deposed leader receives replayed old replies while clients read from it.
  ['coup', 'sentry', 'aim'],
  // After the healing, no request drives the cluster forward, and an unhealed machine keeps starting elections.
  ['sieve', 'desert', 'babble'],
  // Random links of a minority stay cut permanently.
  ['tangle', 'desert'],
  // Only some replicas complete a protocol phase, and terms change quickly.
  ['sieve', 'haste', 'ambush'],
  // Rapid elections make the logs diverge; with `mimic`, old replies are replayed too.
  ['churn', 'visit'],
  ['churn', 'visit', 'mimic'],
  // Elections are interrupted in every phase.
  ['blackout', 'visit', 'mimic'],
  // One replica prepares or locks alone, then another.
  ['witness'],
  ['witness', 'haste'],
  // A replica falls behind the snapshots of the others.
  ['exile', 'mimic'],
  // A liar shows a certificate views later.
  ['hoard'],
];

/** The probability that a run uses no tactics; and otherwise, that it uses one of the {@link combinations}. */
const blindPerMille = 150;
const combinedPerMille = 650;

/** The properties of a run that determine which tactics it can use. */
interface Run {
  readonly harness: AnyHarness;
  readonly switches: readonly string[];
  /** Whether the run ends by healing its faults. */
  readonly isHealed: boolean;
}

export function drawTactics(seed: number, run: Run): TacticName[] {
  const random = new SeededRandom(seed, 'tactics');
  const drawn = drawByShares(random, run);
  const more = run.harness.protocol.isUnordered ? forStamps.filter(() => random.chance(500)) : [];
  return usableTactics([...drawn, ...more], run);
}

function drawByShares(random: SeededRandom, run: Run): TacticName[] {
  const draw = (tactic: TacticName) => random.chance(shares[tactic]);
  if (random.chance(blindPerMille)) return [];
  const useful = combinations.filter((tactics) => tactics.every((tactic) => isUseful(tactic, run)));
  if (useful.length === 0 || !random.chance(combinedPerMille)) return tacticNames.filter(draw);
  return ['quiet', ...random.pick(useful), ...(['versatile'] as const).filter(draw)];
}

/** Those of `tactics` that have an effect in this run, and keep the assumptions of the protocol. */
export function usableTactics(tactics: readonly TacticName[], run: Run): TacticName[] {
  const useful = [...new Set(tactics)].filter((tactic) => isUseful(tactic, run));
  // Leases assume correct clocks, so do not combine them with tactics that make timers expire early.
  const hurried: readonly TacticName[] = ['haste', 'churn', 'babble', 'clocks'];
  return useful.includes('lease') ? useful.filter((tactic) => !hurried.includes(tactic)) : useful;
}

function isUseful(tactic: TacticName, { harness, switches, isHealed }: Run): boolean {
  const { protocol, timing, proposalMessageNames, behaviours } = harness;
  if (tactic === 'versatile') return behaviours.length > 0;
  if (timing === 'synchronous') return tactic === 'lag' || tactic === 'quiet';
  switch (tactic) {
    case 'sentry':
      return protocol.readModes(switches).length > 0;
    case 'lease':
      return protocol.readModes(switches).includes('lease');
    case 'witness':
      return protocol.signed && proposalMessageNames.length > 0;
    case 'hoard':
      return harness.hoardingLie !== undefined;
    case 'visit':
    case 'collide':
      return !protocol.instances;
    case 'babble':
    case 'desert':
      return isHealed && !protocol.instances;
    default:
      return true;
  }
}

export function withTactics(drawn: SwarmConfig, tactics: readonly TacticName[]): SwarmConfig {
  let swarm = drawn;
  if (tactics.includes('quiet')) swarm = quiet(swarm);
  if (tactics.includes('reshuffle')) swarm = reshuffled(swarm);
  // Send fewer client requests, so that these runs spend their event budget on elections and votes.
  if (tactics.some((tactic) => ['visit', 'witness', 'hoard'].includes(tactic))) {
    swarm = { ...swarm, requestEvery: 150 + swarm.requestEvery };
  }
  // Blind faults mostly end a view before the liar has a secret, so most of these runs have none.
  if (tactics.includes('hoard') && new SeededRandom(swarm.world.seed, 'hoard').chance(600))
    swarm = faultKinds.reduce(withoutFaultKind, swarm);
  if (tactics.includes('exile')) swarm = withManySnapshots(swarm);
  if (tactics.includes('lease')) swarm = withoutFaultKind(withoutFaultKind(swarm, 'drift'), 'jump');
  return swarm;
}

/** One more client for each machine, if the tactics need them. The workload does not use these. */
export function withProbeClients(world: ScriptWorld, tactics: readonly TacticName[]): ScriptWorld {
  const hasProbeClients = tactics.some((tactic) => ['sentry', 'lease', 'visit'].includes(tactic));
  return hasProbeClients
    ? { ...world, clients: Math.min(limits.votersMax, world.clients + world.nodes) }
    : world;
}

function quiet(swarm: SwarmConfig): SwarmConfig {
  const random = new SeededRandom(swarm.world.seed, 'quiet');
  const { world, ...left } = faultKinds
    .filter(() => random.chance(750))
    .reduce(withoutFaultKind, swarm);
  // Without random delays, a failing run can be shrunk much further.
  const delayMean = random.pick([0, 0, 4]);
  return {
    ...left,
    world: {
      ...world,
      newcomers: left.rates.membership.every === 0 ? 0 : world.newcomers,
      // Delay at least 2 ticks, so that a tactic that reacts one tick after a send finds the message still in flight.
      network: { ...faultFreeNetwork, delayMin: random.between(2, 5), delayMean },
      disk: { ...world.disk, delayMean: Math.min(delayMean, world.disk.delayMean) },
      hasSteadyTimers: true,
      clientRepeatPerMille: delayMean === 0 ? 0 : world.clientRepeatPerMille,
    },
  };
}

function reshuffled(swarm: SwarmConfig): SwarmConfig {
  const random = new SeededRandom(swarm.world.seed, 'reshuffle');
  const often = () => ({ every: random.pick([0, 30, 100, 400]), lasts: 0 });
  const rates = { ...swarm.rates, transfer: often(), membership: often() };
  const newcomers = rates.membership.every === 0 ? 0 : swarm.world.newcomers;
  return { ...swarm, rates, world: { ...swarm.world, newcomers } };
}

function withManySnapshots({ world, ...swarm }: SwarmConfig): SwarmConfig {
  const random = new SeededRandom(world.seed, 'snapshots');
  const snapshots = { every: random.between(2, 4), kept: random.between(0, 2) };
  return { ...swarm, world: { ...world, snapshots }, requestEvery: random.between(20, 80) };
}
