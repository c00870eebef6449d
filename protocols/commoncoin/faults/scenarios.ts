/** Captioned scenarios of the agreement. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario, CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import { soleValueScript, coinAttackScript, falseShareScript, ticksPerPart } from './schedules.ts';

const captionAfter = (parts: number, title: string, text: string): CaptionedStop => ({
  at: parts * ticksPerPart,
  title,
  text,
});

const soleValueCaption = captionAfter(
  1,
  'Only tea',
  'Ana, Ben and Eva have heard only of tea so far. Ana has three CONF messages for tea alone. Can she decide tea?',
);

export const scenarios: readonly Scenario[] = [
  {
    name: 'attack',
    title: coinAttackScript.title,
    intro:
      'Ana and Ben want tea, and Eva wants soup. Ida lies, and she also chooses the order of all messages. Both versions get the same moves and the same coins.',
    script: { ...coinAttackScript, bug: 'no-conf' },
    showsPicture: true,
    versions: [
      {
        title: 'Without CONF',
        bug: 'no-conf',
        stops: [
          captionAfter(
            1,
            'Ida looks',
            'Ida has led Ana and Ben to both values, so they give their shares and take the coin: soup. Now Ida knows it too, and Eva has not voted yet.',
          ),
          captionAfter(
            2,
            'Ida pushes',
            'Ida lets Eva hear only of tea. Eva is left with tea alone and keeps it, against the coin. Again two want one value, and one wants the other.',
          ),
          captionAfter(
            6,
            'Again',
            'The coin of round 2 shows tea, so Ida pushes Eva to soup. Every honest message has arrived, and nobody has decided.',
          ),
          captionAfter(
            12,
            'For ever',
            'Round 5 begins exactly as round 1 did. Ida can repeat this whatever the coins show, so the replicas never decide. Now switch to “With CONF”.',
          ),
        ],
      },
      {
        title: 'With CONF',
        bug: null,
        stops: [
          captionAfter(
            1,
            'Ida looks',
            'Ana and Ben give their shares only after three CONF messages, and all three name both values. So nobody can be left with one value any more. Ida sees soup, but too late.',
          ),
          captionAfter(
            2,
            'Ida pushes',
            'Ida lets Eva hear only of tea. But Eva needs three CONF messages, and those of Ana and Ben name soup too. So she waits.',
          ),
          captionAfter(
            3,
            'All equal',
            'Eva has both values too, and takes the coin. All three want soup, and Ida cannot split them again.',
          ),
          captionAfter(
            9,
            'Decided',
            'The coin of round 2 showed tea, so they kept soup and went on. The coin of round 3 shows soup: all three decide it.',
          ),
        ],
      },
    ],
  },
  {
    name: 'only-tea-is-left',
    title: soleValueScript.title,
    intro: 'Ana and Ben want tea, Eva and Ida want soup. Nobody lies.',
    script: { ...soleValueScript, bug: 'decides-without-coin' },
    showsPicture: true,
    versions: [
      {
        title: 'Decide at once',
        bug: 'decides-without-coin',
        stops: [
          soleValueCaption,
          captionAfter(
            2,
            'The coin',
            'Ana decides tea. But the others have counted Ida’s CONF with both values, so they take the coin: soup.',
          ),
          captionAfter(
            3,
            'Two decisions',
            'Ana is cut off. The other three all want soup, and decide it.',
          ),
        ],
      },
      {
        title: 'Only if the coin agrees',
        bug: null,
        stops: [
          soleValueCaption,
          captionAfter(
            2,
            'The coin',
            'The others have counted Ida’s CONF with both values, so they take the coin: soup. Ana keeps tea, but does not decide it.',
          ),
          captionAfter(
            3,
            'One decision',
            'Ana is cut off. The other three decide soup. Ana has decided nothing, so she can still follow them.',
          ),
        ],
      },
    ],
  },
  {
    name: 'false-share',
    title: falseShareScript.title,
    intro: 'All four want soup. Ida will give a false share of the coin.',
    script: falseShareScript,
    showsPicture: true,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          captionAfter(
            1,
            'Four shares',
            'All have sent their shares, but none has arrived. Each replica has only its own, and one share opens nothing.',
          ),
          captionAfter(
            2,
            'No signature',
            'Ana combines her share with Ida’s, and gets no valid signature. So she checks both. Ida has signed her false share, which convicts her.',
          ),
          captionAfter(
            3,
            'Open',
            'Ana takes Ben’s share instead. Any two true shares give the same coin. It shows soup, so all decide soup.',
          ),
        ],
      },
    ],
  },
];
