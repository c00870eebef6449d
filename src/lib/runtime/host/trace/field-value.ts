/** A short form of one field of a message. It is not formatted yet, so that a screen can moderate its untrusted text. */
import * as v from 'valibot';
import { shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import { untrustedText } from '#protocols/shared/contract/display/untrusted-text.ts';
import {
  commandsSummarySchema,
  type DeepReadonly,
  andMoreSuffix,
  shortDigestSchema,
} from '#protocols/shared/contract/display/summary.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';

export const fieldValueSchema = v.variant('type', [
  v.strictObject({ type: v.literal('number'), value: v.number() }),
  v.strictObject({ type: v.literal('boolean'), value: v.boolean() }),
  /** The first digits of a digest, a key or an id. */
  v.strictObject({ type: v.literal('digest'), digits: shortDigestSchema }),
  /** Any other string, cut off to fit into a table cell. */
  v.strictObject({ type: v.literal('string'), text: untrustedText('unknown', v.string()) }),
  /** A list without commands. */
  v.strictObject({ type: v.literal('list'), length: v.number() }),
  v.strictObject({ type: v.literal('commands'), batch: commandsSummarySchema }),
  /** A display label for the value, such as `tea` for a bit. It must not quote the store's keys or values. */
  v.strictObject({ type: v.literal('label'), text: untrustedText('words', v.string()) }),
]);
export type FieldValue = DeepReadonly<v.InferOutput<typeof fieldValueSchema>>;

export function fieldValueOfScalar(value: string | number | boolean): FieldValue {
  if (typeof value === 'number') return { type: 'number', value };
  if (typeof value === 'boolean') return { type: 'boolean', value };
  return /^[0-9a-f]{32,}$/.test(value)
    ? { type: 'digest', digits: shortDigest(value) }
    : { type: 'string', text: shorten(value) };
}

/** Formats a value for display: `3`, `1f3a9c02`, `of 4`, `put x=1 and 2 more`. */
export function fieldValueText(value: FieldValue): string {
  switch (value.type) {
    case 'number':
    case 'boolean':
      return String(value.value);
    case 'digest':
      return value.digits;
    case 'string':
    case 'label':
      return value.text;
    case 'list':
      return value.length === 0 ? 'empty' : `of ${value.length}`;
    case 'commands':
      return value.batch.command
        ? shortCommand(value.batch.command) + andMoreSuffix(value.batch)
        : '';
  }
}
