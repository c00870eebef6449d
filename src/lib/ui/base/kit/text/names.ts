/** Shortens names and lists of names for small spaces. */
import { graphemesOf } from '#signaling/rules/names.ts';

/** Joins names into a short list: `Ana`, `Ana and Ben`, `Ana, Ben and 3 more`. */
export function formatShortList(names: readonly string[], shown = 3): string {
  if (names.length <= 1) return names[0] ?? '';
  const tail = names.length > shown ? `${names.length - shown} more` : names.at(-1);
  const head = names.length > shown ? names.slice(0, shown) : names.slice(0, -1);
  return `${head.join(', ')} and ${tail}`;
}

/** Abbreviates a name to two characters, for a small node. `Bot 21` becomes `21`, because `B2` stands for `Bot 2`. */
export function initialsOf(name: string): string {
  const words = name.trim().split(/\s+/);
  const [first = '', second] = words;
  if (second !== undefined && /^\d\d$/.test(second)) return second;
  const letters = graphemesOf(first);
  return (second === undefined ? letters.slice(0, 2) : [letters[0], graphemesOf(second)[0]]).join(
    '',
  );
}

/** Initials for each of `names`, no two alike: `Anna` and `Anton` get `An` and `At`. */
export function distinctInitialsOf(names: readonly string[]): readonly string[] {
  const usual = names.map(initialsOf);
  const taken = new Set(usual);
  return names.map((name, i) => {
    const own = usual[i] as string;
    if (usual.indexOf(own) === i) return own;
    const [first = '', ...rest] = graphemesOf(name.replaceAll(/\s/g, ''));
    const words = name.trim().split(/\s+/);
    const choices = [
      ...(words.length > 2 ? [initialsOf(`${first} ${words.at(-1)}`)] : []),
      ...rest.map((letter) => first + letter),
      ...names.map((_, number) => `${first}${number + 2}`),
    ];
    const free = choices.find((choice) => !taken.has(choice)) as string;
    taken.add(free);
    return free;
  });
}

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
