/** Which statement of a signer a replica keeps, where it has room for only one (K11). */

/** A view is *near* up to this many views above a replica's own. A replica that lags further catches up in other ways. */
const nearViewsMax = 2;

/**
 * Whether a signer's statement for `view` replaces its statement for `keptView`, at a replica in `currentView`. The higher
 * view wins, except that a far view gives way to a near one. Otherwise one statement for a view that never comes would
 * hide all later ones, and a former liar could never be part of a quorum again (K26).
 */
export function supersedesView(view: number, keptView: number, currentView: number): boolean {
  const lastNearView = currentView + nearViewsMax;
  return view > keptView || (keptView > lastNearView && view <= lastNearView);
}
