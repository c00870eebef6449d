import type { KeyValueStorage } from '#runtime/platform/platform.ts';

/** A storage in memory. It refuses texts of more than `lengthMax` characters, as a full storage does. */
export function memoryStorage(lengthMax = Infinity): KeyValueStorage {
  const texts = new Map<string, string>();
  return {
    get: (key) => texts.get(key) ?? null,
    set(key, text) {
      if (text.length > lengthMax) return false;
      texts.set(key, text);
      return true;
    },
    drop: (key) => void texts.delete(key),
    keys: () => [...texts.keys()],
  };
}
