/** The planted bugs. Each is the honest protocol with a rule replaced: the checkers must notice. */
import type { Bug } from '#protocols/shared/checking/harness.ts';
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { GeneralsNote } from '../events.ts';
import type { OrderMessage } from '../messages.ts';
import { createReplica } from '../replica.ts';
import { attack, commander, majority, retreat, rules, type Rules } from '../rules.ts';
import type { GeneralsState } from '../state.ts';
import { ana, attackWith, ben, eva, ida, leo, lie, delayLink } from './schedules.ts';
import { generalsLie } from './lie-ids.ts';

type GeneralsBug = Bug<OrderMessage, GeneralsState, GeneralsNote>;

interface BugSpec extends Pick<GeneralsBug, 'name' | 'title' | 'seenIn' | 'switches'> {
  readonly ruleOverrides: Partial<Rules>;
  /** The cluster size and the script actions that trigger the bug. Only a liar's links are slow. */
  readonly trigger: readonly [number, ...ScriptAction[]];
}

export const bugSpecs: readonly BugSpec[] = [
  {
    name: 'silence-repeats',
    title: 'Silence counts as the order that was heard last',
    seenIn: 'BG3',
    ruleOverrides: {
      orderOn: (path, received) =>
        received.find((entry) => entry.path === path)?.order ??
        received.findLast(({ order }) => order !== null)?.order ??
        retreat,
    },
    trigger: [
      5,
      lie(ana, generalsLie.equivocate, { to: [leo] }),
      lie(ana, generalsLie.sendToSome, { to: [ida] }),
      delayLink(ana, leo, 750),
    ],
  },
  {
    name: 'own-copy-left-out',
    title: 'A lieutenant counts only the reports of the others',
    seenIn: 'BG4',
    ruleOverrides: {
      majority: (_, [first = retreat, ...rest], general) => majority(first, rest, general),
    },
    trigger: [4, lie(ben, generalsLie.relayOpposite)],
  },
  {
    name: 'tie-attacks',
    title: 'One lieutenant attacks on a tie',
    seenIn: 'BG4',
    ruleOverrides: {
      majority: (own, others, general) =>
        majority(
          own,
          general.self === 1 && others.length % 2 ? [...others, attack] : others,
          general,
        ),
    },
    trigger: [5, lie(ana, generalsLie.equivocate)],
  },
  {
    name: 'no-reports',
    title: 'A lieutenant obeys without asking the others',
    seenIn: 'OM(0), §3',
    ruleOverrides: { relayDepthFor: () => 0 },
    trigger: [4, lie(ana, generalsLie.equivocate)],
  },
  {
    name: 'two-rounds-only',
    title: 'The generals expect two liars, but stop after two rounds',
    seenIn: 'BG8',
    switches: ['two-liars'],
    ruleOverrides: { relayDepthFor: () => 1 },
    trigger: [
      7,
      lie(ana, generalsLie.collude, { to: [2, 3] }),
      lie(ben, generalsLie.collude, { to: [2, 3] }),
    ],
  },
  {
    name: 'any-first-signature',
    title: 'A signed order counts without the signature of the commander',
    seenIn: 'BG5',
    switches: ['signed'],
    ruleOverrides: {
      isPath: (path, sender, general) =>
        rules.isPath(path.startsWith(`${commander}`) ? path : commander + path, sender, general),
    },
    trigger: [3, lie(ben, generalsLie.inventOrder)],
  },
  {
    name: 'passes-on-again',
    title: 'A lieutenant passes on a signed order that it knows already',
    seenIn: 'BG5',
    switches: ['signed', 'two-liars'],
    ruleOverrides: { isNewOrder: () => true },
    trigger: [4],
  },
  {
    name: 'short-chain-late',
    title: 'An order with one signature counts in the last round too',
    seenIn: 'BG5',
    switches: ['signed'],
    ruleOverrides: { isInTime: () => true },
    trigger: [3, lie(ana, generalsLie.equivocate, { to: [ben] }), delayLink(ana, ben, 2_150)],
  },
  {
    name: 'one-witness',
    title: 'The word of one lieutenant starts the clock',
    seenIn: 'BG7',
    ruleOverrides: { witnessesNeeded: () => 1 },
    trigger: [4, lie(ben, generalsLie.sendEarly, { to: [eva, ida] })],
  },
  {
    name: 'clock-starts-alone',
    title: 'A lieutenant times round 2 before the others have begun',
    seenIn: 'BG7',
    ruleOverrides: { sendersNeeded: () => 0 },
    trigger: [
      4,
      lie(ana, generalsLie.staySilent, { to: [] }),
      delayLink(ana, eva, 3_000),
      delayLink(ana, ida, 3_000),
    ],
  },
  {
    name: 'begins-every-order',
    title: 'A lieutenant begins every order of the commander, and forgets the lowest of 16',
    seenIn: 'Synod itself, before BG9',
    ruleOverrides: { quotaOf: () => Infinity, instancesKept: () => 16 },
    trigger: [4, lie(ana, generalsLie.floodOrders, { to: [ida] })],
  },
];

export const bugs = bugSpecs.map(({ ruleOverrides, trigger, ...mistake }): GeneralsBug => {
  const [nodes, ...lies] = trigger;
  return {
    ...mistake,
    breaks: 'safety',
    scripts: [attackWith(mistake.title, nodes, [...(mistake.switches ?? [])], lies)],
    create: (context) => createReplica(context, { ...rules, ...ruleOverrides }),
  };
});
