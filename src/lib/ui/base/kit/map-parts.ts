/** Whether `value` is a list or an object literal, and no instance of a class. */
export const isPlainData = (value: object): boolean =>
  Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;

/** Replaces each item of a list, or each field of a plain object. Returns `whole` itself if no part changes. */
export function mapParts(whole: object, replace: (part: unknown) => unknown): object {
  if (Array.isArray(whole)) {
    const items = whole.map((item) => replace(item));
    return items.every((item, i) => Object.is(item, whole[i])) ? whole : items;
  }
  const fields = whole as Record<string, unknown>;
  let copy = fields;
  for (const name in fields) {
    const replaced = replace(fields[name]);
    if (Object.is(replaced, fields[name])) continue;
    if (copy === fields) copy = { ...fields };
    copy[name] = replaced;
  }
  return copy;
}
