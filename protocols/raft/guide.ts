/** The text of Raft’s page. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const raftGuide: Guide = {
  overview:
    'A majority elects one leader for a term. The leader appends each command to its log, and copies it to the followers. An entry of its own term is committed once a majority has stored it, and so are all entries before it. If the leader falls silent, a follower stands for the next term. Nobody votes for a candidate whose log is behind their own, so every new leader has all committed entries.',
  paper: {
    title: 'In Search of an Understandable Consensus Algorithm',
    authors: 'Ongaro and Ousterhout',
    year: 2014,
    url: 'https://raft.github.io/raft.pdf',
  },
  messages: {
    AppendEntries:
      'the leader sends new entries; a later one without entries says what is committed',
    AppendEntriesResponse: 'a follower confirms that its log matches',
    PreVote: 'a follower asks whether it could win an election',
    PreVoteResponse: 'the answer, which binds nobody',
    RequestVote: 'a candidate asks for votes in a new term',
    RequestVoteResponse: 'a replica gives or refuses its one vote',
  },
  rules: { folder: 'raft', idPattern: /^R\d+$/, keyRuleIds: ['R4', 'R12', 'R13', 'R17'] },
  realWorldUses: [
    {
      system: 'etcd',
      usage: 'Keeps its keys and values in a Raft log. Kubernetes stores its state in etcd.',
      sources: [{ title: 'etcd’s Raft library', url: 'https://github.com/etcd-io/raft' }],
    },
    {
      system: 'Consul',
      usage:
        'Its servers replicate their state with Raft. Its agents also use gossip, which is not consensus.',
      sources: [
        {
          title: 'Consensus in Consul',
          url: 'https://developer.hashicorp.com/consul/docs/concept/consensus',
        },
      ],
    },
    {
      system: 'CockroachDB',
      usage: 'Divides its data into ranges, and runs one Raft group for each range.',
      sources: [
        {
          title: 'Replication Layer',
          url: 'https://www.cockroachlabs.com/docs/stable/architecture/replication-layer',
        },
      ],
    },
    {
      system: 'Apache Kafka (KRaft)',
      usage:
        'Keeps its metadata with a variant of Raft, in which followers pull entries from the leader. The messages of topics are replicated by another protocol.',
      sources: [
        {
          title: 'KIP-595',
          url: 'https://cwiki.apache.org/confluence/display/KAFKA/KIP-595%3A+A+Raft+Protocol+for+the+Metadata+Quorum',
        },
      ],
    },
    {
      system: 'Hyperledger Fabric',
      usage:
        'Has ordered transactions with etcd’s Raft library since version 1.4.1. Version 3 adds an ordering service that tolerates liars.',
      sources: [
        {
          title: 'The Ordering Service',
          url: 'https://hyperledger-fabric.readthedocs.io/en/latest/orderer/ordering_service.html',
        },
      ],
    },
  ],
};
