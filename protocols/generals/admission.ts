/**
 * Admission control: decides which instances a general begins, and which it deletes. A Byzantine commander can give any
 * number of orders. A lieutenant must bound its memory (K11), and must still finish every instance that another loyal
 * lieutenant finishes (IC1).
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { pruneWrites } from './durable.ts';
import type { OrderMessage } from './messages.ts';
import { receiveOrder, note, persistAndRelay } from './rounds.ts';
import {
  commander,
  countsAgainstQuota,
  isSuperseded,
  newestDecided,
  type Order,
  type Path,
} from './rules.ts';
import type { Instance, Context, BufferedOrders } from './state.ts';

/**
 * The commander gives an order: step 1 of OM(m) in §3, and of SM(m) in §4. It runs the round timers too, so that it
 * gives its next order only after this one has ended.
 */
export function giveOrder(context: Context, number: number, order: Order): void {
  const instance = beginInstance(context, number);
  note(context, { note: 'inputTaken', instance: number, value: order });
  instance.heard.push({ path: '', order, chain: [] });
  // With oral messages, the commander's round 1 ends as soon as it gives the order.
  if (!context.state.isSigned && context.state.general.m > 0) instance.round = 2;
  persistAndRelay(context, instance, 0);
  pruneOldestInstance(context);
}

/**
 * Checks the path and the signatures of an order, and hands it to its instance: step 2 of OM(m) in §3, and of SM(m) in
 * §4 (BG1, BG5). The order of an unknown instance may begin it.
 */
export function onOrder(context: Context, sender: number, message: OrderMessage): void {
  const { state, rules } = context;
  if (message.instance <= state.prunedUpTo) return;
  const isValid =
    rules.isPath(message.path.join(''), sender, state.general) &&
    isSignatureChain(context, message);
  if (!isValid) {
    return note(context, { note: 'orderRefused', from: state.voters[sender] as ReplicaId });
  }

  const known = state.instances.find(({ number }) => number === message.instance);
  if (known) return receiveOrder(context, known, message);
  if (state.isSigned) onNewSignedOrder(context, message);
  else onNewOralOrder(context, sender, message);
  pruneOldestInstance(context);
}

/**
 * Whether each general on the path has signed this order and the path before it (BG5). The host has verified the
 * signatures.
 */
function isSignatureChain({ state }: Context, message: OrderMessage): boolean {
  const { instance, order, path, chain } = message;
  if (!state.isSigned) return chain.length === 0;
  if (chain.length !== path.length) return false;
  return chain.every(
    ({ signer, body }, i) =>
      signer === state.voters[path[i] as number] &&
      body.instance === instance &&
      body.order === order &&
      body.before.join() === path.slice(0, i).join(),
  );
}

/**
 * Begins an instance with its first signed order. If that has m + 1 signers, one is loyal and has begun it. Fewer
 * signers may all be traitors, so a quota applies. Our addition: the paper has one order and a common clock (BG9).
 */
function onNewSignedOrder(context: Context, message: OrderMessage): void {
  const path = message.path.join('');
  const mayAllLie = path.length <= context.state.general.m;
  if (mayAllLie) {
    if (isTooOld(context, message.instance, path)) return;
    if (!takeQuota(context, message.instance, path)) return;
  }
  receiveOrder(context, beginInstance(context, message.instance), message);
}

/**
 * Begins an instance on a message from the commander, or from m + 1 generals, of whom one is loyal. Until then it
 * buffers the messages. Our addition: the paper has one order and a common clock (BG7, BG9).
 */
function onNewOralOrder(context: Context, sender: number, message: OrderMessage): void {
  const { state, rules } = context;
  const number = message.instance;
  const path = `${commander}`;
  if (sender === commander && isTooOld(context, number, path)) return;
  bufferOrder(context, sender, message);
  const witnesses = state.bufferedOrders.filter((buffer) => buffer.has(number));
  const isOnlyCommander = sender === commander && witnesses.length === 1;
  const isWitnessed = !isOnlyCommander && witnesses.length >= rules.witnessesNeeded(state.general);
  if (!isWitnessed) {
    if (sender !== commander) return;
    if (!takeQuota(context, number, path)) return;
  }
  const instance = beginInstance(context, number);
  for (const buffer of witnesses) {
    for (const buffered of buffer.get(number) ?? []) receiveOrder(context, instance, buffered);
    buffer.delete(number);
  }
}

/** Buffers the first message on each path. To bound memory, it keeps only the sender's highest instances (K11). */
function bufferOrder({ state, rules }: Context, sender: number, message: OrderMessage): void {
  const buffer = state.bufferedOrders[sender] as BufferedOrders;
  const earlier = buffer.get(message.instance) ?? [];
  if (earlier.some(({ path }) => path.join() === message.path.join())) return;
  buffer.set(message.instance, [...earlier, message]);
  if (buffer.size > rules.instancesKept(state.general.n)) {
    buffer.delete(Math.min(...buffer.keys()));
  }
}

/**
 * Whether a later order has overtaken this one, so that a loyal general cannot have sent it (BG9). If so, emits an
 * event.
 */
function isTooOld(context: Context, number: number, path: Path): boolean {
  if (!isSuperseded(number, path, context.state.instances)) return false;
  note(context, { note: 'notBegun', instance: number, reason: 'old' });
  return true;
}

/** Counts the instance against the quota of `path`. Returns `false` if that quota is used up (BG9). */
function takeQuota(context: Context, number: number, path: Path): boolean {
  const { state, rules } = context;
  const decided = newestDecided(state.instances);
  const open = state.instances.filter(
    (instance) =>
      countsAgainstQuota(instance, decided) && state.quotaPaths.get(instance.number) === path,
  );
  if (open.length >= rules.quotaOf(path)) {
    note(context, { note: 'notBegun', instance: number, reason: 'many' });
    return false;
  }
  state.quotaPaths.set(number, path);
  return true;
}

function beginInstance({ state }: Context, number: number): Instance {
  const instance = { number, round: 1, timer: null, heard: [], decision: null };
  state.instances.push(instance);
  state.instances.sort((a, b) => a.number - b.number);
  return instance;
}

/** Deletes the lowest instance if the general keeps too many. The quotas ensure that it has ended (BG9, BG10). */
function pruneOldestInstance({ state, rules, effects }: Context): void {
  if (state.instances.length <= rules.instancesKept(state.general.n)) return;
  const { number, timer } = state.instances.shift() as Instance;
  if (timer !== null) effects.push({ type: 'cancelTimer', timer });
  state.quotaPaths.delete(number);
  state.prunedUpTo = number;
  effects.push({ type: 'persist', writes: pruneWrites(number) });
}
