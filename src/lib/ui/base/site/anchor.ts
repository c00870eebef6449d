/** The part of an address that names a place on its page, such as `R17` in `#/protocols/raft#R17`. */
import { page } from '$app/state';

export const currentAnchor = (): string => page.url.hash.split('#')[2] ?? '';

/** An attachment for a place that appears after its page has, which is too late for the router to scroll there. */
export function scrollIfAnchor(element: HTMLElement): void {
  if (element.id === currentAnchor()) element.scrollIntoView({ block: 'center' });
}
