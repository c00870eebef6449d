/** The text of Zab’s page. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const zabGuide: Guide = {
  overview:
    'The replicas elect a leader, which begins a new epoch. Before it serves anybody, it makes the logs of a majority equal to its own, and that commits its whole log. Then it proposes commands in order, and commits each when a majority has stored it. So all commands of one leader come before those of the next. ZooKeeper needs this primary order, because each of its changes is computed from the state before it.',
  paper: {
    title: 'Zab: High-performance broadcast for primary-backup systems',
    authors: 'Junqueira, Reed and Serafini',
    year: 2011,
    url: 'https://doi.org/10.1109/DSN.2011.5958223',
  },
  messages: {
    Propose: 'the leader sends a numbered command',
    Ack: 'a follower has stored it',
    Commit: 'the leader says that a majority has it',
    Vote: 'each replica repeats the best candidate that it knows',
    FollowerInfo: 'a follower names the last epoch that it accepted',
    NewEpoch: 'the leader proposes a higher epoch',
    AckEpoch: 'a follower promises that epoch',
    NewLeader: 'the leader sends its log',
    AckNewLeader: 'a follower has stored that log',
    UpToDate: 'the leader begins to serve',
  },
  rules: { folder: 'zab', idPattern: /^ZB\d+$/, keyRuleIds: ['ZB2', 'ZB4', 'ZB5', 'ZB7'] },
  realWorldUses: [
    {
      system: 'Apache ZooKeeper',
      usage:
        'Zab was made for it, and orders all its writes. Each server answers reads by itself, so a read can be stale.',
      sources: [
        {
          title: 'ZooKeeper Internals',
          url: 'https://zookeeper.apache.org/doc/current/zookeeperInternals.html',
        },
      ],
    },
  ],
};
