/** The entry of `npm run synod`. */
import { runProgram } from './program.ts';
import { synodProgram } from './subcommands/index.ts';

await runProgram(synodProgram());
