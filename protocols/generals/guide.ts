/** The text of the page of the Byzantine generals. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const generalsGuide: Guide = {
  overview:
    'A commander orders attack or retreat. All honest lieutenants must do the same, and must obey if the commander is honest. So each lieutenant tells the others what it was told, and then follows the majority. Without signatures, one liar needs four generals and two rounds: among three, nobody can tell who lies. With signed orders, any number of liars can be tolerated. Both algorithms assume that every honest message arrives within a known time.',
  paper: {
    title: 'The Byzantine Generals Problem',
    authors: 'Lamport, Shostak and Pease',
    year: 1982,
    url: 'https://doi.org/10.1145/357172.357176',
  },
  messages: {
    '1': 'the commander gives its order',
    '2': 'each lieutenant tells the others what it was told',
  },
  quorum: { value: 'None', remark: 'a round ends by the clock' },
  rules: { folder: 'generals', idPattern: /^BG\d+$/, keyRuleIds: ['BG2', 'BG3', 'BG4', 'BG5'] },
  realWorldUses: [],
  usesRemark:
    'We know no database or blockchain that runs these algorithms: their networks promise no longest delay. The problem comes from work on computers that control aircraft.',
};
