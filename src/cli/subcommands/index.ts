/** The subcommands of `npm run synod`. They need no development packages; those that do are in `tests/lab`. */
import { createCliProgram } from '../program.ts';
import { bugsCommand } from './bugs.ts';
import { judgeCommand } from './judge.ts';
import { replayCommand } from './replay.ts';
import { simulateCommand } from './simulate.ts';
import { verifyCommand } from './verify.ts';

export const synodProgram = () =>
  createCliProgram(
    'synod',
    'The simulator, the judge, and checks of the files that a room saves.',
    [simulateCommand(), bugsCommand(), judgeCommand(), verifyCommand(), replayCommand()],
  );
