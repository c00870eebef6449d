/** The subcommands of `npm run lab`. Each is defined beside the tests of its subject, and has one line here. */
import { createProgram } from '#cli/program.ts';

export const labProgram = async () =>
  createProgram('lab', 'Benchmarks, long checks and pictures, for those who change Synod.', [
    (await import('../bench/core/command.ts')).benchCommand(),
    (await import('../bench/browser/command.ts')).benchBrowserCommand(),
    (await import('../stress/command.ts')).stressCommand(),
    (await import('../room-simulation/command.ts')).fuzzRoomsCommand(),
    (await import('../features/printer/fuzz-command.ts')).fuzzPrinterCommand(),
    (await import('../features/banks/fuzz-command.ts')).fuzzBanksCommand(),
    (await import('../mutate/command.ts')).mutateCommand(),
    (await import('../protocols/hotstuff/twins/command.ts')).twinsCommand(),
    (await import('../protocols/commoncoin/command.ts')).coinAttackCommand(),
    (await import('../protocols/benor/command.ts')).benOrPhasesCommand(),
    (await import('../features/own-code/judge/files/samples-command.ts')).judgeSamplesCommand(),
    (await import('../screenshots/command.ts')).screenshotsCommand(),
    (await import('../screenshots/command.ts')).compareScreenshotsCommand(),
    (await import('../screenshots/readme/command.ts')).readmePicturesCommand(),
  ]);
