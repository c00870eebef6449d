/** The text of the pages of the three variants of Paxos. */
import type { Guide, Paper } from '#protocols/shared/contract/display/guide.ts';

const paxosMadeSimple: Paper = {
  title: 'Paxos Made Simple',
  authors: 'Lamport',
  year: 2001,
  url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
};

const partTimeParliament: Paper = {
  title: 'The Part-Time Parliament',
  authors: 'Lamport',
  year: 1998,
  url: 'https://lamport.azurewebsites.net/pubs/lamport-paxos.pdf',
};

const messageMeanings = {
  Decided: 'the proposer tells the others what is chosen',
  Commit: 'the leader tells the others what is chosen',
  PreVote: 'a replica asks whether the others miss the leader too',
  PreVoteResponse: 'the answer, which binds nobody',
  Refused: 'an acceptor has promised a higher ballot',
};

export const paxosGuide: Guide = {
  overview:
    'Any replica may propose a value, under a numbered ballot. First it asks a majority to promise that they accept no lower ballot, and to report what they have accepted. Then it asks them to accept the reported value with the highest ballot, or its own if none was reported. A value is chosen once a majority has accepted it in one ballot. Any two majorities share a replica, so every later ballot proposes that value again. Lamport called this the Synod protocol. Here each slot of the log is one such decision.',
  paper: paxosMadeSimple,
  firstPaper: partTimeParliament,
  messages: messageMeanings,
  rules: { folder: 'paxos', idPattern: /^SP\d+$/, keyRuleIds: ['SP1', 'SP2', 'SP4', 'SP6'] },
  realWorldUses: [
    {
      system: 'Apache Cassandra',
      usage:
        'Its lightweight transactions run an extended Paxos without a leader, for a compare-and-set.',
      sources: [
        {
          title: 'Guarantees',
          url: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/guarantees.html',
        },
      ],
    },
  ],
  usesRemark:
    'Systems that keep a log usually add a leader. Spanner and Chubby stand on the page of Multi-Paxos.',
};

export const multiPaxosGuide: Guide = {
  overview:
    'The first phase of Paxos does not depend on the value. So one replica runs it once, for all slots of the log, and becomes the leader. After that, a command needs only the second phase: one round trip to a majority. A new leader learns from the promises what may be chosen already, proposes it again, and fills the gaps with no-ops. If two replicas believe that they lead, they can delay each other, but they never choose different values for a slot.',
  paper: paxosMadeSimple,
  firstPaper: partTimeParliament,
  messages: messageMeanings,
  rules: {
    folder: 'paxos',
    idPattern: /^(SP[1-6]|MP\d+)$/,
    keyRuleIds: ['SP4', 'MP1', 'MP4', 'MP7'],
  },
  realWorldUses: [
    {
      system: 'Spanner',
      usage:
        'Google’s database replicates its splits with Paxos. Each group of replicas elects a leader, which handles the writes.',
      sources: [
        {
          title: 'Replication in Spanner',
          url: 'https://cloud.google.com/spanner/docs/replication',
        },
      ],
    },
    {
      system: 'Chubby',
      usage:
        'Google’s lock service keeps its database in a Multi-Paxos log. Its makers report how much the papers left open.',
      sources: [
        {
          title: 'Paxos Made Live',
          url: 'https://research.google/pubs/paxos-made-live-an-engineering-perspective-2006-invited-talk/',
        },
      ],
    },
  ],
};

export const fastPaxosGuide: Guide = {
  overview:
    'The coordinator allows the acceptors to vote for any value. A command then goes straight to all of them, which saves one message delay. Each votes for the first command that it gets, so two commands can collide. To tell afterwards which of them may be chosen, a fast decision needs three quarters of the votes. After a collision, the coordinator decides the slot with a classic round. Here the replica that takes a command sends it to all; in the paper, the client may do that.',
  paper: {
    title: 'Fast Paxos',
    authors: 'Lamport',
    year: 2006,
    url: 'https://doi.org/10.1007/s00446-006-0005-x',
  },
  messages: messageMeanings,
  skipsLeader: true,
  quorum: { value: '⌈3n/4⌉', remark: 'for a fast decision; a majority for a classic one' },
  rules: {
    folder: 'paxos',
    idPattern: /^(SP[1-6]|FP\d+)$/,
    keyRuleIds: ['FP2', 'FP3', 'FP4', 'FP5'],
  },
  realWorldUses: [
    {
      system: 'Rapid',
      usage:
        'This membership service from research agrees on each change of its members with Fast Paxos.',
      sources: [
        {
          title: 'Stable and Consistent Membership at Scale with Rapid',
          url: 'https://www.usenix.org/conference/atc18/presentation/suresh',
        },
      ],
    },
  ],
  usesRemark: 'We know no widely used database that runs it as the paper describes it.',
};
