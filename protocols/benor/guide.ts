/** The text of Ben-Or’s page. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const benOrGuide: Guide = {
  overview:
    'The replicas choose between two values, without a leader and without timeouts. In each phase, all report their value. A replica that hears one value from a majority of all proposes it. A replica that hears f + 1 proposals decides; one that hears a single proposal adopts its value; any other flips a coin. Sooner or later the coins agree, so it ends with probability 1. No deterministic protocol can promise an end if messages may take any time and one replica may crash. But the expected number of phases can grow exponentially with n.',
  paper: {
    title: 'Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols',
    authors: 'Ben-Or',
    year: 1983,
    url: 'https://doi.org/10.1145/800221.806707',
  },
  rules: { folder: 'benor', idPattern: /^BO\d+$/, keyRuleIds: ['BO1', 'BO2', 'BO3', 'BO4'] },
  realWorldUses: [],
  usesRemark:
    'We know no system in production that runs it. It matters because it showed that chance gets around the impossibility result of Fischer, Lynch and Paterson.',
};
