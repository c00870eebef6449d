/** Encodes and parses agendas as links and files. Each error is one sentence for the user, which quotes at most a key. */
import * as v from 'valibot';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { openBlob, readText } from '#runtime/budget/input-file.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { encodeLinkPayload, decodeLinkPayload } from '#runtime/budget/link-payload.ts';
import { describeSchemaIssue } from '#runtime/budget/schema-issue.ts';
import {
  agendaSchema,
  agendaVersionProblem,
  type Agenda,
} from '#features/workshop/lessons/agenda/agenda.ts';

const linkStart = '#/agenda/';

/** A link has its own checksum: our gzip decoder verifies none, and one wrong character could change an answer. */
const checksumOf = (payload: string): string => sha256Hex(payload).slice(0, 8);

/** The address of `agenda` within the page; `null` if it is too long for a link. */
export function agendaLink(agenda: Agenda): string | null {
  const payload = encodeLinkPayload(JSON.stringify(agenda));
  return payload && `${linkStart}${checksumOf(payload)}/${payload}`;
}

/**
 * Decodes the agenda in a link, and throws if the link is invalid.
 * @param link a whole URL, or its part from `#` on
 */
export function parseAgendaLink(link: string): Agenda {
  const [, code] = link.trim().split(linkStart);
  if (code === undefined) throw new Error('This is not the link of an agenda.');
  // Remove whitespace and any query string: some mail programs wrap long lines, and some sites append a query.
  const [checksum, payload = ''] = code.replace(/\s|[?&].*/g, '').split('/');
  const text = decodeLinkPayload(payload);
  if (text === '' || checksum !== checksumOf(payload))
    throw new Error('The link is incomplete or damaged. Copy all of it, or ask for the file.');
  return parseAgenda(text, 'link');
}

export const agendaFile = (agenda: Agenda): Blob =>
  new Blob([`${JSON.stringify(agenda, null, 2)}\n`], { type: 'application/json' });

export async function readAgendaFile(file: Blob): Promise<Agenda> {
  const text = await readText(await openBlob(file), inputBudgets.link.bytesMax, 'refuse');
  return parseAgenda(text, 'file');
}

function parseAgenda(text: string, from: 'link' | 'file'): Agenda {
  let data: unknown;
  try {
    data = parseBoundedJson(text);
  } catch (error) {
    throw new Error(`The ${from} cannot be read: ${(error as Error).message}.`, { cause: error });
  }
  const parsed = v.safeParse(agendaSchema, data, { abortEarly: true });
  if (parsed.success) return parsed.output;
  const problem = agendaVersionProblem(data);
  if (problem) throw new Error(problem);
  const [issue] = parsed.issues;
  const index = issue.path?.[1]?.key;
  if (typeof index === 'number')
    throw new Error(`Item ${index + 1} in the ${from}: ${describeSchemaIssue(issue, 2)}.`);
  const subject =
    'items' in Object(data) ? `The agenda in the ${from}` : `The ${from} is no agenda of Synod`;
  throw new Error(`${subject}: ${describeSchemaIssue(issue)}.`);
}
