/** Says in plain words why a schema refuses the JSON of a file that a person may have edited. */
import type * as v from 'valibot';

/** Only a key of this form is quoted, so that a message stays short and has no control characters. */
const plainKey = /^[\p{L}\p{N}_$ -]{1,40}$/u;
/** The most characters of a list of allowed values. */
const expectedMax = 300;

const kinds: Readonly<Record<string, string>> = {
  string: 'a text in double quotes',
  number: 'a number',
  boolean: 'true or false',
  Array: 'a list',
  Object: 'an object',
};

/**
 * Returns a clause, such as `“steps[3].at” must be a number`. It quotes no value.
 * @param depth how many keys of the path the caller has named already
 */
export function describeSchemaIssue(issue: v.BaseIssue<unknown>, depth = 0): string {
  const path = (issue.path ?? []).slice(depth).map(({ key }) => {
    if (typeof key === 'number') return `[${key}]`;
    return typeof key === 'string' && plainKey.test(key) ? `.${key}` : '.?';
  });
  const place = path.length > 0 ? `“${path.join('').replace(/^\./, '')}”` : 'it';
  return `${place} ${causeOf(issue)}`;
}

function causeOf({ kind, type, input, expected, requirement }: v.BaseIssue<unknown>): string {
  if (expected === 'never') return type === 'strict_object' ? 'is an unknown key' : 'is too many';
  if (input === undefined) return 'is missing';
  const limit = String(requirement);
  const unit = typeof input === 'string' ? 'characters' : 'entries';
  if (type === 'max_length') return `has more than ${limit} ${unit}`;
  if (type === 'min_length') return `has fewer than ${limit} ${unit}`;
  if (type === 'max_value') return `must be at most ${limit}`;
  if (type === 'min_value') return `must be at least ${limit}`;
  if (type.endsWith('integer')) return 'must be a whole number';
  if (kind !== 'schema' || !expected || expected === 'unknown') return 'is not valid';
  const choices = expected.replace(/^\((.*)\)$/, '$1').split(' | ');
  const wanted = choices.map((choice) => kinds[choice] ?? choice).join(' or ');
  return wanted.length > expectedMax ? 'is not valid' : `must be ${wanted}`;
}
