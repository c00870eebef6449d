/** The menu of lies that work in every protocol. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { clientLies, type Proposers } from './clients.ts';
import { genericLie } from './lie-ids.ts';
import { timingLies } from './timing.ts';
import { omissionLies } from './omission.ts';
import type { Mutator } from './mutator.ts';
import { twinLies } from './twin.ts';
import { contentLies } from './content.ts';

/** The generic lies that every protocol's menu shows first. */
export const featuredLieIds = [
  genericLie.falseReplies,
  genericLie.censor,
  genericLie.silentToAll,
  genericLie.delay,
  genericLie.twin,
  genericLie.amnesia,
];

/** The lies for any protocol with a log. `mutator` knows how to change that protocol's messages. */
export function genericBehaviours<M, S, N>(
  mutator: Mutator<M>,
  proposers: Proposers = 'steady leader',
): readonly BehaviourKind<M, S, N>[] {
  const anyMutator = mutator as Mutator<unknown>;
  const all: readonly BehaviourKind<unknown, unknown, unknown>[] = [
    ...omissionLies,
    ...timingLies,
    ...contentLies(anyMutator),
    ...twinLies,
    ...clientLies(proposers),
  ];
  return all as readonly BehaviourKind<M, S, N>[];
}
