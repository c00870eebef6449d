/** The titles of the chapters, by number. A screen can name them without loading the lessons. */
export const chapterTitles = [
  'Introduction',
  'State machine replication',
  'Impossibility results',
  'Failure models',
  'Paxos',
  'Raft',
  'Viewstamped Replication',
  'Byzantine faults',
  'PBFT',
  'HotStuff',
  'Randomized consensus',
  'Production systems',
  'Permissioned blockchains',
  'What goes wrong',
  'Choosing',
  'Further reading',
] as const;
