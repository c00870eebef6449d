import * as v from 'valibot';

/** A list whose length is checked before its items are. */
export const listOf = <T>(item: v.GenericSchema<unknown, T>, lengthMax: number) =>
  v.pipe(
    v.custom<unknown[]>((value) => Array.isArray(value) && value.length <= lengthMax),
    v.array(item),
  );
