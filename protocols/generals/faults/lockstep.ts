/** Runs one instance on real replicas in synchronous rounds. A function chooses the traitors' messages. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import type { OrderMessage } from '../messages.ts';
import { createReplica, type GeneralsReplica } from '../replica.ts';
import {
  commander,
  rules,
  type ReceivedOrder,
  type Order,
  type Path,
  type Rules,
} from '../rules.ts';

/** An order that one general sends to another. */
export interface SentOrder {
  readonly path: Path;
  readonly to: number;
  readonly order: Order;
}

export interface LockstepSetup {
  readonly n: number;
  readonly switches?: readonly string[];
  readonly order: Order;
  readonly liars: readonly number[];
  /** The orders that a traitor sends instead of an honest message; empty for silence. */
  readonly traitorOrders: (honest: SentOrder) => readonly Order[];
  /** Rules that replace the standard ones in all generals. */
  readonly rules?: Partial<Rules>;
}

export interface LockstepResult {
  /** Each general's decision; `null` if it never began the instance. */
  readonly decisions: readonly (Order | null)[];
  readonly receivedOrders: readonly (readonly ReceivedOrder[])[];
  readonly messages: readonly SentOrder[];
  /** The messages with an invalid signature. The receiver's host drops them, so the general never sees them. */
  readonly forgedOrders: readonly SentOrder[];
  /** The violated condition. IC1: loyal lieutenants disagree. IC2: they disobey a loyal commander. */
  readonly violation: 'IC1' | 'IC2' | null;
}

export function playLockstep(situation: LockstepSetup): LockstepResult {
  const { n, switches = [], order, liars, traitorOrders } = situation;
  const voters = Array.from({ length: n }, (_, i) => `${i}` as ReplicaId);
  const context = { voters, switches, timing: profiles.fast };
  const activeRules = { ...rules, ...situation.rules };
  const generals = voters.map((self) => createReplica({ ...context, self }, activeRules));
  const inbox: [number, Event<OrderMessage>][] = [
    [commander, { type: 'operate', operation: { type: 'propose', instance: 1, value: order } }],
  ];
  const timers = new Map<number, { readonly at: number; readonly timer: string }>();
  const messages: SentOrder[] = [];
  const forgedOrders: SentOrder[] = [];
  const signed = new Set<string>();
  let now = 0;

  function send(from: number, to: number, honest: OrderMessage): void {
    const sent = { path: honest.path.join(''), to, order: honest.order };
    for (const value of liars.includes(from) ? traitorOrders(sent) : [sent.order]) {
      const chain = honest.chain.map((item) => ({ ...item, body: { ...item.body, order: value } }));
      const texts = chain.map(({ signer, body }) => signer + canonicalJson(body));
      if (!liars.includes(from)) signed.add(texts.at(-1) ?? '');
      messages.push({ ...sent, order: value });
      // Liars share their keys, so any liar's signature is valid. A loyal general must really have signed.
      const isValid = texts.every((text) => liars.includes(Number(text[0])) || signed.has(text));
      const message = { ...honest, order: value, chain };
      if (isValid) inbox.push([to, { type: 'receive', from: `${from}` as ReplicaId, message }]);
      else forgedOrders.push({ ...sent, order: value });
    }
  }

  while (inbox.length > 0) {
    for (const [self, event] of inbox) {
      for (const effect of (generals[self] as GeneralsReplica).step(event)) {
        if (effect.type === 'send') {
          for (const to of effect.to) send(self, Number(to), effect.message);
        }
        if (effect.type === 'setTimer') timers.set(self, { ...effect, at: now + effect.ticksMin });
        if (effect.type === 'cancelTimer') timers.delete(self);
      }
    }
    inbox.length = 0;
    now = Math.min(...[...timers.values()].map(({ at }) => at));
    for (const [self, { at, timer }] of timers) {
      if (at === now) inbox.push([self, { type: 'timeout', timer }]);
    }
  }

  const instances = generals.map(({ state }) => state.instances[0]);
  const decisions = instances.map((item) => item?.decision ?? null);
  const receivedOrders = instances.map((item) => item?.heard ?? []);
  return {
    decisions,
    receivedOrders,
    messages,
    forgedOrders,
    violation: violatedCondition(situation, decisions),
  };
}

function violatedCondition(
  situation: LockstepSetup,
  decisions: LockstepResult['decisions'],
): LockstepResult['violation'] {
  const { liars, order } = situation;
  const honest = decisions.filter((_, i) => i !== commander && !liars.includes(i));
  if (!liars.includes(commander) && honest.some((item) => item !== order)) return 'IC2';
  return new Set(honest).size > 1 ? 'IC1' : null;
}

/** Enumerates all runs: both orders, and every choice from `options` for each message of a traitor. */
export function* lockstepSetups(
  base: Pick<LockstepSetup, 'n' | 'switches' | 'liars' | 'rules'>,
  options: readonly (readonly Order[])[],
): Generator<LockstepSetup> {
  const keyOf = ({ path, to }: SentOrder): string => `${path} ${to}`;
  const all = playLockstep({ ...base, order: 0, traitorOrders: ({ order }) => [order] }).messages;
  const keys = all.filter(({ path }) => base.liars.includes(Number(path.at(-1)))).map(keyOf);
  for (const order of [0, 1] as const) {
    for (let choice = 0; choice < options.length ** keys.length; choice++) {
      const digit = (sent: SentOrder) =>
        Math.floor(choice / options.length ** keys.indexOf(keyOf(sent)));
      yield {
        ...base,
        order,
        traitorOrders: (sent) => options[digit(sent) % options.length] ?? [],
      };
    }
  }
}
