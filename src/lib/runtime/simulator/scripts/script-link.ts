/** Encodes a script in a URL, so that it can be shared and played in any browser. */
import { encodeLinkPayload, decodeLinkPayload } from '#runtime/budget/link-payload.ts';
import { formatVersionProblem, storedFormats } from '#runtime/version/formats.ts';
import {
  parseScript,
  scriptProblem,
  type ParsedScript,
  type StoredScript,
} from './script-check.ts';

const damaged = 'The link is incomplete or damaged.';

/** The URL fragment for `script`; `null` if the script exceeds the limits of a link. */
export function scriptLinkOf(script: StoredScript): string | null {
  const code = scriptProblem(script) === null ? encodeLinkPayload(JSON.stringify(script)) : null;
  return code ? `#/run/${storedFormats.scriptLink.version}/${code}` : null;
}

/**
 * Decodes and validates the script in a shared link.
 * @throws an error that says why the link cannot be played
 */
export function parseScriptLink(version: string, code: string): ParsedScript {
  // Links up to 0.7.0 have a second number, which means nothing.
  if (!/^\d{1,6}(\.\d{1,6})?$/.test(version)) throw new Error(damaged);
  const format = Number.parseInt(version, 10);
  const problem = formatVersionProblem(storedFormats.scriptLink, format);
  // In an older format, steps had other meanings. A newer link plays if its script has today's form.
  if (problem && format < storedFormats.scriptLink.oldest) throw new Error(problem);
  const text = decodeLinkPayload(code);
  if (text === '') throw new Error(damaged);
  const read = parseScript(text);
  if (read.ok) return read;
  throw new Error(
    read.isScript ? `The link cannot be played: ${read.error}` : (problem ?? damaged),
  );
}
