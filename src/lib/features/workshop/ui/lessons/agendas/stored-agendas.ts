/** The agendas of this browser. Each has its own storage key, so that two tabs can edit two of them. */
import * as v from 'valibot';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  agendaLimits,
  agendaSchema,
  agendaVersionProblem,
  type Agenda,
} from '#features/workshop/lessons/agenda/agenda.ts';
import { downloadWithTitle } from '#ui/base/kit/download.ts';
import { StoredWork, workKeys, type WorkKind } from '#ui/base/work/stored-work.ts';
import { agendaFile } from './agenda-link.ts';

const prefix = 'synod-agenda/';

export interface OpenedAgenda {
  readonly agenda: Agenda;
  /** Whether the agenda is untrusted: it came from a link or a file, so somebody else may have written its texts. */
  readonly isForeign: boolean;
}

export interface AgendaRecord extends OpenedAgenda {
  /** The time of the agenda's last change, in ms since 1970. */
  readonly changedAt: number;
}

export interface StoredAgenda extends AgendaRecord {
  readonly id: string;
}

export function saveAgendaFile(agenda: Agenda): void {
  downloadWithTitle(agendaFile(agenda), agenda.title, 'agenda.json');
}

const kind: WorkKind<AgendaRecord | null> = {
  label: 'your agenda',
  schema: v.looseObject({
    agenda: agendaSchema,
    isForeign: v.boolean(),
    changedAt: v.optional(v.number(), 0),
  }),
  blank: null,
  merge: (newer, older, base) =>
    newer && older ? mergeAgendas(newer, older, base?.agenda) : (newer ?? older),
  saveFile: (record) => record && saveAgendaFile(record.agenda),
};

/** If two tabs have changed the items, those that only the older change has are appended. */
function mergeAgendas(newer: AgendaRecord, older: AgendaRecord, base?: Agenda): AgendaRecord {
  const { title } = (newer.agenda.title === base?.title ? older : newer).agenda;
  const known = [...newer.agenda.items, ...(base?.items ?? [])];
  const added = older.agenda.items.filter((item) => !known.some((one) => isSame(one, item)));
  const items = isSame(newer.agenda.items, base?.items)
    ? older.agenda.items
    : [...newer.agenda.items, ...added];
  if (items.length <= agendaLimits.itemsMax)
    return { ...newer, agenda: { ...newer.agenda, title, items } };
  addAgenda(older);
  return newer;
}

/** The value is `null` if the agenda is missing or invalid. */
export const agendaWork = (id: string): StoredWork<AgendaRecord | null> =>
  new StoredWork(prefix + id, kind);

const anyVersionKind: WorkKind<{ agenda: unknown } | null> = {
  label: kind.label,
  schema: v.object({ agenda: v.unknown() }),
  blank: null,
};

/** An error message if the stored agenda has another format version; else `null`. */
export function storedAgendaProblem(id: string): string | null {
  if (agendaWork(id).value) return null;
  const { value } = new StoredWork(prefix + id, anyVersionKind);
  return value && agendaVersionProblem(value.agenda);
}

const storedIds = (): readonly string[] => workKeys(prefix).map((key) => key.slice(prefix.length));

/** All agendas in this browser, the most recently changed first. */
export const storedAgendas = (): readonly StoredAgenda[] =>
  storedIds()
    .flatMap((id) => {
      const { value } = agendaWork(id);
      return value ? { ...value, id } : [];
    })
    .sort((a, b) => b.changedAt - a.changedAt);

/** One sentence for each agenda that {@link storedAgendas} omits because of its version. */
export const storedAgendaProblems = (): readonly string[] =>
  storedIds().flatMap((id) => storedAgendaProblem(id) ?? []);

/** Saves the agenda under a new id, and returns the address of its editor. */
export function addAgenda({ agenda, isForeign }: OpenedAgenda): string {
  const id = Date.now().toString(36) + Math.random().toString(36).slice(2, 6);
  agendaWork(id).replace({ agenda, isForeign, changedAt: Date.now() });
  return agendaEditorAddress(id);
}

export const deleteAgenda = (id: string): void => agendaWork(id).change(() => null);

export const agendaEditorAddress = (id: string): string => `#/agendas/${id}`;

const pendingWork = (): StoredWork<AgendaRecord | null> =>
  new StoredWork('synod-agenda-ready', { ...kind, isOfTab: true, saveFile: undefined });

/** The agenda that this tab takes into its next room; `null` if there is none. */
export const pendingAgenda = (): OpenedAgenda | null => pendingWork().value;

export function setPendingAgenda(opened: OpenedAgenda | null): void {
  pendingWork().replace(opened && { ...opened, changedAt: Date.now() });
}
