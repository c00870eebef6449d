/** Reads a script from a file. */
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { scriptSchema, type Script } from '#protocols/checking/schedule.ts';
import { BadArguments } from './command-line.ts';
import { scriptProblem } from '../script-link.ts';

/** @throws BadArguments if the file is no valid script */
export function readScript(file: string): Script {
  let value: unknown;
  try {
    value = JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    throw new BadArguments(`${file} cannot be read as JSON: ${(error as Error).message}`);
  }
  const checked = v.safeParse(scriptSchema, value);
  if (!checked.success) {
    const [issue] = checked.issues;
    const place = v.getDotPath(issue) ?? 'the whole';
    throw new BadArguments(`${file} is no script: ${place}: ${issue.message}`);
  }
  const problem = scriptProblem(checked.output);
  if (problem !== null) throw new BadArguments(`${file} cannot be played: ${problem}`);
  return checked.output;
}
