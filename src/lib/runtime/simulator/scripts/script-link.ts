/** Encodes a script in a URL, so that it can be shared and played in any browser. */
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { encodeLinkPayload, decodeLinkPayload } from '#runtime/budget/link-payload.ts';
import { formatVersionProblem, storedFormats } from '#runtime/version/formats.ts';
import {
  parseScript,
  scriptProblem,
  type ParsedScript,
  type StoredScript,
} from './script-check.ts';

const damaged = 'The link is incomplete or damaged.';

/** The version of the links of 0.6.0. Since then, steps and automatic writes keep their meaning. */
const firstStableVersion = 8;

/** The URL fragment for `script`; `null` if the script exceeds the limits of a link. */
export function scriptLinkOf(script: StoredScript): string | null {
  const code = scriptProblem(script) === null ? encodeLinkPayload(JSON.stringify(script)) : null;
  if (!code) return null;
  // Without the protocol's version, a page of 0.6.0 would call the link damaged instead of newer.
  const { version } = protocolNamed(script.protocol as ProtocolName);
  return `#/run/${storedFormats.scriptLink.version}.${version}/${code}`;
}

export interface LinkedScript extends ParsedScript {
  /** A warning for the user if the link is older than 0.6.0; otherwise empty. */
  readonly warning: string;
}

/**
 * Decodes and validates the script in a shared link.
 * @throws an error that says why the link cannot be played
 */
export function parseScriptLink(version: string, code: string): LinkedScript {
  if (!/^\d{1,6}\.\d{1,6}$/.test(version)) throw new Error(damaged);
  const format = Number.parseInt(version, 10);
  const isUnstable = format < firstStableVersion;
  const text = decodeLinkPayload(code);
  if (text === '') throw new Error(damaged);
  const read = parseScript(text);
  if (!read.ok) {
    if (read.isScript) throw new Error(`The link cannot be played: ${read.error}`);
    const isForeign = isUnstable || format > storedFormats.scriptLink.version;
    throw new Error(
      (isForeign && formatVersionProblem(storedFormats.scriptLink, format)) || damaged,
    );
  }
  const warning = 'This link is older than Synod 0.6.0, so the run may differ from the shared one.';
  return { ...read, warning: isUnstable ? warning : '' };
}
