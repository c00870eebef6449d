/** Formats the orders that a general has received. */
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { orderName } from '#protocols/generals/events.ts';
import { generalsOn, type ReceivedOrder } from '#protocols/generals/rules.ts';

export const orderLabel = ({ order }: Pick<ReceivedOrder, 'order'>): string =>
  order === null ? 'nothing' : orderName(order);

export const namesOnPath = (path: string, names: readonly string[]): string[] =>
  generalsOn(path).map((place) => names[place] ?? '?');

/** Quotes a relayed order as the last general on its path said it: `“Ben said: Ana said: attack.”` */
export function quoteRelayedOrder(
  { path, order }: ReceivedOrder,
  names: readonly string[],
): string {
  if (order === null) return 'Nothing came in time.';
  const before = namesOnPath(path, names).slice(0, -1).toReversed();
  const text = before.map((name) => `${name} said: `).join('') + orderName(order);
  return `“${text.charAt(0).toUpperCase()}${text.slice(1)}.”`;
}

export const describeSynchronyAssumption = (delayTicks: number): string =>
  `Assumption: every honest message arrives within ${seconds(delayTicks)}. Nobody can check that. A later one may count as silence, and silence as retreat.`;
