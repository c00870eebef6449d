/** The text of Tendermint’s page. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const tendermintGuide: Guide = {
  overview:
    'The replicas decide one block after the other, and propose in turn. Each round has two votes. A replica that sees a quorum of prevotes for a block locks that block, and precommits it. A quorum of precommits decides. A locked replica prevotes for another block only if that has a newer quorum of prevotes, so a decision is never undone. There is no separate view change: votes for nothing end a round, and the next replica proposes.',
  paper: {
    title: 'The latest gossip on BFT consensus',
    authors: 'Buchman, Kwon and Milosevic',
    year: 2018,
    url: 'https://arxiv.org/abs/1807.04938',
  },
  rules: { folder: 'tendermint', idPattern: /^TM\d+$/, keyRuleIds: ['TM3', 'TM4', 'TM7', 'TM11'] },
  realWorldUses: [
    {
      system: 'CometBFT',
      usage:
        'This fork of Tendermint Core is the consensus engine of blockchains that are built with the Cosmos SDK. Votes are weighted by voting power.',
      sources: [{ title: 'CometBFT', url: 'https://github.com/cometbft/cometbft' }],
    },
  ],
  usesRemark:
    'Synod follows the paper. In CometBFT 0.38, a locked replica prevotes its locked block instead of nothing. Version 1.0 prevotes as the paper does.',
};
