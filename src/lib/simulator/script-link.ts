/** Puts a script into an address, so that a page can play it anywhere. */
import { gunzipSync, gzipSync, strFromU8, strToU8 } from 'fflate';
import * as v from 'valibot';
import { scriptSchema, type Script } from '#protocols/checking/schedule.ts';
import { switchesProblem, votersMinOf } from '#protocols/contract/switches.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';

/** The length of the longest link, and of its script as JSON, in bytes. */
const lettersMax = 100_000;
const textMax = 4_194_304;
/** Grows whenever the simulator plays the same script in another way. */
const simulatorVersion = 2;

const versionFor = ({ protocol }: Script): string =>
  `${simulatorVersion}.${protocolNamed(protocol as ProtocolName).version}`;

/**
 * The address of `script` within the page; `null` if it would be too long. It names the versions of the simulator and
 * of the protocol.
 */
export function linkTo(script: Script): string | null {
  const text = strToU8(JSON.stringify(script));
  if (text.length > textMax) return null;
  const letters = btoa(strFromU8(gzipSync(text, { mtime: 0 }), true));
  const code = letters.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return code.length > lettersMax ? null : `#/run/${versionFor(script)}/${code}`;
}

export interface LinkedScript {
  readonly script: Script;
  /** A sentence if the link needs another version; else empty. */
  readonly warning: string;
}

/** @throws an error that says why the link cannot be played */
export function scriptIn(version: string, code: string): LinkedScript {
  const parsed = v.safeParse(scriptSchema, valueIn(code));
  if (!parsed.success) {
    throw new Error(
      `The link is incomplete or damaged, or this page cannot play version ${version}.`,
    );
  }
  const script = parsed.output;
  const problem = scriptProblem(script);
  if (problem !== null) throw new Error(`The link cannot be played: ${problem}`);
  const own = versionFor(script);
  const warning = `This link needs version ${version}, and this page has ${own}. The run may differ.`;
  return { script, warning: version === own ? '' : warning };
}

/** `null` if `code` is damaged. */
function valueIn(code: string): unknown {
  try {
    const letters = atob(code.slice(0, lettersMax).replaceAll('-', '+').replaceAll('_', '/'));
    const out = new Uint8Array(textMax);
    return JSON.parse(strFromU8(gunzipSync(strToU8(letters, true), { out })));
  } catch {
    return null;
  }
}

/** Why `script` cannot be played, in words; `null` if it can. */
export function scriptProblem({ protocol: name, world, steps }: Script): string | null {
  const known = protocolNames.find((protocol) => protocol === name);
  if (known === undefined) return `there is no protocol "${name}".`;
  const { title, votersMax, operations, switches } = protocolNamed(known);
  const votersMin = votersMinOf(protocolNamed(known), world.switches);
  const { nodes, newcomers } = world;
  if (nodes < votersMin || nodes > votersMax) {
    return `a cluster of ${title} has ${votersMin} to ${votersMax} machines, not ${nodes}.`;
  }
  if (newcomers >= nodes) return 'all machines are newcomers, so nobody can vote.';
  if (newcomers > 0 && !operations.includes('changeMembership')) {
    return `${title} does not support newcomers.`;
  }
  const foreign = world.switches.find((on) => switches.every((offered) => offered.name !== on));
  if (foreign !== undefined) return `${title} has no switch "${foreign}".`;
  const isLate = steps.some(({ at }, i) => at < (steps[i - 1]?.at ?? 0));
  return isLate ? 'its steps are not in order of time.' : switchesProblem(world.switches, switches);
}
