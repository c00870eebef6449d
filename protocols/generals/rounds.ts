/** The rounds of one instance: how a general receives orders, relays them, and decides. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { delayBoundOf } from '#protocols/shared/contract/timing.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { instanceWrite } from './durable.ts';
import type { GeneralsNote } from './events.ts';
import type { OrderMessage } from './messages.ts';
import {
  commander,
  generalsOn,
  relayTargets,
  expectedPaths,
  majorityValueOf,
  type Order,
  type Path,
} from './rules.ts';
import { roundTicks, roundTimerNames } from './setting.ts';
import type { Instance, Context } from './state.ts';

export function note(context: Context, content: GeneralsNote): void {
  context.effects.push({ type: 'note', note: content });
}
const idsOf = ({ state }: Context, indices: readonly number[]): ReplicaId[] =>
  indices.map((index) => state.voters[index] as ReplicaId);

/** Keeps an order that is new and in time, and relays it: step 2 of OM(m) in §3, and of SM(m) in §4 (BG2, BG3, BG5). */
export function receiveOrder(context: Context, instance: Instance, message: OrderMessage): void {
  const { order, chain } = message;
  const path = message.path.join('');
  if (isKnownOrder(context, instance, path, order)) return;
  const fields = { instance: instance.number, order, ...sendersOf(context, path) };
  if (isLate(context, instance, path)) return note(context, { note: 'late', ...fields });

  note(context, { note: 'heard', ...fields });
  const first = instance.heard.length;
  instance.heard.push({ path, order, chain });
  // Oral round 1 has only the commander's message, so the round can end without waiting for its timer.
  if (!context.state.isSigned && path.length === 1) return endRound(context, instance, first);
  persistAndRelay(context, instance, first);
}

/** Whether the order is a duplicate. A general keeps each signed order once, and one oral order per path. */
function isKnownOrder(context: Context, instance: Instance, path: Path, order: Order): boolean {
  if (context.state.isSigned) return !context.rules.isNewOrder(order, instance.heard);
  return instance.heard.some((entry) => entry.path === path && entry.order !== null);
}

/** Whether the round of `path` is over. An oral path then already has a `null` entry for its missing order (BG3, BG5). */
function isLate(context: Context, instance: Instance, path: Path): boolean {
  if (instance.decision !== null) return true;
  if (context.state.isSigned) return !context.rules.isInTime(path, instance.round);
  return instance.heard.some((entry) => entry.path === path);
}

/** The sender of an order, and the general from whom the sender claims to have received it. */
function sendersOf(context: Context, path: Path): { from: ReplicaId; about: ReplicaId | null } {
  const ids = idsOf(context, generalsOn(path));
  return { from: ids.at(-1) as ReplicaId, about: ids.at(-2) ?? null };
}

/**
 * Ends a round: an oral order that has not come counts as retreat (§3; BG3). After round m + 1, the general decides.
 *
 * @param first the first of `heard` that is not relayed yet
 */
export function endRound(
  context: Context,
  instance: Instance,
  first = instance.heard.length,
): void {
  const { state, effects } = context;
  const { heard, number, round, timer } = instance;
  const { general, isSigned } = state;
  const expected = isSigned || general.self === commander ? [] : expectedPaths(round, general);
  const missingPaths = expected.filter((path) => heard.every((entry) => entry.path !== path));
  for (const path of missingPaths) heard.push({ path, order: null, chain: [] });
  if (missingPaths.length > 0) {
    const senders = new Set(missingPaths.map((path) => Number(path.at(-1))));
    note(context, { note: 'silence', instance: number, round, from: idsOf(context, [...senders]) });
  }
  if (timer !== null) effects.push({ type: 'cancelTimer', timer });
  instance.timer = null;
  if (round > general.m) decide(context, instance);
  else instance.round++;
  persistAndRelay(context, instance, first);
}

/**
 * Obeys the majority of the oral orders, or the only signed one: step 3 of OM(m) in §3, and of SM(m) in §4 (BG4, BG6).
 */
function decide(context: Context, instance: Instance): void {
  const { state, rules } = context;
  const { heard, number } = instance;
  const isOral = !state.isSigned && state.general.self !== commander;
  const order = isOral
    ? majorityValueOf(`${commander}`, heard, state.general, rules)
    : rules.choice(heard);
  instance.decision = order;
  note(context, { note: 'instanceDecided', instance: number, value: order, phase: instance.round });
}

/** Persists the instance, and then relays its orders from index `first` on (K2). */
export function persistAndRelay(context: Context, instance: Instance, first: number): void {
  if (instance.timer === null && mayStartTimer(context, instance)) setRoundTimer(context, instance);
  context.effects.push({ type: 'persist', writes: [instanceWrite(instance)] });
  relayOrders(context, instance, first);
}

/** Whether the round's timer may start. Oral round 2 first waits for messages from n − m generals (BG7). */
function mayStartTimer(context: Context, instance: Instance): boolean {
  const { state, rules } = context;
  if (instance.decision !== null) return false;
  if (state.isSigned || state.general.self === commander) return true;
  if (instance.round !== 2) return true;
  const others = instance.heard.filter(({ path, order }) => path.length <= 2 && order !== null);
  return 1 + others.length >= rules.sendersNeeded(state.general);
}

/**
 * Relays `heard[first]` and all later orders, each to the generals that are not on its path (§3 and §4, step 2; BG2,
 * BG5). An order is relayed as soon as it is known, since it cannot change any more.
 */
export function relayOrders(context: Context, instance: Instance, first: number): void {
  const { state, rules, effects } = context;
  const { self, general, isSigned } = state;
  const { number, heard } = instance;
  for (const entry of heard.slice(first)) {
    if (entry.path.length > general.m) continue;
    const to = idsOf(context, relayTargets(entry.path, general));
    if (to.length === 0) continue;

    const order = entry.order ?? rules.orderOn(entry.path, heard);
    const before = generalsOn(entry.path);
    const ownStatement = toBeSigned(self, {
      kind: 'ORDER',
      instance: number,
      order,
      before,
    } as const);
    const path = [...before, general.self];
    const chain = isSigned ? [...entry.chain, ownStatement] : [];
    effects.push({
      type: 'send',
      to,
      message: { type: 'ORDER', instance: number, order, path, chain },
    });
  }
}

/** Sets the timer that ends the round. In oral round 1, a lieutenant waits Δ for the commander's own message (BG7). */
export function setRoundTimer({ state, effects }: Context, instance: Instance): void {
  const isFirst = !state.isSigned && instance.round === 1;
  const ticks = isFirst ? delayBoundOf(state.timing) : roundTicks(state);
  const isFree = (name: string): boolean => state.instances.every(({ timer }) => timer !== name);
  instance.timer ??= roundTimerNames.find(isFree) as string;
  effects.push({ type: 'setTimer', timer: instance.timer, ticksMin: ticks, ticksMax: ticks });
}
