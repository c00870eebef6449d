/**
 * Undoes what `jq -S` does to a recorded event. A core copies parts of events into its effects, and a busy replica's
 * checksums of those depend on the order of keys. So do the texts that a student's Raft gets as commands.
 */
import * as v from 'valibot';
import type { AnyOutline } from '#protocols/registry.ts';

interface ChronicleEntry {
  readonly type: string;
  readonly [key: string]: unknown;
}

/** Synod writes `type` first. */
export const isReordered = (event: ChronicleEntry): boolean => Object.keys(event)[0] !== 'type';

/** A host passes what it receives through a schema, which sets the order of the keys. */
function inOrderOf(schema: v.GenericSchema, value: unknown): unknown {
  const parsed = v.safeParse(schema, value, { abortEarly: true });
  return parsed.success ? parsed.output : value;
}

/** `value` is an event or the answer to a job. Both may have a list of requests. */
function withRequestsInOrder<T extends object>(value: T, { clientMessage }: AnyOutline): T {
  const fields = Object.entries(value).map(([key, part]: [string, unknown]) =>
    (key === 'requests' || key === 'batch') && Array.isArray(part)
      ? [key, part.map((request) => inOrderOf(clientMessage, request))]
      : [key, part],
  );
  return Object.fromEntries(fields) as T;
}

/** `event` with its messages and requests as the core got them. The order within a disk's records is lost. */
export function withOriginalKeyOrder(event: ChronicleEntry, protocol: AnyOutline): ChronicleEntry {
  if (!isReordered(event)) return event;
  const { message, answer } = event;
  if (message) return { ...event, message: inOrderOf(protocol.message, message) };
  if (answer) return { ...event, answer: withRequestsInOrder(answer, protocol) };
  return withRequestsInOrder(event, protocol);
}
