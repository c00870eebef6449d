/** The lie with two words (HB21): the liar proposes two blocks in its next turn, or out of turn if it gets none. */
import { type Attempt, repeatUntilEchoed } from '#protocols/shared/byzantine/attempts.ts';
import {
  signingJob,
  asForwarded,
  bftForecast,
  oneDispute,
  signedRequestsIn,
  signedTwoWordsLie,
  type TwoWrites,
  withSecondWrite,
} from '#protocols/shared/byzantine/two-words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { digestOf } from '../certificates.ts';
import type { HotStuffNote } from '../events.ts';
import { type Block, highQCViewOf, type HotStuffMessage, proposalFor } from '../messages.ts';
import { viewsPerRound } from '../setting.ts';
import { type HotStuffEffect, syncInfoOf } from '../state.ts';
import { hotStuffLie } from './lie-ids.ts';
import {
  type HotStuffLie,
  isProposal,
  type Liar,
  type LieKind,
  type ProposalMessage,
  sendTo,
  withBlock,
} from './edits.ts';

/** The liar stops after this many reads for each replica. With leaders by reputation, its turn may never come. */
const readsPerVoterMax = 4;

/** The certified blocks that are not committed yet, the oldest first. */
function uncommittedBlocks({ highQCBlock, lastCommitted }: Liar['state']): Block[] {
  const blocks: Block[] = [];
  for (
    let node = highQCBlock;
    node?.block && node.height > lastCommitted.height;
    node = node.parent
  )
    blocks.unshift(node.block);
  return blocks;
}

/** Whether the pool has a request that is in no certified block. The replica would put it into its next one. */
function hasUnproposedRequests(state: Liar['state']): boolean {
  const proposed = uncommittedBlocks(state).map(({ batch }) => batch);
  return !state.requests.roundRobin(proposed).next().done;
}

/** The blocks below `block`, if they fit one message. A victim that lacks one could not take `block` before its view ends. */
function ancestorsOf({ justify }: Block, { state }: Liar): HotStuffMessage[] {
  const blocks = uncommittedBlocks(state);
  const fits =
    blocks.length <= limits.blocksPerMessageMax && jsonSizeOf(blocks) <= listBytesMax / 2;
  return blocks.length > 0 && fits ? [{ type: 'BLOCKS', blocks, lastQC: justify }] : [];
}

/** The most events with requests that the liar holds back. Clients repeat the others. */
const heldEventsMax = 64;

/**
 * Keeps the first write in the liar's own pool until it leads. An idle cluster stays in its view, so the liar has the
 * others order one read after another. Its block must hold no other write, so it takes no further request, and
 * waits until those in its pool are in blocks.
 *
 * @param held gets the events with other requests, which the replica has not seen
 */
function awaitTurn(
  { first, second }: TwoWrites<SignedRequest>,
  liar: Liar,
  held: Event<HotStuffMessage>[],
): HotStuffLie {
  const { self, state, voters } = liar;
  const others = voters.filter((id) => id !== self);
  const keepSecret = (effect: HotStuffEffect): readonly HotStuffEffect[] => {
    if (effect.type !== 'send' || effect.message.type !== 'REQUEST') return [effect];
    const requests = effect.message.requests.filter((request) => request !== first);
    return requests.length > 0 ? sendTo(effect.to, { type: 'REQUEST', requests }) : [];
  };
  let readCount = 0;
  let isReading = false;
  return (event, step) => {
    const reads = signedRequestsIn(event, hotStuffLie.twoWords);
    if (reads) return sendTo(others, { type: 'REQUEST', requests: reads });
    const mayRead = readCount < readsPerVoterMax * voters.length;
    const hasRequests =
      event.type === 'request' || (event.type === 'receive' && event.message.type === 'REQUEST');
    if (hasRequests && mayRead) {
      if (held.length < heldEventsMax) held.push(event);
      return [];
    }
    const effects = step(event).flatMap(keepSecret);
    if (!hasUnproposedRequests(state)) effects.push(...step(asForwarded(self, first)));
    if (effects.some((effect) => effect.type === 'apply' && effect.writer === self))
      isReading = false;
    const hasProposed = effects.some((one) => one.type === 'send' && isProposal(one.message, liar));
    if (isReading || hasProposed || !mayRead) return effects;
    isReading = true;
    const read = { op: 'get', key: lunchKey } as const;
    const job = signingJob(hotStuffLie.twoWords, second.seq + ++readCount, [read]);
    return [...effects, { type: 'ask', job }];
  };
}

/**
 * Holds back the liar's votes of `view` until a victim has echoed a probe. Otherwise the first block may be certified
 * before the second arrives, and then nobody compares them.
 *
 * @param first messages that the victims get before the probe
 */
function voteAfterEcho(
  view: number,
  victims: readonly ReplicaId[],
  first: readonly HotStuffMessage[] = [],
): HotStuffLie {
  let heldVotes: HotStuffEffect[] | null = [];
  let hasProbed = false;
  return (event, step) => {
    if (!heldVotes) return step(event);
    const message = event.type === 'receive' && victims.includes(event.from) && event.message;
    if (message && message.type === 'PROBE' && message.isReply && message.tag === view) {
      const votes = heldVotes;
      heldVotes = null;
      return [...votes, ...step(event)];
    }
    const isVote = (effect: HotStuffEffect): boolean =>
      effect.type === 'send' &&
      effect.message.type === 'VOTE' &&
      effect.message.statement.body.view === view;
    const effects = step(event);
    heldVotes.push(...effects.filter(isVote));
    const probe = { type: 'PROBE', tag: view, isReply: false } as const;
    const probes = hasProbed ? [] : [...first, probe].flatMap((one) => sendTo(victims, one));
    hasProbed = true;
    return [...effects.filter((effect) => !isVote(effect)), ...probes];
  };
}

/**
 * Runs `lie`, and sends the victims the certificate of `view` as soon as the liar has it. A victim compares it with its own
 * block only while it is in that view, and a later proposal could overtake it. So the liar's next vote waits for an echo too.
 */
function withCertificateSent(
  view: number,
  victims: readonly ReplicaId[],
  { state }: Liar,
  lie: HotStuffLie,
): HotStuffLie {
  let voting: HotStuffLie | null = null;
  return (event, step) => {
    const effects = lie(event, step);
    if (voting) return voting(event, () => effects);
    if (state.highQC.view !== view) return effects;
    voting = voteAfterEcho(view + 1, victims);
    const sync = sendTo(victims, { type: 'SYNC', sync: syncInfoOf(state), asks: false });
    return [...sync, ...voting(event, () => effects)];
  };
}

/** For so many checks in a row, the liar's view may stand still before it gives up on its turn. */
const stalledChecksMax = 3;

/**
 * Returns a function that says at each check whether the turn will not come. Reputation skips a slow voter, a very slow
 * leader finds its view over, and a read that a cut link has lost moves no view.
 */
function watchTurn({ state }: Liar): () => boolean {
  let firstView: number | null = null;
  let lastView = 0;
  let stalledChecks = 0;
  return () => {
    firstView ??= state.view;
    stalledChecks = state.view === lastView ? stalledChecks + 1 : 0;
    lastView = state.view;
    return (
      state.view > firstView + viewsPerRound(state.setting) || stalledChecks >= stalledChecksMax
    );
  };
}

/** A proposal of `request` for the liar's view, although another replica leads it. `null` while the liar lacks the right parent. */
function proposalOutOfTurn(request: SignedRequest, { self, state }: Liar): ProposalMessage | null {
  const { view, highQC: justify, highQCBlock: parent, highTC: tc, decided } = state;
  if (!parent || highQCViewOf(tc) > justify.view) return null;
  const height = parent.height + 1;
  const block = { view, height, proposer: self, justify, checkpoint: null, batch: [request] };
  const statement = toBeSigned(self, proposalFor(block, digestOf(block, state.setting), tc));
  return { type: 'PROPOSAL', statement, block, tc, decided };
}

/**
 * Proposes both words in the liar's turn, or out of turn if none comes. Honest replicas compare proposals only while
 * their view lasts, and only those of its leader. If none of them has done so, the liar shows its victims both.
 */
function proposeTwoBlocks(
  writes: TwoWrites<SignedRequest>,
  liar: Liar,
): Attempt<HotStuffMessage, HotStuffNote> {
  const { first, victims } = writes;
  const others = liar.voters.filter((id) => id !== liar.self);
  const held: Event<HotStuffMessage>[] = [];
  const isTurnOverdue = watchTurn(liar);
  const repeater = repeatUntilEchoed<HotStuffMessage, HotStuffNote>(victims);
  let stage = awaitTurn(writes, liar, held);
  let proposals: readonly [ProposalMessage, ProposalMessage] | null = null;
  let isCompared = false;
  let isFresh = true;
  const dispute = oneDispute<HotStuffMessage, HotStuffNote>((message) => {
    if (!isProposal(message, liar)) return null;
    const block = withSecondWrite(message.block, writes);
    if (!block) return null;
    const second = withBlock(message, block, liar);
    if (!proposals) {
      const voting = voteAfterEcho(block.view, victims, ancestorsOf(block, liar));
      stage = withCertificateSent(block.view, victims, liar, voting);
    }
    proposals ??= [message, second];
    return second;
  }, writes.tell);
  return {
    lie(event, step) {
      repeater.observe(event);
      if (event.type === 'receive' && event.message.type === 'HEARD') {
        const { signer, body } = event.message.statement;
        // A lone victim may miss what the others relay, and then nobody has both blocks.
        const reachesMany = victims.length > 1 || victims.includes(event.from);
        isCompared ||=
          reachesMany && signer === liar.self && body.view === proposals?.[0].block.view;
      }
      const effects = dispute.edit(stage(event, step));
      const released = dispute.hasBegun() ? held.splice(0) : [];
      return [...effects, ...released.flatMap((one) => dispute.edit(stage(one, step)))];
    },
    check() {
      if (isCompared) return 'arrived';
      if (proposals && isFresh) {
        // The others get a whole timeout to compare by themselves.
        isFresh = false;
        return [];
      }
      if (proposals) {
        return repeater.repeat([
          proposals[1],
          { type: 'HEARD', statement: proposals[0].statement },
        ]);
      }
      const proposal = isTurnOverdue() && proposalOutOfTurn(first, liar);
      if (!proposal) return [];
      const effects = dispute.edit(sendTo(others, proposal));
      stage = (event, step) => step(event);
      isFresh = false;
      // All refuse these blocks, so a leader must order the write that waits in the liar's pool.
      return [...effects, ...sendTo(others, { type: 'REQUEST', requests: [first] })];
    },
  };
}

export const tellTwoWords: LieKind = signedTwoWordsLie(
  {
    id: hotStuffLie.twoWords,
    waitsFor: 'leading',
    tellsWords: 'in its turn',
    forecast: (room) =>
      room.liarCount <= room.f
        ? 'The copies stay equal. The others compare what they got, and convict you. Your replica helps them.'
        : bftForecast(room),
    convictedBy: ['E1', 'E13'],
  },
  proposeTwoBlocks,
);
