/** The headline of a saved run that lacks the state of replicas. */
import { isReplicaDown } from '#runtime/cluster/seat-view.ts';
import type { HeadlineLine } from './line.ts';
import { absenceSentences, clause, leads, needsLeader, sentences } from './phrases.ts';
import type { Situation } from './situation.ts';
import { whys } from './whys.ts';

/** Whether the seats whose state is known show who leads, and that enough replicas take part. */
export function knowsEnough(situation: Situation): boolean {
  const { voters, up, picture } = situation;
  const known = up.filter((seat) => seat.summary && voters.includes(seat));
  return known.length >= picture.header.quorum && !needsLeader(situation);
}

export function unrecordedLine(situation: Situation): HeadlineLine | null {
  const { leader, picture } = situation;
  const { seats } = picture;
  if (!seats.some((seat) => seat.isUnrecorded && !isReplicaDown(seat))) return null;
  const lying = seats.filter(({ liar }) => liar === 'declared');
  const roles = seats.some(({ summary }) => summary) ? 'Some roles' : 'Roles';
  return {
    topic: 'unrecorded',
    title: [`${roles} and logs were not recorded.`],
    reason: sentences(
      leader && `${leads(situation, leader)}.`,
      lying.length > 0 && `${clause(situation, lying, ['is lying', 'are lying'])}.`,
      ...absenceSentences(situation, seats.filter(isReplicaDown)),
    ),
    tone: 'grey',
    why: whys.unrecorded,
  };
}
