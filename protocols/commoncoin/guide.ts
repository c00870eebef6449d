/** The text of the page of the agreement with a common coin. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const commonCoinGuide: Guide = {
  overview:
    'The replicas choose between two values, although some lie and messages take any time. In each round, they first drop any value that no honest replica holds. Then they open a coin that is the same for all, and that nobody can see before an honest replica gives its share. If one value is left and the coin shows it, they decide. If both are left, they take the coin’s. So the expected number of rounds is constant. Synod adds the CONF step, which was found to be necessary after the paper.',
  paper: {
    title: 'Signature-Free Asynchronous Byzantine Consensus with t < n/3 and O(n²) Messages',
    authors: 'Mostéfaoui, Moumen and Raynal',
    year: 2014,
    url: 'https://doi.org/10.1145/2611462.2611468',
  },
  rules: { folder: 'commoncoin', idPattern: /^CC\d+$/, keyRuleIds: ['CC2', 'CC3', 'CC7', 'CC8'] },
  realWorldUses: [
    {
      system: 'hbbft',
      usage: 'This library runs the agreement, with the CONF step, as a part of HoneyBadger.',
      sources: [{ title: 'hbbft', url: 'https://github.com/poanetwork/hbbft' }],
    },
  ],
  usesRemark:
    'We know no system that uses it by itself. Rabin had the idea of a common coin in 1983.',
};
