/** The disk faults that a person can inject on one device. `host/faulty-storage.ts` implements them. */
import * as v from 'valibot';
import { integerSchema } from './service/client.ts';

/** The longest time for a write, in ms. */
const writeMsMax = 5_000;

/** The fault injected into a disk; `null` for a healthy disk. */
export const diskFaultSchema = v.nullable(
  v.variant('type', [
    /** Each write takes `writeMs` longer. This breaks no assumption of a protocol. */
    v.strictObject({
      type: v.literal('slow'),
      writeMs: v.pipe(integerSchema, v.minValue(1), v.maxValue(writeMsMax)),
    }),
    /** The disk acknowledges an fsync at once, but keeps the write in memory. Every protocol assumes that no disk does this. */
    v.strictObject({ type: v.literal('lying') }),
  ]),
);
export type DiskFault = Readonly<v.InferOutput<typeof diskFaultSchema>>;

export const lyingDisk = { type: 'lying' } as const;
export const slowDisk = (writeMs: number) => ({ type: 'slow', writeMs }) as const;
