/**
 * The rules of OM(m) and SM(m) (Lamport, Shostak and Pease 1982, §3 and §4), as pure functions. A general is identified
 * by its index in the roster; the commander has index 0.
 */

export const retreat = 0;
export const attack = 1;
export type Order = typeof retreat | typeof attack;

/** The route of an order, one digit for each general. `02`: general 2 relays the commander's order. */
export type Path = string;

export const commander = 0;

/** The order that a general received on one path. */
export interface ReceivedOrder {
  readonly path: Path;
  /** The order, or `null` if none arrived in time. */
  readonly order: Order | null;
}

/** One general among `n`, in an algorithm for `m` traitors. */
export interface General {
  readonly self: number;
  readonly n: number;
  readonly m: number;
}

export const generalsOn = (path: Path): number[] => [...path].map(Number);

/** How often an order is relayed: once for each traitor that the generals must tolerate (BG8). */
export const relayDepthFor = (liars: number): number => liars;

/** A valid path starts with the commander and ends with the sender. It has nobody twice, and not the receiver (BG1). */
export function isPath(path: Path, sender: number, { self, n, m }: General): boolean {
  const generals = generalsOn(path);
  return (
    generals[0] === commander &&
    generals.at(-1) === sender &&
    generals.length <= m + 1 &&
    generals.every((index, i) => index < n && index !== self && generals.indexOf(index) === i)
  );
}

/** The generals to whom an order is relayed: everybody else who is not on its path (BG2, BG5). */
export function relayTargets(path: Path, { self, n }: General): number[] {
  const indices = Array.from({ length: n }, (_, i) => i);
  return indices.filter((index) => index !== self && !path.includes(`${index}`));
}

/** The paths on which a lieutenant expects an oral order in this round (BG1). */
export function expectedPaths(round: number, general: General): Path[] {
  if (round === 1) return [`${commander}`];
  return expectedPaths(round - 1, general).flatMap((path) =>
    relayTargets(path, general).map((index) => `${path}${index}`),
  );
}

/** The order received on `path`. A missing order counts as retreat (BG3). */
export const orderOn = (path: Path, received: readonly ReceivedOrder[]): Order =>
  received.find((entry) => entry.path === path)?.order ?? retreat;

/** The order that more than half of the votes name; a tie is retreat (§3; BG4). `own` is what the general received itself. */
export function majority(own: Order, others: readonly Order[], _general: General): Order {
  const votes = [own, ...others];
  return 2 * votes.filter((vote) => vote === attack).length > votes.length ? attack : retreat;
}

/** The recursion of OM(m): the majority of the order on `path` and the values of all paths that extend it (BG4). */
export function majorityValueOf(
  path: Path,
  received: readonly ReceivedOrder[],
  general: General,
  rules = { orderOn, majority },
): Order {
  const own = rules.orderOn(path, received);
  if (path.length > general.m) return own;
  const others = relayTargets(path, general).map((index) =>
    majorityValueOf(path + index, received, general, rules),
  );
  return rules.majority(own, others, general);
}

/** An order with k signatures counts until round k ends, which leaves a round to relay it (BG5). */
export const isInTime = (path: Path, round: number): boolean => path.length >= round;

/** Only an order that the general does not know yet is relayed (BG5). */
export const isNewOrder = (order: Order, received: readonly ReceivedOrder[]): boolean =>
  received.every((entry) => entry.order !== order);

/** Obey the only signed order (BG6). With none, or with both, retreat. */
export function choice(received: readonly ReceivedOrder[]): Order {
  return received.length > 0 && received.every(({ order }) => order === attack) ? attack : retreat;
}

/**
 * How many generals must report an oral order before a lieutenant begins its instance: m + 1, so that one is loyal. If
 * there are too few generals for that, all other lieutenants are enough (BG7).
 */
export const witnessesNeeded = ({ n, m }: General): number => Math.min(m + 1, n - 2);

/**
 * The timer of oral round 2 starts once this many generals have sent their message, this one included. Then m + 1 loyal
 * ones have sent to everybody, so all loyal lieutenants start their timers within 3Δ (BG7).
 */
export const sendersNeeded = ({ n, m }: General): number => n - m;

/** A general's progress in one instance. */
export interface InstanceStatus {
  readonly number: number;
  /** The round timer; `null` while none runs. */
  readonly timer: string | null;
  readonly decision: Order | null;
}

/**
 * The quota of open instances that messages on `path` alone may begin: its generals may all be traitors (BG9). A loyal
 * commander has at most two open. A loyal lieutenant relays what its own quota allows, and delays can double that.
 */
export const quotaOf = (path: Path): number => 4 * path.length;

/** The highest of these instances that is decided; 0 for none. */
export const newestDecided = (instances: readonly InstanceStatus[]): number =>
  instances.findLast(({ decision }) => decision !== null)?.number ?? 0;

/** Whether an instance counts against a quota. One without a running timer counts until a higher one is decided (BG9). */
export const countsAgainstQuota = ({ number, timer }: InstanceStatus, decided: number): boolean =>
  timer !== null || number > decided;

/**
 * Whether an order is too old to come from a loyal general (BG9). A loyal commander's order arrives before the timer of
 * any higher instance starts. A loyal lieutenant's relay arrives before any higher instance is decided.
 */
export function isSuperseded(
  number: number,
  path: Path,
  instances: readonly InstanceStatus[],
): boolean {
  const higher = instances.filter((instance) => instance.number > number);
  const isDirect = path.length === 1;
  return higher.some(({ timer, decision }) => decision !== null || (isDirect && timer !== null));
}

/** How many instances a general keeps. The quotas let fewer than this begin before an instance ends (BG9, BG10). */
export const instancesKept = (n: number): number => 32 * n;

/** The rules that a planted bug or the page *Three generals* may replace. */
export const rules = {
  relayDepthFor,
  isPath,
  orderOn,
  majority,
  isInTime,
  isNewOrder,
  choice,
  witnessesNeeded,
  sendersNeeded,
  quotaOf,
  instancesKept,
};
export type Rules = typeof rules;
