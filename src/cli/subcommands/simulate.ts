import { Option } from '@commander-js/extra-typings';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { resolveTypedPath, synodCommand } from '#signaling/invocation.ts';
import {
  integerOption,
  integersOption,
  jobsOption,
  listOption,
  seedsUpToOption,
} from '../options.ts';
import { defineSubcommand, type SubcommandHelp } from '../program.ts';

const help: SubcommandHelp = {
  summary: 'Simulates clusters under random faults, or plays one script',
  details:
    'It runs under a virtual clock, and checks every invariant of the protocol after every step. A failure is shrunk to a short script.',
  example: `${synodCommand} simulate --protocol pbft --nodes 4,7 --seeds 1..50`,
  exitStatus: {
    0: 'all runs passed',
    1: 'a run failed, or none of several seeds reached one of the deep states',
    2: 'the command line or the script is wrong, the script needs more time, or a file cannot be written',
  },
};

const modeHelp =
  'safety: faults never stop; liveness: a core is healed and must converge; busy: clients write a lot, and continue after the healing (default: all three in turn)';
const outsidersHelp =
  'with --mode liveness, the machines outside the core. meddling, the default: some can still send or receive; away: they are down or cut off; crashed: f are down, and consecutive seeds try every combination';
const paceHelp = 'the timeouts of a room with this pace (default: fast)';
const tacticsHelp =
  'faults that look at the cluster (faults/tactics/strategy.ts), or none (default: each seed draws its own)';
const liarsHelp = 'number of liars (default: a random number that the protocol tolerates)';
const eventsHelp = 'length of a run; in liveness mode, length of the phase with faults';
const historyHelp =
  "writes the clients' history of one run in Jepsen's EDN format: of the first run that fails, or else of the first run (see src/docs/command-line.md)";
const secondsHelp = `processor time that the script may take (default: ${inputBudgets.simulation.commandMs / 1_000})`;

/** These options apply only to random runs, so they conflict with `--script`. */
const onlyForSeeds = [
  'nodes',
  'seeds',
  'events',
  'mode',
  'outsiders',
  'liars',
  'switches',
  'pace',
  'tactics',
  'save',
  'jobs',
];

export const simulateCommand = () =>
  defineSubcommand('simulate', help)
    .option('--protocol <name>', "the protocol (default: raft, or the script's)")
    .addOption(
      integersOption('--nodes <sizes>', 'cluster sizes, such as 3,5 (default: 5)', [1, 1e3]),
    )
    .addOption(seedsUpToOption(100, 'each seed is one run'))
    .addOption(integerOption('--events <count>', eventsHelp, [1, 1e9]).default(20_000))
    .addOption(new Option('--mode <mode>', modeHelp).choices(['safety', 'liveness', 'busy']))
    .addOption(
      new Option('--outsiders <state>', outsidersHelp).choices(['meddling', 'away', 'crashed']),
    )
    .addOption(integerOption('--liars <count>', liarsHelp, [0, 1e3]))
    .addOption(listOption('--switches <names>', 'turns on optional features of the protocol'))
    .addOption(new Option('--pace <pace>', paceHelp).choices(['fast', 'wifi', 'lecture']))
    .addOption(listOption('--tactics <names>', tacticsHelp))
    .option('--bug <name>', 'runs the protocol with this planted bug')
    .option(
      '--save <file>',
      'writes the script of the first failure to this file',
      resolveTypedPath,
    )
    .option('--history <file>', historyHelp, resolveTypedPath)
    .addOption(jobsOption())
    .addOption(
      new Option('--script <file>', 'plays a script instead of seeds')
        .argParser(resolveTypedPath)
        .conflicts(onlyForSeeds),
    )
    .addOption(integerOption('--seconds <count>', secondsHelp, [1, 1e9]))
    .addOption(
      new Option('--checkers <state>', 'off: a run continues after a violation').choices([
        'on',
        'off',
      ]),
    )
    .option('--json', 'one JSON object instead of text')
    .action(async (options) => {
      const { runSimulateCommand } = await import('../simulate.ts');
      process.exitCode = await runSimulateCommand(options);
    });
