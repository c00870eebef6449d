/**
 * The name of each member on all screens. A removed member has none. Otherwise the first of these counts: a bot's name,
 * a name that the facilitator gave, a drawn name if the room draws names, the name that the person typed. A person who
 * typed a name that is not free gets a drawn one.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { nameSkeletonsOf } from '#signaling/rules/names.ts';
import { randomNameFor } from './random-names.ts';
import type { ModerationConfig } from './moderation-config.ts';

export const removedGuestName = 'Removed guest';
/** Shown for a member whose name this tab does not know. */
export const unknownName = 'somebody';

export interface NameRecord {
  readonly id: MemberId;
  readonly name: string;
}

export interface NameSources extends Pick<ModerationConfig, 'given' | 'drawn'> {
  readonly removed: ReadonlySet<MemberId>;
  readonly bots: readonly NameRecord[];
  /** The names that people typed; empty if unknown. If two present people typed the same name, the first keeps it. */
  readonly typed: readonly (NameRecord & { readonly present: boolean })[];
}

/** Matches the look-alike skeleton of a bot's name such as `Bot 12`, with or without the space. */
const botLook = /^\w+ bot ?\d[\dlo]*$|^\w+ bot [\dlo]+$/i;

/** Caches each name's skeletons, because the table is rebuilt at each arrival and a hall has a thousand names. */
const knownLooks = new Map<string, readonly string[]>();
const knownLooksMax = 8_000;

function cachedLooksOf(name: string): readonly string[] {
  if (knownLooks.size >= knownLooksMax) knownLooks.clear();
  const looks = knownLooks.get(name) ?? nameSkeletonsOf(name);
  knownLooks.set(name, looks);
  return looks;
}

/** A set of names that also contains their look-alikes. */
export class TakenNames {
  readonly #looks = new Set<string>();

  /** Starts with `names`, and with the words that screens use for people. */
  constructor(names: Iterable<string> = []) {
    for (const name of [removedGuestName, unknownName, 'you', 'nobody', ...names]) this.add(name);
  }

  add(name: string): void {
    for (const look of cachedLooksOf(name)) this.#looks.add(look);
  }

  /** Whether `name` or a look-alike is taken. All bot names count as taken, even of bots that do not exist yet. */
  has(name: string): boolean {
    return cachedLooksOf(name).some((look) => this.#looks.has(look) || botLook.test(look));
  }
}

export function buildNameTable(sources: NameSources): ReadonlyMap<MemberId, string> {
  const { removed, bots, given, drawn, typed } = sources;
  const table = new Map([...removed].map((id) => [id, removedGuestName]));
  const taken = new TakenNames();
  const assign = (id: MemberId, name: string): void => {
    table.set(id, name);
    taken.add(name);
  };
  for (const { id, name } of [...bots, ...given]) if (!table.has(id)) assign(id, name);
  // A person's old id keeps the name too, because earlier results refer to it, unless that device is also present.
  for (const { was, name } of given) {
    const isPresent = typed.some(({ id, present }) => id === was && present);
    if (was && !isPresent && !table.has(was)) table.set(was, name);
  }
  const known = typed.filter(({ name }) => name !== '');
  if (drawn === null) {
    // An earlier device that is still present gets a drawn name, because the facilitator may have replaced its typed one.
    const replaced = new Set(given.map(({ was }) => was));
    const own = known.filter(({ id }) => !replaced.has(id));
    // A person who is gone does not block the name: after a wiped disk, that person comes back with a new key.
    for (const { id, name, present } of own) {
      if (!present && !table.has(id) && !taken.has(name)) table.set(id, name);
    }
    for (const { id, name } of own) if (!table.has(id) && !taken.has(name)) assign(id, name);
  }
  const without = known.map(({ id }) => id).filter((id) => !table.has(id));
  // Everybody in `drawn` reserves a random name, even if it is unused, so a removal changes nobody else's name.
  for (const [before, id] of [...new Set([...(drawn ?? []), ...without])].entries()) {
    const name = randomNameFor(id, (word) => taken.has(word), before);
    taken.add(name);
    if (!table.has(id)) table.set(id, name);
  }
  return table;
}
