/** Omission faults. They leave no evidence, since the network may have lost the message. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { editSends, victimsOf } from './edits.ts';
import { isSend } from './liar.ts';
import { genericLie } from './lie-ids.ts';

export const omissionLies: readonly BehaviourKind<unknown, unknown, unknown>[] = [
  {
    id: genericLie.silentToAll,
    attacks: 'network',
    title: 'Say nothing at all',
    waitsFor: 'message',
    forecast: ({ n, f, liarCount }) => {
      const responsive = n - liarCount;
      if (f === 0) return `It counts as crashed: ${responsive} of ${n} still answer.`;
      if (liarCount <= f)
        return `${responsive} of ${n} answer, enough to go on; each time it should lead costs a timeout.`;
      return `Only ${responsive} of ${n} answer: nothing is decided any more, and nothing false either.`;
    },
    convictedBy: [],
    begin: (_behaviour, { self }) => {
      return (event, step) =>
        step(event).flatMap((effect): readonly (typeof effect)[] => {
          if (effect.type === 'reply') return [];
          if (!isSend(effect)) return [effect];
          return effect.to.includes(self) ? [{ ...effect, to: [self] }] : [];
        });
    },
  },
  {
    id: genericLie.silentToSome,
    attacks: 'network',
    title: 'Say nothing to some',
    waitsFor: 'message',
    forecast: ({ f, liarCount }) =>
      liarCount <= f || f === 0
        ? 'The replicas it ignores learn from the others, later.'
        : 'So many ignore the same replicas that these may never catch up.',
    convictedBy: [],
    begin: (behaviour, liar) => editSends(victimsOf(behaviour, liar), () => []),
  },
  {
    id: genericLie.crashMidMulticast,
    attacks: 'network',
    title: 'Crash in the middle of a multicast',
    waitsFor: 'message',
    forecast: () =>
      'Half of the receivers hear its last message, the others do not: safe, like any crash.',
    convictedBy: [],
    begin: (behaviour, liar) => {
      const victims = victimsOf(behaviour, liar);
      const half = victims.slice(Math.ceil(victims.length / 2));
      let crashed = false;
      return (event, step) =>
        step(event).flatMap((effect) => {
          if (!isSend(effect) || effect.to.includes(liar.self)) return [effect];
          if (crashed) return [];
          crashed = effect.to.length > 1;
          const to = crashed ? effect.to.filter((id) => !half.includes(id)) : effect.to;
          return [{ ...effect, to }];
        });
    },
  },
];
