/** The benchmarks in real tabs. Each is a subcommand of `bench-browser`, with only the options that it reads. */
import { integerOption, integersOption, listOption } from '#cli/options.ts';
import { defineSubcommand, type SubcommandHelp } from '#cli/program.ts';
import type * as Run from './run-benchmark.ts';

const measured = { 0: 'all figures are printed' };

const benchmark = (name: string, summary: string, help?: Partial<SubcommandHelp>) =>
  defineSubcommand(name, {
    summary,
    example: `npm run lab -- bench-browser ${name}`,
    exitStatus: measured,
    ...help,
  }).option('--json', 'one JSON list at the end instead of the tables');

/** The action that runs the benchmark which `choose` takes from `run-benchmark.ts`. */
const running =
  <Options extends object>(choose: (run: typeof Run) => Run.Benchmark<Options>) =>
  async (options: Options): Promise<void> => {
    const { ensureBuildAndChromium } = await import('../../lab/browser-setup.ts');
    await ensureBuildAndChromium();
    const run = await import('./run-benchmark.ts');
    process.exitCode = await run.runBenchmark(choose(run), options);
  };

const repeat = () =>
  integerOption('--repeat <count>', 'repetitions; the median counts', [1, 1_000]).default(5);

const ms = () =>
  integerOption('--ms <count>', 'how long each measurement runs', [1, 1e7]).default(2_000);

const protocol = (names = 'raft,pbft,hotstuff') =>
  listOption('--protocol <names>', `some of ${names} (default: all)`);

const screensHelp =
  'also draws the room on every tab; by default only the replicas work, as in hidden tabs';
const attacksHelp = 'some of statuses,churn,pairing,excess (default: all)';
const sizesHelp =
  'room sizes, if the protocol allows them (default: 3,5 for Raft, and 4 for the others)';

const benchmarks = () => [
  benchmark('commits', 'Commits between real tabs', {
    details: 'It compares them with the bare platform in the same tabs and the same run.',
  })
    .addOption(protocol('raft,pbft'))
    .addOption(integersOption('--tabs <counts>', sizesHelp, [1, 31]))
    .addOption(ms())
    .addOption(repeat())
    .option('--screens', screensHelp)
    .action(running((run) => run.measureCommits)),

  benchmark('hall', 'A lecture with scripted guests in the hall', {
    details:
      'With --hostile, it measures each attack for ten seconds, while the honest guests vote. keysPercent is what the attack adds to the processor time of the wall’s main thread, in percent of that time.',
    exitStatus: { ...measured, 1: 'the lecture has missed an aim' },
  })
    .addOption(integerOption('--people <count>', 'people in all', [1, 1e5]).default(300))
    .addOption(integerOption('--hostile <count>', 'keys of a script, beside them', [1, 1_499]))
    .addOption(listOption('--attack <names>', attacksHelp))
    .option('--hostile-first', 'the keys enter before the honest guests')
    .addOption(repeat())
    .action(running((run) => run.measureHall)),

  benchmark('heap', 'The heaps of a tab in a room that writes by itself', {
    details:
      'It collects the garbage and prints them each minute. A tab keeps bounded histories, which such a room fills only in hours; --writes fills them sooner.',
    example: 'npm run lab -- bench-browser heap --protocol pbft --writes 240',
  })
    .addOption(protocol())
    .addOption(integersOption('--tabs <counts>', sizesHelp, [1, 7]))
    .addOption(integerOption('--minutes <count>', 'for each room', [1, 1_440]).default(30))
    .addOption(
      integerOption('--writes <count>', 'further writes in a minute', [0, 6_000]).default(0),
    )
    .action(running((run) => run.measureHeap)),

  benchmark('demo', 'A demo in tabs: first commit, conviction, and processor time', {
    details:
      'Each run presses the button on the first page, with an empty cache. The times end when the last tab shows the result. The processor time is that of the whole browser while the room writes, divided by its tabs, which are all visible.',
  })
    .addOption(protocol())
    .addOption(repeat())
    .action(running((run) => run.measureDemo)),

  benchmark('group', 'Five phones in a group: their downloads and processor time', {
    details:
      'A lecturer splits a hall, over plain http. The bytes are those of one phone with an empty cache. The processor time is that of the phones’ whole browser, divided by five: first the group writes by itself, and then each person also writes every five seconds.',
  })
    .addOption(protocol('raft,pbft'))
    .addOption(repeat())
    .action(running((run) => run.measureGroup)),

  benchmark('room-waits', 'The waiting times in a room, and for its saved run', {
    details:
      'One person and bots start a cluster, and write. Then it times the timeline, the desk, a picture, a guest who joins, saving, and a change of protocol; and for the saved files “Watch this room”, replay and verify.',
    example: 'npm run lab -- bench-browser room-waits --protocol pbft --writes 100',
  })
    .addOption(protocol())
    .addOption(integersOption('--seats <counts>', 'sizes of the cluster (default: 4)', [4, 16]))
    .addOption(integersOption('--writes <counts>', 'before the rest (default: 100,1000)', [1, 1e5]))
    .addOption(repeat())
    .action(running((run) => run.measureRoomWaits)),

  benchmark('tool-waits', 'The waiting times of the search, the judge and simulate')
    .addOption(repeat())
    .action(running((run) => run.measureToolWaits)),

  benchmark('first-screen', 'A scanned link on a slow phone, until the name can be typed')
    .addOption(repeat())
    .action(running((run) => run.measureFirstScreen)),
];

export function benchBrowserCommand() {
  const group = defineSubcommand('bench-browser', {
    summary: 'Measures rooms and screens in real tabs',
    details:
      'Latencies are medians in ms over interleaved repetitions. Each benchmark has its own --help.',
    example: 'npm run lab -- bench-browser commits --protocol raft --tabs 3',
    exitStatus: { ...measured, 1: 'the hall has missed an aim' },
  });
  for (const command of benchmarks()) group.addCommand(command);
  return group;
}
