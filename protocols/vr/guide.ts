/** The text of the page of Viewstamped Replication. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const vrGuide: Guide = {
  overview:
    'The replicas are the primary in turn: the number of the view says whose turn it is. The primary numbers each command, and sends it to the backups. The command is committed once a majority has it. If the primary falls silent, the others move to the next view. Its primary collects the logs of a majority, and continues the most recent one. The paper needs no disk: a replica that restarts gets its log back from the others. Here that is a switch.',
  paper: {
    title: 'Viewstamped Replication Revisited',
    authors: 'Liskov and Cowling',
    year: 2012,
    url: 'https://hdl.handle.net/1721.1/71763',
  },
  messages: {
    Prepare: 'the primary sends a numbered command',
    PrepareOk: 'a backup has it, and all before it',
    Commit: 'the primary says what is committed',
  },
  rules: { folder: 'vr', idPattern: /^VR\d+$/, keyRuleIds: ['VR3', 'VR4', 'VR7', 'VR9'] },
  realWorldUses: [
    {
      system: 'TigerBeetle',
      usage:
        'This database for financial transactions runs a variant that keeps its log on disks, and repairs damaged entries from other replicas.',
      sources: [
        {
          title: 'VSR in TigerBeetle',
          url: 'https://github.com/tigerbeetle/tigerbeetle/blob/main/docs/internals/vsr.md',
        },
      ],
    },
  ],
  usesRemark: 'Oki and Liskov published the first version in 1988.',
};
