/** The lies (Byzantine behaviours) that a PBFT replica can be given. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';
import { falsifyReply } from '#protocols/shared/byzantine/clients.ts';
import {
  accomplicesOf,
  splitAudience,
  editSend,
  editSends,
  equivocationVictims,
  send,
  splitReceivers,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { sybilLies } from '#protocols/shared/byzantine/sybil.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import { forge, isOwnStatement, type Mutator } from '#protocols/shared/byzantine/mutator.ts';
import {
  conflictingBatch,
  awaitTwoCommands,
  comparisonText,
} from '#protocols/shared/byzantine/two-commands.ts';
import { fakeDigest, doubleVoteLie } from '#protocols/shared/byzantine/two-votes.ts';
import { proposeOrVoteTwice, withSecondWrite } from '#protocols/shared/byzantine/two-words.ts';
import { tamperingLies } from '#protocols/shared/byzantine/tampering.ts';
import type {
  Behaviour,
  BehaviourKind,
  LiarContext,
} from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { corruptState } from '#protocols/shared/slots/faults.ts';
import type { PbftNote } from '../events.ts';
import {
  nullDigest,
  type NewView,
  type PbftMessage,
  type PbftStatement,
  type PrePrepare,
  type ViewChange,
} from '../messages.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { isActivePrimary, type PbftEffect, type PbftState } from '../state.ts';
import { primaryOf, type Setting } from '../setting.ts';
import { pbftLie } from './lie-ids.ts';

const messageMutator: Mutator<PbftMessage> = {
  mutations(message, received, self) {
    const body = bodyOf(message);
    if (!body || !isOwnStatement(message, self)) return [];
    const views = 'view' in body ? [body.view + 1, Math.max(0, body.view - 1)] : [];
    const withOtherView = views.map((view) =>
      withBody(message, { ...body, view } as PbftStatement),
    );
    const proofs = body.kind === 'VIEW-CHANGE' ? withRepeatedSigner(body) : [];
    const withBadProof = proofs.map((changed) => withBody(message, changed));
    const withOtherDigest = received.flatMap((other) => {
      const otherBody = bodyOf(other);
      if (otherBody?.kind !== body.kind) return [];
      if (!('digest' in otherBody) || !('digest' in body)) return [];
      return [withBody(message, { ...body, digest: otherBody.digest })];
    });
    return [...withBadProof, ...withOtherView, ...withOtherDigest];
  },
  withHugeView(message, self) {
    const body = bodyOf(message);
    if (!body || !isOwnStatement(message, self) || !('view' in body)) return message;
    return withBody(message, { ...body, view: limits.integerMax });
  },
  forge,
  corruptState,
};

/** Repeats one signature in a certificate, or in the proof of a checkpoint. */
function withRepeatedSigner(body: ViewChange): ViewChange[] {
  const { checkpoints, prepared } = body;
  const changed: ViewChange[] = [];
  const last = prepared.at(-1);
  if (last) {
    const duplicated = { ...last, prepares: withFirstTwice(last.prepares) };
    changed.push({ ...body, prepared: [...prepared.slice(0, -1), duplicated] });
  }
  if (checkpoints.length > 0) changed.push({ ...body, checkpoints: withFirstTwice(checkpoints) });
  return changed;
}

/** Replaces the second item with a copy of the first, so that one signer counts twice. */
function withFirstTwice<T>(items: readonly T[]): T[] {
  return items.map((item, i) => (i === 1 && items[0] ? items[0] : item));
}

/** The body of the statement in `message`, if it carries one. */
function bodyOf(message: PbftMessage): PbftStatement | null {
  return 'statement' in message ? message.statement.body : null;
}

/** `message` with another body, not signed yet. The host signs only this body, with the liar's key. */
function withBody(message: PbftMessage, body: PbftStatement): PbftMessage {
  if (!('statement' in message)) return message;
  return { ...message, statement: toBeSigned(message.statement.signer, body) } as PbftMessage;
}

// Lies of the normal case: proposals, votes and checkpoints.

type LieKind = BehaviourKind<PbftMessage, PbftState, PbftNote>;
type Liar = LiarContext<PbftMessage, PbftState, PbftNote>;
type PrePrepareMessage = Extract<PbftMessage, { type: 'PRE-PREPARE' }>;

function isProposal(message: PbftMessage, { self }: Liar): message is PrePrepareMessage {
  return message.type === 'PRE-PREPARE' && isOwnStatement(message, self);
}

/** A copy of the pre-prepare that proposes another batch for the same slot. */
function withBatch(message: PrePrepareMessage, batch: Batch): PbftMessage {
  const { view, n } = message.statement.body;
  const body: PrePrepare = { kind: 'PRE-PREPARE', view, n, digest: digestOf(batch) };
  return { ...message, statement: toBeSigned(message.statement.signer, body), batch };
}

/** The primary equivocates: some replicas get another batch. Accomplices get both. */
const equivocate: LieKind = {
  id: pbftLie.equivocate,
  attacks: 'proposals',
  title: 'When you lead, send two conflicting proposals',
  waitsFor: 'leading',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? `At most one version wins. ${comparisonText}`
      : 'With accomplices, honest replicas commit different batches: a fork.',
  convictedBy: ['E1'],
  begin(behaviour, liar) {
    const victims = equivocationVictims(behaviour, liar);
    const accomplices = accomplicesOf(behaviour, liar);
    const { state, timing } = liar;
    const isIdle = (): boolean => isActivePrimary(state) && state.requests.size === 0;
    const awaitCommands = awaitTwoCommands<PbftMessage, PbftNote>(timing, isIdle);
    return (event, step) =>
      awaitCommands(event, step).flatMap((effect) => {
        if (effect.type !== 'send' || !isProposal(effect.message, liar)) return [effect];
        const { batch } = effect.message;
        const other = withBatch(
          effect.message,
          conflictingBatch(batch, state.requests.roundRobin()),
        );
        const [first, second] = splitAudience(effect.to, victims, accomplices);
        return [{ ...effect, to: first }, ...send<PbftMessage, PbftNote>(second, other)];
      });
  },
};

/** The primary proposes only to f + 1 honest replicas. They commit with the liars' votes, and the other f stay behind. */
const proposeToSome = omissionLie(
  pbftLie.proposeToSome,
  'When you lead, leave some of the others out',
  {
    attacks: 'proposals',
    waitsFor: 'leading',
    forecast: () => 'Those who are left out fall behind, and catch up by a checkpoint.',
    from: equivocationVictims,
    drops: (message) => message.type === 'PRE-PREPARE',
  },
);

/** Half of the others never get the liar's PREPARE. */
const withholdPrepare = omissionLie(pbftLie.withholdPrepare, 'Withhold your PREPARE from some', {
  attacks: 'votes',
  waitsFor: 'following',
  forecast: () => 'They prepare later than the others, or not in this view.',
  from: equivocationVictims,
  drops: (message) => message.type === 'PREPARE',
});

/** As the primary of any view after view 0, the liar sends neither its NEW-VIEW nor proposals. */
const silentNewPrimary = omissionLie(pbftLie.silentNewPrimary, 'As the new primary, say nothing', {
  attacks: 'elections',
  waitsFor: 'taking over',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'This view fails, and the next timeout doubles. f such primaries cost f views.'
      : 'Views come and go, each twice as slow as the one before.',
  from: victimsOf,
  drops: (message) => {
    const body = bodyOf(message);
    if (body?.kind === 'NEW-VIEW') return true;
    return body?.kind === 'PRE-PREPARE' && body.view > 0;
  },
});

function omissionLie(
  id: string,
  title: string,
  {
    attacks,
    waitsFor,
    forecast,
    from,
    drops,
  }: Pick<LieKind, 'attacks' | 'waitsFor' | 'forecast'> & {
    /** The replicas that do not get the message. */
    from: typeof victimsOf;
    drops: (message: PbftMessage) => boolean;
  },
): LieKind {
  return {
    id,
    attacks,
    title,
    waitsFor,
    forecast,
    convictedBy: [],
    begin(behaviour, liar) {
      return editSends(from(behaviour, liar), (message, to) =>
        drops(message) ? [] : send(to, message),
      );
    },
  };
}

/** Builds a lie in which the primary proposes with a wrong sequence number, inside or outside the window. */
function wrongSlotLie(id: string, title: string, isOutsideWindow: boolean): LieKind {
  return {
    id,
    attacks: 'proposals',
    title,
    waitsFor: 'leading',
    forecast: () =>
      isOutsideWindow
        ? 'Everyone refuses it: the number is outside the window.'
        : 'The gap waits until a timeout; the next view fills it with the null request.',
    convictedBy: [],
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) => {
        if (!isProposal(message, liar)) return send(to, message);
        const { body } = message.statement;
        const n = isOutsideWindow
          ? liar.state.stable.n + liar.state.setting.window + 1 + body.n
          : body.n + 1;
        return send(to, withBody(message, { ...body, n }));
      }),
  };
}

/** Sends each replica votes for whatever that replica itself proposes or votes for. */
const voteForBoth: LieKind = {
  id: pbftLie.voteForBoth,
  attacks: 'votes',
  title: 'Vote for both sides',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'Each side gets one more vote, but never both a quorum.'
      : 'With a primary that proposes two batches: a fork.',
  convictedBy: ['E2'],
  begin(behaviour, liar) {
    const victims = victimsOf(behaviour, liar);
    const withoutOwnVotes = editSends<PbftMessage, PbftNote>(victims, (message, to) => {
      const isVote = message.type === 'PREPARE' || message.type === 'COMMIT';
      return isVote && isOwnStatement(message, liar.self) ? [] : send(to, message);
    });
    const isNew = createNewVoteFilter();
    return (event, step) => {
      const effects = withoutOwnVotes(event, step);
      if (event.type !== 'receive' || !victims.includes(event.from)) return effects;
      const body = bodyOf(event.message);
      if (!body || !isSlotStatement(body) || !isNew(event.from, body)) return effects;
      return [...effects, ...sendVotesFor(body, event.from, liar)];
    };
  },
};

/** How many of its votes a liar remembers, so that two liars do not answer each other for ever. */
const votedKeysMax = 1_024;

function createNewVoteFilter(): (from: ReplicaId, body: SlotStatement) => boolean {
  const votedKeys = new Set<string>();
  return (from, { view, n, digest }) => {
    const key = `${from} ${view} ${n} ${digest}`;
    if (votedKeys.has(key)) return false;
    if (votedKeys.size >= votedKeysMax) votedKeys.clear();
    votedKeys.add(key);
    return true;
  };
}

type SlotStatement = Extract<PbftStatement, { kind: 'PRE-PREPARE' | 'PREPARE' | 'COMMIT' }>;

function isSlotStatement(body: PbftStatement): body is SlotStatement {
  return 'n' in body && 'view' in body;
}

function sendVotesFor(
  { view, n, digest }: SlotStatement,
  to: ReplicaId,
  { self, state }: Liar,
): PbftEffect[] {
  const commit = toBeSigned(self, { kind: 'COMMIT', view, n, digest } as const);
  const votes = send<PbftMessage, PbftNote>([to], { type: 'COMMIT', statement: commit });
  if (primaryOf(view, state.setting) === self) return votes;
  const prepare = toBeSigned(self, { kind: 'PREPARE', view, n, digest } as const);
  return [...send<PbftMessage, PbftNote>([to], { type: 'PREPARE', statement: prepare }), ...votes];
}

/** Sends COMMIT for each proposal it receives, prepared or not. */
const commitUnprepared: LieKind = {
  id: pbftLie.commitUnprepared,
  attacks: 'votes',
  title: 'Commit without having prepared',
  waitsFor: 'following',
  forecast: () => 'One vote is not enough. Its next view change can convict it.',
  convictedBy: ['E7'],
  begin: (behaviour, liar) => (event, step) => {
    const effects = step(event);
    if (event.type !== 'receive' || event.message.type !== 'PRE-PREPARE') return effects;
    const { view, n, digest } = event.message.statement.body;
    const statement = toBeSigned(liar.self, { kind: 'COMMIT', view, n, digest } as const);
    const commits = send<PbftMessage, PbftNote>(victimsOf(behaviour, liar), {
      type: 'COMMIT',
      statement,
    });
    return [...effects, ...commits];
  },
};

/** Signs the digest of a state that no replica has. */
const signFalseCheckpoint: LieKind = {
  id: pbftLie.falseCheckpoint,
  attacks: 'catching up',
  title: 'Send some a checkpoint of a false state',
  waitsFor: 'checkpoint',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'No quorum signs that state. There is a proof only if one replica also gets your true checkpoint.'
      : 'Only a quorum of liars could make it stable.',
  convictedBy: ['E3'],
  begin: (behaviour, liar) => {
    const victims = equivocationVictims(behaviour, liar);
    return (event, step) =>
      step(event).flatMap((effect) =>
        editSend<PbftMessage, PbftNote>(effect, victims, (message, to) => {
          const body = bodyOf(message);
          if (body?.kind !== 'CHECKPOINT' || !isOwnStatement(message, liar.self))
            return send(to, message);
          return send(to, withBody(message, { ...body, digest: nullDigest }));
        }),
      );
  },
};

/** The primary proposes a request that its client never made. */
const proposeForgedRequest: LieKind = {
  id: pbftLie.forgeRequest,
  attacks: 'proposals',
  title: 'When you lead, invent a command',
  waitsFor: 'leading',
  forecast: () =>
    'No client has signed it, so everybody refuses it. The others replace the leader.',
  convictedBy: [],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (!isProposal(message, liar)) return send(to, message);
      const batch = message.batch.map((request) => ({ ...request, command: forgedCommand }));
      return send(to, withBatch(message, batch));
    }),
};

/** The liar sends a second vote for an invented digest. A primary sends no PREPARE, so it does this with its COMMIT. */
const voteTwice: LieKind = doubleVoteLie(pbftLie.voteTwice, ['E2'], (message, { self }) => {
  if (message.type !== 'PREPARE' && message.type !== 'COMMIT') return null;
  const { body } = message.statement;
  if (body.digest === nullDigest) return null;
  const other = { ...body, digest: fakeDigest(body.digest) };
  return isOwnStatement(message, self) ? withBody(message, other) : null;
});

const tellTwoWords: LieKind = proposeOrVoteTwice(
  { id: pbftLie.twoWords, convictedBy: ['E1', 'E2'] },
  {
    leads: ({ state }) => isActivePrimary(state),
    isProposal,
    secondVersion(message, writes, liar) {
      if (isProposal(message, liar)) {
        const batch = withSecondWrite(message.batch, writes);
        return batch && withBatch(message, batch);
      }
      if (message.type !== 'PREPARE' || !isOwnStatement(message, liar.self)) return null;
      const { body } = message.statement;
      const batch = withSecondWrite(liar.state.slots.get(body.n)?.batches.get(body.digest), writes);
      return batch ? withBody(message, { ...body, digest: digestOf(batch) }) : null;
    },
  },
);

const orderingLies: readonly LieKind[] = [
  equivocate,
  proposeToSome,
  wrongSlotLie(pbftLie.skipSlot, 'When you lead, skip a sequence number', false),
  wrongSlotLie(pbftLie.proposeOutsideWindow, 'When you lead, propose outside of the window', true),
  voteForBoth,
  { ...withholdPrepare, needsOwnVote: true },
  commitUnprepared,
  silentNewPrimary,
  signFalseCheckpoint,
  proposeForgedRequest,
  voteTwice,
  tellTwoWords,
];

// Lies of the view change.

/** The liar sends a VIEW-CHANGE once in this many steps. */
const spamIntervalSteps = 8;

/** The liar's VIEW-CHANGE omits all its prepared certificates. */
const hidePrepared = viewChangeLie(
  pbftLie.hidePrepared,
  'In a view change, hide what you prepared',
  {
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'The others still show it.'
        : 'The next view can put another batch into a committed slot: a fork across views.',
    convictedBy: ['E7', 'E8'],
    change: (body) => ({ ...body, prepared: [] }),
  },
);

/** The liar's VIEW-CHANGE claims a later checkpoint than it can prove. */
const claimUnprovenCheckpoint = viewChangeLie(
  pbftLie.unprovenCheckpoint,
  'In a view change, name a checkpoint without its proof',
  {
    forecast: () => 'Everyone refuses it. It convicts the liar.',
    convictedBy: ['E5', 'E8'],
    change: (body, setting) => ({ ...body, stable: body.stable + setting.window }),
  },
);

/** The liar's certificates have the right number of signatures, but one of them appears twice (PS12, PS28). */
const duplicateSignature = viewChangeLie(
  pbftLie.duplicateSignature,
  'In a view change, count one signature twice',
  {
    forecast: () => 'Everyone refuses it. It convicts the liar.',
    convictedBy: ['E5', 'E8'],
    change: (body) => ({
      ...body,
      checkpoints: withFirstTwice(body.checkpoints),
      prepared: body.prepared.map((certificate) => ({
        ...certificate,
        prepares: withFirstTwice(certificate.prepares),
      })),
    }),
  },
);

function viewChangeLie(
  id: string,
  title: string,
  lie: Pick<LieKind, 'forecast' | 'convictedBy'> & {
    change: (body: ViewChange, setting: Setting) => ViewChange;
  },
): LieKind {
  const { forecast, convictedBy, change } = lie;
  return {
    id,
    attacks: 'elections',
    title,
    waitsFor: 'election',
    forecast,
    convictedBy,
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) => {
        if (message.type !== 'VIEW-CHANGE' || !isOwnStatement(message, liar.self))
          return send(to, message);
        const { setting } = liar.state;
        return send(to, withBody(message, change(message.statement.body, setting)));
      }),
  };
}

/** The liar requests ever higher views, whatever the others do. If complaints are enabled, it sends those too. */
const spamViewChanges: LieKind = {
  id: pbftLie.spamViewChanges,
  attacks: 'elections',
  title: 'Ask for a new leader all the time',
  waitsFor: 'message',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'Nobody follows fewer than f + 1.'
      : 'f + 1 liars make all others follow: views change for ever.',
  convictedBy: ['E7', 'E8'],
  begin: (behaviour, liar) => {
    let steps = 0;
    let view = 0;
    return (event, step) => {
      const effects = step(event);
      if (++steps % spamIntervalSteps !== 0) return effects;
      view = Math.max(view, liar.state.view) + 1;
      const victims = victimsOf(behaviour, liar);
      return [...effects, ...sendViewChange(view, victims, liar), ...complainTo(victims, liar)];
    };
  },
};

function complainTo(to: readonly ReplicaId[], { self, state }: Liar): PbftEffect[] {
  if (!state.setting.complaints) return [];
  const statement = toBeSigned(self, { kind: 'COMPLAINT', view: state.view + 1 } as const);
  return send<PbftMessage, PbftNote>(to, { type: 'COMPLAINT', statement });
}

/** Sends a VIEW-CHANGE for `view` without any prepared certificates. */
function sendViewChange(
  view: number,
  to: readonly ReplicaId[],
  { self, state }: Liar,
): PbftEffect[] {
  const { n: stable, checkpoints } = state.stable;
  const body: ViewChange = { kind: 'VIEW-CHANGE', view, stable, checkpoints, prepared: [] };
  return send<PbftMessage, PbftNote>(to, {
    type: 'VIEW-CHANGE',
    statement: toBeSigned(self, body),
  });
}

/** When a non-victim sends COMMIT, the liar requests the next view that a victim leads, and then follows the victims. */
const forceViewChange: LieKind = {
  id: pbftLie.forceViewChange,
  attacks: 'elections',
  title: 'Move some to a later view, as if nothing had prepared',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'Nobody follows fewer than f + 1.'
      : 'Replicas that follow f + 1 liars decide committed slots again: a fork across views.',
  convictedBy: ['E7', 'E8'],
  begin: (behaviour, liar) => {
    const victims = equivocationVictims(behaviour, liar);
    let last = 0;
    return (event, step) => {
      const effects = step(event);
      const body = event.type === 'receive' ? bodyOf(event.message) : null;
      if (event.type !== 'receive' || !body || event.from === liar.self) return effects;
      const isVictim = victims.includes(event.from);
      let view = 0;
      if (body.kind === 'COMMIT' && !isVictim) view = viewLedBy(victims, body.view + 1, liar);
      if (body.kind === 'VIEW-CHANGE' && isVictim) view = body.view;
      if (view <= last) return effects;
      last = view;
      return [...effects, ...sendViewChange(view, victims, liar)];
    };
  },
};

/** The first view from `from` on whose primary is one of `members`; 0 for no members. */
function viewLedBy(members: readonly ReplicaId[], from: number, { state }: Liar): number {
  const { setting } = state;
  const views = setting.voters.map((_, i) => from + i);
  return views.find((view) => members.includes(primaryOf(view, setting))) ?? 0;
}

/** The new primary changes the last pre-prepare of its NEW-VIEW, or invents one. */
const sendFalseNewView = newViewLie(
  pbftLie.falseNewView,
  'As the new primary, begin with wrong proposals',
  {
    forecast: () => 'Every backup computes them too, refuses, and moves to the next view.',
    convictedBy: ['E4'],
    change: ({ prePrepares, ...body }, self) => {
      const last = prePrepares.at(-1)?.body;
      const n = last?.n ?? 1;
      const digest = last?.digest === nullDigest || !last ? 'ab'.repeat(32) : nullDigest;
      const forged = toBeSigned(self, { kind: 'PRE-PREPARE', view: body.view, n, digest } as const);
      return { ...body, prePrepares: [...prePrepares.slice(0, -1), forged] };
    },
  },
);

/** The new primary equivocates: some replicas get a NEW-VIEW with the same view changes in another order. */
const sendTwoNewViews = newViewLie(
  pbftLie.twoNewViews,
  'As the new primary, send some another NEW-VIEW',
  {
    forecast: () =>
      'Both are valid and propose the same batches. There is a proof only if one replica gets both.',
    convictedBy: ['E6'],
    change: (body) => ({ ...body, viewChanges: [...body.viewChanges].reverse() }),
  },
);

function newViewLie(
  id: string,
  title: string,
  lie: Pick<LieKind, 'forecast' | 'convictedBy'> & {
    change: (body: NewView, self: PbftState['self']) => NewView;
  },
): LieKind {
  const { forecast, convictedBy, change } = lie;
  return {
    id,
    attacks: 'elections',
    title,
    waitsFor: 'taking over',
    forecast,
    convictedBy,
    begin: (behaviour, liar) => {
      const all = victimsOf(behaviour, liar);
      const targetsHalf = behaviour.to === null && id === pbftLie.twoNewViews;
      const victims = targetsHalf ? all.filter((_, i) => i % 2 === 1) : all;
      return editSends(victims, (message, to) => {
        if (message.type !== 'NEW-VIEW' || !isOwnStatement(message, liar.self))
          return send(to, message);
        return send(to, withBody(message, change(message.statement.body, liar.self)));
      });
    },
  };
}

const viewChangeLies: readonly LieKind[] = [
  hidePrepared,
  claimUnprovenCheckpoint,
  spamViewChanges,
  sendFalseNewView,
  sendTwoNewViews,
  forceViewChange,
  duplicateSignature,
];

// Lies that harm clients if an epoch has turned an optimisation on.

/** The replicas that the liar excludes: by default the last f on the roster that are not accomplices. */
function excludedReplicas(behaviour: Behaviour, liar: Liar): ReplicaId[] {
  if (behaviour.to !== null) return victimsOf(behaviour, liar);
  const liars = [liar.self, ...accomplicesOf(behaviour, liar)];
  const others = liar.voters.filter((id) => !liars.includes(id));
  return others.slice(others.length - faultsTolerated(liar.voters.length));
}

/** The attack of Berger et al. 2021: f + 1 honest replicas go on without a view change, but no client gets a quorum. */
const readOnlyAttack: LieKind = {
  id: pbftLie.readOnlyAttack,
  attacks: 'clients',
  title: 'When you lead, leave some replicas out, and answer no client',
  waitsFor: 'command',
  forecast: ({ f, n }) => {
    const answers = n - 2 * f;
    return (
      `${answers} replicas answer a client. That is enough, unless read-only requests are on: then it waits until ` +
      'the replicas left out have caught up.'
    );
  },
  convictedBy: [],
  begin(behaviour, liar) {
    const victims = excludedReplicas(behaviour, liar);
    return (event, step) =>
      step(event).flatMap((effect): (typeof effect)[] => {
        if (effect.type === 'reply') return [];
        if (effect.type !== 'send') return [effect];
        const [, to] = splitReceivers(effect.to, victims);
        return to.length > 0 ? [{ ...effect, to }] : [];
      });
  },
};

/** The liar sends false tentative replies. f + 1 of them would fool a client that counts them as final. */
const falseTentativeReply: LieKind = {
  id: pbftLie.falseTentativeReply,
  attacks: 'clients',
  title: 'Give clients false tentative answers',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? `The client waits for ${2 * f + 1} equal tentative answers, and no honest replica repeats the lie.`
      : `${liarCount} liars and one honest answer that is rolled back would fool the client.`,
  convictedBy: [],
  begin: (_behaviour, { state }) => {
    return (event, step) =>
      step(event).map((effect) => {
        if (effect.type !== 'reply' || effect.reply.type !== 'done') return effect;
        return { ...effect, reply: { ...falsifyReply(effect.reply), tentative: state.view } };
      });
  },
};

const liesToClients: readonly LieKind[] = [readOnlyAttack, falseTentativeReply];

// Some attacks need no lie of their own here: the generic lies cover a slow primary (PB15) and false replies (PB17), and
// a faulty client (PB19) is no replica.

/**
 * Lies that colluding replicas combine: for a fork in one view, for forks across views, as twins, and for view changes
 * without end.
 */
export const pbftLieCombos: readonly (readonly string[])[] = [
  [pbftLie.equivocate, pbftLie.voteForBoth],
  [pbftLie.proposeToSome, pbftLie.hidePrepared],
  [pbftLie.equivocate, pbftLie.voteForBoth, pbftLie.hidePrepared],
  [pbftLie.proposeToSome, pbftLie.voteForBoth, pbftLie.hidePrepared, pbftLie.forceViewChange],
  [pbftLie.voteForBoth, pbftLie.hidePrepared, pbftLie.forceViewChange],
  [genericLie.twin],
  [pbftLie.spamViewChanges, pbftLie.silentNewPrimary],
];

export const pbftBehaviours: readonly LieKind[] = [
  ...orderingLies,
  ...viewChangeLies,
  ...liesToClients,
  ...genericBehaviours<PbftMessage, PbftState, PbftNote>(messageMutator),
  ...tamperingLies<PbftMessage, PbftState, PbftNote>(),
  ...sybilLies<PbftMessage, PbftState, PbftNote>(),
];
