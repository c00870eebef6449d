/** The entry of `npm run synod`. */
import { runCommandLine } from './program.ts';
import { synodProgram } from './subcommands/index.ts';

await runCommandLine(synodProgram());
