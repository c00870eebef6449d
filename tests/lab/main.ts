/** The entry of `npm run lab`. */
import { runProgram } from '#cli/program.ts';
import { labProgram } from './subcommands.ts';

await runProgram(await labProgram());
