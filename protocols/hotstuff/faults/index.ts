/** The harnesses of HotStuff's variants: their invariants, planted bugs, lies and scenarios. */
import * as v from 'valibot';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { featuredLieIds } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf, type Milestone, type TestHarness } from '#protocols/shared/checking/harness.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import * as basicRules from '../basic.ts';
import { basicHotStuffBugs, bugs, type HotStuffBug, paperPacemakerVariant } from './bugs.ts';
import { type FirstVoteFields, hotStuffBehaviours, hotStuffLieCombos } from './byzantine.ts';
import { digestOf, voteBodies } from '../certificates.ts';
import * as chainedRules from '../chained.ts';
import { deepStates, replyMatchRules } from './deep-states.ts';
import { hoardCertificates } from './hoarding.ts';
import { ClusterInvariants } from './invariants.ts';
import * as jolteonRules from '../jolteon.ts';
import type { HotStuffNote } from '../events.ts';
import { findLivelock } from './livelock.ts';
import { blockSchema, type HotStuffMessage } from '../messages.ts';
import { basicHotStuff, hotStuff, jolteon, type HotStuffProtocol } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import type { Rules } from '../rules.ts';
import { scenarios } from './scenarios.ts';
import type { HotStuffState } from '../state.ts';
import { checkpointOptions } from '../setting.ts';
import { hotStuffLie } from './lie-ids.ts';
import { causes } from './causes.ts';

export type HotStuffHarness = TestHarness<HotStuffMessage, HotStuffState, HotStuffNote>;

/** In chained HotStuff, a vote implies a lock on the block's grandparent. The votes in `justify` name its view. */
const threeChainVoteFields: FirstVoteFields = ({ justify }) => ({
  phase: 'generic',
  lockView: voteBodies(justify)[0]?.justifyView ?? 0,
});

/** In Jolteon, a vote implies a lock on the block's parent. */
const twoChainVoteFields: FirstVoteFields = ({ justify }) => ({
  phase: 'generic',
  lockView: justify.view,
});

/** In basic HotStuff, a prepare vote implies no lock. */
const prepareVoteFields: FirstVoteFields = () => ({ phase: 'prepare', lockView: 0 });

/** Builds a variant's harness. `chain`: how many consecutive certified blocks commit the first; 1 in basic HotStuff. */
function variantHarness(
  protocol: HotStuffProtocol,
  {
    rules,
    chain,
    firstVote,
    bugs,
  }: {
    readonly rules: Rules;
    readonly chain: number;
    readonly firstVote: FirstVoteFields;
    readonly bugs: readonly HotStuffBug[];
  },
): HotStuffHarness {
  return harnessOf(protocol, {
    create: (context, snapshots) => createReplica(context, rules, checkpointOptions(snapshots)),
    proposalMessageNames: ['PROPOSAL'],
    fetchMessageNames: ['FETCH', 'FETCH-STATE'],
    deepStates,
    replyMatchRules,
    causes,
    bugs,
    variants: protocol === hotStuff ? [paperPacemakerVariant] : [],
    scenarios: scenarios.filter(({ script }) => script.protocol === protocol.name),
    behaviours: hotStuffBehaviours(firstVote),
    featuredLies: [
      genericLie.silentToAll,
      hotStuffLie.equivocate,
      // Not in front: a proposer sends no vote, and one of four replicas may propose every write.
      hotStuffLie.voteTwice,
      hotStuffLie.voteForBoth,
      hotStuffLie.proposeToSome,
      hotStuffLie.voteAgainstLock,
      hotStuffLie.spamTimeouts,
      genericLie.impersonate,
      ...featuredLieIds,
    ],
    defaultLies: { leader: hotStuffLie.twoWords, other: hotStuffLie.twoWords },
    digestOf(value, { setting }) {
      const block = v.safeParse(blockSchema, value);
      return block.success ? digestOf(block.output, setting) : null;
    },
    hoardingLie: hoardCertificates,
    lieCombos: hotStuffLieCombos,
    // Each Byzantine replica can stall the view that it leads until that view times out.
    answerTimeoutsMax: (failed) => 5 + 6 * failed,
    liarsTolerated: faultsTolerated,
    // If n = 3f + 3, a quorum is left when every third replica is down, but no three leaders in a row are (CI10).
    ...(chain === 3 && { faultsTolerated }),
    convergence: 'quorum',
    createChecker: (diskOf) => new ClusterInvariants(diskOf, chain),
    milestoneOf,
    findLivelock,
  });
}

export const hotStuffHarness = variantHarness(hotStuff, {
  rules: chainedRules,
  chain: 3,
  firstVote: threeChainVoteFields,
  bugs,
});

export const basicHotStuffHarness = variantHarness(basicHotStuff, {
  rules: basicRules,
  chain: 1,
  firstVote: prepareVoteFields,
  bugs: basicHotStuffBugs,
});

export const jolteonHarness = variantHarness(jolteon, {
  rules: jolteonRules,
  chain: 2,
  firstVote: twoChainVoteFields,
  bugs: [],
});

function milestoneOf(note: HotStuffNote): Milestone | null {
  switch (note.note) {
    case 'certified':
      return { type: 'leader' };
    case 'checkpointStable':
      return { type: 'snapshotTaken' };
    case 'stateInstalled':
      return { type: 'snapshotInstalled' };
    default:
      return null;
  }
}
