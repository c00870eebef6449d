/** The rounds of one instance: what a general hears, passes on and decides. */
import type { ReplicaId } from '../contract/ids.ts';
import { delayBoundOf } from '../contract/timing.ts';
import { say } from '../kit/signed.ts';
import { forgetting, writing } from './durable.ts';
import type { GeneralsNote } from './events.ts';
import type { OrderMessage } from './messages.ts';
import { commander, generalsOn, othersThan, pathsOf, valueOf } from './rules.ts';
import type { Order, Path } from './rules.ts';
import { generalsMax, instancesMax, roundTicks, timers } from './setting.ts';
import type { Instance, Step } from './state.ts';

/** K11: in OM(2), a lieutenant sends another fewer than n messages for each instance. */
const waitingMax = instancesMax * generalsMax;

const note = ({ effects }: Step, told: GeneralsNote): void =>
  void effects.push({ type: 'note', note: told });
const idsOf = ({ state }: Step, places: readonly number[]): ReplicaId[] =>
  places.map((place) => state.voters[place] as ReplicaId);

/** The commander gives an order. It keeps the rounds too, so that its next order comes after them. */
export function command(step: Step, number: number, order: Order): void {
  const instance = open(step, number);
  note(step, { note: 'inputTaken', instance: number, value: order });
  instance.heard.push({ path: '', order, chain: [] });
  // Oral round 1 ends with the order.
  if (!step.state.isSigned && step.state.place.m > 0) instance.round = 2;
  save(step, instance, 0);
}

export function onOrder(step: Step, sender: number, message: OrderMessage): void {
  const { state, rules } = step;
  if (message.instance <= state.forgotten) return;
  if (!rules.isPath(message.path.join(''), sender, state.place) || !isChain(step, message)) {
    return note(step, { note: 'orderRefused', from: state.voters[sender] as ReplicaId });
  }
  const known = state.instances.find(({ number }) => number === message.instance);
  if (known) return hear(step, known, message);
  // BG7: a signature proves that the commander has begun. The word of a single lieutenant does not.
  const queue = state.waiting[sender] as OrderMessage[];
  if (queue.push(message) > waitingMax) queue.shift();
  const isAbout = ({ instance }: OrderMessage): boolean => instance === message.instance;
  const witnesses = state.waiting.filter((one) => one.some(isAbout)).length;
  const isProved = state.isSigned || sender === commander;
  if (!isProved && witnesses < rules.witnessesNeeded(state.place)) return;
  const messages = state.waiting.flat().filter(isAbout);
  state.waiting.forEach((one, i) => (state.waiting[i] = one.filter((other) => !isAbout(other))));
  const instance = open(step, message.instance);
  if (message.instance <= state.forgotten) return;
  for (const one of messages) hear(step, instance, one);
}

/** BG5: each general on the path has signed this order, and the path before it. The host has checked the signatures. */
function isChain({ state }: Step, { instance, order, path, chain }: OrderMessage): boolean {
  if (chain.length !== (state.isSigned ? path.length : 0)) return false;
  return chain.every(
    ({ signer, body }, i) =>
      signer === state.voters[path[i] as number] &&
      body.instance === instance &&
      body.order === order &&
      body.before.join() === path.slice(0, i).join(),
  );
}

/** K11: with too many instances, the lowest is forgotten. That may be the new one. */
function open({ state, effects }: Step, number: number): Instance {
  const { instances } = state;
  if (instances.length === instancesMax) {
    const lowest = instances[0] as Instance;
    state.forgotten = Math.min(number, lowest.number);
    effects.push({ type: 'persist', writes: forgetting(state.forgotten) });
    if (lowest.number < number) instances.shift();
  }
  const instance = { number, round: 1, timer: null, heard: [], decision: null };
  if (number > state.forgotten) instances.push(instance);
  instances.sort((a, b) => a.number - b.number);
  return instance;
}

function hear(step: Step, instance: Instance, { order, chain, ...message }: OrderMessage): void {
  const { state, rules } = step;
  const { heard, number, round } = instance;
  const path = message.path.join('');
  const before = heard.find((one) => one.path === path);
  if (state.isSigned ? !rules.isNews(order, heard) : before && before.order !== null) return;
  const fields = { instance: number, order, ...tellers(step, path) };
  // BG3, BG5
  const isLate = state.isSigned ? !rules.isInTime(path, round) : before !== undefined;
  if (isLate || instance.decision !== null) return note(step, { note: 'late', ...fields });
  note(step, { note: 'heard', ...fields });
  const first = heard.push({ path, order, chain }) - 1;
  // Nothing else can come in round 1, so there is no reason to wait for its end.
  if (!state.isSigned && path.length === 1) return endRound(step, instance, first);
  save(step, instance, first);
}

/** The sender of an order, and the lieutenant from whom it claims to have it. */
function tellers(step: Step, path: Path): { from: ReplicaId; about: ReplicaId | null } {
  const ids = idsOf(step, generalsOn(path));
  return { from: ids.at(-1) as ReplicaId, about: ids.at(-2) ?? null };
}

/** @param first the first of `heard` that is not passed on yet */
export function endRound(step: Step, instance: Instance, first = instance.heard.length): void {
  const { state, effects } = step;
  const { heard, number, round, timer } = instance;
  const { place, isSigned } = state;
  const expected = isSigned || place.self === commander ? [] : pathsOf(round, place);
  const silent = expected.filter((path) => heard.every((one) => one.path !== path));
  for (const path of silent) heard.push({ path, order: null, chain: [] });
  if (silent.length > 0) {
    const senders = new Set(silent.map((path) => Number(path.at(-1))));
    note(step, { note: 'silence', instance: number, round, from: idsOf(step, [...senders]) });
  }
  if (timer !== null) effects.push({ type: 'cancelTimer', timer });
  instance.timer = null;
  if (round > place.m) decide(step, instance);
  else instance.round++;
  save(step, instance, first);
}

/** BG4, BG6 */
function decide(step: Step, instance: Instance): void {
  const { state, rules } = step;
  const { heard, number } = instance;
  const isOral = !state.isSigned && state.place.self !== commander;
  const order = isOral ? valueOf(`${commander}`, heard, state.place, rules) : rules.choice(heard);
  instance.decision = order;
  note(step, { note: 'instanceDecided', instance: number, value: order, phase: instance.round });
}

/** K2: writes the instance, and then passes on what it has heard from `first` on. */
function save(step: Step, instance: Instance, first: number): void {
  if (instance.timer === null && mayTime(step, instance)) arm(step, instance);
  step.effects.push({ type: 'persist', writes: [writing(instance)] });
  passOn(step, instance, first);
}

/** BG7 */
function mayTime({ state, rules }: Step, { round, heard, decision }: Instance): boolean {
  if (decision !== null) return false;
  if (state.isSigned || round !== 2 || state.place.self === commander) return true;
  const others = heard.filter(({ path, order }) => path.length <= 2 && order !== null);
  return 1 + others.length >= rules.speakersNeeded(state.place);
}

/** BG2, BG5: an order is passed on as soon as it is known, since it cannot change any more. */
export function passOn(step: Step, { number, heard }: Instance, first: number): void {
  const { state, rules, effects } = step;
  const { self, place, isSigned } = state;
  for (const one of heard.slice(first).filter(({ path }) => path.length <= place.m)) {
    const to = idsOf(step, othersThan(one.path, place));
    const order = one.order ?? rules.orderOn(one.path, heard);
    const before = generalsOn(one.path);
    const own = say(self, { kind: 'ORDER', instance: number, order, before } as const);
    const [path, chain] = [[...before, place.self], isSigned ? [...one.chain, own] : []];
    const message = { type: 'ORDER', instance: number, order, path, chain } as const;
    if (to.length > 0) effects.push({ type: 'send', to, message });
  }
}

/** BG7: a lieutenant who has heard of an oral order waits Δ for the commander's own message. */
export function arm({ state, effects }: Step, instance: Instance): void {
  const isFirst = !state.isSigned && instance.round === 1;
  const ticks = isFirst ? delayBoundOf(state.timing) : roundTicks(state);
  const isFree = (name: string): boolean => state.instances.every(({ timer }) => timer !== name);
  const timer = (instance.timer ??= timers.find(isFree) as string);
  effects.push({ type: 'setTimer', timer, ticksMin: ticks, ticksMax: ticks });
}
