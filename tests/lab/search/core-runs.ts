/** What a seed means to the searches in cores: mostly the switches, paces and sizes that rooms have. */
import { withNpmPrefix } from '#cli/shell-command.ts';
import { largeClusterMin } from '#protocols/pbft/setting.ts';
import { defaultSwitchChoice, type ProtocolName, seatsForOneFault } from '#protocols/registry.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { switchesForSeats, votersMinOf, withSwitch } from '#protocols/shared/contract/switches.ts';
import { profiles, type ProfileName } from '#protocols/shared/contract/timing.ts';
import { drawTactics, type TacticName } from '#runtime/simulator/faults/tactics/strategy.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { RunOutcome, SeedRunOptions } from '#runtime/simulator/run.ts';

export interface CoreRun extends SeedRunOptions {
  readonly switches: readonly string[];
  readonly pace: ProfileName;
  readonly tactics: readonly TacticName[] | 'drawn';
}

/** The paces, each as often as it is drawn. */
const paces = ['wifi', 'wifi', 'wifi', 'lecture', 'fast', 'fast'] as const;

/** The modes, likewise. A busy run has no tactics, and takes longer than the others. */
const modes = ['safety', 'safety', 'safety', 'liveness', 'liveness', 'liveness', 'busy'] as const;

/** Of 1,000 runs, this many have the switches of a free room. The others draw each switch. */
const roomSwitchesPerMille = 650;

/**
 * A run of a main protocol has 9 to 15 seats, or 16 to 25, this often in 1,000. Such runs are long, so they take much
 * more of the time than these shares.
 */
const largeRunsPerMille = { medium: 100, large: 100 };

/** @param isMain whether rooms of all sizes run this protocol. The others get at most four spare seats. */
export function drawCoreRun(harness: AnyHarness, seed: number, isMain: boolean): CoreRun {
  const { protocol } = harness;
  const name = protocol.name as ProtocolName;
  const random = new SeededRandom(seed, 'search');
  const drawn = protocol.switches
    .filter(() => random.chance(400))
    .reduce<string[]>((on, one) => withSwitch(on, one.name, true, protocol.switches), []);
  const choice = random.chance(roomSwitchesPerMille)
    ? defaultSwitchChoice(name)
    : { switches: drawn };
  const smallest = Math.max(
    seatsForOneFault(name, choice.switches),
    votersMinOf(protocol, choice.switches),
  );
  const small = Math.min(protocol.votersMax, smallest + random.pick([0, 0, 0, 1, 2, 3, 4]));
  const nodes = (isMain ? drawLargeSize(random) : null) ?? small;
  const switches = switchesForSeats(choice, nodes, protocol.switches);
  // Without a log there are no clients that could keep a cluster busy.
  const mode = random.pick(modes.filter((one) => one !== 'busy' || !protocol.instances));
  const events = random.pick(protocol.instances ? [700, 3_000] : [2_000, 4_000, 8_000, 16_000]);
  // A large cluster needs more events for as many decisions.
  const eventsMax = events * Math.ceil(nodes / 8);
  // At the pace Fast, a large busy cluster would take minutes for one run.
  const pace = random.pick(
    paces.filter((one) => one !== 'fast' || mode !== 'busy' || nodes === small),
  );
  const run = { seed, nodes, mode, eventsMax, switches, pace };
  // No other client reads under a lease, so a third of the runs get that tactic.
  const hasLeases =
    mode !== 'busy' && protocol.readModes(switches).includes('lease') && random.chance(333);
  if (!hasLeases) return { ...run, liars: 'tolerated', tactics: 'drawn' };
  const others = drawTactics(seed, { harness, switches, isHealed: mode !== 'safety' });
  return { ...run, liars: 'tolerated', tactics: ['lease', ...others] };
}

/** Each of these tactics joins the liars' own in one of ten runs. */
const besideLiars = ['sieve', 'haste', 'ambush', 'witness', 'echo', 'desert'] as const;

/** A run with as many liars as tolerated, which follow `tactic`. Most such runs are small and quiet. */
export function drawLiarsRun(harness: AnyHarness, seed: number, tactic: 'hoard' | 'desk'): CoreRun {
  const random = new SeededRandom(seed, 'hoarding');
  const run = drawCoreRun(harness, seed, random.chance(100));
  // One liar of four reaches most, in the fewest events.
  const smallest = seatsForOneFault(harness.protocol.name as ProtocolName, run.switches);
  const nodes = random.chance(700) ? smallest : run.nodes;
  const tactics: TacticName[] = [
    ...(random.chance(900) ? (['quiet'] as const) : []),
    tactic,
    ...besideLiars.filter(() => random.chance(100)),
  ];
  const liars = harness.liarsTolerated(nodes, run.switches);
  return { ...run, nodes, mode: 'liveness', liars, tactics };
}

function drawLargeSize(random: SeededRandom): number | null {
  if (random.chance(largeRunsPerMille.large)) return random.between(largeClusterMin, 25);
  return random.chance(largeRunsPerMille.medium) ? random.between(9, largeClusterMin - 1) : null;
}

/** The command that repeats `run`, and shrinks it if it fails. */
export function commandOfCoreRun({ protocol }: AnyHarness, run: CoreRun): string {
  const { nodes, seed, eventsMax, mode, pace, switches, tactics, liars } = run;
  const options = [
    `--protocol ${protocol.name} --nodes ${nodes} --seeds ${seed}`,
    `--events ${eventsMax} --mode ${mode} --pace ${pace}`,
    ...(switches.length > 0 ? [`--switches ${switches.join(',')}`] : []),
    ...(liars === 'tolerated' ? [] : [`--liars ${liars}`]),
    ...(tactics === 'drawn' ? [] : [`--tactics ${tactics.join(',')}`]),
  ];
  return withNpmPrefix(`npm run synod -- simulate ${options.join(' ')}`);
}

/** All that the search should reach in this protocol, and whether `run` has reached it. A run that commits nothing tries no setting. */
export function goalsOfCoreRun(
  { protocol, deepStates }: AnyHarness,
  { switches, pace, nodes }: CoreRun,
  { reached, commits, leaseReads }: RunOutcome,
): Record<string, boolean> {
  const settings = [
    ...protocol.switches.map(
      ({ name }) => [`the switch ${name}`, switches.includes(name)] as const,
    ),
    ...Object.keys(profiles).map((name) => [`the pace ${name}`, name === pace] as const),
    [`${largeClusterMin} seats or more`, nodes >= largeClusterMin] as const,
  ];
  return {
    ...Object.fromEntries(settings.map(([title, isSet]) => [title, isSet && commits > 0])),
    ...Object.fromEntries(deepStates.map(({ title }) => [title, reached.includes(title)])),
    ...(protocol.readModes([]).includes('lease') && { 'a read under a lease': leaseReads > 0 }),
  };
}
