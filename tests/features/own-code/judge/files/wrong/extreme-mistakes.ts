/** Mistakes that show only at another pace, in a large cluster or with a long log, by the stage that finds them. */
import type { RaftMistake } from '../replacements.ts';

export const extremeMistakes: Readonly<Record<number, readonly RaftMistake[]>> = {
  1: [
    {
      name: 'times-of-the-paper',
      mistake: 'The timeouts are the paper’s 150 to 300 ms.',
      base: 'textbook',
      replace: [
        ['timing.electionMin, timing.electionMax', '150, 300'],
        ['timing.heartbeat', '50'],
      ],
    },
    {
      name: 'times-of-fast',
      mistake: 'The timeouts are fixed at those of the pace Fast.',
      base: 'textbook',
      replace: [['timing.electionMin, timing.electionMax', '300, 600']],
    },
    {
      name: 'times-of-wifi',
      mistake: 'The timeouts are fixed at those of the pace Wi-Fi.',
      base: 'class',
      replace: [['timing.electionMin, timing.electionMax', '1500, 3000']],
    },
    {
      name: 'times-of-lecture',
      mistake: 'The timeouts are fixed at those of the pace Lecture.',
      base: 'textbook',
      replace: [['timing.electionMin, timing.electionMax', '4000, 8000']],
    },
    {
      name: 'fixed-longest-timeout',
      mistake: 'Only the longest timeout is fixed.',
      base: 'textbook',
      replace: [['timing.electionMin, timing.electionMax', 'timing.electionMin, 8000']],
    },
    {
      name: 'heartbeat-of-wifi',
      mistake: 'The heartbeat is fixed at 250 ms.',
      base: 'textbook',
      replace: [['timing.heartbeat', '250']],
    },
    {
      name: 'fixed-tick',
      mistake: 'The tick is fixed, but counts as a whole heartbeat.',
      base: 'ticking',
      replace: [["setTimer('tick', timing.heartbeat)", "setTimer('tick', 50)"]],
    },
    {
      name: 'five-names',
      mistake: 'A candidate asks only the replicas 1 to 5.',
      base: 'class',
      replace: [
        [
          "others.forEach((id) => send(id, { type: 'RequestVote'",
          "others.filter((id) => id <= 5).forEach((id) => send(id, { type: 'RequestVote'",
        ],
      ],
    },
    {
      name: 'ten-followers',
      mistake: 'The lists of a leader have ten places.',
      base: 'resigning',
      replace: [
        [
          'next: Array(32).fill(d.log.length + 1), match: Array(32)',
          'next: Array(32).fill(d.log.length + 1), match: Array(10)',
        ],
      ],
    },
    {
      name: 'fixed-shortest-timeout',
      mistake: 'Only the shortest timeout is fixed.',
      base: 'textbook',
      replace: [['timing.electionMin, timing.electionMax', '150, timing.electionMax']],
    },
    {
      name: 'fixed-spread',
      mistake: 'The random part of a timeout is fixed at 150 ms.',
      base: 'textbook',
      replace: [
        ['timing.electionMin, timing.electionMax', 'timing.electionMin, timing.electionMin + 150'],
      ],
    },
    {
      name: 'majority-of-five',
      mistake: 'Three votes are always enough.',
      base: 'textbook',
      replace: [['count > clusterSize / 2', 'count >= 3 || count > clusterSize / 2']],
    },
    {
      name: 'voters-in-a-text',
      mistake: 'A candidate finds the voter 2 in the text “12”.',
      base: 'class',
      replace: [['!this.ballots.includes(from)', '!this.ballots.join().includes(String(from))']],
    },
    {
      name: 'voters-in-a-byte',
      mistake: 'The voters are bits of one byte.',
      base: 'textbook',
      replace: [['votes.add(from)', 'votes.add((1 << (from - 1)) & 0xff || me)']],
    },
  ],
  3: [
    {
      name: 'message-per-entry',
      mistake: 'Each missing entry has a message of its own, which is too many for 30 followers.',
      base: 'one-entry',
      replace: [
        [
          '    others.forEach(push);',
          '    for (const o of others) {\n      const p = sendFrom.get(o)!;\n      for (let i = p; i <= Math.min(d.log.length, p + 15); i++) {\n        sendFrom.set(o, i);\n        push(o);\n      }\n      sendFrom.set(o, p);\n    }',
        ],
      ],
    },
    {
      name: 'no-batch-limit',
      mistake: 'The leader sends all missing entries at once.',
      base: 'textbook',
      replace: [[', prevLogIndex + 100', '']],
    },
    {
      name: 'sends-whole-log',
      mistake: 'Every Append begins at index 1.',
      base: 'resigning',
      replace: [['const p = s.next[to] - 1;', 'const p = 0;']],
    },
    {
      name: 'next-index-stays',
      mistake: 'A success does not advance nextIndex.',
      base: 'textbook',
      replace: [
        ['nextIndex[from] = matchIndex[from] + 1;', ''],
        ['prevLogIndex + 100', 'prevLogIndex + 1000'],
      ],
    },
    {
      name: 'heartbeats-repeat-term',
      mistake: 'Each heartbeat repeats all entries of the leader’s term.',
      base: 'placeholder',
      replace: [
        [
          'for (const id of others) append(id, []);',
          'for (const id of others) {\n        const first = ps.log.findIndex((entry) => entry.term === ps.currentTerm);\n        if (first > 0) nextIndex[id] = Math.min(nextIndex[id], first);\n        append(id, ps.log.slice(nextIndex[id], nextIndex[id] + 1000));\n      }',
        ],
      ],
    },
  ],
  4: [
    {
      name: 'repairs-all-at-once',
      mistake: 'After a refusal, the leader sends all missing entries at once.',
      base: 'optimistic',
      replace: [['log.slice(prevLogIndex, prevLogIndex + 20)', 'log.slice(prevLogIndex)']],
    },
    {
      name: 'commits-by-recursion',
      mistake: 'Each commit calls the next one, so a long log overflows the stack.',
      base: 'textbook',
      replace: [
        ['while (lastApplied < commitIndex) {', 'if (lastApplied < commitIndex) {'],
        [
          'state.log[lastApplied - 1].command);',
          'state.log[lastApplied - 1].command);\n    apply();',
        ],
      ],
    },
    {
      name: 'commands-in-a-field',
      mistake: 'The leader also keeps its last ten commands in a field of the disk.',
      base: 'textbook',
      replace: [
        [
          'function onRequest(command: Command) {',
          'function onRequest(command: Command) {\n  state.recent = [...(state.recent ?? []), command].slice(-10);',
        ],
      ],
    },
  ],
  5: [
    {
      name: 'replays-by-recursion',
      mistake: 'A start commits its log by recursion.',
      base: 'optimistic',
      replace: [
        [
          'for (let i = 1; i <= durable.commitIndex; i++) commit(i, log[i - 1].command);',
          '(function replay(i: number) {\n  if (i === 0) return;\n  replay(i - 1);\n  commit(i, log[i - 1].command);\n})(durable.commitIndex);',
        ],
      ],
    },
  ],
};
