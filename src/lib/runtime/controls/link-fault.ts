/** The faults of one link. The mesh, the reports between tabs, lessons and screens all use this one shape. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** The faults of the link to `peer`. A cut `in` drops incoming messages; the other faults act on outgoing ones. */
export const linkFaultSchema = v.strictObject({
  peer: replicaIdSchema,
  cut: v.nullable(v.picklist(['both', 'out', 'in'])),
  /** A fixed delay that is added to every message on the link. */
  delayMs: integerSchema,
  /** A random extra delay of up to this much. */
  jitterMs: integerSchema,
  /** Per mille: how many of 1,000 messages are lost. */
  loss: integerSchema,
  /** How many of 1,000 messages are duplicated. The copy has its own delay. */
  duplicate: integerSchema,
  /** How many of 1,000 messages are held back briefly, so that later ones overtake them. */
  reorder: integerSchema,
});
export type LinkFault = Readonly<v.InferOutput<typeof linkFaultSchema>>;

/** A link to `peer` without faults. */
export function noLinkFault(peer: MemberId): LinkFault {
  return { peer, cut: null, delayMs: 0, jitterMs: 0, loss: 0, duplicate: 0, reorder: 0 };
}

/** A partial update of the faults of the link to `peer`. */
export type LinkFaultChange = Pick<LinkFault, 'peer'> & Partial<LinkFault>;

export const linkFaultChangeSchema = v.strictObject({
  peer: replicaIdSchema,
  cut: v.exactOptional(linkFaultSchema.entries.cut),
  delayMs: v.exactOptional(integerSchema),
  jitterMs: v.exactOptional(integerSchema),
  loss: v.exactOptional(integerSchema),
  duplicate: v.exactOptional(integerSchema),
  reorder: v.exactOptional(integerSchema),
} satisfies Record<keyof LinkFault, v.GenericSchema>);

/** Returns the faults of one link after `change`. `faults` lists the current faults of all faulty links. */
export function linkFaultAfter(faults: readonly LinkFault[], change: LinkFaultChange): LinkFault {
  const before = faults.find(({ peer }) => peer === change.peer) ?? noLinkFault(change.peer);
  return { ...before, ...change };
}

/** Whether the link drops everything that is sent (`out`), or everything that arrives (`in`). */
export function isLinkCut({ cut }: Pick<LinkFault, 'cut'>, direction: 'out' | 'in'): boolean {
  return cut === 'both' || cut === direction;
}

/** Whether the link delays, loses, duplicates or reorders messages. A cut does not count. */
export function isLinkDegraded({
  delayMs,
  jitterMs,
  loss,
  duplicate,
  reorder,
}: LinkFault): boolean {
  return delayMs + jitterMs + loss + duplicate + reorder > 0;
}

export function isLinkFaulty(fault: LinkFault): boolean {
  return fault.cut !== null || isLinkDegraded(fault);
}
