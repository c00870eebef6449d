/** Canonical text of a value, the input of digests and signatures. */
import type { Json } from '#protocols/shared/contract/replica.ts';

/**
 * JSON with keys in code-unit order and no whitespace: equal values give equal texts, and different values different
 * ones. Throws if a value has no such text (a fraction, a lone surrogate): refuse such values when a message arrives.
 */
export function canonicalJson(value: Json): string {
  if (value === null || typeof value === 'boolean') return String(value);
  if (typeof value === 'number') {
    if (!Number.isSafeInteger(value) || Object.is(value, -0)) throw new Error('not an integer');
    return String(value);
  }
  if (typeof value === 'string') {
    if (!value.isWellFormed()) throw new Error('not well-formed Unicode');
    return JSON.stringify(value);
  }
  return isList(value) ? listText(value) : objectText(value);
}

// The canonical text of a list. It runs for every digest and signature, so it allocates no temporary arrays.
function listText(list: readonly Json[]): string {
  let text = '';
  for (const item of list) text += text === '' ? canonicalJson(item) : `,${canonicalJson(item)}`;
  return `[${text}]`;
}

function objectText(object: { readonly [key: string]: Json }): string {
  let text = '';
  for (const key of Object.keys(object).sort()) {
    const field = `${canonicalJson(key)}:${canonicalJson(object[key] as Json)}`;
    text += text === '' ? field : `,${field}`;
  }
  return `{${text}}`;
}

function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}
