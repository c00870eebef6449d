/** Omission faults. They leave no evidence, since the network may have lost the message. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { editSends, victimsOf } from './edits.ts';
import { isSend } from './liar.ts';

export const silence: readonly BehaviourKind<unknown, unknown, unknown>[] = [
  {
    id: 'G1',
    title: 'Say nothing at all',
    waitsFor: 'message',
    forecast: ({ n, f, liars }) => {
      const left = n - liars;
      if (f === 0) return `It counts as crashed: ${left} of ${n} still answer.`;
      if (liars <= f)
        return `${left} of ${n} answer, enough to go on; each time it should lead costs a timeout.`;
      return `Only ${left} of ${n} answer: nothing is decided any more, and nothing false either.`;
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
    id: 'G2',
    title: 'Say nothing to some',
    waitsFor: 'message',
    forecast: ({ f, liars }) =>
      liars <= f || f === 0
        ? 'The replicas it ignores learn from the others, later.'
        : 'So many ignore the same replicas that these may never catch up.',
    convictedBy: [],
    begin: (behaviour, liar) => editSends(victimsOf(behaviour, liar), () => []),
  },
  {
    id: 'G18',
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
