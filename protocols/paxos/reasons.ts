/** Why a Paxos replica refuses or gives up something: the purpose of each rule, in plain words. */
import type { Rationale } from '#protocols/shared/contract/display/events.ts';
import { sharedReasons } from '#protocols/shared/contract/display/reasons.ts';

const valueLessonId = 'whose-value-wins';
const duelLessonId = 'two-stubborn-proposers';

export const reasons: Readonly<Record<string, Rationale>> = {
  ...sharedReasons,
  inherited: {
    lesson: valueLessonId,
    text: 'That value may be chosen already, and nobody can tell. So a proposer takes the value of the highest ballot that it is told of.',
  },
  ballotRefused: {
    lesson: valueLessonId,
    text: 'The owner of the higher ballot relies on what this acceptor reported. A later vote in a lower ballot could choose a value that it knows nothing of.',
  },
  ballotLost: {
    lesson: duelLessonId,
    text: 'The proposer waits a random time before its next ballot. If all asked again at once, each could spoil the ballot of another for ever.',
  },
  slotLost: {
    lesson: valueLessonId,
    text: 'A slot has only one value. The other command is not lost: it gets a later slot. Its replica asks the others to propose it too, or a faster one could win every slot.',
  },
  steppedDown: {
    lesson: duelLessonId,
    text: 'Another replica may lead by now. If this one fought back at once, each could depose the other for ever.',
  },
  collided: {
    lesson: 'what-a-leader-saves',
    text: 'No leader put the values in order, so the acceptors got them in different orders. One more step now picks one of them.',
  },
  fastPathClosed: {
    lesson: 'what-a-leader-saves',
    text: 'The fast path needs three quarters of the replicas, and one value at a time. A leader needs only a majority.',
  },
  queriesRefused: {
    lesson: 'fresh-reads',
    text: 'Only a working leader can confirm that a value is the newest. The client asks again.',
  },
  operationRefused: {
    lesson: 'who-counts',
    text: 'In this protocol, only a ballot makes a leader, and only a facilitator can change the replicas.',
  },
};
