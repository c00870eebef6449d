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
  eraLabel: (phase) => (phase === 0 ? '–' : `${phase}`),
  staleLeaderText: null,
  votedForLabel: null,
  logs: 'Decisions',
  log: 'decisions',
  entry: 'instance',
  anEntry: 'an instance',
  entries: 'instances',
  committedWord: 'decided',
  decision: 'decision',
  emptyLogText: 'Nobody has given an input yet.',
  leaderChangesLabel: 'Progress',
  leaderChangeLabel: 'progress',
  durableStateText: 'its input and everything that it has said',
  leaderFailureText: () => '',
  timeoutsText: () => 'No timeout decides anything.',
  dotLegend: [{ shape: 'request', heavy: true, meaning: `A message, in the colour of its ${era}` }],
  roleLegend: { leader: null, candidate: null, follower: `A replica, with its ${era}` },
  leaderTimers: [],
});
