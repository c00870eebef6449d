/** The agendas of this browser. Each has its own storage key, so that two tabs can edit two of them. */
import * as v from 'valibot';
import {
  agendaSchema,
  agendaVersionProblem,
  type Agenda,
} from '#features/workshop/lessons/agenda/agenda.ts';
import { browserStorage, tabStorage } from '#runtime/platform/site-data.ts';

const prefix = 'synod-agenda/';
const pendingKey = 'synod-agenda-ready';

export interface OpenedAgenda {
  readonly agenda: Agenda;
  /** Whether the agenda is untrusted: it came from a link or a file, so somebody else may have written its texts. */
  readonly isForeign: boolean;
}

export interface StoredAgenda extends OpenedAgenda {
  readonly id: string;
  /** The time of the agenda's last change, in ms since 1970. */
  readonly changedAt: number;
}

const storedAgendaSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ agenda: agendaSchema, isForeign: v.boolean(), changedAt: v.optional(v.number(), 0) }),
);

/** Reads an agenda from the browser's storage; `null` if it is missing or invalid. */
export function loadAgenda(id: string): StoredAgenda | null {
  const parsed = v.safeParse(storedAgendaSchema, browserStorage.get(prefix + id));
  return parsed.success ? { ...parsed.output, id } : null;
}

const anyVersionSchema = v.pipe(v.string(), v.parseJson(), v.object({ agenda: v.unknown() }));

/** An error message if the stored agenda has another format version; else `null`. */
export function storedAgendaProblem(id: string): string | null {
  const parsed = v.safeParse(anyVersionSchema, browserStorage.get(prefix + id));
  return parsed.success ? agendaVersionProblem(parsed.output.agenda) : null;
}

function storedIds(): string[] {
  const keys = new Set(browserStorage.keys().filter((key) => key.startsWith(prefix)));
  return [...keys].map((key) => key.slice(prefix.length));
}

/** All agendas in this browser, the most recently changed first. */
export const storedAgendas = (): readonly StoredAgenda[] =>
  storedIds()
    .flatMap((id) => loadAgenda(id) ?? [])
    .sort((a, b) => b.changedAt - a.changedAt);

/** One sentence for each agenda that {@link storedAgendas} omits because of its version. */
export const storedAgendaProblems = (): readonly string[] =>
  storedIds().flatMap((id) => storedAgendaProblem(id) ?? []);

/** Saves an agenda, and returns whether the browser has stored it. If not, it is kept only until the page closes. */
export const saveAgenda = (id: string, { agenda, isForeign }: OpenedAgenda): boolean =>
  browserStorage.set(prefix + id, JSON.stringify({ agenda, isForeign, changedAt: Date.now() }));

/** Saves the agenda under a new id, and returns the address of its editor. */
export function addAgenda(opened: OpenedAgenda): string {
  const id = Date.now().toString(36) + Math.random().toString(36).slice(2, 6);
  saveAgenda(id, opened);
  return agendaEditorAddress(id);
}

export const deleteAgenda = (id: string): void => browserStorage.drop(prefix + id);

export const agendaEditorAddress = (id: string): string => `#/agendas/${id}`;

/** The agenda that this tab takes into its next room; `null` if there is none. */
export function pendingAgenda(): OpenedAgenda | null {
  const parsed = v.safeParse(storedAgendaSchema, tabStorage.get(pendingKey));
  return parsed.success ? parsed.output : null;
}

export function setPendingAgenda(opened: OpenedAgenda | null): void {
  if (opened) tabStorage.set(pendingKey, JSON.stringify(opened));
  else tabStorage.drop(pendingKey);
}
