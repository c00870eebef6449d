/** The geometry of the groups' wall: the grid of rings, and the positions of the seats in a ring. */

/** The number of columns that makes `count` equal squares as large as possible in a `width` by `height` box. */
export function boardColumnsFor(count: number, width: number, height: number): number {
  const sideWith = (columns: number) =>
    Math.min(width / columns, height / Math.ceil(count / columns));
  let best = 1;
  for (let columns = 2; columns <= count; columns++)
    if (sideWith(columns) > sideWith(best)) best = columns;
  return best;
}

/** The position of a seat on the unit circle, clockwise from the top, as in the room's ring. */
export function groupSeatPoint(seat: number, seats: number): { x: number; y: number } {
  const angle = (2 * Math.PI * seat) / seats;
  return { x: Math.sin(angle), y: -Math.cos(angle) };
}
