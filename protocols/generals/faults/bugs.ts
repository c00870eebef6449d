/** The planted bugs. Each is the honest protocol with a rule replaced: the checkers must notice. */
import type { Bug } from '#protocols/shared/checking/harness.ts';
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { GeneralsNote } from '../events.ts';
import type { OrderMessage } from '../messages.ts';
import { createReplica } from '../replica.ts';
import { attack, commander, majority, retreat, rules, type Rules } from '../rules.ts';
import type { GeneralsState } from '../state.ts';
import { ana, attackWith, ben, eva, ida, leo, lie, slow } from './schedules.ts';
import { generalsLie } from './lie-ids.ts';

type GeneralsBug = Bug<OrderMessage, GeneralsState, GeneralsNote>;

interface Mistake extends Pick<GeneralsBug, 'name' | 'title' | 'seenIn' | 'switches'> {
  readonly replaced: Partial<Rules>;
  /** The size of a cluster, and the lies that show the mistake there. Only a liar's links are slow. */
  readonly shownBy: readonly [number, ...ScriptAction[]];
}

export const mistakes: readonly Mistake[] = [
  {
    name: 'silence-repeats',
    title: 'Silence counts as the order that was heard last',
    seenIn: 'BG3',
    replaced: {
      orderOn: (path, heard) =>
        heard.find((one) => one.path === path)?.order ??
        heard.findLast(({ order }) => order !== null)?.order ??
        retreat,
    },
    shownBy: [
      5,
      lie(ana, generalsLie.equivocate, { to: [leo] }),
      lie(ana, generalsLie.sendToSome, { to: [ida] }),
      slow(ana, leo, 750),
    ],
  },
  {
    name: 'own-copy-left-out',
    title: 'A lieutenant counts only the reports of the others',
    seenIn: 'BG4',
    replaced: { majority: (_, [first = retreat, ...rest], place) => majority(first, rest, place) },
    shownBy: [4, lie(ben, generalsLie.relayOpposite)],
  },
  {
    name: 'tie-attacks',
    title: 'One lieutenant attacks on a tie',
    seenIn: 'BG4',
    replaced: {
      majority: (own, others, place) =>
        majority(own, place.self === 1 && others.length % 2 ? [...others, attack] : others, place),
    },
    shownBy: [5, lie(ana, generalsLie.equivocate)],
  },
  {
    name: 'no-reports',
    title: 'A lieutenant obeys without asking the others',
    seenIn: 'OM(0), §3',
    replaced: { depthFor: () => 0 },
    shownBy: [4, lie(ana, generalsLie.equivocate)],
  },
  {
    name: 'two-rounds-only',
    title: 'The generals expect two liars, but stop after two rounds',
    seenIn: 'BG8',
    switches: ['two-liars'],
    replaced: { depthFor: () => 1 },
    shownBy: [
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
    replaced: {
      isPath: (path, sender, place) =>
        rules.isPath(path.startsWith(`${commander}`) ? path : commander + path, sender, place),
    },
    shownBy: [3, lie(ben, generalsLie.inventOrder)],
  },
  {
    name: 'passes-on-again',
    title: 'A lieutenant passes on a signed order that it knows already',
    seenIn: 'BG5',
    switches: ['signed', 'two-liars'],
    replaced: { isNews: () => true },
    shownBy: [4],
  },
  {
    name: 'short-chain-late',
    title: 'An order with one signature counts in the last round too',
    seenIn: 'BG5',
    switches: ['signed'],
    replaced: { isInTime: () => true },
    shownBy: [3, lie(ana, generalsLie.equivocate, { to: [ben] }), slow(ana, ben, 2_150)],
  },
  {
    name: 'one-witness',
    title: 'The word of one lieutenant starts the clock',
    seenIn: 'BG7',
    replaced: { witnessesNeeded: () => 1 },
    shownBy: [4, lie(ben, generalsLie.sendEarly, { to: [eva, ida] })],
  },
  {
    name: 'clock-starts-alone',
    title: 'A lieutenant times round 2 before the others have begun',
    seenIn: 'BG7',
    replaced: { speakersNeeded: () => 0 },
    shownBy: [
      4,
      lie(ana, generalsLie.staySilent, { to: [] }),
      slow(ana, eva, 3_000),
      slow(ana, ida, 3_000),
    ],
  },
  {
    name: 'begins-every-order',
    title: 'A lieutenant begins every order of the commander, and forgets the lowest of 16',
    seenIn: 'Synod itself, before BG9',
    replaced: { shareOf: () => Infinity, instancesKept: () => 16 },
    shownBy: [4, lie(ana, generalsLie.floodOrders, { to: [ida] })],
  },
];

export const bugs = mistakes.map(({ replaced, shownBy, ...mistake }): GeneralsBug => {
  const [nodes, ...lies] = shownBy;
  return {
    ...mistake,
    breaks: 'safety',
    scripts: [attackWith(mistake.title, nodes, [...(mistake.switches ?? [])], lies)],
    create: (context) => createReplica(context, { ...rules, ...replaced }),
  };
});
