import { integerOption } from '#cli/options.ts';
import { defineSubcommand } from '#cli/program.ts';

export const benOrPhasesCommand = () =>
  defineSubcommand('benor-phases', {
    summary: "Compares Ben-Or's phases with their exact distribution",
    example: 'npm run lab -- benor-phases --runs 20000',
    exitStatus: { 0: 'the real replicas agree with the distribution', 1: 'they differ' },
  })
    .addOption(integerOption('--runs <count>', 'runs of each case', [1_000, 1e9]).default(10_000))
    .action(async ({ runs }) => {
      const { comparePhaseDistributions } = await import('./compare-phases.ts');
      process.exitCode = comparePhaseDistributions(runs);
    });
