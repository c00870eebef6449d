/** A Svelte context for looking up members' names, including members without a seat. The event log uses the same names. */
import { getContext, setContext } from 'svelte';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

export interface PeopleDirectory {
  /** The member's display name. This function must read reactive state, because people can be renamed. */
  readonly nameOf: (id: MemberId) => string;
  /** Whether this screen belongs to that member, with or without a seat. */
  readonly isSelf: (id: MemberId) => boolean;
}

/** The fallback for screens that know no members besides the seats. */
export const emptyPeopleDirectory: PeopleDirectory = {
  nameOf: () => 'somebody',
  isSelf: () => false,
};

const key = Symbol('people');

export const setPeopleDirectory = (people: () => PeopleDirectory): void =>
  void setContext(key, people);

export const getPeopleDirectory = (): PeopleDirectory =>
  getContext<(() => PeopleDirectory) | undefined>(key)?.() ?? emptyPeopleDirectory;
