/** Names where there is little space. */
import { graphemesOf } from '#signaling/rules/names.ts';

/** `Ana`, `Ana and Ben`, `Ana, Ben and 3 more`. */
export function formatShortList(names: readonly string[], shown = 3): string {
  if (names.length <= 1) return names[0] ?? '';
  const tail = names.length > shown ? `${names.length - shown} more` : names.at(-1);
  const head = names.length > shown ? names.slice(0, shown) : names.slice(0, -1);
  return `${head.join(', ')} and ${tail}`;
}

/** Two letters for a node too small for a name. `Bot 21` is `21`, because `B2` is another bot. */
export function initialsOf(name: string): string {
  const words = name.trim().split(/\s+/);
  const [first = '', second] = words;
  if (second !== undefined && /^\d\d$/.test(second)) return second;
  const letters = graphemesOf(first);
  return (second === undefined ? letters.slice(0, 2) : [letters[0], graphemesOf(second)[0]]).join(
    '',
  );
}
