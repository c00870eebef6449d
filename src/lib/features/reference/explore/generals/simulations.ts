/** The simulations for the page "Three generals". They all run the protocol's real cores. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { orderName } from '#protocols/generals/events.ts';
import {
  attack,
  commander,
  retreat,
  type ReceivedOrder,
  type Order,
  type Rules,
} from '#protocols/generals/rules.ts';
import { signedOrdersSwitch } from '#protocols/generals/setting.ts';
import {
  playLockstep,
  lockstepSetups,
  type LockstepResult,
  type LockstepSetup,
} from '#protocols/generals/faults/lockstep.ts';

export const generalNames = ['Ana', 'Ben', 'Eva', 'Ida', 'Leo', 'Max', 'Noa', 'Uma', 'Zoe', 'Kim'];
const ben = 1;
const you = 2;

/** A lieutenant's decision rule. Its inputs are the commander's order, and the order that the other one relayed. */
type Rule = (own: Order, reported: Order) => Order;
const following = (rule: Rule): Partial<Rules> => ({
  majority: (own, [reported = retreat]) => rule(own, reported),
});

/** The visitor's decision when the orders conflict. The paper's rule is to retreat. */
export type AttackOrRetreat = 'attack' | 'retreat';
export type GeneralsSetup = 'three' | 'four' | 'signed';

export interface GeneralsCase {
  readonly liar: string;
  /** The orders that Ana, the commander, sent to the other lieutenants. The user's lieutenant cannot see them. */
  readonly hidden: readonly { readonly to: string; readonly order: string }[];
  /** The orders received by the lieutenant whom the user plays, each marked if it was forged. */
  readonly seen: readonly (ReceivedOrder & { readonly isForged: boolean })[];
  readonly isRight: boolean;
  readonly outcome: string;
  readonly why: string;
}

/** Simulates two cases: Ben lies in one, and Ana in the other. In both, Ana tells the user to attack. */
export function generalsCasesOf(
  setup: GeneralsSetup,
  answer: AttackOrRetreat,
): readonly GeneralsCase[] {
  const base = {
    n: setup === 'four' ? 4 : 3,
    switches: setup === 'signed' ? [signedOrdersSwitch.name] : [],
    order: attack,
    rules: setup === 'three' && answer === 'attack' ? following((own) => own) : {},
  } as const;
  const situations: LockstepSetup[] = [
    { ...base, liars: [ben], traitorOrders: () => [retreat] },
    { ...base, liars: [commander], traitorOrders: ({ to }) => [to === ben ? retreat : attack] },
  ];
  return situations.map((situation) => {
    const result = playLockstep(situation);
    const { messages, forgedOrders } = result;
    const isForged = (path: string) =>
      forgedOrders.some((one) => one.path === path && one.to === you);
    return {
      liar: generalNames[situation.liars[0] ?? 0] ?? '',
      hidden: messages
        .filter(({ path, to }) => path.length === 1 && to !== you)
        .map(({ to, order }) => ({ to: generalNames[to] ?? '', order: orderName(order) })),
      seen: messages
        .filter(({ to }) => to === you)
        .map(({ path, order }) => ({ path, order, isForged: isForged(path) })),
      isRight: result.violation === null,
      ...verdictOn(situation, result),
    };
  });
}

function verdictOn(
  { liars, switches = [] }: LockstepSetup,
  { decisions, violation, forgedOrders }: LockstepResult,
) {
  const own = decisions[you] ?? retreat;
  const honest = decisions.flatMap((_, i) => (i === commander || liars.includes(i) ? [] : i));
  const others = honest
    .filter((i) => i !== you && decisions[i] === own)
    .map((i) => generalNames[i] ?? '');
  const does = `${joinNames(['You', ...others])} ${orderName(own)}`;
  if (violation === 'IC1') {
    return { outcome: `${does} alone.`, why: 'Ben follows the same rule, and does the opposite.' };
  }
  if (violation === 'IC2') {
    return { outcome: `${does}, and Ana attacks alone.`, why: 'She was honest. You did not obey.' };
  }
  const isSigned = switches.length > 0;
  const why = liars.includes(commander)
    ? isSigned
      ? 'Ana signed both orders. That convicts her, and you both know it.'
      : 'Ana lied, but all honest generals do the same.'
    : forgedOrders.length > 0
      ? 'Ben cannot make Ana’s signature, so his report does not count.'
      : 'Ana was honest, and her order is obeyed.';
  return { outcome: `${does}.`, why };
}

/** What the commander said, and what the other lieutenant reported. */
const cases = [
  [attack, attack],
  [attack, retreat],
  [retreat, attack],
  [retreat, retreat],
] as const;
export const orderCaseLabels = cases.map((orders) => orders.map(orderName));

export interface LieutenantRuleResult {
  /** The rule's decision in each of the four `cases`. */
  readonly does: readonly string[];
  /** The number of executions, out of `worlds`, in which the rule fails. `how` describes the first failure. */
  readonly failures: number;
  readonly worlds: number;
  readonly how: string;
}

/** Tries all 16 decision rules of a lieutenant against everything that one liar among three generals can say (BGS2). */
export function tryAllLieutenantRules(): readonly LieutenantRuleResult[] {
  return Array.from({ length: 16 }, (_, number) => {
    const rule: Rule = (own, reported) => (((15 - number) >> (2 * own + reported)) & 1) as Order;
    const situations = [1, 2, commander].flatMap((liar) => [
      ...lockstepSetups({ n: 3, liars: [liar], rules: following(rule) }, [[retreat], [attack]]),
    ]);
    const failed = situations.filter((one) => playLockstep(one).violation !== null);
    const [first] = failed;
    const how = !first
      ? ''
      : first.liars.includes(commander)
        ? 'a lying Ana splits you'
        : `disobeys an honest “${orderName(first.order)}”`;
    const does = cases.map(([own, reported]) => orderName(rule(own, reported)));
    return { does, failures: failed.length, worlds: situations.length, how };
  });
}

export interface OralMessagesCost {
  readonly n: number;
  readonly liars: readonly string[];
  readonly messages: number;
  /** The messages that the visitor's general has received. */
  readonly heard: readonly ReceivedOrder[];
  readonly decision: string;
}

/** OM(m) among 3m + 1 generals. Ana orders the attack, and m lieutenants always say retreat. */
export function oralMessagesCostOf(m: number): OralMessagesCost {
  const n = 3 * m + 1;
  const liars = [ben, 4, 5].slice(0, m);
  const rules = { relayDepthFor: () => m };
  const { messages, receivedOrders, decisions } = playLockstep({
    n,
    order: attack,
    liars,
    traitorOrders: () => [retreat],
    rules,
  });
  const own = (receivedOrders[you] ?? []).toSorted((a, b) => a.path.localeCompare(b.path));
  return {
    n,
    messages: messages.length,
    heard: own,
    liars: liars.map((i) => generalNames[i] ?? ''),
    decision: orderName(decisions[you] ?? retreat),
  };
}
