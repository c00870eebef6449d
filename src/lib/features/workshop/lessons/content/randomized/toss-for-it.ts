import { benOrLie } from '#protocols/benor/faults/lie-ids.ts';
import { instances } from '#protocols/benor/setting.ts';
import {
  roleAct,
  inputAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type LessonAction,
  type ObservedCluster,
} from '../../lesson.ts';
import { coinRows } from '../../scenes/coins.ts';
import { textCell, type StepPicture } from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';

const cluster = { protocol: 'benor', seats: 4, seatsMax: 7, profile: 'lecture' } as const;
const tea = ['L', 'B', 'D', 'F'] as const;
const soup = ['A', 'C', 'E'] as const;

const toss: LessonAction = { toss: true };
/** A person flips only the first coin. Later flips are automatic, so that nobody waits for the slowest person. */
const laterFlips = Array.from({ length: 40 }, () => [{ on: 'tossAwaited' }, toss]).flat();
const loadCoin: LessonAction = { lie: benOrLie.biasCoin };

/** The expected number of phases on a fair network, by cluster size (`protocols/benor/probabilities.ts`). */
export const benOrExpectedPhases: Readonly<Record<number, number>> = {
  4: 4.2,
  5: 3.9,
  6: 5.7,
  7: 5.3,
};

/** The value that all replicas have decided; `undefined` if one has not decided yet, or if they disagree. */
function decisionIn({ all }: ObservedCluster): string | undefined {
  const [first, ...others] = all.map(({ decisions }) => decisions[0]);
  return others.every((other) => other === first) ? first : undefined;
}
const stubbornPhases = 8;

function ownCoins(observed: ObservedCluster): StepPicture {
  const unseen = textCell('no flip', 'missing');
  const rows = coinRows(observed, { values: instances.values, event: 'flipped', unseen });
  return { hasRing: false, harmlessLie: 'loaded coin', panels: [seatTable('', rows)] };
}

export const tossForItLesson: Lesson = {
  id: 'toss-for-it',
  title: 'Toss for it',
  subject: 'Ben-Or’s protocol',
  chapter: 10,
  minutes: 8,
  goal: 'Find out what coins do in a protocol without timeouts.',
  assumes: ['keep-them-from-deciding'],
  notes: {
    belief: 'A protocol that uses chance may decide wrongly.',
    talk: `Four replicas need ${benOrExpectedPhases[4]} phases on average, and six need ${benOrExpectedPhases[6]}: more coins agree more rarely. What would one coin for all change? To see why coins are needed, play “You are the network”, under Learn.`,
  },
  steps: [
    {
      title: 'Wishes',
      cluster: { ...cluster, switches: ['toss-by-hand'] },
      caption:
        'Nobody leads here. Each replica tells the others what it wants, and looks for a majority.',
      acts: [
        asSimultaneousAct(roleAct(tea, 'Choose tea', inputAction(0))),
        asSimultaneousAct(roleAct(soup, 'Choose soup', inputAction(1))),
      ],
      show: ownCoins,
      waits: 'the first answers',
      until: (observed) =>
        observed.events('tossAwaited').length > 0 ||
        observed.all.some(({ term, committed }) => term > 1 || committed > 0),
    },
    {
      title: 'Coins',
      caption:
        'Your coin says what you want next. If more flips are needed, your replica makes them.',
      acts: [roleAct('all', 'Flip your coin', toss, ...laterFlips)],
      show: ownCoins,
      waits: 'everybody to decide',
      until: (observed) => decisionIn(observed) !== undefined,
      recap: 'Fair coins',
      result: (observed) => {
        const how = observed.events('flipped').length > 0 ? 'After some coins, all' : 'But all';
        return `The wishes were split. ${how} decided ${decisionIn(observed)}.`;
      },
    },
    {
      title: 'Loaded coins',
      cluster,
      ask: {
        given:
          'Now everybody cheats. Half of the coins always show tea, and the others always soup.',
        text: 'What do the replicas decide?',
        answers: [
          'Some tea, and the others soup.',
          'The same as with fair coins.',
          'Perhaps nothing, but never both.',
        ],
        right: 2,
        why: 'A coin only says what a replica wants next. A decision needs a majority, and then no other value gets one.',
      },
      caption: 'A loaded coin always shows what its owner wanted at first.',
      acts: [
        asSimultaneousAct(roleAct(tea, 'Load your coin for tea', loadCoin, inputAction(0))),
        asSimultaneousAct(roleAct(soup, 'Load your coin for soup', loadCoin, inputAction(1))),
      ],
      show: ownCoins,
      waits: `a decision, or ${stubbornPhases} phases without one`,
      until: (observed) =>
        decisionIn(observed) !== undefined ||
        observed.all.every(({ term }) => term > stubbornPhases),
      settles: true,
      recap: 'Loaded coins',
      result: (observed) => {
        const value = decisionIn(observed);
        if (!value)
          return 'The coins repeat the split, phase after phase. Nothing is decided, so no two decisions differ.';
        return observed.seats % 2 === 1
          ? `All decided ${value}, which one more replica had wished.`
          : unexpectedOutcome(`All decided ${value}, so some coin was not loaded.`);
      },
    },
  ],
  more: { title: 'Be the network', href: '#/network' },
  verdict:
    'Coins give progress, not safety. With any coins, the replicas never disagree. With fair ones, they decide sooner or later.',
};
