/** Where the rings of a wall stand, and the seats of a ring. */

/** The number of columns with which `count` squares are largest in a box. */
export function boardColumnsFor(count: number, width: number, height: number): number {
  const sideWith = (columns: number) =>
    Math.min(width / columns, height / Math.ceil(count / columns));
  let best = 1;
  for (let columns = 2; columns <= count; columns++)
    if (sideWith(columns) > sideWith(best)) best = columns;
  return best;
}

/** On the unit circle, clockwise from the top, as in the room's ring. */
export function groupSeatPoint(seat: number, seats: number): { x: number; y: number } {
  const angle = (2 * Math.PI * seat) / seats;
  return { x: Math.sin(angle), y: -Math.cos(angle) };
}
