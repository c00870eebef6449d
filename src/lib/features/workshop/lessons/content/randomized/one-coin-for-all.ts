import { coinLie } from '#protocols/commoncoin/faults/lie-ids.ts';
import { instances } from '#protocols/commoncoin/setting.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import {
  roleAct,
  hasReportedEvent,
  inputAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { quorumRow, tallyPanel } from '../../scenes/charts.ts';
import { coinRows } from '../../scenes/coins.ts';
import { textCell, type SeatRow, type StepPicture } from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';
import { votesHeldBy } from '../../scenes/votes.ts';

const tea = inputAction(0);
const soup = inputAction(1);
const { values } = instances;
const coinsIn = ({ events }: ObservedCluster) =>
  events('coinOpened').map(({ bit = 0 }) => values[bit]);

/** The replicas that have not computed a coin. A replica needs no coin if two others tell it the decision. */
const withoutCoin = ({ all }: ObservedCluster) =>
  all.filter((one) => !hasReportedEvent(one, 'coinOpened'));

/** A table of the coins that each replica saw. A liar's report about itself is not shown. */
function commonCoins(observed: ObservedCluster): StepPicture {
  const unseen = textCell('closed', 'missing');
  const rows = coinRows(observed, { values, event: 'coinOpened', unseen }).map((row): SeatRow => ({
    ...row,
    cellOf: (one) => {
      if (one.isLying) return textCell('?', 'missing');
      const cell = row.cellOf(one);
      return cell === unseen && one.decisions.length > 0 ? textCell('skipped', 'missing') : cell;
    },
  }));
  return { hasRing: false, panels: [seatTable('', rows)] };
}

/** Draws the shares of the first coin, above the coins. A share counts as given once two replicas hold it. */
function sharesAndCoin(observed: ObservedCluster): StepPicture {
  const { all, seats } = observed;
  const held = all.map((one) => votesHeldBy(observed, one).filter(({ round }) => round === 1));
  const givers = all.filter(
    (one) => held.filter((shares) => shares.some(({ sender }) => sender === one)).length >= 2,
  );
  const needed = sharesNeeded(seats);
  const shares = tallyPanel('', [{ ...quorumRow(givers, needed, needed), label: 'Shares given' }]);
  return { hasRing: false, panels: [shares, ...(commonCoins(observed).panels ?? [])] };
}

export const oneCoinForAllLesson: Lesson = {
  id: 'one-coin-for-all',
  title: 'One coin for all',
  subject: 'Common coin',
  chapter: 10,
  minutes: 8,
  goal: 'See how replicas share one coin, and what a liar can do to it.',
  assumes: ['toss-for-it', 'one-liar'],
  notes: {
    belief: 'If all must see the same coin, somebody must flip it, and could cheat.',
    talk: 'Rabin proposed the common coin in 1983, with a dealer who hands out shares of a list of coins. Here, the tab that starts the cluster deals one key, so it could know all coins. Whom would you trust as the dealer?',
  },
  more: { title: 'The attack on the coin', href: '#/scenarios/commoncoin/attack' },
  steps: [
    {
      title: 'Vote',
      cluster: { protocol: 'commoncoin', seats: 4, switches: ['shares-by-hand'] },
      ask: {
        given: 'Four replicas need one coin for all. Each holds a share of it. One may lie.',
        text: 'How many shares should open the coin?',
        answers: [
          'One: then nobody has to wait.',
          'Two: one more than may lie.',
          'All four: nobody can look first.',
        ],
        right: 1,
        why: 'With one share, the liar could look first. With four, it could block the coin.',
        situation: { remarks: { all: 'one share' }, will: {} },
      },
      caption: 'A round ends with a coin. They decide soup only if the coin shows soup too.',
      acts: [asSimultaneousAct(roleAct('all', 'Choose soup', soup))],
      show: sharesAndCoin,
      waits: 'the votes of round 1',
      until: ({ events }) => events('valuesFixed').length >= 4,
    },
    {
      title: 'A share',
      caption: 'Nobody can change the votes any more. Only now may a replica give its share.',
      acts: [roleAct('C', 'Give your share', { toss: true })],
      show: sharesAndCoin,
      waits: 'the coin, or 3 s without it',
      until: (observed) => coinsIn(observed).length > 0 || observed.seconds >= 3,
      recap: 'One share',
      result: (observed) =>
        coinsIn(observed).length > 0
          ? unexpectedOutcome('Somebody else has given a share too, and the coin is open.')
          : 'The share of {C} is not enough: the coin stays closed.',
    },
    {
      title: 'The coin',
      caption: '{L} and {B} keep their shares.',
      acts: [roleAct('A', 'Give your share', { toss: true })],
      show: sharesAndCoin,
      waits: 'the coin',
      until: (observed) =>
        coinsIn(observed).length > 0 &&
        withoutCoin(observed).every(({ decisions }) => decisions.length > 0) &&
        observed.stillSeconds >= 1,
      settles: true,
      recap: 'Two shares',
      result: (observed) => {
        const [side, ...others] = coinsIn(observed);
        if (others.some((other) => other !== side))
          return unexpectedOutcome('They see different coins.');
        const told = withoutCoin(observed).map(({ name }) => name);
        if (told.length > 0)
          return `Two shares have opened the coin. It shows ${side}. ${joinNames(told)} heard the decision first, and needed no coin.`;
        const end = side === 'soup' ? 'so soup is decided' : 'not soup, so nothing is decided yet';
        return `Two shares have opened the coin. It shows ${side} for everybody, ${end}.`;
      },
    },
    {
      title: 'A liar',
      cluster: { protocol: 'commoncoin', seats: 4 },
      ask: {
        given: '{L} wants tea; {A} and {B} want soup. {C} votes for both, and gives false shares.',
        text: 'What do the honest three do?',
        answers: [
          'They decide the same, after a few rounds.',
          'They see different coins, and disagree.',
          'They wait for ever for the coin.',
        ],
        right: 0,
        why: 'False shares are detected. In each round, the true coin helps one time in two.',
      },
      caption: 'Now replicas give their shares by themselves.',
      acts: [
        asSimultaneousAct(
          roleAct('C', 'Lie', { lie: coinLie.bothValues }, { lie: coinLie.falseShare }, tea),
        ),
        asSimultaneousAct(roleAct('L', 'Choose tea', tea)),
        asSimultaneousAct(roleAct(['A', 'B'], 'Choose soup', soup)),
      ],
      show: commonCoins,
      waits: 'a decision',
      until: ({ L, A, B }) => [L, A, B].every(({ decisions }) => decisions.length > 0),
      settles: true,
      result: (observed) => {
        const { L, A, B } = observed;
        const [value, ...others] = [L, A, B].map(({ decisions }) => decisions[0]);
        if (others.some((other) => other !== value))
          return unexpectedOutcome('They have decided differently.');
        return `{C} lies, but the others see the same coins. {L}, {A} and {B} have decided ${value}.`;
      },
    },
  ],
  verdict:
    'A common coin ends the agreement in a few rounds, because liars can neither see it early, nor change it, nor keep it closed.',
};
