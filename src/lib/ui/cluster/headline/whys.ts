/** The answers to "Why?" below a headline. Each holds for every protocol that can show its headline. */
import type { Rationale } from '#protocols/shared/contract/display/events.ts';

export const whys = {
  quorum: {
    lesson: 'two-are-left',
    text: 'Any two quorums share a replica, so two groups can never decide different things. A smaller group must wait, because it cannot tell whether the others have crashed or go on without it.',
  },
  standstill: {
    lesson: 'dead-or-slow',
    text: 'A commit needs answers from a quorum, and they must come before a timeout ends the attempt. If too many are lost, late or false, the replicas try again and again. Nothing that is committed is lost by waiting.',
  },
  partition: {
    lesson: 'both-sides',
    text: 'Neither side can tell whether the other has crashed or goes on. So only a side with a quorum may go on, and at most one side can have one. After the healing, the other side catches up.',
  },
  unordered: {
    lesson: 'always-open',
    text: 'The replicas do not agree on an order. Each keeps the write with the newest stamp. So they need no leader, but a read can be out of date, and an acknowledged write can be lost.',
  },
  synchronous: {
    lesson: 'whom-do-you-believe',
    text: 'This protocol assumes that every message arrives in time. A replica that is away counts as a liar, and with too many of them, honest replicas can decide differently.',
  },
  unrecorded: {
    lesson: 'dead-or-slow',
    text: 'Synod computes the roles and logs of an older saved run, or of one that is carried on, by running the replicas again. That needs their recordings, and code that still acts as it did then.',
  },
  silence: {
    lesson: 'dead-or-slow',
    text: 'A screen knows only what reaches it. A replica that sends no news may have crashed, may be slow, or may work well behind a cut link. Nobody can tell these apart.',
  },
  election: {
    lesson: 'who-takes-over',
    text: 'One replica puts the commands in order. Nobody can tell whether it is slow or gone, so the others replace it when they have waited too long. The new one needs a quorum, and so it learns of everything that is committed.',
  },
  leftAlone: {
    lesson: 'only-one-saw-it',
    text: 'A backup that has waited too long asks for the next view, and promises to vote no more in this one. If too few follow, it only watches, and counts as one of the f faulty replicas. The option “Complaints” prevents that.',
  },
  behind: {
    lesson: 'one-list',
    text: 'A commit needs only a quorum, so nobody waits for the slowest replica. That replica gets the missing entries later, in the same order.',
  },
  clock: {
    lesson: 'the-slow-clock',
    text: 'A replica measures its timeouts with its own clock. With a wrong clock, it gives up too early or too late, and it may trust a lease that has ended.',
  },
  disk: {
    lesson: 'the-disk-that-lied',
    text: 'A replica answers only after its disk has stored the write. So a slow disk delays its answers. A lying disk loses writes in a crash, and the replica then breaks its promises.',
  },
  conviction: {
    lesson: 'find-the-liar',
    text: 'Only its owner can make a replica’s signature, and an honest replica never signs such messages. Each screen has checked the proof itself. A conviction removes nobody: the protocol must work with liars that are never found.',
  },
  fork: {
    lesson: 'two-ledgers',
    text: 'Any two quorums share a few replicas. If all of these lie, they can vote for both sides, and honest replicas commit different commands.',
  },
  determinism: {
    lesson: 'roll-the-dice',
    text: 'Copies stay equal only if all replicas execute the same commands, and each command gives the same result everywhere. A command that reads a clock or draws a random number makes them differ, even if the logs are equal.',
  },
  breach: {
    lesson: 'find-it-in-the-paper',
    text: 'Each rule of Raft prevents one way to lose or change a committed entry. A replica that breaks a rule may do no harm for a long time, until the right faults come together.',
  },
  frozen: {
    lesson: 'keep-them-from-deciding',
    text: 'All clocks stand still, and all messages wait. For the replicas this is only a slow network, so nothing that is committed is in danger.',
  },
  clocksStopped: {
    lesson: 'keep-them-from-deciding',
    text: 'A person needs longer to edit a message than a timeout allows. So all clocks stand still while the message is held, and other messages travel. A real attacker is a program, and needs no such help.',
  },
  clusterChange: {
    lesson: 'who-counts',
    text: 'The next cluster starts with the data of this one. So this one must first agree on its last command, and that needs a quorum like any other commit.',
  },
} as const satisfies Record<string, Rationale>;
