/** The text of the page of the store without consensus. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const noConsensusGuide: Guide = {
  overview:
    'There is no leader and no log. A client stamps each write with its own clock, and gives it to any replica. That replica stores it, answers at once, and sends it to the others. For each key, the highest stamp wins. Replicas keep comparing their copies, so these become equal after a partition. Until then both sides answer: reads can be old, two buyers can get the same car, and a write can vanish after it was acknowledged.',
  paper: {
    title: 'Dynamo: Amazon’s Highly Available Key-value Store',
    authors: 'DeCandia and others',
    year: 2007,
    url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
  },
  messages: {
    Write: 'a replica passes the value on, with its stamp',
    Written: 'the other one has it, or a later one',
    Repair: 'digests differed while the write was on its way, so the two compare these keys',
    RepairReply: 'brings the versions that the other one lacks',
  },
  quorum: { value: 'None', remark: 'one replica answers, or a majority with the switch' },
  rules: { folder: 'noconsensus', idPattern: /^NC\d+$/, keyRuleIds: ['NC2', 'NC3', 'NC4', 'NC7'] },
  realWorldUses: [
    {
      system: 'Apache Cassandra',
      usage:
        'The latest timestamp wins, as here, and each request chooses how many replicas must answer. This store is like the consistency level ONE; at QUORUM, the side without a majority fails. Each key lives on only some of the replicas. Its compare-and-set always runs Paxos.',
      sources: [
        {
          title: 'Dynamo, in Cassandra’s documentation',
          url: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html',
        },
      ],
    },
  ],
  usesRemark:
    'Dynamo itself finds concurrent writes with vector clocks. A service can get both and merge them, or let the last write win, as here (§6 of the paper).',
};
