import { inputBudgets } from '#runtime/budget/limits.ts';
import { resolveTypedPath, synodCommand } from '#signaling/invocation.ts';
import { integerOption } from '../options.ts';
import { defineSubcommand } from '../program.ts';

export const verifyCommand = () =>
  defineSubcommand('verify', {
    summary: 'Checks a file of signed statements',
    details:
      "It checks every signature, certificate and piece of evidence in a room's export, without trusting the room.",
    example: `${synodCommand} verify trace.ndjson`,
    exitStatus: {
      0: 'all lines are valid',
      1: 'some lines are not valid',
      2: 'nothing could be checked',
      3: 'all signatures are valid, but this version cannot judge some lines',
    },
  })
    .argument('<file>', 'the file of "Save what was signed"', resolveTypedPath)
    .addOption(
      integerOption('--seconds <count>', 'processor time that it may take', [1, 1e9]).default(
        inputBudgets.transcript.commandMs / 1_000,
      ),
    )
    .action(async (file, { seconds }) => {
      const { runVerifyCommand } = await import('../verify.ts');
      process.exitCode = await runVerifyCommand(file, seconds);
    });
