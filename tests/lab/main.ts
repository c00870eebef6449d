/** The entry of `npm run lab`. */
import { runCommandLine } from '#cli/program.ts';
import { labProgram } from './subcommands.ts';

await runCommandLine(await labProgram());
