/** Ben-Or's values and the moves of the game, in words and figures. */
import { splitterMean, splitterSurvives } from '#protocols/benor/chances.ts';
import { wordOf } from '#ui/cluster/protocols/benor/room.ts';
import { decisionOf, endingsOf, loopOf, n, playerNames, type Game, type GameMove } from './game.ts';

/** What the receiver does: `proposes tea`. */
export function deedOf({ does, value }: GameMove): string {
  if (does === 'flip') return value === null ? 'flips a coin' : `flips a coin: ${wordOf(value)}`;
  return `${does}s ${wordOf(value)}`;
}

export function reasonOf({ does, value, to }: GameMove): string {
  const who = playerNames[to];
  const none = `${who} hears no proposal.`;
  return {
    propose:
      value === null
        ? `${who} knows of one tea and one soup, so no majority is in sight.`
        : `${who} knows that two of three want ${wordOf(value)}.`,
    decide: 'Two of three propose it, so everybody will hear of it.',
    adopt: 'One replica proposes it, so another may have decided it.',
    take: `${none} The rule says: take the report that you heard.`,
    flip: `${none} You cannot control the coin.`,
  }[does];
}

export function sentenceOf(move: GameMove): string {
  const { step, from, to, heard } = move;
  const verb = step === 'report' ? 'wants' : 'proposes';
  return `${playerNames[to]} hears that ${playerNames[from]} ${verb} ${wordOf(heard)}, and ${deedOf(move)}.`;
}

/** How the game stands, in a headline and a sentence. */
export function verdictOf(game: Game): { readonly title: string; readonly text: string } {
  const decision = decisionOf(game);
  const { coin, phases } = game;
  if (decision) {
    const last = phases.at(-2)?.moves.slice(n) ?? [];
    const isByChance = last.length > 0 && last.every(({ does }) => does === 'flip');
    const text = isByChance
      ? 'All three coins showed the same side. No order of messages can stop that.'
      : coin === 'off'
        ? 'There was a way to keep both lamps on. Try again.'
        : 'A replica heard a proposal. If everybody hears the other side, only the coins can end it.';
    const what = `${playerNames[decision.to]} decides ${wordOf(decision.value)}`;
    return { title: `${what} in phase ${phases.length}.`, text };
  }
  const [ending = null, other] = endingsOf(game);
  if (other === undefined) {
    const text = `Whatever you do now, it can only end in ${wordOf(ending)}.`;
    return { title: 'A lamp is off.', text };
  }
  const lasso = loopOf(game);
  if (lasso) {
    const again = `Phase ${lasso.stem + lasso.loop + 1} began exactly like phase ${lasso.stem + 1}.`;
    const text = `${again} Repeat your choices, and nobody ever decides. Now turn the coin on.`;
    return { title: 'You can go on for ever.', text };
  }
  const rule = coin === 'on' ? 'flips a coin' : 'takes the report that it heard';
  return { title: 'Keep both lamps on.', text: `A replica that hears no proposal ${rule}.` };
}

/** Against the splitter: the chance that nobody has decided after `phase`, and the mean phase of the decision. */
export const openAfter = (phase: number): number => splitterSurvives(n) ** (phase - 1);
export const meanPhase = splitterMean(n);
