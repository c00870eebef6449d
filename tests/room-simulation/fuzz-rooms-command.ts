import { integerOption, jobsOption, seedsOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';
import { venueNames } from './world/venue.ts';

const venueHelp = `one of ${venueNames.join(', ')} (default: a third in a classroom)`;
const countHelp =
  'the number of fresh seeds. From 300 on, every act and every rare state must be reached';

export const fuzzRoomsCommand = () =>
  defineSubcommand('fuzz-rooms', {
    summary: 'Simulates whole rooms with careless people, one per seed',
    details:
      'A class acts carelessly under a virtual clock. Then the faults end, and the room must come back by itself. Odd seeds run Raft, PBFT and HotStuff, and even seeds the other protocols. A failure is shrunk, and printed as a command.',
    example: 'npm run lab -- fuzz-rooms --seeds 7 --verbose',
    exitStatus: {
      0: 'every room has kept its promises',
      1: 'a room failed, or 300 rooms missed an act or a rare state',
    },
  })
    .addOption(seedsOption('each seed is one room (default: fresh seeds)').conflicts('count'))
    .addOption(integerOption('--count <count>', countHelp, [1, 1e6]).default(20))
    .addOption(integerOption('--acts <count>', 'acts in each room', [0, 500]).default(16))
    .option('--protocol <name>', 'one protocol for all seeds')
    .option('--venue <name>', venueHelp)
    .option('--script', 'every room has a guest with many keys (default: a third of them)')
    .option('--groups', 'every room splits into groups (default: a fifth of them)')
    .addOption(jobsOption())
    .option('--no-shrink', 'prints failures as they were found')
    .option('--plan <text>', 'plays one plan, as a failure prints it')
    .option('--verbose', 'with --plan or one seed: prints each act, and all screens at the end')
    .action(async (options) => {
      const { fuzzRooms } = await import('./fuzz-rooms.ts');
      process.exitCode = await fuzzRooms(options);
    });
