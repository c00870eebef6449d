/** Ben-Or's values and the moves of the game, in words and figures. */
import { splitVoteMeanPhases, flipsDifferChance } from '#protocols/benor/probabilities.ts';
import { bitLabel } from '#ui/cluster/protocols/benor/phases.ts';
import {
  decidingMoveOf,
  reachableDecisionsOf,
  findGameLoop,
  networkGameReplicaCount,
  networkGameReplicaNames,
  type NetworkGameState,
  type NetworkGameMove,
} from './game.ts';

/** Describes what the receiver of a vote does next, such as `proposes tea`. */
export function describeMoveAction({ action, value }: NetworkGameMove): string {
  if (action === 'flip')
    return value === null ? 'flips a coin' : `flips a coin: ${bitLabel(value)}`;
  return `${action}s ${bitLabel(value)}`;
}

export function describeMoveReason({ action, value, to }: NetworkGameMove): string {
  const who = networkGameReplicaNames[to];
  const none = `${who} hears no proposal.`;
  return {
    propose:
      value === null
        ? `${who} knows of one tea and one soup, so no majority is in sight.`
        : `${who} knows that two of three want ${bitLabel(value)}.`,
    decide: 'Two of three propose it, so everybody will hear of it.',
    adopt: 'One replica proposes it, so another may have decided it.',
    take: `${none} The rule says: take the report that you heard.`,
    flip: `${none} You cannot control the coin.`,
  }[action];
}

export function describeGameMove(move: NetworkGameMove): string {
  const { step, from, to, received } = move;
  const verb = step === 'report' ? 'wants' : 'proposes';
  return `${networkGameReplicaNames[to]} hears that ${networkGameReplicaNames[from]} ${verb} ${bitLabel(received)}, and ${describeMoveAction(move)}.`;
}

/** How the game stands, in a headline and a sentence. */
export function describeGameStatus(game: NetworkGameState): {
  readonly title: string;
  readonly text: string;
} {
  const decision = decidingMoveOf(game);
  const { coin, phases } = game;
  if (decision) {
    const last = phases.at(-2)?.moves.slice(networkGameReplicaCount) ?? [];
    const isByChance = last.length > 0 && last.every(({ action }) => action === 'flip');
    const text = isByChance
      ? 'All three coins showed the same side. No order of messages can stop that.'
      : coin === 'off'
        ? 'There was a way to keep both lamps on. Try again.'
        : 'A replica heard a proposal. If everybody hears the other side, only the coins can end it.';
    const what = `${networkGameReplicaNames[decision.to]} decides ${bitLabel(decision.value)}`;
    return { title: `${what} in phase ${phases.length}.`, text };
  }
  const [ending = null, other] = reachableDecisionsOf(game);
  if (other === undefined) {
    const text = `Whatever you do now, it can only end in ${bitLabel(ending)}.`;
    return { title: 'A lamp is off.', text };
  }
  const lasso = findGameLoop(game);
  if (lasso) {
    const again = `Phase ${lasso.stem + lasso.loop + 1} began exactly like phase ${lasso.stem + 1}.`;
    const text = `${again} Repeat your choices, and nobody ever decides. Now turn the coin on.`;
    return { title: 'You can go on for ever.', text };
  }
  const rule = coin === 'on' ? 'flips a coin' : 'takes the report that it heard';
  return { title: 'Keep both lamps on.', text: `A replica that hears no proposal ${rule}.` };
}

/** The probability that no replica has decided after `phase`, if the network always keeps the votes split. */
export const chanceUndecidedAfter = (phase: number): number =>
  flipsDifferChance(networkGameReplicaCount) ** (phase - 1);
export const meanDecisionPhase = splitVoteMeanPhases(networkGameReplicaCount);
