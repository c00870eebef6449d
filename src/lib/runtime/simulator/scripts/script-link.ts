/** Encodes a script in a URL, so that it can be shared and played in any browser. */
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { encodeLinkPayload, decodeLinkPayload } from '#runtime/budget/link-payload.ts';
import { formatVersionProblem, storedFormats } from '#runtime/version/formats.ts';
import { parseScript, scriptProblem } from './script-check.ts';

const damaged = 'The link is incomplete or damaged.';

const versionFor = ({ protocol }: Script): string =>
  `${storedFormats.scriptLink.version}.${protocolNamed(protocol as ProtocolName).version}`;

/**
 * The URL fragment for `script`, with the versions of the simulator and the protocol. `null` if the script exceeds the
 * limits of a link.
 */
export function scriptLinkOf(script: Script): string | null {
  const code = scriptProblem(script) === null ? encodeLinkPayload(JSON.stringify(script)) : null;
  return code && `#/run/${versionFor(script)}/${code}`;
}

export interface LinkedScript {
  readonly script: Script;
  /** A warning for the user if the link was made by another version; otherwise empty. */
  readonly warning: string;
}

/**
 * Decodes and validates the script in a shared link.
 * @throws an error that says why the link cannot be played
 */
export function parseScriptLink(version: string, code: string): LinkedScript {
  if (!/^\d{1,6}\.\d{1,6}$/.test(version)) throw new Error(damaged);
  const text = decodeLinkPayload(code);
  if (text === '') throw new Error(damaged);
  const read = parseScript(text);
  if (!read.ok) {
    if (read.isScript) throw new Error(`The link cannot be played: ${read.error}`);
    throw new Error(
      formatVersionProblem(storedFormats.scriptLink, Number.parseInt(version, 10)) ?? damaged,
    );
  }
  const { script } = read;
  const own = versionFor(script);
  const warning = `This link needs version ${version}, and this page has ${own}. The run may differ.`;
  return { script, warning: version === own ? '' : warning };
}
