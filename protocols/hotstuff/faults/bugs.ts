/** The planted bugs. Each is the honest protocol with a rule or two replaced: the checkers must notice. */
import * as honest from '../chained.ts';
import * as basic from '../basic.ts';
import type { Bug, RuleVariant } from '#protocols/shared/checking/harness.ts';
import type { Json, Replica, Write } from '#protocols/shared/contract/replica.ts';
import { voteBodies, signersOf, genesisDigest } from '../certificates.ts';
import type { HotStuffNote } from '../events.ts';
import { committedBy as committedByTwo } from '../jolteon.ts';
import type { Certificate, HotStuffMessage, TimeoutCertificate } from '../messages.ts';
import { createReplica } from '../replica.ts';
import type { Rules, SharedRules } from '../rules.ts';
import { type HotStuffEffect, type HotStuffState, timers } from '../state.ts';
import { checkpointOptions, quorumOf } from '../setting.ts';
import {
  nextLeaderCrashed,
  liarForgesQCs,
  liarNamesFalseState,
  longFaultFreeRun,
  liarExtendsStaleQC,
  liarCorruptsChunks,
} from './schedules.ts';

export type HotStuffBug = Bug<HotStuffMessage, HotStuffState, HotStuffNote>;
type BugMetadata = Omit<HotStuffBug, 'create' | 'scripts'>;

/** @param scripts schedules that trigger the bug, if random runs are too slow or only a liar can exploit it */
function ruleBug(
  description: BugMetadata,
  overrides: Partial<Rules>,
  scripts: HotStuffBug['scripts'] = [],
): HotStuffBug {
  return {
    ...description,
    create: (context, snapshots) =>
      createReplica(context, { ...honest, ...overrides }, checkpointOptions(snapshots)),
    scripts,
  };
}

/** Builds a planted bug that passes each honest effect through `change`. A result of `null` drops the effect. */
function effectBug(
  description: BugMetadata,
  change: (effect: HotStuffEffect) => HotStuffEffect | null,
  scripts: HotStuffBug['scripts'] = [],
): HotStuffBug {
  return {
    ...description,
    create: (context, snapshots) =>
      mapEffects(createReplica(context, honest, checkpointOptions(snapshots)), change),
    scripts,
  };
}

type HotStuffReplica = Replica<HotStuffMessage, HotStuffState, HotStuffNote>;

function mapEffects(
  replica: HotStuffReplica,
  change: (effect: HotStuffEffect) => HotStuffEffect | null,
): HotStuffReplica {
  const step: typeof replica.step = (event) =>
    replica.step(event).flatMap((effect) => change(effect) ?? []);
  return { state: replica.state, step };
}

/** Replaces the checks of QCs or TCs, also where the check of a proposal calls them (C8). */
function withProofChecks(
  proof: Partial<Pick<SharedRules, 'isCertificate' | 'viewEndedBy'>>,
): Partial<Rules> {
  const { isCertificate, viewEndedBy } = { ...honest, ...proof };
  return {
    isCertificate,
    viewEndedBy,
    reasonToRefuseProposal(statement, proposed, viewProof, state) {
      const reason = honest.reasonToRefuseProposal(statement, proposed, viewProof, state);
      if (reason === null || reason === 'other-block') return reason;
      const { view, justify } = proposed.block;
      if (!isCertificate(justify, state.setting)) return 'no-certificate';
      if (justify.view === view - 1) return null;
      const { tc } = viewProof;
      const endedView = tc && viewEndedBy(tc, justify, state.setting);
      return endedView === view - 1 ? null : 'unproven-view';
    },
  };
}

// Planted bugs about what a certificate proves (H2, CI6).

function votesMatchBlock(qc: Certificate): boolean {
  return voteBodies(qc).every(({ view, block }) => view === qc.view && block === qc.block);
}

const certificateBugs: readonly HotStuffBug[] = [
  ruleBug(
    {
      name: 'quorum-of-two-f',
      title: 'One vote fewer than a quorum makes a certificate.',
      seenIn: 'H2',
      breaks: 'safety',
    },
    {
      ...withProofChecks({
        isCertificate: (qc, setting) =>
          (qc.view === 0 && voteBodies(qc).length === 0) ||
          (signersOf(qc, setting).length >= quorumOf(setting) - 1 && votesMatchBlock(qc)),
      }),
      quorumMatching: ({ body }, votes, setting) => {
        const matching = [...votes.values()].filter((vote) => vote.body.block === body.block);
        return matching.length >= quorumOf(setting) - 1 ? matching : null;
      },
    },
  ),
  ruleBug(
    {
      name: 'repeated-signers-counted',
      title: 'Votes are counted instead of distinct voters.',
      seenIn: "H2, K10; Diem's twins_vote_dedup_test",
      breaks: 'safety',
    },
    withProofChecks({
      isCertificate: (qc, setting) =>
        honest.isCertificate(qc, setting) ||
        (signersOf(qc, setting).length >= quorumOf(setting) && votesMatchBlock(qc)),
    }),
    [liarForgesQCs('repeated-signers-counted')],
  ),
  ruleBug(
    {
      name: 'genesis-certificate-anywhere',
      title: 'A certificate without votes is valid for every block, not only for genesis.',
      seenIn: 'H2',
      breaks: 'safety',
    },
    withProofChecks({
      isCertificate: (qc, setting) =>
        voteBodies(qc).length === 0 || honest.isCertificate(qc, setting),
    }),
    [liarForgesQCs('genesis-certificate-anywhere')],
  ),
  ruleBug(
    {
      name: 'certificate-of-another-view',
      title: 'Nobody checks the view of the votes in a certificate.',
      seenIn: 'H2',
      breaks: 'safety',
    },
    withProofChecks({
      isCertificate: (qc, setting) =>
        honest.isCertificate({ ...qc, view: voteBodies(qc)[0]?.view ?? qc.view }, setting),
    }),
    [liarForgesQCs('certificate-of-another-view')],
  ),
  ruleBug(
    {
      name: 'certificate-not-verified',
      title: 'Certificates are accepted without a check.',
      seenIn: 'H2',
      breaks: 'safety',
    },
    withProofChecks({ isCertificate: () => true }),
    [liarForgesQCs('certificate-not-verified')],
  ),
];

// Planted bugs about what is locked and what is committed (C3, C5, C6, C17).

/**
 * The paper's pacemaker: timeouts prove no certificate, so only the lock protects the committed chain. In our normal
 * rules, a proposal must not extend a lower certificate than the timeouts name. With at most f liars, that alone
 * protects the chain.
 */
const paperPacemaker: Partial<Rules> = {
  mayCountTimeout: ({ body }) => body.highView < body.view,
  ...withProofChecks({
    viewEndedBy: (tc: TimeoutCertificate, _qc, setting) =>
      tc.length >= quorumOf(setting) ? (tc[0]?.body.view ?? null) : null,
  }),
};

const lockAndCommitBugs: readonly HotStuffBug[] = [
  ruleBug(
    {
      name: 'commits-across-gaps',
      title: 'Three certified blocks in a row commit, whatever their views.',
      seenIn: 'C6; libhotstuff ranks by height, where that is right',
      breaks: 'safety',
    },
    { committedBy: (certified) => certified.parent?.parent ?? null },
  ),
  ruleBug(
    {
      name: 'commits-two-chain',
      title: 'Two certified blocks commit, as in Jolteon, but with the lock of the three-chain.',
      seenIn: 'C6',
      breaks: 'rule',
      whyHarmless:
        'no fork follows, because Synod also checks Jolteon’s rule for a new view (C8). With the pacemaker of the paper, the chain can fork',
    },
    { committedBy: committedByTwo },
  ),
  ruleBug(
    {
      name: 'lock-not-checked',
      title: 'Replicas vote for any block of the leader, and timeouts prove no certificate.',
      seenIn: 'C3, safeNode',
      breaks: 'safety',
    },
    { ...paperPacemaker, mayVote: () => true },
    [liarExtendsStaleQC('lock-not-checked')],
  ),
  ruleBug(
    {
      name: 'lock-never-set',
      title: 'Replicas never lock a block, and timeouts prove no certificate.',
      seenIn: 'C5',
      breaks: 'safety',
    },
    { ...paperPacemaker, lockedBy: () => ({ view: 0, block: genesisDigest }) },
    [liarExtendsStaleQC('lock-never-set')],
  ),
  ruleBug(
    {
      name: 'executes-twice',
      title: 'A request that comes in two blocks is executed in both.',
      seenIn: "C17; relab's cmdcache_test",
      breaks: 'safety',
    },
    {
      execute: (service, request, index) =>
        service.execute({ ...request, seq: 1_000_000 + index }, index),
    },
  ),
  ruleBug(
    {
      name: 'last-commands-not-pushed',
      title: 'A leader without commands proposes nothing, even if the last ones are not committed.',
      seenIn: 'C19',
      breaks: 'liveness',
    },
    { needsEmptyBlock: () => false },
  ),
];

/** `rules` under the pacemaker of the paper, for comparison. */
export const withPaperPacemaker = (rules: Rules): Rules => ({ ...rules, ...paperPacemaker });

// Planted bugs about the phases of basic HotStuff.

const phaseBugs: readonly HotStuffBug[] = [
  ruleBug(
    {
      name: 'two-phases',
      title:
        'There are two phases instead of three: the first certificate locks, and no leader waits to hear of every lock.',
      seenIn: 'The paper, §4.4; BH4, CS28',
      breaks: 'liveness',
    },
    {
      ...basic,
      phases: ['prepare', 'commit'],
      lockedBy: ({ view, digest }, phase) => (phase === 'prepare' ? { view, block: digest } : null),
    },
  ),
];

// Planted bugs in checkpoints, state transfer and the pruning of old blocks (C14, C15).

const checkpointBugs: readonly HotStuffBug[] = [
  ruleBug(
    {
      name: 'vouches-for-any-state',
      title: 'Replicas vote for a block whatever state it names.',
      seenIn: 'C15',
      breaks: 'safety',
    },
    { mayVouchFor: () => true },
    [liarNamesFalseState('vouches-for-any-state')],
  ),
  ruleBug(
    {
      name: 'state-not-verified',
      title: 'A state is installed without a check.',
      seenIn: 'C13, C15',
      breaks: 'safety',
    },
    { matchesCheckpoint: () => true, isValidChunk: () => true },
    [liarCorruptsChunks('state-not-verified')],
  ),
  ruleBug(
    {
      name: 'prunes-above-checkpoint',
      title: 'All committed blocks are deleted, even those that no checkpoint covers.',
      seenIn: 'C14; libhotstuff: "decided blk could possible be incomplete due to pruning"',
      breaks: 'safety',
    },
    { lowestKeptHeight: ({ lastCommitted }) => lastCommitted.height },
  ),
  ruleBug(
    {
      name: 'never-prunes',
      title: 'Blocks are kept even if a checkpoint covers them.',
      seenIn: 'C14, K11',
      breaks: 'liveness',
    },
    { lowestKeptHeight: () => 0 },
    [longFaultFreeRun('never-prunes')],
  ),
];

// Planted bugs in signing and persisting a replica's statements (C3, C9, C11, K2).

/** Changes what is written under `key`, or drops the write if `change` returns `null`. */
function editWrite(key: string, change: (value: Json) => Json | null) {
  return (effect: HotStuffEffect): HotStuffEffect | null => {
    if (effect.type !== 'persist') return effect;
    const writes = effect.writes.flatMap((write): Write[] => {
      if (write.type !== 'put' || write.key !== key) return [write];
      const value = change(write.value);
      return value === null ? [] : [{ ...write, value }];
    });
    return { ...effect, writes };
  };
}

const votingBugs: readonly HotStuffBug[] = [
  ruleBug(
    {
      name: 'votes-after-timeout',
      title: 'A replica still votes in a view that it gave up.',
      seenIn: 'C9; relab StopVoting, Diem raises lastVotedRound on timeout',
      breaks: 'rule',
      whyHarmless:
        'no fork follows, because the lock protects a commit of three blocks, whatever the timeouts say. Jolteon does need this rule',
    },
    {
      isVotingOpen: (view, { view: current, lastVote }) =>
        view === current && view > (lastVote?.view ?? 0),
    },
  ),
  ruleBug(
    {
      name: 'last-vote-not-asked',
      title: 'A replica forgets that it voted in this view.',
      seenIn: 'C3',
      breaks: 'safety',
    },
    { isVotingOpen: (view, { view: current }) => view === current },
  ),
  effectBug(
    {
      name: 'vote-not-durable',
      title: 'A vote is sent before it is on the disk.',
      seenIn: 'C3, K2',
      breaks: 'safety',
    },
    editWrite('safety', () => null),
  ),
  effectBug(
    {
      name: 'lock-not-durable',
      title: 'The disk holds the last vote, but not its lock.',
      seenIn: 'C3',
      breaks: 'rule',
      whyHarmless:
        'no fork follows, because the highest certificate is on the disk, and the replica computes its lock from it again',
    },
    editWrite('safety', (value) => ({
      ...(value as Readonly<Record<string, Json>>),
      lock: { view: 0, block: genesisDigest },
    })),
  ),
  effectBug(
    {
      name: 'proposal-not-durable',
      title: 'After a restart, a leader forgets what it proposed.',
      seenIn: 'H1, K2',
      breaks: 'rule',
      whyHarmless:
        'no fork follows, because each replica still votes once in a view. But two proposals convict the leader (E1)',
    },
    editWrite('proposal', () => null),
  ),
];

// Planted bugs about giving up views, and about how long to wait (C13, C22, C25, C27).

/** Caps the backoff, because a longer timeout would not be a valid number of ticks. */
const timerDoublingsMax = 32;

function withoutTimeoutVote(effect: HotStuffEffect): HotStuffEffect {
  if (effect.type !== 'send' || effect.message.type !== 'TIMEOUT') return effect;
  return { ...effect, message: { ...effect.message, vote: null } };
}

const pacemakerBugs: readonly HotStuffBug[] = [
  effectBug(
    {
      name: 'votes-lost-with-leader',
      title: 'A vote goes only to the next leader, even if that leader is down.',
      seenIn: 'C27: naive round robin never commits at n = 4 with one crashed',
      breaks: 'liveness',
    },
    withoutTimeoutVote,
    [nextLeaderCrashed],
  ),
  ruleBug(
    {
      name: 'timer-doubles-for-ever',
      title: 'Each lost view doubles the timeout without a cap, and commits do not reset it.',
      seenIn: 'C25',
      breaks: 'liveness',
    },
    {
      backoffFactor: ({ failedViewCount }) => 2 ** Math.min(failedViewCount, timerDoublingsMax),
      failuresAfterCommit: ({ failedViewCount }) => failedViewCount,
    },
  ),
  ruleBug(
    {
      name: 'timeouts-not-collected',
      title: 'A quorum that gives up a view does not end it.',
      seenIn: 'C20',
      breaks: 'liveness',
    },
    { timeoutQuorum: () => null },
  ),
  effectBug(
    {
      name: 'asks-once-for-blocks',
      title: 'A replica that does not get the blocks it asked for asks nobody else.',
      seenIn: 'C13',
      breaks: 'liveness',
    },
    (effect) =>
      effect.type === 'setTimer' && (effect.timer === timers.fetch || effect.timer === timers.probe)
        ? null
        : effect,
  ),
];

// The classic mistakes: they show why each rule is needed, and that the checkers notice when it is missing.
// Two are left out, because random runs do not find them: never unlocking (C3), and never joining
// the timeouts of others (C22). All replicas know all requests, so each times out by itself.

export const bugs: readonly HotStuffBug[] = [
  ...certificateBugs,
  ...lockAndCommitBugs,
  ...checkpointBugs,
  ...votingBugs,
  ...pacemakerBugs,
];

/** The planted bugs that only basic HotStuff can have. */
export const basicHotStuffBugs: readonly HotStuffBug[] = phaseBugs;

/** Chained HotStuff as in the paper, where only the lock protects a commit. */
export const paperPacemakerVariant: RuleVariant<HotStuffMessage, HotStuffState, HotStuffNote> = {
  name: 'paper-pacemaker',
  title: 'Timeouts prove no certificate, as in the paper.',
  create: (context, snapshots) =>
    createReplica(context, { ...honest, ...paperPacemaker }, checkpointOptions(snapshots)),
};
