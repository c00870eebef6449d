/** The guide to the API that a student's file can call, and its differences from the Raft paper. Backticks mark code. */

export interface ApiGuideSection {
  readonly title: string;
  readonly items: readonly (readonly [code: string, meaning: string])[];
}

export const apiGuide: readonly ApiGuideSection[] = [
  {
    title: 'You write',
    items: [
      ['onTimer(name)', 'One of your timers has fired.'],
      ['onMessage(from, message)', 'A message has arrived. It may be late, or a copy.'],
      [
        'onRequest(command)',
        'A client has a command. Only a leader gets this call, from stage 3 on. Store the command, and never look inside.',
      ],
      [
        'status()',
        "Returns `{ role, term, leader }`. The role is `'follower'`, `'candidate'` or `'leader'`. `leader` is the replica that leads this term, or `null` if you do not know it. A leader names itself.",
      ],
    ],
  },
  {
    title: 'You call',
    items: [
      [
        'me, others',
        'Your number, and the list of all other numbers. S1 is 1. A cluster has from 3 to 31 replicas.',
      ],
      [
        'send(to, message)',
        'Sends to one other replica, and returns nothing. An answer comes later, as a message.',
      ],
      [
        'setTimer(name, min, max?)',
        'Calls `onTimer(name)` once, after a random time from `min` to `max` ms. It replaces a timer of the same name.',
      ],
      ['cancelTimer(name)', 'Stops that timer.'],
      [
        'timing',
        'The times to use, in ms: `timing.heartbeat`, `timing.electionMin` and `timing.electionMax`.',
      ],
      [
        'disk(first)',
        'Returns the one object that survives a crash. Call it once, at the top. `first` is its content at the first start. Change it like any object: the page writes it before your messages leave.',
      ],
      [
        'commit(index, command)',
        'Says that this entry is committed. Every replica calls it for every entry, in order, from 1 at each start. The page executes the command and answers the client.',
      ],
      [
        'console.log(…)',
        'The text appears in its step of the run. `Math.random()` works too. There is no clock, no `import` and no `async`.',
      ],
    ],
  },
  {
    title: 'Messages',
    items: [
      [
        "{ type: 'RequestVote', term, lastLogIndex, lastLogTerm }",
        'A candidate asks for a vote. The paper’s `candidateId` is `from`.',
      ],
      ["{ type: 'Vote', term, granted }", 'The result of RequestVote in the paper.'],
      [
        "{ type: 'Append', term, prevLogIndex, prevLogTerm, entries, leaderCommit }",
        'AppendEntries in the paper; its `leaderId` is `from`. Without entries, it is a heartbeat.',
      ],
      [
        "{ type: 'Appended', term, success, matchIndex }",
        'The result of AppendEntries. The paper has no `matchIndex` here, because its leader knows which request an answer belongs to. Yours does not. With success, send `prevLogIndex + entries.length`. Without, send an index after which the leader should try again.',
      ],
    ],
  },
  {
    title: 'The log',
    items: [
      [
        'disk({ log: [] as Entry[] })',
        'The log must be the field `log` of the object from `disk`. The judge and the pictures read it there. You choose all other names.',
      ],
      [
        '{ term, command }',
        'One entry. Never change it; put a new one in its place. A leader may add one with `command: null`, the no-op of §8, but need not.',
      ],
      [
        'log[index - 1]',
        'Indices count from 1, as in the paper, but arrays count from 0. Index 0 means “before the first entry”, and its term is 0.',
      ],
      [
        'commitIndex, lastApplied',
        'Where the paper applies an entry to the state machine, you call `commit`. If you do so at once, one variable serves for both.',
      ],
    ],
  },
];
