/** The menu of lies that work in every protocol. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { lyingToClients } from './clients.ts';
import { pace } from './pace.ts';
import { silence } from './silence.ts';
import type { Mutator } from './mutator.ts';
import { twins } from './twin.ts';
import { words } from './words.ts';

/** The lies of this menu that every protocol shows as cards. */
export const genericCards = ['G13', 'G11', 'G1', 'G3', 'G9', 'G10'];

/** The lies for any protocol with a log. `mutator` knows how to change that protocol's messages. */
export function genericBehaviours<M, S, N>(mutator: Mutator<M>): readonly BehaviourKind<M, S, N>[] {
  const own = mutator as Mutator<unknown>;
  const all: readonly BehaviourKind<unknown, unknown, unknown>[] = [
    ...silence,
    ...pace,
    ...words(own),
    ...twins,
    ...lyingToClients(own),
  ];
  return all as readonly BehaviourKind<M, S, N>[];
}
