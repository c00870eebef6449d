/** The planted bugs. Each replaces one or two rules of the honest protocol; the checkers must notice. */
import { networkProbeTimer } from '#protocols/shared/kit/grown-timers.ts';
import * as honest from '../rules.ts';
import * as rules from '../rules.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bug } from '#protocols/shared/checking/harness.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { quietWorld, type Script, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { PbftNote } from '../events.ts';
import {
  type Commit,
  nullDigest,
  type PbftMessage,
  type Prepare,
  type PreparedCertificate,
} from '../messages.ts';
import { createReplica } from '../replica.ts';
import { batchOf, isActivePrimary, type PbftEffect, type PbftState, type Slot } from '../state.ts';
import { primaryOf } from '../setting.ts';
import { checkpointSetting, quorumOf, weakQuorumOf } from '#protocols/shared/slots/setting.ts';
import {
  commitsWithoutPrepares,
  liarRepeatsCheckpoint,
  liarClaimsCheckpoint,
  liarSendsFalseNewView,
  viewChangeSpam,
  onlyOnePrepares,
  preparedTwoViewsAgo,
  liarRepeatsPrepare,
  primaryProposesTwice,
  manyViewChanges,
  oldPrimaryProposes,
} from './schedules.ts';
import { pbftLie } from './lie-ids.ts';

type PbftBug = Bug<PbftMessage, PbftState, PbftNote>;

/**
 * Builds a planted bug by replacing rules of the honest protocol.
 * @param overrides the wrong rules, or a function that makes them for one replica
 * @param scripts schedules that trigger the bug, if random runs are too slow or only a liar can exploit it
 */
function ruleBug(
  description: Omit<PbftBug, 'create' | 'scripts'>,
  overrides: Partial<honest.Rules> | ((context: ReplicaContext) => Partial<honest.Rules>),
  scripts: PbftBug['scripts'] = [],
): PbftBug {
  return {
    ...description,
    create: (context, snapshots) => {
      const wrongRules = typeof overrides === 'function' ? overrides(context) : overrides;
      return createReplica(context, { ...honest, ...wrongRules }, checkpointSetting(snapshots));
    },
    scripts,
  };
}

/** `bug` in a replica that never ends a grown timer early. That rule (K28) would hide a mistake in the backoff. */
function withoutNetworkProbes(bug: PbftBug): PbftBug {
  return {
    ...bug,
    create(context, snapshots) {
      const replica = bug.create(context, snapshots);
      return {
        state: replica.state,
        step: (event) =>
          event.type === 'timeout' && event.timer === networkProbeTimer ? [] : replica.step(event),
      };
    },
  };
}

// Mistakes that break no single rule. They are planted between an honest replica and its environment.

/** SmartBFT needed five pull requests over two years to fix this bug: 484, 538, 553, 560 and 570. */
const deliversTwiceBug: PbftBug = {
  name: 'delivers-twice',
  title:
    'A decision received from another replica is executed again once its own commits are counted.',
  seenIn: 'P10, PS21; classic mistake 15 (SmartBFT)',
  breaks: 'safety',
  scripts: [],
  create: (context, snapshots) => {
    const replica = createReplica(context, rules, checkpointSetting(snapshots));
    const state = replica.state as PbftState;
    const learnedSlots = new Set<number>();
    return {
      state,
      step: (event) => {
        const effects = replica.step(event);
        for (const n of slotsDecidedBy(event)) if (n <= state.executed) learnedSlots.add(n);
        const duplicates = [...learnedSlots].filter((n) => {
          const slot = state.slots.get(n);
          return slot && rules.isCommittedLocal(slot, state);
        });
        for (const n of duplicates) learnedSlots.delete(n);
        return [...effects, ...duplicates.flatMap((n) => executeAgain(n, state))];
      },
    };
  },
};

function slotsDecidedBy(event: Event<PbftMessage>): number[] {
  if (event.type !== 'receive' || event.message.type !== 'DECIDED') return [];
  return event.message.commits.slice(0, 1).map(({ body }) => body.n);
}

function executeAgain(n: number, state: PbftState): PbftEffect[] {
  const slot = state.slots.get(n);
  const batch = slot?.decision && batchOf(slot, slot.decision.digest);
  return (batch ?? []).map(({ command }) => {
    const result = { ok: true, value: null } as const;
    return { type: 'apply', index: ++state.executedCount, command, result };
  });
}

/** As in BFT-SMaRt until March 2022: the timer runs although no request is waiting. */
const awaitsExecutedBug: PbftBug = {
  name: 'copies-waited-for',
  title:
    'A late copy of an executed request starts the timer of a backup, so a client can change views.',
  seenIn: 'P2, P14, PS31; classic mistake 17 (BFT-SMaRt, 2022)',
  breaks: 'liveness',
  scripts: [],
  create: (context, snapshots) => {
    const replica = createReplica(context, rules, checkpointSetting(snapshots));
    const { service } = context;
    const outcomeOf = service.outcomeOf.bind(service);
    const execute = service.execute.bind(service);
    service.outcomeOf = (request) => (isActivePrimary(replica.state) ? outcomeOf(request) : null);
    // The client table still guards the execution. Without that, this would also be `executes-twice`.
    service.execute = (request, index) => outcomeOf(request) ?? execute(request, index);
    return replica;
  },
};

const wrapperBugs: readonly PbftBug[] = [deliversTwiceBug, awaitsExecutedBug];

// Planted bugs of the normal case and of checkpoints (P2, P5 to P11).

type Vote = Signed<Prepare | Commit>;

/** The votes for the proposed digest, wrongly including those of other views. */
function votesOfAnyView<V extends Vote>(
  votes: ReadonlyMap<ReplicaId, V>,
  { prePrepare }: Slot,
  { setting }: PbftState,
): V[] {
  return setting.voters.flatMap((id) => {
    const vote = votes.get(id);
    return vote && vote.body.digest === prePrepare?.body.digest ? [vote] : [];
  });
}

const withCurrentView = <V extends Vote>(vote: V, { view }: PbftState): V => ({
  ...vote,
  body: { ...vote.body, view: Math.max(view, vote.body.view) },
});

const hasPrePrepare = ({ body: { view, n } }: Vote, { slots }: PbftState): boolean =>
  slots.get(n)?.prePrepare?.body.view === view;

const orderingBugs: readonly PbftBug[] = [
  ruleBug(
    {
      name: 'primary-counted-twice',
      title: 'The pre-prepare counts as one of the 2f prepares beside it.',
      seenIn: 'P6, P7; classic mistake 3',
      breaks: 'safety',
    },
    {
      isPrepared: (slot, state) =>
        slot.prePrepare !== null &&
        1 + honest.matchingPrepares(slot, state).length >= quorumOf(state.setting) - 1,
    },
  ),
  ruleBug(
    {
      name: 'commits-for-prepares',
      title: 'A quorum of commits makes a slot prepared, so a later view change lacks its proof.',
      seenIn: 'P9; classic mistake 4',
      breaks: 'liveness',
    },
    {
      isPrepared: (slot, state) =>
        honest.isPrepared(slot, state) ||
        honest.matchingCommits(slot, state).length >= quorumOf(state.setting),
    },
    [commitsWithoutPrepares],
  ),
  ruleBug(
    {
      name: 'no-commit-phase',
      title: 'A replica executes a batch once it is prepared, and waits for no commits.',
      seenIn: 'P9; the third phase of §4.2 left out',
      breaks: 'safety',
    },
    { isCommittedLocal: honest.isPrepared },
    [onlyOnePrepares],
  ),
  ruleBug(
    {
      name: 'left-view-obeyed',
      title: 'During a view change, pre-prepares are still accepted.',
      seenIn: 'P13; classic mistake 5',
      breaks: 'safety',
    },
    {
      reasonToRefusePrePrepare: (prePrepare, batch, state) => {
        const { view } = prePrepare.body;
        const asIfActive = state.isViewActive ? state : { ...state, view, isViewActive: true };
        return honest.reasonToRefusePrePrepare(prePrepare, batch, asIfActive);
      },
    },
  ),
  ruleBug(
    {
      name: 'left-view-counted',
      title: 'Votes of an earlier view count in the next view.',
      seenIn: 'P7, P9, P13; classic mistake 5',
      breaks: 'safety',
    },
    {
      mayCountPrepare: (prepare, state) =>
        honest.mayCountPrepare(withCurrentView(prepare, state), state),
      mayCountCommit: (commit, state) =>
        honest.mayCountCommit(withCurrentView(commit, state), state),
      matchingPrepares: (slot, state) => votesOfAnyView(slot.prepares, slot, state),
      matchingCommits: (slot, state) => votesOfAnyView(slot.commits, slot, state),
      isPrepared: (slot, state) =>
        slot.prePrepare !== null &&
        votesOfAnyView(slot.prepares, slot, state).length >= quorumOf(state.setting) - 1,
      isCommittedLocal: (slot, state) =>
        slot.preparedCertificate !== null &&
        votesOfAnyView(slot.commits, slot, state).length >= quorumOf(state.setting),
    },
  ),
  ruleBug(
    {
      name: 'early-votes-dropped',
      title: 'A vote that arrives before its proposal is dropped.',
      seenIn: 'P9; classic mistake 16 (BFT-SMaRt, 2022)',
      breaks: 'liveness',
    },
    {
      mayCountPrepare: (prepare, state) =>
        hasPrePrepare(prepare, state) && honest.mayCountPrepare(prepare, state),
      mayCountCommit: (commit, state) =>
        hasPrePrepare(commit, state) && honest.mayCountCommit(commit, state),
    },
  ),
  ruleBug(
    {
      name: 'anyone-proposes',
      title: 'Nobody checks who signed a pre-prepare.',
      seenIn: 'P5; classic mistake 18 (ByzzFuzz)',
      breaks: 'safety',
    },
    {
      reasonToRefusePrePrepare: (prePrepare, batch, state) => {
        const signer = primaryOf(prePrepare.body.view, state.setting);
        return honest.reasonToRefusePrePrepare({ ...prePrepare, signer }, batch, state);
      },
    },
    [oldPrimaryProposes],
  ),
  ruleBug(
    {
      name: 'second-proposal-taken',
      title: 'A second proposal for a slot replaces the first.',
      seenIn: 'P5; classic mistake 18 (ByzzFuzz)',
      breaks: 'safety',
    },
    {
      reasonToRefusePrePrepare: (prePrepare, batch, state) => {
        const reason = honest.reasonToRefusePrePrepare(prePrepare, batch, state);
        return reason === 'second-digest' ? null : reason;
      },
    },
    [primaryProposesTwice],
  ),
  ruleBug(
    {
      name: 'executes-twice',
      title: 'A request that appears in two slots is executed twice.',
      seenIn: 'P2, P18; classic mistake 8',
      breaks: 'safety',
    },
    {
      execute: (service, request, index) => {
        const isFirst = service.outcomeOf(request) === null;
        return service.execute(isFirst ? request : { ...request, seq: 1_000_000 + index }, index);
      },
    },
  ),
  ruleBug(
    {
      name: 'client-table-left-out',
      title: 'A checkpoint lacks the client table, so executed requests are forgotten.',
      seenIn: 'P2, P11, P12; classic mistake 6',
      breaks: 'safety',
    },
    {
      checkpointed: (service) => ({ ...honest.checkpointed(service), sessions: [] }),
    },
  ),
  ruleBug(
    {
      name: 'checkpoint-of-its-own',
      title: 'The digest of a checkpoint covers data that only this replica has.',
      seenIn: 'P11; classic mistake 12',
      breaks: 'safety',
    },
    ({ self }) => ({
      checkpointDigest: (chunkDigests) => sha256Hex(`${self} ${chunkDigests.join(' ')}`),
    }),
  ),
  ruleBug(
    {
      name: 'high-water-mark-stands',
      title: 'H does not move with h.',
      seenIn: 'P11, P12; classic mistake 13',
      breaks: 'liveness',
    },
    {
      isInWindow: (n, { stable, setting }) => n > stable.n && n <= setting.window,
    },
  ),
];

// Planted bugs of the view change (P15 to P20).

const viewChangeBugs: readonly PbftBug[] = [
  ruleBug(
    {
      name: 'new-view-not-recomputed',
      title: 'Backups do not check the proposals of a new primary.',
      seenIn: 'P18; classic mistake 1',
      breaks: 'safety',
    },
    {
      reasonToRefuseNewView: ({ body, signer }, setting) =>
        signer === primaryOf(body.view, setting) ? null : 'not-primary',
    },
    [liarSendsFalseNewView],
  ),
  ruleBug(
    {
      name: 'forgets-prepared',
      title: 'Prepared batches of earlier views are forgotten when a new view begins.',
      seenIn: 'P15; classic mistake 2',
      breaks: 'safety',
    },
    { preparedAfterNewView: () => null },
    [preparedTwoViewsAgo],
  ),
  ruleBug(
    {
      name: 'ignores-prepared',
      title: 'A new view proposes null requests, whatever was prepared before.',
      seenIn: 'P17',
      breaks: 'safety',
    },
    {
      newViewPrePrepares: (views) => {
        const { stableCheckpoint, slots } = honest.newViewPrePrepares(views);
        return { stableCheckpoint, slots: slots.map(({ n }) => ({ n, digest: nullDigest })) };
      },
      reasonToRefuseNewView: () => null,
    },
  ),
  ruleBug(
    {
      name: 'checkpoint-not-proven',
      title: 'Nobody checks the proof of the checkpoint in a view change.',
      seenIn: 'P16, P17; classic mistake 7',
      breaks: 'liveness',
    },
    {
      reasonToRefuseViewChange: (viewChange, setting) => {
        const reason = honest.reasonToRefuseViewChange(viewChange, setting);
        return reason === 'unproven-checkpoint' ? null : reason;
      },
      reasonToRefuseNewView: ({ body, signer }, setting) =>
        signer === primaryOf(body.view, setting) ? null : 'not-primary',
    },
    [liarClaimsCheckpoint],
  ),
  ruleBug(
    {
      name: 'joins-nobody',
      title: 'A replica does not join f + 1 view changes to later views.',
      seenIn: 'P20; classic mistake 10',
      breaks: 'liveness',
    },
    { viewToJoin: () => null },
  ),
  ruleBug(
    {
      name: 'joins-largest-view',
      title: 'After f + 1 view changes to later views, a replica joins the latest of these views.',
      seenIn: 'P20; classic mistake 10, the leap attack',
      breaks: 'liveness',
    },
    {
      viewToJoin: (viewChanges, { self, view, setting }) => {
        const higher = [...viewChanges].filter(
          ({ body, signer }) => body.view > view && signer !== self,
        );
        if (higher.length < weakQuorumOf(setting)) return null;
        return Math.max(...higher.map(({ body }) => body.view));
      },
    },
    [viewChangeSpam],
  ),
  ruleBug(
    {
      name: 'shows-all-that-prepared',
      title: 'A view change shows everything that ever prepared, even below the checkpoint.',
      seenIn: 'P15, P16; classic mistake 14',
      breaks: 'liveness',
    },
    () => {
      const known = new Map<number, PreparedCertificate>();
      return {
        preparedToReport: (state) => {
          for (const certificate of honest.preparedToReport(state)) {
            known.set(certificate.prePrepare.body.n, certificate);
          }
          return [...known.values()].sort((a, b) => a.prePrepare.body.n - b.prePrepare.body.n);
        },
      };
    },
  ),
  ruleBug(
    {
      name: 'prepares-counted-by-number',
      title: 'A certificate may contain two prepares of one signer, and both count.',
      seenIn: 'P16, PS12; classic mistake 18 (ByzzFuzz)',
      breaks: 'safety',
    },
    {
      reasonToRefuseViewChange: (viewChange, setting) => {
        const reason = honest.reasonToRefuseViewChange(viewChange, setting);
        const threshold = quorumOf(setting) - 1;
        const hasEnough = viewChange.body.prepared.every(
          ({ prepares }) => prepares.length >= threshold,
        );
        return reason === 'unproven-prepared' && hasEnough ? null : reason;
      },
      reasonToRefuseNewView: trustViewChanges,
    },
    [liarRepeatsPrepare],
  ),
  ruleBug(
    {
      name: 'checkpoints-counted-by-number',
      title: 'The proof of a checkpoint may contain two signatures of one signer, and both count.',
      seenIn: 'P11, P16, PS28; classic mistake 18 (ByzzFuzz)',
      breaks: 'safety',
    },
    {
      reasonToRefuseViewChange: (viewChange, setting) => {
        const reason = honest.reasonToRefuseViewChange(viewChange, setting);
        const hasEnough = viewChange.body.checkpoints.length >= quorumOf(setting);
        return reason === 'unproven-checkpoint' && hasEnough ? null : reason;
      },
      reasonToRefuseNewView: trustViewChanges,
    },
    [liarRepeatsCheckpoint],
  ),
];

/** A planted bug: accepts a NEW-VIEW with invalid view changes, assuming that each was checked on arrival. */
function trustViewChanges(
  ...[newView, setting]: Parameters<typeof honest.reasonToRefuseNewView>
): ReturnType<typeof honest.reasonToRefuseNewView> {
  const reason = honest.reasonToRefuseNewView(newView, setting);
  return reason === 'invalid-view-change' ? null : reason;
}

// Planted bugs about timers (P14, P19).

const timerBugs: readonly PbftBug[] = [
  ruleBug(
    {
      name: 'timer-starts-again',
      title: 'The timer of an awaited request restarts after every step.',
      seenIn: 'P14; classic mistake 9',
      breaks: 'liveness',
    },
    { isAwaitedExecuted: ({ awaitedRequest }) => awaitedRequest !== null },
  ),
  withoutNetworkProbes(
    ruleBug(
      {
        name: 'patience-never-reset',
        title: 'View changes double the timeout, and nothing ever shortens it again.',
        seenIn: 'P19; classic mistake 11',
        breaks: 'liveness',
      },
      { failuresAfterProgress: ({ failedViewCount }) => failedViewCount },
      [manyViewChanges],
    ),
  ),
];

// Mistakes in the optimisations that an epoch may turn on.

const dropMessages = (message: string, to: number | null): ScriptStep => {
  return { type: 'filter', at: 0, from: null, to, message };
};

const putStep = (at: number, client: number, value: string): ScriptStep => {
  return { type: 'request', at, client, command: { op: 'put', key: 'k', value } };
};

/** Slot 1 prepares only at machine 2 (PS34). This machine then misses the next view, which puts another batch there. */
const loneTentativeExecution: Script = {
  title: 'one replica executes a slot tentatively, and the next view puts another batch there',
  protocol: 'pbft',
  bug: 'forgets-to-roll-back',
  world: { ...quietWorld, nodes: 4, clients: 4, switches: ['tentative-execution'] },
  steps: [
    dropMessages('PRE-PREPARE', 1),
    ...[0, 1, 3].map((to) => dropMessages('PREPARE', to)),
    dropMessages('COMMIT', null),
    putStep(10, 0, 'taken back'),
    { type: 'cut', at: 60, from: [2], to: [0, 1, 3], bothWays: true },
    putStep(70, 1, 'first'),
    { type: 'unfilter', at: 650 },
    { type: 'heal', at: 4_000, core: [0, 1, 2, 3] },
  ],
  until: 4_000,
};

/** The primary leaves out one of three honest machines, and answers no client (PS33). Clients need three answers. */
const readOnlyAttackScript: Script = {
  title: 'a primary serves only f + 1 honest replicas and no client, with read-only requests on',
  protocol: 'pbft',
  bug: 'left-out-stay-behind',
  world: { ...quietWorld, nodes: 4, clients: 2, switches: ['read-only'] },
  steps: [
    {
      type: 'turn',
      at: 0,
      machine: 0,
      behaviour: { what: pbftLie.readOnlyAttack, to: [3], with: [], when: null },
    },
    putStep(10, 1, 'waits'),
    { type: 'query', at: 20, client: 1, key: 'k', read: 'quorum' },
    { type: 'heal', at: 4_000, core: [1, 2, 3] },
  ],
  until: 4_000,
};

const optimisationBugs: readonly PbftBug[] = [
  ruleBug(
    {
      name: 'forgets-to-roll-back',
      title: 'A view change does not roll back tentative execution.',
      seenIn: 'OSDI 1999, §5.1',
      breaks: 'safety',
      switches: ['tentative-execution'],
    },
    {
      mustRollBack: (tentative, committed) =>
        committed !== null && honest.mustRollBack(tentative, committed),
    },
    [loneTentativeExecution],
  ),
  ruleBug(
    {
      name: 'tentative-as-final',
      title: 'A tentative answer is sent as if it were committed.',
      seenIn: 'OSDI 1999, §5.1',
      breaks: 'safety',
      switches: ['tentative-execution'],
    },
    { isTentative: () => false },
  ),
  ruleBug(
    {
      name: 'left-out-stay-behind',
      title:
        'Replicas pass on only their own statements, so those that the primary leaves out stay behind.',
      seenIn: 'Berger, Reiser and Bessani, SRDS 2021; PS33',
      breaks: 'liveness',
      switches: ['read-only'],
    },
    { mayRelay: (signer, { self }) => signer === self },
    [readOnlyAttackScript],
  ),
];

// The classic mistakes show why each rule is needed, and that the checkers notice when it is missing.
// Those of no. 18 each leave out the check of one field, so only a liar can expose them.
// No. 16 only causes a delay, since a STATUS makes the others send their votes again.

export const bugs: readonly PbftBug[] = [
  ...orderingBugs,
  ...viewChangeBugs,
  ...timerBugs,
  ...wrapperBugs,
  ...optimisationBugs,
];
