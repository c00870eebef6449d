/** Lets every screen of a room open the sheet *People*. */
import { getContext, setContext } from 'svelte';

interface PeopleOpener {
  readonly open: () => void;
  /** How many guests wait for approval. */
  readonly waiting: number;
  /** How many members have exceeded their rate limit. */
  readonly flooding: number;
  /** The number of raised hands in the hall. They are counted only outside lessons, which assign seats themselves. */
  readonly hands: number;
}

/** Returns the handle that opens the sheet; `null` on the screens of guests. */
type Opener = () => PeopleOpener | null;

const key = Symbol('people');

export const setPeopleSheetOpener = (opener: Opener): void => void setContext(key, opener);

/** Gets the opener from the context. Outside a live room there is no sheet, and the opener returns `null`. */
export const getPeopleSheetOpener = (): Opener =>
  getContext<Opener | undefined>(key) ?? (() => null);
