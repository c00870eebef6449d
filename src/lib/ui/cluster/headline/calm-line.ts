/** The headline of a cluster without faults. */
import { botsOnlyInputHint } from '#ui/cluster/model/consensus-instances.ts';
import { followersOf, leadershipOf } from './claims.ts';
import { quorumWhy } from './fault-lines.ts';
import { disagreementsIn } from '#runtime/forks/harm.ts';
import type { HeadlineLine } from './line.ts';
import {
  clause,
  leads,
  marginSentence,
  needSentence,
  progressSentence,
  seatsWithIds,
  sentences,
} from './phrases.ts';
import type { Situation } from './situation.ts';
import { hasTooManyLiars } from '#runtime/cluster/verdicts.ts';

const numberWords = ['three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/** Words for a whole group of `count` replicas: `both`, `all four`, `all 16`. */
const allOf = (count: number): string =>
  count === 2 ? 'both' : `all ${numberWords[count - 3] ?? count}`;

export function calmLine(situation: Situation): HeadlineLine {
  const { title, remark = '' } = calmWordsOf(situation);
  const isResting = situation.room?.writing === 'resting';
  return {
    topic: 'calm',
    title: [title],
    reason: sentences(
      remark || (!isResting && sentences(marginSentence(situation), turnsSentence(situation))),
      isResting && 'The room rests, and writes again when somebody does something.',
    ),
    tone: 'plain',
    why: quorumWhy(situation),
  };
}

/** Explains why one write changes the leader several times, so that the same replica may lead before and after it. */
function turnsSentence({ protocol, picture }: Situation): string {
  const turns = protocol.turnsPerWrite?.(picture.header.switches) ?? 1;
  const { era } = protocol.terms;
  return turns > 1
    ? `A write takes ${turns} ${era}s, and the leader changes with each ${era}.`
    : '';
}

function calmWordsOf(situation: Situation): { title: string; remark?: string } {
  const { protocol, picture, leader, voters } = situation;
  if (protocol.instances) {
    const remark = botsOnlyInputHint(picture.seats, protocol.instances);
    return { title: progressSentence(situation), remark };
  }
  if (protocol.isUnordered) {
    const remark = 'The copies may differ for a while. The last write wins.';
    return { title: 'Nobody leads, and every replica takes writes.', remark };
  }
  const leaderless = leadershipOf(protocol) === 'none' ? 'Nobody leads' : 'Leaders take turns';
  const who = leader ? leads(situation, leader) : leaderless;
  if (voters.length === 1) {
    return { title: `${who}, alone.`, remark: 'A single replica tolerates no fault.' };
  }
  const [disagreement] = disagreementsIn(picture);
  if (disagreement) {
    const reporters = seatsWithIds(situation, disagreement.reporters);
    const report = clause(situation, reporters, ['reports', 'report']);
    return { title: `${who}.`, remark: `${report} different commands for ${disagreement.place}.` };
  }
  // The logs may differ in an entry that this screen has never seen.
  if (hasTooManyLiars(picture)) return { title: `${who}.`, remark: 'The logs may differ.' };
  const followers = leader ? followersOf(leader, situation) : voters;
  const rest = voters.filter((seat) => !followers.includes(seat));
  if (rest.length === 0) return { title: `${who}, and ${allOf(voters.length)} agree.` };
  const rivals = rest.filter(({ summary }) => summary?.role === 'leader');
  const dissent =
    rivals.length > 0
      ? `${clause(situation, rivals, ['claims', 'claim'])} to lead too.`
      : `${clause(situation, rest, ['does', 'do'])} not follow now.`;
  return {
    title: `${who}, and ${followers.length} of ${voters.length} agree.`,
    remark: sentences(dissent, needSentence(situation)),
  };
}
