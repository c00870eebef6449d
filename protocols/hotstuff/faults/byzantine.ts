/** The lies (Byzantine behaviours) that a HotStuff replica can be given. */
import {
  accomplicesOf,
  splitAudience,
  editSends,
  equivocationVictims,
  send,
  splitReceivers,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { sybilLies } from '#protocols/shared/byzantine/sybil.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import { forge, isOwnStatement, type Mutator } from '#protocols/shared/byzantine/mutator.ts';
import { createTwinsLie } from '#protocols/shared/byzantine/twin.ts';
import { conflictingBatch, awaitTwoCommands } from '#protocols/shared/byzantine/two-commands.ts';
import { fakeDigest, doubleVoteLie } from '#protocols/shared/byzantine/two-votes.ts';
import { tamperingLies } from '#protocols/shared/byzantine/tampering.ts';
import type { LiarContext } from '#protocols/shared/checking/behaviour.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { toBeSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import {
  isAggregated,
  voteToBeSigned,
  digestOf,
  genesisCertificate,
  nodeOf,
} from '../certificates.ts';
import type { HotStuffNote } from '../events.ts';
import type {
  Block,
  Certificate,
  HotStuffMessage,
  HotStuffStatement,
  SyncInfo,
  Vote,
} from '../messages.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { collectorOf } from '../rules.ts';
import { currentLeader, type HotStuffEffect, type HotStuffState, syncInfoOf } from '../state.ts';
import { hotStuffLie } from './lie-ids.ts';
import {
  type HotStuffLie,
  isProposal,
  type Liar,
  type LieKind,
  sendTo,
  withBlock,
  withBody,
} from './edits.ts';
import { tellTwoWords } from './two-words.ts';

const messageMutator: Mutator<HotStuffMessage> = {
  mutations(message, received, self) {
    const body = statementBodyOf(message);
    if (!body || !isOwnStatement(message, self)) return [];
    const views = [body.view + 1, Math.max(1, body.view - 1)];
    const withOtherView = views.map((view) => withBody(message, { ...body, view }));
    const withOtherDigest = received.flatMap((other) => {
      const otherBody = statementBodyOf(other);
      if (otherBody?.kind !== body.kind) return [];
      if (!('block' in otherBody) || !('block' in body)) return [];
      return [withBody(message, { ...body, block: otherBody.block })];
    });
    return [...withOtherView, ...withOtherDigest];
  },
  withHugeView(message, self) {
    const body = statementBodyOf(message);
    if (!body || !isOwnStatement(message, self)) return message;
    return withBody(message, { ...body, view: limits.integerMax });
  },
  forge,
  corruptState(message) {
    if (message.type === 'DATA') return { ...message, data: corruptChunk(message.data) };
    if (message.type !== 'BLOCKS') return null;
    return {
      ...message,
      blocks: message.blocks.map((block) => ({ ...block, height: block.height + 1 })),
    };
  },
};

/** Corrupts a chunk of a state: falsifies its count of executed commands, or else appends a space. */
function corruptChunk(data: string): string {
  const changed = data.replace(/"index":\d+/, '"index":1');
  return changed === data ? `${data} ` : changed;
}

/** The body of the statement in `message`, if there is one. */
function statementBodyOf(message: HotStuffMessage): HotStuffStatement | null {
  return 'statement' in message ? message.statement.body : null;
}

// Lies of leaders: what they propose, to whom, and on which certificate.

const proposalDelayTimer = 'byzantine split';

/** The latest batch of requests in the chain below `block`. */
function lastAncestorBatch({ justify }: Block, { state }: Liar): Batch {
  let node = state.nodes.get(justify.block) ?? null;
  while (node?.block && node.block.batch.length === 0) node = node.parent;
  return node?.block?.batch ?? [];
}

/** A copy of the block with another batch, if the liar knows one. */
function conflictingBlock(block: Block, liar: Liar): Block {
  const batch = conflictingBatch(block.batch, liar.state.requests.roundRobin());
  return {
    ...block,
    batch: batch.length + block.batch.length > 0 ? batch : lastAncestorBatch(block, liar),
  };
}

/** The leader equivocates: some replicas get another block. Accomplices get both. */
const equivocate: LieKind = {
  id: hotStuffLie.equivocate,
  attacks: 'proposals',
  title: 'When you lead, send two conflicting proposals',
  waitsFor: 'leading',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'At most one of the two is certified. A replica that sees both convicts you. If the view ends before that, there is no proof.'
      : 'With accomplices both can be certified, and the blocks above them committed: a fork.',
  convictedBy: ['E1'],
  begin(behaviour, liar) {
    const victims = equivocationVictims(behaviour, liar);
    const accomplices = accomplicesOf(behaviour, liar);
    const { self, state, timing } = liar;
    const isIdle = (): boolean => currentLeader(state) === self && state.requests.size === 0;
    const awaitCommands = awaitTwoCommands<HotStuffMessage, HotStuffNote>(timing, isIdle);
    return (event, step) =>
      awaitCommands(event, step).flatMap((effect) => {
        if (effect.type !== 'send' || !isProposal(effect.message, liar)) return [effect];
        const other = withBlock(effect.message, conflictingBlock(effect.message.block, liar), liar);
        const [first, second] = splitAudience(effect.to, victims, accomplices);
        const others = send<HotStuffMessage, HotStuffNote>(second, other);
        return [...send<HotStuffMessage, HotStuffNote>(first, effect.message), ...others];
      });
  },
};

/** Builds a lie in which the leader sends its victims a changed copy of each block that it proposes. */
function blockEditingLie(
  id: string,
  title: string,
  {
    forecast,
    convictedBy = ['E1'],
    change,
  }: Pick<LieKind, 'forecast'> &
    Partial<Pick<LieKind, 'convictedBy'>> & { change: (block: Block, liar: Liar) => Block },
): LieKind {
  return {
    id,
    attacks: 'proposals',
    title,
    waitsFor: 'leading',
    forecast,
    convictedBy,
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) => {
        if (!isProposal(message, liar)) return send(to, message);
        return send(to, withBlock(message, change(message.block, liar), liar));
      }),
  };
}

/** The leader extends an older block than it should, and a different one each time that it leads. */
const proposeOnStaleQC = blockEditingLie(
  hotStuffLie.staleCertificate,
  'When you lead, propose on an old certificate',
  {
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'Refused: nothing proves that the views in between ended. The view is lost.'
        : 'If timeouts hide the newer certificates, blocks of others are abandoned.',
    convictedBy: ['E1', 'E12'],
    change: (block, { state, voters }) => {
      const turn = Math.floor(block.view / voters.length);
      let parent = state.nodes.get(block.justify.block);
      for (let depth = turn % 4; depth > 0 && parent?.parent?.block; depth--)
        parent = parent.parent;
      if (!parent?.block) return block;
      return { ...block, justify: parent.block.justify, height: parent.height };
    },
  },
);

/** In even views the block has a wrong height. In odd views its certificate names an unknown block. */
const proposeFalseParent = blockEditingLie(
  hotStuffLie.falseParent,
  'When you lead, name a false parent',
  {
    forecast: () => 'Replicas that know the parent refuse it. The others try in vain to fetch it.',
    change: (block, { state }) =>
      block.view % 2 === 0
        ? { ...block, height: block.height + 1 }
        : { ...block, justify: { ...block.justify, block: digestOf(block, state.setting) } },
  },
);

/** The block claims a view whose predecessor has not ended. */
const proposeFarAhead = blockEditingLie(
  hotStuffLie.farView,
  'When you lead, propose for a view 1,000 ahead',
  {
    forecast: () => 'Refused: nothing proves that the previous view ended.',
    convictedBy: ['E1', 'E13'],
    change: (block) => ({ ...block, view: block.view + 1_000 }),
  },
);

/** The block repeats the last commands of its own branch. */
const repeatCommands = blockEditingLie(
  hotStuffLie.repeatCommands,
  'When you lead, repeat commands that are in the chain',
  {
    forecast: () => 'Executed once; it costs bandwidth and nothing else.',
    change: (block, liar) => ({
      ...block,
      batch: [...block.batch, ...lastAncestorBatch(block, liar)],
    }),
  },
);

/** The block carries a false checkpoint digest. The paper's blocks have no checkpoints. */
const proposeFalseCheckpoint = blockEditingLie(
  hotStuffLie.falseState,
  'When you lead, name a state that nobody has',
  {
    forecast: () => 'Refused: a replica votes only for a state that it has too.',
    change: (block, { state }) => {
      const height = block.checkpoint?.height ?? state.setting.checkpointEvery;
      return { ...block, checkpoint: { height, digest: digestOf(block, state.setting) } };
    },
  },
);

/** Only some replicas receive the leader's proposal, and with it the certificate that the leader collected. */
function selectiveProposalLie(
  id: string,
  title: string,
  { forecast, count }: Pick<LieKind, 'forecast'> & { count: (f: number) => number },
): LieKind {
  return {
    id,
    attacks: 'proposals',
    title,
    waitsFor: 'leading',
    forecast,
    convictedBy: [],
    begin(behaviour, liar) {
      const f = Math.floor((liar.voters.length - 1) / 3);
      const chosen = victimsOf(behaviour, liar).slice(0, count(f));
      const others = liar.voters.filter((voter) => voter !== liar.self && !chosen.includes(voter));
      return editSends(others, (message, to) =>
        isProposal(message, liar) ? [] : send(to, message),
      );
    },
  };
}

const proposeToSome = selectiveProposalLie(
  hotStuffLie.proposeToSome,
  'When you lead, leave some of the others out',
  {
    forecast: () => 'A certificate needs its own vote. The others fetch the block.',
    count: (f) => f + 1,
  },
);

const proposeToOne = selectiveProposalLie(
  hotStuffLie.proposeToOne,
  'When you lead, show your certificate to one replica only',
  {
    forecast: () => 'That one commits first. The others commit the same later.',
    count: () => 1,
  },
);

/** The leader withholds its proposal and every other message that would reveal its new certificate. */
const hideCertificate: LieKind = {
  id: hotStuffLie.hideCertificate,
  attacks: 'proposals',
  title: 'When you lead, hide the certificate that you collected',
  waitsFor: 'leading',
  forecast: () =>
    'The view is lost. The next leader has the votes too, or builds on an older certificate.',
  convictedBy: [],
  begin(behaviour, liar) {
    let hiddenBlock: string | null = null;
    return editSends(victimsOf(behaviour, liar), (message, to) => {
      if (isProposal(message, liar) && message.block.justify.view === message.block.view - 1) {
        hiddenBlock = message.block.justify.block;
        return [];
      }
      const revealsHidden = 'sync' in message && message.sync.highQC.block === hiddenBlock;
      return revealsHidden ? [] : send(to, message);
    });
  },
};

/** Some replicas get the leader's proposal in time, and the others just before their timeout. */
const delayProposal: LieKind = {
  id: hotStuffLie.delayProposal,
  attacks: 'proposals',
  title: 'When you lead, propose to one half just before it gives up',
  waitsFor: 'leading',
  forecast: () => 'Each of its views lasts almost until the others time out.',
  convictedBy: [],
  begin(behaviour, liar) {
    const victims = equivocationVictims(behaviour, liar);
    const ticks = Math.max(1, Math.floor((liar.timing.electionTicksMin * 9) / 10));
    let delayedSends: HotStuffEffect[] = [];
    return (event, step) => {
      if (event.type === 'timeout' && event.timer === proposalDelayTimer)
        return delayedSends.splice(0);
      // A machine that slept has lost the timer, so the held messages leave at once.
      const due = event.type === 'wake' ? delayedSends.splice(0) : [];
      const effects = step(event).flatMap((effect): HotStuffEffect[] => {
        if (effect.type !== 'send' || !isProposal(effect.message, liar)) return [effect];
        const [late, inTime] = splitReceivers(effect.to, victims);
        delayedSends = send<HotStuffMessage, HotStuffNote>(late, effect.message);
        const timer = { timer: proposalDelayTimer, ticksMin: ticks, ticksMax: ticks };
        return [
          { ...effect, to: inTime },
          { type: 'setTimer', ...timer },
        ];
      });
      return [...due, ...effects];
    };
  },
};

// Lies about votes, timeouts and certificates.

/** The fields of the first vote for `block` that depend on the variant. */
export type FirstVoteFields = (block: Block) => Pick<Vote, 'phase' | 'lockView'>;

/** A well-formed but invalid BLS share: the generator of the group G1. */
const invalidShare =
  '97f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb';

/** The liar sends a TIMEOUT once in this many steps. */
const spamIntervalSteps = 4;
/** How many blocks and views a liar remembers, so that two liars do not answer each other for ever. */
const knownKeysMax = 1_024;

/** Returns a function that tells whether a key is new. It forgets all keys when its memory is full. */
function createDeduplicator(): (key: string) => boolean {
  const knownKeys = new Set<string>();
  return (key) => {
    if (knownKeys.has(key)) return false;
    if (knownKeys.size >= knownKeysMax) knownKeys.clear();
    knownKeys.add(key);
    return true;
  };
}

function voteFor(
  block: Block,
  { self, state }: Liar,
  firstVote: FirstVoteFields,
): HotStuffEffect[] {
  const { view, justify } = block;
  const fields = { view, block: digestOf(block, state.setting), justifyView: justify.view };
  const body: Vote = { kind: 'VOTE', ...fields, ...firstVote(block) };
  const parent = state.nodes.get(justify.block);
  const node = parent ? nodeOf(block, body.block, { parent, committed: null }) : null;
  const collector = collectorOf(body, node, state.setting);
  return sendTo([collector], {
    type: 'VOTE',
    statement: voteToBeSigned(self, body, state.setting),
  });
}

/** The vote that a VOTE or TIMEOUT message carries, or `null`. */
function voteIn(message: HotStuffMessage): Signed<Vote> | null {
  if (message.type === 'VOTE') return message.statement;
  return message.type === 'TIMEOUT' ? message.vote : null;
}

/** Copies the vote of each replica, and votes for every leader's block. */
function voteForBoth(firstVote: FirstVoteFields): LieKind {
  return {
    id: hotStuffLie.voteForBoth,
    attacks: 'votes',
    title: 'Vote for both sides',
    waitsFor: 'command',
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'Each side gets one extra vote, but only one can have a quorum.'
        : 'With a leader that proposes two blocks: two certificates in one view.',
    convictedBy: ['E2', 'E9', 'E10', 'E11'],
    begin(behaviour, liar) {
      const victims = victimsOf(behaviour, liar);
      const isNew = createDeduplicator();
      return (event, step) => {
        const effects = step(event);
        if (event.type !== 'receive' || !victims.includes(event.from)) return effects;
        const { message, from } = event;
        if (message.type === 'PROPOSAL') {
          if (!isNew(message.statement.body.block)) return effects;
          return [...effects, ...voteFor(message.block, liar, firstVote)];
        }
        const peerVote = voteIn(message);
        if (!peerVote || !isNew(`${from} ${peerVote.body.block}`)) return effects;
        const statement = voteToBeSigned(liar.self, peerVote.body, liar.state.setting);
        const copy: HotStuffMessage = { type: 'VOTE', statement };
        return [...effects, ...sendTo([from], copy)];
      };
    },
  };
}

/** The liar votes for the first block of each view, and ignores its lock and its timeouts. */
function voteAgainstLock(firstVote: FirstVoteFields): LieKind {
  return {
    id: hotStuffLie.voteAgainstLock,
    attacks: 'votes',
    title: 'Vote against your earlier promise',
    waitsFor: 'timeout',
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'No harm: the honest voters of each quorum keep to their locks.'
        : 'A block committed with its vote can be abandoned: a fork across views.',
    convictedBy: ['E2', 'E9', 'E10', 'E11'],
    begin(_behaviour, liar) {
      const isFirst = createDeduplicator();
      return (event, step) => {
        const effects = step(event);
        for (const effect of effects) {
          if (effect.type !== 'send') continue;
          const { message } = effect;
          if (message.type === 'VOTE' && isOwnStatement(message, liar.self)) {
            isFirst(String(message.statement.body.view));
          }
        }
        if (event.type !== 'receive' || event.message.type !== 'PROPOSAL') return effects;
        const { block } = event.message;
        if (!isFirst(String(block.view))) return effects;
        return [...effects, ...voteFor(block, liar, firstVote)];
      };
    },
  };
}

/** An invalid copy of `qc`. `attempt` selects one of four defects. */
function forgedQC(qc: Certificate, attempt: number): Certificate {
  const { votes } = qc;
  const defect = attempt % 4;
  if (defect === 2) return { ...qc, votes: [] };
  if (defect === 3) return { ...qc, view: qc.view + 2 };
  if (isAggregated(votes)) {
    // Adds a signer to the bitmap, or removes one. Either makes the aggregate invalid.
    const signers =
      defect === 0 ? votes.signers | (votes.signers + 1) : votes.signers & (votes.signers - 1);
    return { ...qc, votes: { ...votes, signers } };
  }
  const [first] = votes;
  return { ...qc, votes: defect === 0 ? votes.map((vote) => first ?? vote) : votes.slice(1) };
}

/** Invalid sync info: alternately a forged QC, and a TC that repeats the liar's own timeout for every voter. */
function forgedSync(
  { highQC, decided }: SyncInfo,
  attempt: number,
  { self, state }: Liar,
): SyncInfo {
  if (attempt % 2 === 0) return { highQC: forgedQC(highQC, attempt / 2), highTC: null, decided };
  const view = state.view + 1;
  const own = toBeSigned(self, { kind: 'TIMEOUT', view, highView: highQC.view } as const);
  return { highQC, highTC: state.setting.voters.map(() => own), decided };
}

/** The liar's proposals and sync info carry forged certificates, with one defect after the other. */
const forgeCertificates: LieKind = {
  id: hotStuffLie.fakeCertificates,
  attacks: 'votes',
  title: 'Show certificates with too few signers, or of another view',
  waitsFor: 'message',
  forecast: () => 'Refused by everyone: each replica checks every certificate.',
  convictedBy: ['E1', 'E11'],
  begin(behaviour, liar) {
    let attempt = 0;
    return editSends(victimsOf(behaviour, liar), (message, to) => {
      attempt++;
      if (isProposal(message, liar)) {
        const { justify } = message.block;
        const sync = forgedSync({ highQC: justify, highTC: null, decided: null }, attempt, liar);
        const block = { ...message.block, justify: forgedQC(justify, attempt) };
        return [
          ...sendTo(to, { type: 'SYNC', sync, asks: false }),
          ...sendTo(to, attempt % 3 === 0 ? withBlock(message, block, liar) : message),
        ];
      }
      if (!('sync' in message)) return send(to, message);
      return send(to, { ...message, sync: forgedSync(message.sync, attempt, liar) });
    });
  },
};

/** The liar's timeouts claim that it has never seen a certificate. */
const hideQCInTimeouts: LieKind = {
  id: hotStuffLie.falseTimeout,
  attacks: 'elections',
  title: 'Give up views as if you knew no certificate',
  waitsFor: 'timeout',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'The next leader uses the highest certificate that a quorum names.'
      : 'A quorum can hide what was certified. In Jolteon that is a fork.',
  convictedBy: ['E11'],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type !== 'TIMEOUT' || !isOwnStatement(message, liar.self))
        return send(to, message);
      const body = { ...message.statement.body, highView: 0 };
      const sync: SyncInfo = { highQC: genesisCertificate, highTC: null, decided: null };
      return send(to, {
        type: 'TIMEOUT',
        statement: toBeSigned(liar.self, body),
        sync,
        vote: null,
      });
    }),
};

/** The liar sends a timeout for the current view every few steps, whatever its timer says. */
const spamTimeouts: LieKind = {
  id: hotStuffLie.spamTimeouts,
  attacks: 'elections',
  title: 'Ask for a new leader all the time',
  waitsFor: 'message',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'The others join only if f + 1 give up.'
      : 'f + 1 liars make all others give up too: views change for ever.',
  convictedBy: ['E11'],
  begin(behaviour, liar) {
    let steps = 0;
    return (event, step) => {
      const effects = step(event);
      if (++steps % spamIntervalSteps !== 0) return effects;
      const { view, highQC } = liar.state;
      const body = { kind: 'TIMEOUT', view, highView: highQC.view } as const;
      const statement = toBeSigned(liar.self, body);
      const sync = syncInfoOf(liar.state);
      const message: HotStuffMessage = { type: 'TIMEOUT', statement, sync, vote: null };
      return [...effects, ...sendTo(victimsOf(behaviour, liar), message)];
    };
  },
};

/** The liar does not respond to replicas that fetch blocks. */
const withholdBlocks: LieKind = {
  id: hotStuffLie.withholdBlocks,
  attacks: 'catching up',
  title: 'Send no blocks to replicas that ask for them',
  waitsFor: 'catching up',
  forecast: () => 'The other voters have the blocks too.',
  convictedBy: [],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) =>
      message.type === 'BLOCKS' ? [] : send(to, message),
    ),
};

/** The liar's votes carry an invalid BLS share. If certificates are lists, any share makes a vote invalid. */
const sendInvalidShares: LieKind = {
  id: hotStuffLie.falseShares,
  attacks: 'votes',
  title: 'Vote with a false share',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'With aggregates, a replica that combines its votes finds the false share, and ignores its later votes. With lists, its votes never count.'
      : 'Too few valid votes are left for a certificate: views are given up for ever.',
  convictedBy: ['E17'],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type === 'VOTE' && isOwnStatement(message, liar.self)) {
        return send(to, { ...message, statement: { ...message.statement, share: invalidShare } });
      }
      if (message.type !== 'TIMEOUT' || !message.vote) return send(to, message);
      return send(to, { ...message, vote: { ...message.vote, share: invalidShare } });
    }),
};

/** The liar sends a second vote, for an invented block. If certificates are aggregates, it has a valid share too. */
const voteTwice: LieKind = doubleVoteLie(
  hotStuffLie.voteTwice,
  ['E2'],
  (message, { self, state }) => {
    if (message.type !== 'VOTE' || !isOwnStatement(message, self)) return null;
    const { body } = message.statement;
    if (!state.nodes.get(body.block)?.block?.batch.length) return null;
    return withBody(message, { ...body, block: fakeDigest(body.block) });
  },
);

/** Lies that colluding replicas combine: for forks in one view or across views, as twins, and to stall every view. */
export const hotStuffLieCombos: readonly (readonly string[])[] = [
  [hotStuffLie.equivocate, hotStuffLie.voteForBoth],
  [hotStuffLie.voteAgainstLock, hotStuffLie.staleCertificate, hotStuffLie.falseTimeout],
  [
    hotStuffLie.equivocate,
    hotStuffLie.voteForBoth,
    hotStuffLie.voteAgainstLock,
    hotStuffLie.falseTimeout,
  ],
  [hotStuffLie.twinChains],
  [hotStuffLie.hideCertificate, hotStuffLie.spamTimeouts],
];

/** The liar runs two copies of itself. Unlike the generic twins, each copy ignores messages about the other's chain. */
const runTwinChains: LieKind = {
  id: hotStuffLie.twinChains,
  attacks: 'identity',
  title: 'Run two copies, each on its own chain',
  waitsFor: 'message',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'Each half counts it once, and only one half has a quorum.'
      : 'Replicas that do not hear each other commit different blocks.',
  convictedBy: ['E1', 'E2', 'E9', 'E10', 'E11'],
  begin(behaviour, liar) {
    const context = liar as unknown as LiarContext<unknown, unknown, unknown>;
    const accepts = (state: unknown, message: unknown): boolean =>
      isOnOwnChain(state as HotStuffState, message as HotStuffMessage);
    const second = equivocationVictims(behaviour, liar);
    const accomplices = accomplicesOf(behaviour, liar);
    const lie = createTwinsLie(context, second, accomplices, accepts);
    return lie as HotStuffLie;
  },
};

/** Whether `message` is about a known block, or extends one. */
function isOnOwnChain({ nodes }: HotStuffState, message: HotStuffMessage): boolean {
  if (message.type === 'PROPOSAL') return nodes.has(message.block.justify.block);
  if (message.type === 'VOTE') return nodes.has(message.statement.body.block);
  if ('certificate' in message) return nodes.has(message.certificate.block);
  return !('sync' in message) || nodes.has(message.sync.highQC.block);
}

export function hotStuffBehaviours(firstVote: FirstVoteFields): readonly LieKind[] {
  const genericLies = genericBehaviours<HotStuffMessage, HotStuffState, HotStuffNote>(
    messageMutator,
    'rotating leaders',
  );
  return [
    equivocate,
    proposeOnStaleQC,
    hideCertificate,
    proposeToSome,
    proposeToOne,
    proposeFalseParent,
    proposeFarAhead,
    delayProposal,
    repeatCommands,
    proposeFalseCheckpoint,
    voteForBoth(firstVote),
    voteAgainstLock(firstVote),
    forgeCertificates,
    hideQCInTimeouts,
    spamTimeouts,
    withholdBlocks,
    sendInvalidShares,
    runTwinChains,
    voteTwice,
    tellTwoWords,
    ...genericLies,
    ...tamperingLies<HotStuffMessage, HotStuffState, HotStuffNote>(),
    ...sybilLies<HotStuffMessage, HotStuffState, HotStuffNote>(),
  ];
}
