/** Values of a student's file, short enough for one line. */
import type { TracedMessage, TracedReplica } from '#features/own-code/judge/run-trace.ts';
import { actingReplicaOf, type RunFrame } from './frames.ts';

const termsMax = 8;
const charactersMax = 60;

/** Entries by their terms: `[t1 t1 t3]`. */
function termsOf(entries: TracedReplica['log']): string {
  const terms = entries.slice(-termsMax).map(({ term }) => `t${term}`);
  const earlier = entries.length - terms.length;
  return `[${earlier > 0 ? `${earlier} more, ` : ''}${terms.join(' ')}]`;
}

const shortened = (text: string): string =>
  text.length > charactersMax ? `${text.slice(0, charactersMax)}…` : text;

/** `term: 2, granted: true`, as a list. */
export const formatMessageFields = (message: TracedMessage['message']): readonly string[] =>
  Object.entries(message)
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => `${name}: ${Array.isArray(value) ? termsOf(value) : value}`);

export interface DiskRow {
  readonly name: string;
  readonly value: string;
  /** `null` if the step did not change it. */
  readonly old: string | null;
  /** The line that changed it, if that is known. */
  readonly line: number | null;
}

/** The disk of the replica whose file ran, after the step. */
export function diskRows(frame: RunFrame): readonly DiskRow[] {
  const { was, is } = actingReplicaOf(frame);
  if (!is) return [];
  const { diskChanges } = frame.step;
  const names = new Set([...Object.keys(is.disk), ...diskChanges.map(({ name }) => name)]);
  const shown = (name: string, { log, disk }: TracedReplica): string =>
    name === 'log' ? termsOf(log) : shortened(disk[name] ?? 'undefined');
  return [...names].map((name) => {
    const change = diskChanges.find((each) => each.name === name);
    const old = change && was ? shown(name, was) : null;
    return { name, value: shown(name, is), old, line: change?.line ?? null };
  });
}
