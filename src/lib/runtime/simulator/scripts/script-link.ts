/** Puts a script into an address, so that a page can play it anywhere. */
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { encodeLinkPayload, decodeLinkPayload } from '#runtime/budget/link-payload.ts';
import { formatVersionProblem, storedFormats } from '#runtime/version/formats.ts';
import { parseScript, scriptProblem } from './script-check.ts';

const damaged = 'The link is incomplete or damaged.';

const versionFor = ({ protocol }: Script): string =>
  `${storedFormats.scriptLink.version}.${protocolNamed(protocol as ProtocolName).version}`;

/**
 * The address of `script` within the page; `null` if it would be over the budget of a link. It names the versions of the simulator and
 * of the protocol.
 */
export function scriptLinkOf(script: Script): string | null {
  const code = scriptProblem(script) === null ? encodeLinkPayload(JSON.stringify(script)) : null;
  return code && `#/run/${versionFor(script)}/${code}`;
}

export interface LinkedScript {
  readonly script: Script;
  /** A sentence if the link needs another version; else empty. */
  readonly warning: string;
}

/** @throws an error that says why the link cannot be played */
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
