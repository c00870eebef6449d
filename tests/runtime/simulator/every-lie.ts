/** `npm run lab -- every-lie`: random runs in which all liars tell one lie. */
import { BadArgumentsError } from '#cli/command-support.ts';
import { parseChoiceOption, type SeedRange } from '#cli/options.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import { withNpmPrefix } from '#cli/shell-command.ts';
import { harnessOf, protocolsWithLies } from '../../protocols/fixtures/harnesses.ts';
import { freshSeeds, seedsIn } from '../../room-simulation/seeds.ts';

interface EveryLieOptions {
  readonly protocol: string;
  readonly switches?: readonly string[];
  readonly lies?: readonly string[];
  readonly nodes: number;
  readonly seeds?: SeedRange;
  readonly count: number;
  readonly events: number;
}

/** The harness with only this lie on its menu. */
export function harnessWithOnlyLie(what: string, harness: AnyHarness): AnyHarness {
  const behaviours = harness.behaviours.filter(({ id }) => id === what);
  return { ...harness, lieCombos: [], behaviours };
}

/** Prints a line for each lie, and a command for each failure. Returns the exit status. */
export function runEveryLie(options: EveryLieOptions): number {
  const { protocol, nodes, events, seeds = freshSeeds(options.count) } = options;
  const harness = harnessOf(parseChoiceOption('--protocol', protocol, protocolsWithLies));
  const offered = harness.protocol.switches.map(({ name }) => name);
  const switches =
    options.switches?.map((name) => parseChoiceOption('--switches', name, offered)) ?? [];
  const menu = harness.behaviours.map(({ id }) => id);
  const lies = options.lies?.map((id) => parseChoiceOption('--lies', id, menu)) ?? menu;
  const liars = harness.liarsTolerated(nodes, switches);
  if (liars === 0) throw new BadArgumentsError('This cluster tolerates no liar.');

  const plan = {
    nodes,
    switches,
    liars,
    mode: 'liveness',
    eventsMax: events,
    tactics: 'drawn',
  } as const;
  const on = switches.length === 0 ? '' : ` --switches ${switches.join(',')}`;
  const command = withNpmPrefix(
    `npm run lab -- every-lie --protocol ${protocol}${on} --nodes ${nodes} --events ${events}`,
  );
  let failures = 0;
  for (const lie of lies) {
    let told = 0;
    let commits = 0;
    for (const seed of seedsIn(seeds)) {
      const outcome = runSeed({ harness: harnessWithOnlyLie(lie, harness) }, { ...plan, seed });
      if (lie in outcome.lies) told++;
      commits += outcome.commits;
      if (!outcome.violation) continue;
      failures++;
      console.log(`${outcome.violation.id}: ${outcome.violation.text}`);
      console.log(`  ${command} --lies ${lie} --seeds ${seed}`);
    }
    console.log(`${lie}: told in ${told} runs, ${commits} commits`);
  }
  const runs = lies.length * seedsIn(seeds).length;
  console.log(`${lies.length} lies, seeds ${seeds.join('..')}: ${runs} runs, ${failures} failed`);
  return failures === 0 ? 0 : 1;
}
