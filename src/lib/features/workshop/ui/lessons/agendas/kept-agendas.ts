/** The agendas of this browser. Each has its own storage key, so that two tabs can edit two of them. */
import * as v from 'valibot';
import {
  agendaSchema,
  agendaVersionProblem,
  type Agenda,
} from '#features/workshop/lessons/agenda.ts';
import { browserStorage, tabStorage } from '#runtime/tab/storage/site-data.ts';

const prefix = 'synod-agenda/';
const readyNote = 'synod-agenda-ready';

export interface OpenedAgenda {
  readonly agenda: Agenda;
  /** Whether it came from a link or a file, so that somebody else may have written its texts. */
  readonly isForeign: boolean;
}

export interface KeptAgenda extends OpenedAgenda {
  readonly id: string;
  /** In ms since 1970. */
  readonly changedAt: number;
}

const noteSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ agenda: agendaSchema, isForeign: v.boolean(), changedAt: v.optional(v.number(), 0) }),
);

/** `null` if there is none with this id. */
export function keptAgenda(id: string): KeptAgenda | null {
  const parsed = v.safeParse(noteSchema, browserStorage.get(prefix + id));
  return parsed.success ? { ...parsed.output, id } : null;
}

const anyVersionNoteSchema = v.pipe(v.string(), v.parseJson(), v.object({ agenda: v.unknown() }));

/** One sentence if the agenda with this id has another version; else `null`. */
export function keptAgendaProblem(id: string): string | null {
  const parsed = v.safeParse(anyVersionNoteSchema, browserStorage.get(prefix + id));
  return parsed.success ? agendaVersionProblem(parsed.output.agenda) : null;
}

function keptIds(): string[] {
  const keys = new Set(browserStorage.keys().filter((key) => key.startsWith(prefix)));
  return [...keys].map((key) => key.slice(prefix.length));
}

/** The last changed comes first. */
export const keptAgendas = (): readonly KeptAgenda[] =>
  keptIds()
    .flatMap((id) => keptAgenda(id) ?? [])
    .sort((a, b) => b.changedAt - a.changedAt);

/** One sentence for each agenda that {@link keptAgendas} omits because of its version. */
export const keptAgendaProblems = (): readonly string[] =>
  keptIds().flatMap((id) => keptAgendaProblem(id) ?? []);

/** Returns whether the browser has stored it. If not, it lasts as long as the page. */
export const keepAgenda = (id: string, { agenda, isForeign }: OpenedAgenda): boolean =>
  browserStorage.set(prefix + id, JSON.stringify({ agenda, isForeign, changedAt: Date.now() }));

/** Saves it as a new one, and returns the address of its editor. */
export function addAgenda(opened: OpenedAgenda): string {
  const id = Date.now().toString(36) + Math.random().toString(36).slice(2, 6);
  keepAgenda(id, opened);
  return editorAddress(id);
}

export const dropAgenda = (id: string): void => browserStorage.drop(prefix + id);

export const editorAddress = (id: string): string => `#/agendas/${id}`;

/** The agenda that this tab takes into its next room; `null` if there is none. */
export function readyAgenda(): OpenedAgenda | null {
  const parsed = v.safeParse(noteSchema, tabStorage.get(readyNote));
  return parsed.success ? parsed.output : null;
}

export function setReadyAgenda(opened: OpenedAgenda | null): void {
  if (opened) tabStorage.set(readyNote, JSON.stringify(opened));
  else tabStorage.drop(readyNote);
}
