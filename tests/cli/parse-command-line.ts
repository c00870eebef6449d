/** Parses a command line of `npm run synod` with the real program, but does not run the subcommand. */
import { resolveSimulateArguments, type SimulateOptions } from '#cli/simulation/arguments.ts';
import { synodProgram } from '#cli/subcommands/index.ts';
import { present } from '../setup/present.ts';

/** @throws BadArgumentsError */
export async function parseSynodArgs(name: string, args: readonly string[]) {
  const program = synodProgram();
  const command = present(program.commands.find((one) => one.name() === name));
  command.action(() => undefined);
  await program.parseAsync([name, ...args], { from: 'user' });
  return { operands: command.args, options: command.opts() as unknown };
}

/** @throws BadArgumentsError */
export async function parseSimulateArgs(args: readonly string[]) {
  const { options } = await parseSynodArgs('simulate', args);
  return resolveSimulateArguments(options as SimulateOptions);
}
