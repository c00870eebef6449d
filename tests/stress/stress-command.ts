/** The stress checks. Each is a subcommand of `stress`, with only the options that it reads. */
import { Option } from '@commander-js/extra-typings';
import { BadArgumentsError } from '#cli/command-support.ts';
import { integerOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { StressCheckLoader } from './run-check.ts';

const exitStatus = { 0: 'every rule held', 1: 'a rule was broken, or the check did not finish' };

const check = (name: string, summary: string) =>
  defineSubcommand(name, { summary, example: `npm run lab -- stress ${name}`, exitStatus });

const running =
  <Options extends object>(load: StressCheckLoader<Options>) =>
  async (options: Options, command: { name(): string }): Promise<void> => {
    const { runStressCheck } = await import('./run-check.ts');
    await runStressCheck(command.name(), load, options);
  };

const runs = (what: string, usual: number) =>
  integerOption('--runs <count>', what, [1, 1e9]).default(usual);

const floodRuns = () => runs('pairs of rounds, one without the flood and one beside it', 5);

const seed = () =>
  integerOption('--seed <number>', 'the seed of the faults', [0, 2 ** 32]).default(
    Date.now() % 2 ** 31,
    'a new one',
  );

function positiveMinutes(value: string): number {
  const count = Number(value);
  if (count > 0 && Number.isFinite(count)) return count;
  throw new BadArgumentsError('--minutes takes a number above 0.');
}

const minutes = (usual: number) =>
  new Option('--minutes <number>', 'time in each room').argParser(positiveMinutes).default(usual);

const profile = (help = 'the pace') =>
  new Option('--profile <name>', help).choices(['fast', 'wifi', 'lecture']);

const measuredProfile = () => profile('the pace (default: the one that the lobby measures)');

/** `runStressCheck` looks the name up in the registry, which is too slow to load for the help. */
const protocol = () =>
  new Option('--protocol <name>', 'any protocol').argParser((name) => name as ProtocolName);

const tabs = (what: string) => integerOption('--tabs <count>', what, [1, 31]).default(16);

const checks = () => [
  check('leader-crash', "Crashes the leader's worker again and again, and times a write")
    .addOption(protocol().default('raft'))
    .addOption(runs('crashes', 100))
    .addOption(profile().default('fast'))
    .addOption(seed())
    .action(running(async () => (await import('./leader-crash.ts')).checkLeaderCrash)),

  check('kills', 'Kills and restarts workers at random, under load')
    .addOption(runs('kills', 1_000))
    .addOption(profile().default('fast'))
    .addOption(seed())
    .action(running(async () => (await import('./worker-kills.ts')).checkWorkerKills)),

  check('hidden', 'Has a leader in a hidden tab of a real window')
    .addOption(minutes(6))
    .addOption(profile().default('fast'))
    .action(running(async () => (await import('./hidden-leader.ts')).checkHiddenLeader)),

  check('printer', 'Lets everybody in a large room print')
    .addOption(protocol().default('hotstuff'))
    .addOption(tabs('people'))
    .addOption(minutes(6))
    .addOption(measuredProfile())
    .action(running(async () => (await import('./printer.ts')).checkPrinterInLargeRoom)),

  check('print-hidden', 'Lets three people print in hidden tabs of a real window')
    .addOption(minutes(6))
    .addOption(profile().default('fast'))
    .action(running(async () => (await import('./printer.ts')).checkPrinterInHiddenTabs)),

  check('away', 'Has devices without network, asleep or stopped for a minute')
    .addOption(runs('absences', 6))
    .addOption(profile().default('fast'))
    .addOption(seed())
    .action(running(async () => (await import('./offline-devices.ts')).checkOfflineDevices)),

  check('soak', 'Opens a thousand rooms of eight scripts on one server')
    // The check compares the memory of later rounds with that of the second.
    .addOption(integerOption('--runs <count>', 'how often it opens them', [3, 1e9]).default(4))
    .action(running(async () => (await import('./signaling-soak.ts')).checkSignalingSoak)),

  check('flood', 'Times relayed writes beside a stranger who floods the server')
    .addOption(floodRuns())
    .action(running(async () => (await import('./flood.ts')).checkWritesUnderFlood)),

  check('hostile', 'Attacks two rooms with well-formed messages, then runs flood')
    .addOption(
      new Option('--protocol <name>', 'only this room, and no flood').choices(['raft', 'pbft']),
    )
    .addOption(minutes(5))
    .addOption(profile().default('wifi'))
    .addOption(floodRuns())
    .addOption(seed())
    .action(
      running(async () => (await import('./hostile/check-hostile-guests.ts')).checkHostileGuests),
    ),

  check('tabs', 'Lets a room of many tabs decide, and measures its memory')
    .addOption(protocol().default('hotstuff'))
    .addOption(tabs('seats'))
    .addOption(measuredProfile())
    .action(running(async () => (await import('./many-tabs.ts')).checkManyTabs)),

  check('watchers', 'Counts links and bytes in a room with people without a seat')
    .addOption(protocol().default('hotstuff'))
    .addOption(tabs('seats'))
    .addOption(integerOption('--watchers <count>', 'people without a seat', [1, 30]).default(8))
    .addOption(profile().default('fast'))
    .action(running(async () => (await import('./watcher-cost.ts')).checkWatcherCost)),
];

export function stressCommand() {
  const stress = defineSubcommand('stress', {
    summary: 'Runs real tabs for minutes: killed, hidden, attacked',
    details: 'These checks need Linux. Each has its own --help.',
    example: 'npm run lab -- stress leader-crash --profile wifi --runs 9',
    exitStatus,
  });
  for (const command of checks()) stress.addCommand(command);
  return stress;
}
