/** The terms that screens use for a protocol without a log. */
import {
  byzantineTerms,
  crashTerms,
  type Terms,
} from '#protocols/shared/contract/display/terms.ts';

/**
 * For a protocol without a leader that tolerates f Byzantine replicas among 3f + 1 replicas.
 *
 * @param era its word for a phase
 */
export const instanceTerms = (era: string): Terms => ({
  ...crashTerms,
  ...byzantineTerms,
  roles: { leader: 'replica', follower: 'replica', candidate: 'replica', stopped: 'stopped' },
  era,
  eras: `${era}s`,
  eraMark: (phase) => (phase === 0 ? '–' : `${phase}`),
  staleLeaderText: null,
  votedFor: null,
  logs: 'Decisions',
  log: 'decisions',
  entry: 'instance',
  anEntry: 'an instance',
  entries: 'instances',
  done: 'decided',
  decision: 'decision',
  emptyLog: 'Nobody has given an input yet.',
  changes: 'Progress',
  change: 'progress',
  onDisk: 'its input and everything that it has said',
  withoutLeader: () => '',
  pace: () => 'No timeout decides anything.',
  dots: [{ shape: 'request', heavy: true, meaning: `A message, in the colour of its ${era}` }],
  legend: { leader: null, candidate: null, follower: `A replica, with its ${era}` },
  leaderTimers: [],
});
