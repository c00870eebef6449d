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

const minutes = () =>
  new Option('--minutes <number>', 'time in each room').argParser(positiveMinutes).default(5);

const profile = () =>
  new Option('--profile <name>', 'the pace').choices(['fast', 'wifi', 'lecture']);

/** `runStressCheck` looks the name up in the registry, which is too slow to load for the help. */
const protocol = () =>
  new Option('--protocol <name>', 'any protocol').argParser((name) => name as ProtocolName);

const checks = () => [
  check('leader-crash', "Crashes the leader's worker again and again, and times a write")
    .addOption(protocol().default('raft'))
    .addOption(runs('crashes', 100))
    .addOption(profile().default('fast'))
    .addOption(seed())
    .action(running(async () => (await import('./leader-crash.ts')).checkLeaderCrash)),

  check('flood', 'Times relayed writes beside a stranger who floods the server')
    .addOption(floodRuns())
    .action(running(async () => (await import('./flood.ts')).checkWritesUnderFlood)),

  check('hostile', 'Attacks two rooms with well-formed messages, then runs flood')
    .addOption(
      new Option('--protocol <name>', 'only this room, and no flood').choices(['raft', 'pbft']),
    )
    .addOption(minutes())
    .addOption(profile().default('wifi'))
    .addOption(floodRuns())
    .addOption(seed())
    .action(
      running(async () => (await import('./hostile/check-hostile-guests.ts')).checkHostileGuests),
    ),
];

export function stressCommand() {
  const stress = defineSubcommand('stress', {
    summary: 'Runs real tabs for minutes: crashed, flooded, attacked',
    details: 'These checks need Linux. Each has its own --help.',
    example: 'npm run lab -- stress leader-crash --profile wifi --runs 9',
    exitStatus,
  });
  for (const command of checks()) stress.addCommand(command);
  return stress;
}
