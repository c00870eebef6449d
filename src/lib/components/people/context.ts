/** Lets every screen of a room open the sheet *People*. */
import { getContext, setContext } from 'svelte';

/** Opens the sheet; `null` on the screens of guests. */
type Opener = () => (() => void) | null;

const key = Symbol('people');

export const setPeopleOpener = (opener: Opener): void => void setContext(key, opener);

/** Outside a live room there is no sheet. */
export const getPeopleOpener = (): Opener => getContext<Opener | undefined>(key) ?? (() => null);
