/** The text of the pages of the three variants of HotStuff. */
import type { Guide, Paper, UsageCitation } from '#protocols/shared/contract/display/guide.ts';

const paper: Paper = {
  title: 'HotStuff: BFT Consensus in the Lens of Blockchain',
  authors: 'Yin, Malkhi, Reiter, Golan Gueta and Abraham',
  year: 2019,
  url: 'https://arxiv.org/abs/1803.05069',
};

const diemV4Paper: UsageCitation = {
  title: 'DiemBFT v4',
  url: 'https://developers.diem.com/papers/diem-consensus-state-machine-replication-in-the-diem-blockchain/2021-08-17.pdf',
};

const backoffRemark =
  'A timeout grows to at most 32 times its usual length, so progress needs delays below a known bound.';

const skippingRemark =
  'New rooms also have Synod’s option “Skip failed leaders”: after a leader’s view has failed, others take its turns until it is back. With leaders by reputation it waits 2n views, even if it votes. Liars that do propose can still make the views of others fail. So after 2n views without a commit, all lead in turn again.';

const pacemakerRemark = `As in the paper, a replica that gives up a view can tell only the next leader: new rooms have the option “Linear view change”. The paper leaves open how replicas reach the same view. So these rules are Synod’s: a quorum of signed timeouts ends a view, the timer is short and fixed, and a timeout goes to all if its collector fails. Without the option, each timeout goes to all at once, as in Diem: 144 messages among 13 replicas if one is down. Only the number of messages is linear. The bytes stay quadratic without aggregate signatures, because each message carries a certificate that lists its votes. ${skippingRemark} ${backoffRemark}`;

export const hotStuffGuide: Guide = {
  overview:
    'The replicas lead in turn, and each leader proposes one block. Votes go only to the next leader, which puts a quorum of them into its own block as a certificate. So messages grow only with n. A vote also counts for the blocks below. Two certificates in a row lock a block, and three of consecutive views commit it. In the paper, the third makes a view change linear and responsive: a new leader waits only for a quorum, never for a timeout.',
  paper,
  rules: {
    folder: 'hotstuff',
    idPattern: /^(?!H5$|C10$)[HC]\d+$/,
    keyRuleIds: ['H2', 'C3', 'C5', 'C6'],
  },
  realWorldUses: [
    {
      system: 'Diem (formerly Libra)',
      usage:
        'Its first protocol, LibraBFT, was chained HotStuff with explicit timeouts. Version 4 changed to the rules of Jolteon. The project ended in 2022.',
      sources: [
        {
          title: 'Consensus in Diem',
          url: 'https://github.com/diem/diem/blob/main/consensus/README.md',
        },
        diemV4Paper,
      ],
    },
  ],
  usesRemark: `In the paper, a dead leader loses the votes that it should count. So a commit needs four good leaders in a row, and four replicas that lead in turn never commit while one is down. Synod adds a rule, as Diem did: a timeout repeats its sender’s last vote (C27). ${pacemakerRemark}`,
};

export const jolteonGuide: Guide = {
  overview:
    'Jolteon is chained HotStuff with one round of votes less: two certificates of consecutive views commit a block. When a leader fails, each replica signs a timeout that names its highest certificate. The next leader must show a quorum of these timeouts, and build on a certificate that is at least as high as all that they name. This view change grows with the square of n. That is the price of the shorter chain. Its authors argue that replicas send their timeouts to all anyway, to stay in one view.',
  paper: {
    title: 'Jolteon and Ditto: Network-Adaptive Efficient Consensus with Asynchronous Fallback',
    authors: 'Gelashvili, Kokoris-Kogias, Sonnino, Spiegelman and Xiang',
    year: 2022,
    url: 'https://arxiv.org/abs/2106.10362',
  },
  rules: {
    folder: 'hotstuff',
    idPattern: /^(?!H5$|C[2356]$|C3[1-4]$)[HC]\d+$/,
    keyRuleIds: ['H2', 'C8', 'C9', 'C10'],
  },
  realWorldUses: [
    {
      system: 'Diem',
      usage: 'Version 4 of DiemBFT has this rule of two certificates. The project ended in 2022.',
      sources: [diemV4Paper],
    },
    {
      system: 'Aptos',
      usage:
        'This blockchain grew out of Diem’s code. Its protocol, AptosBFT, is based on Jolteon.',
      sources: [{ title: 'Glossary of Aptos', url: 'https://aptos.dev/network/glossary' }],
    },
  ],
  usesRemark: `Each replica sends its timeout to all, as in the paper: 144 messages among 13 replicas if one is down. So Jolteon has no option “Linear view change”. ${skippingRemark} ${backoffRemark}`,
};

export const basicHotStuffGuide: Guide = {
  overview:
    'Each view has one leader, and decides one block in three rounds of votes. Replicas send their votes only to the leader, which shows a quorum of them to all as a certificate. The first certificate rules out any other block in this view. The second locks the block, and the third decides it. A new leader hears from a quorum, and builds on the highest first certificate that they report. That is enough for every honest replica to vote, so the leader need not wait for a timeout: the protocol is responsive.',
  paper,
  rules: { folder: 'hotstuff', idPattern: /^H\d+$/, keyRuleIds: ['H1', 'H2', 'H3', 'H5'] },
  realWorldUses: [],
  usesRemark: `We know no system in production that runs this form unchanged. The paper uses it to explain the chained form, on which Diem built. ${pacemakerRemark}`,
};
