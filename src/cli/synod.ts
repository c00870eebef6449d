/** The command line: all subcommands of `synod` other than `start`. */
import { runCommandLine } from './program.ts';
import { synodProgram } from './subcommands/index.ts';

await runCommandLine(synodProgram());
