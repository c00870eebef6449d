import { defineSubcommand } from '../program.ts';
import { resolveTypedPath, synodCommand } from '#signaling/invocation.ts';

export const replayCommand = () =>
  defineSubcommand('replay', {
    summary: 'Plays a saved run again, and compares every step',
    details:
      "New replicas take the recorded steps. Each effect and each write must equal the recorded one. Students' files in the run play in a sandbox. The run's chapters come first.",
    example: `${synodCommand} replay synod-K7PQ2X.run.gz`,
    exitStatus: {
      0: 'all are equal',
      1: 'some are not equal',
      2: 'the file or a part of it could not be replayed',
    },
  })
    .argument('<file>', "a saved run, also unpacked, or a workshop's HTML file", resolveTypedPath)
    .option('--history <file>', "write the clients' history in Jepsen's format", resolveTypedPath)
    .action(async (file, { history }) => {
      const { runReplayCommand } = await import('../replay.ts');
      process.exitCode = await runReplayCommand(file, history);
    });
