/**
 * The help format, error handling and exit statuses of `synod` and `npm run lab`. To keep `--help` fast,
 * a subcommand imports its implementation only when its action runs.
 */
import { Command, CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { BadArgumentsError, endProgress, isInputError, printWarning } from './command-support.ts';

export interface SubcommandHelp {
  /** One short line for the list of subcommands. */
  readonly summary: string;
  /** Sentences for `--help`, below the summary. */
  readonly details?: string;
  /** A complete command line. */
  readonly example: string;
  /** The meaning of each exit status. By default, 2 means that the command line is wrong. */
  readonly exitStatus: { readonly 0: string; readonly [status: number]: string };
}

/** Creates a subcommand. The caller adds its options, and an action that sets `process.exitCode`. */
export function defineSubcommand(name: string, help: SubcommandHelp): Command {
  const { summary, details, example, exitStatus } = help;
  const statuses = Object.entries({ 2: 'the command line is wrong', ...exitStatus }).map(
    ([status, meaning]) => `  ${status}  ${meaning}`,
  );
  return new Command(name)
    .summary(summary)
    .description(details ? `${summary}.\n\n${details}` : `${summary}.`)
    .addHelpText('after', `\nExample:\n  ${example}\n\nExit status:\n${statuses.join('\n')}`);
}

/**
 * Creates a parser. Each instance can parse only one command line.
 * @param name what a user types before a subcommand, such as `synod` or `npm run lab --`
 */
export function createCliProgram(
  name: string,
  description: string,
  subcommands: readonly CommandUnknownOpts[],
): CommandUnknownOpts {
  const program = new Command(name)
    .description(description)
    .addHelpText('after', `\nFor the options of one: ${name} <command> --help`);
  for (const command of subcommands) program.addCommand(command);
  configure(program, name);
  return program;
}

function configure(command: CommandUnknownOpts, programName: string): void {
  command
    .helpCommand(false)
    .helpOption('-h, --help', 'prints this text')
    .configureHelp({ subcommandTerm: (listed) => listed.name() })
    // An error may quote an untrusted file name, so `runCommandLine` escapes and prints it instead.
    .configureOutput({ outputError: () => undefined })
    .exitOverride((error) => {
      throw error.exitCode === 0 ? error : new BadArgumentsError(sentenceOf(error));
    })
    .hook('preSubcommand', (_, chosen) => warnOfFlagsThatNpmKept(chosen, programName));
  refuseRepeatedAndEmptyOptions(command);
  for (const child of command.commands) configure(child, programName);
}

function sentenceOf({ code, message }: CommanderError): string {
  // Commander has printed the list of subcommands.
  if (code === 'commander.help') return 'Name one of these commands.';
  return `${message.replace('\n', ' ').replace(/\.$/, '')}. --help says more.`;
}

/** By default, Commander accepts an empty value, and silently takes the last value of a repeated option. */
function refuseRepeatedAndEmptyOptions(command: CommandUnknownOpts): void {
  for (const option of command.options) {
    let count = 0;
    command.on(`option:${option.name()}`, (value: unknown) => {
      if (++count > 1) throw new BadArgumentsError(`${option.long} is given more than once.`);
      if (value === '') throw new BadArgumentsError(`${option.long} is given no value.`);
    });
  }
}

/**
 * Without `--`, npm consumes the options itself, and passes them only as environment variables. This is a warning and not an
 * error, because such a variable may also come from the user's `.npmrc`.
 */
function warnOfFlagsThatNpmKept(command: CommandUnknownOpts, programName: string): void {
  const script = process.env['npm_lifecycle_event'];
  if (programName !== `npm run ${script} --`) return;
  const kept = command.options.filter((option) => {
    const name = option.name().replace(/^no-/, '').replaceAll('-', '_');
    return `npm_config_${name}` in process.env;
  });
  if (kept.length === 0) return;
  const flags = kept.map(({ long }) => long).join(' and ');
  printWarning(`npm has kept ${flags} for itself. Write two dashes after "npm run ${script}".`);
}

/** The status of a process that the signal SIGPIPE has ended. */
const brokenPipeStatus = 141;

/** A reader such as `head` may close the pipe before the command has finished. */
function endIfNobodyReads(error: NodeJS.ErrnoException): never {
  if (error.code !== 'EPIPE') throw error;
  endProgress();
  process.exit(brokenPipeStatus);
}

/**
 * Runs `program` with the arguments of this process; without any, it lists the subcommands. Invalid input, and input over
 * its budget, print a sentence and give the exit status 2.
 */
export async function runCommandLine(program: CommandUnknownOpts): Promise<void> {
  const args = process.argv.slice(2);
  if (args.length === 0) return program.outputHelp();
  process.stdout.on('error', endIfNobodyReads);
  try {
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    // Commander has printed the help.
    if (error instanceof CommanderError) return;
    if (!isInputError(error)) throw error;
    printWarning((error as Error).message);
    process.exitCode = 2;
  } finally {
    endProgress();
  }
}
