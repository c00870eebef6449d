/**
 * A person who comes back on another device has a new key, and finds their name taken. They enter as `Ana (2)`. Such a
 * name proves nothing: it only makes *People* ask the facilitator, whose order then passes on the name and the score.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { graphemesOf, nameSkeletonsOf, parseName } from '#signaling/rules/names.ts';

const numbered = /^(.+) \((\d{1,2})\)$/su;

/** `Ana` becomes `Ana (2)`, and that becomes `Ana (3)`. A name that would get too long loses its last letters. */
export function nextDeviceName(name: string): string {
  const [, base = name, number = '1'] = numbered.exec(name) ?? [];
  const suffix = ` (${(Number(number) % 99) + 1})`;
  const letters = graphemesOf(base);
  while (letters.length > 1 && parseName(letters.join('') + suffix) === null) letters.pop();
  return letters.join('').trimEnd() + suffix;
}

/** A cache for `familyOf`, because the panel *People* asks again at each arrival and a hall has a thousand names. */
const knownFamilies = new BoundedMap<string, string>(8_000);

/** A key that is equal for `Ana`, `Ana (2)` and so on. */
function familyOf(name: string): string {
  const family =
    knownFamilies.get(name) ??
    nameSkeletonsOf(nextDeviceName(name.replace(numbered, '$1')))[0] ??
    '';
  knownFamilies.set(name, family);
  return family;
}

export interface NamedPerson {
  readonly id: MemberId;
  /** The name that the facilitator gave, otherwise the one that the person typed. */
  readonly name: string;
  readonly present: boolean;
}

/** The member `id` may be the same person as the earlier member `was`. */
export interface ReturningMember {
  readonly id: MemberId;
  readonly was: MemberId;
}

/**
 * Finds present people who may be back on another device. Their name is either another person's with a number added, or
 * exactly an absent person's: *Leave* or a wiped disk frees a name.
 */
export function findReturningMembers(people: readonly NamedPerson[]): readonly ReturningMember[] {
  const families = new Map<string, NamedPerson[]>();
  for (const person of people) {
    const key = familyOf(person.name);
    const family = families.get(key) ?? [];
    family.push(person);
    families.set(key, family);
  }
  return [...families.values()].flatMap((family) => {
    const firstDevices = family.filter(({ name }) => !numbered.test(name));
    const absent = firstDevices.findLast(({ present }) => !present);
    return family.flatMap(({ id, name, present }) => {
      const was = numbered.test(name) ? firstDevices.at(-1) : absent;
      return present && was ? { id, was: was.id } : [];
    });
  });
}
