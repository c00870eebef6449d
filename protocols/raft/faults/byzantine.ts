/** Byzantine behaviours (lies) for Raft, which tolerates only crash faults. */
import { falsifyReply } from '#protocols/shared/byzantine/clients.ts';
import { editSends, send, victimsOf } from '#protocols/shared/byzantine/edits.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import type { Mutator } from '#protocols/shared/byzantine/mutator.ts';
import { twoWordsLie } from '#protocols/shared/byzantine/two-words.ts';
import type {
  Behaviour,
  BehaviourKind,
  LiarContext,
  Lie,
} from '#protocols/shared/checking/behaviour.ts';
import {
  type ClientMessage,
  type ClientReply,
  isQuery,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import type { EvidenceKind } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { lastIndexOf, lastPositionOf } from '#protocols/shared/log/log.ts';
import { falsifiedEntries } from '#protocols/shared/log/faults.ts';
import { logProbe, tellWordsInLog } from '#protocols/shared/log/two-words.ts';
import type { RaftNote } from '../events.ts';
import type { AppendEntries, InstallSnapshot, RaftMessage } from '../messages.ts';
import { configurationOf, type RaftEffect, type RaftState } from '../state.ts';
import { raftLie } from './lie-ids.ts';

// Evidence against a replica of Raft, if its messages were signed (E16). This Raft tolerates only crashes and signs
// nothing: only the links prove who the sender is. With signatures, a second vote and a second entry could
// be proved. A term without an election could be proved only with the votes for it. A false acknowledgement
// could not be proved at all.

/** ⟨VOTE, term, candidate⟩: a granted vote, or a candidate's vote for itself. A pre-vote is not a vote. */
export interface SignedVote {
  readonly kind: 'VOTE';
  readonly term: number;
  readonly candidate: string;
}

/** ⟨APPEND, term, index, digest⟩: as leader of `term` the signer made this entry, of its own term, at `index`. */
export interface SignedAppend {
  readonly kind: 'APPEND';
  readonly term: number;
  readonly index: number;
  /** The entry's digest, as 64 hex digits. */
  readonly digest: string;
}

export type RaftStatement = SignedVote | SignedAppend;

/**
 * Evidence of equivocation. A correct replica votes once per term, even across restarts (I12), and a leader never
 * changes an entry of its own term (I2). It only relays entries of earlier terms, so they prove nothing against it.
 */
export const doubleVoteOrEntry: EvidenceKind<RaftStatement> = {
  id: 'E16',
  title: 'two votes in one term, or two entries in one place',
  provenClaim(parts: readonly Signed<RaftStatement>[]) {
    const [first, second] = parts;
    if (!first || !second || parts.length !== 2 || first.signer !== second.signer) return null;
    const a = first.body;
    const b = second.body;
    if (a.term !== b.term) return null;
    if (a.kind === 'VOTE' && b.kind === 'VOTE' && a.candidate !== b.candidate) {
      return `voted for two candidates in term ${a.term}`;
    }
    if (a.kind !== 'APPEND' || b.kind !== 'APPEND') return null;
    if (a.index !== b.index || a.digest === b.digest) return null;
    return `made two entries ${a.index} as leader of term ${a.term}`;
  },
};

// Lies of a leader, or of a replica that claims to lead.

type LieKind = BehaviourKind<RaftMessage, RaftState, RaftNote>;
type Liar = LiarContext<RaftMessage, RaftState, RaftNote>;

const oneLiarSufficesText = 'Raft tolerates no liar: one is enough.';

/** Sends an AppendEntries of the next term without having been elected. */
const leadWithoutElection: LieKind = {
  id: raftLie.unelectedLeader,
  attacks: 'elections',
  title: 'Act as the leader without an election',
  waitsFor: 'following',
  forecast: () =>
    `Followers obey any newer term and drop committed entries. ${oneLiarSufficesText}`,
  convictedBy: [],
  begin: (behaviour, liar) => (event, step) => {
    const isAppend = event.type === 'receive' && event.message.type === 'AppendEntries';
    if (!isAppend || event.message.entries.length === 0) return step(event);
    const victims = victimsOf(behaviour, liar).filter((id) => id !== event.from);
    const forged = send<RaftMessage, RaftNote>(victims, appendOfNextTerm(liar, event.message));
    return [...step(event), ...forged];
  },
};

/** A forged append that overwrites with no-ops the entries that the real leader has just sent. */
function appendOfNextTerm({ state }: Liar, append: AppendEntries): AppendEntries {
  const term = state.currentTerm + 1;
  const { prevLogIndex, prevLogTerm, leaderCommit } = append;
  const entries = append.entries.map(() => ({ kind: 'noop', term }) as const);
  return {
    type: 'AppendEntries',
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
    round: 0,
  };
}

/** A follower poses as the next term's leader, and calls its entry committed. Everybody obeys, also the real leader. */
const tellTwoWords: LieKind = twoWordsLie(
  {
    id: raftLie.twoWords,
    waitsFor: 'message',
    tellsWords: 'posing as leader',
    forecast: () => `Each replica believes you, so the copies differ. ${oneLiarSufficesText}`,
  },
  logProbe,
  (writes, { state, voters, self }) =>
    tellWordsInLog(writes, state, {
      ackType: 'AppendEntriesResponse',
      messages() {
        const term = state.currentTerm + 1;
        const last = lastPositionOf(state.log);
        return send(
          voters.filter((id) => id !== self),
          {
            type: 'AppendEntries',
            term,
            prevLogIndex: last.index,
            prevLogTerm: last.term,
            entries: [{ kind: 'command', term, request: writes.first }],
            leaderCommit: last.index + 1,
            round: 0,
          },
        );
      },
    }),
);

/** Equivocation: the leader sends some followers different entries with the same index and term. */
const equivocate: LieKind = {
  id: raftLie.equivocate,
  attacks: 'proposals',
  title: 'When you lead, send a false command',
  waitsFor: 'leading',
  targetsHalf: true,
  forecast: () => `Replicas execute logs that differ. ${oneLiarSufficesText}`,
  convictedBy: ['E16'],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) =>
      send(
        to,
        message.type === 'AppendEntries'
          ? { ...message, entries: falsifiedEntries(message.entries) }
          : message,
      ),
    ),
};

/** Claims that an entry is committed although no majority holds it. */
const commitWithoutQuorum: LieKind = {
  id: raftLie.commitWithoutQuorum,
  attacks: 'proposals',
  title: 'When you lead, commit entries without a majority',
  waitsFor: 'leading',
  forecast: () => `Its victims execute entries that may still be lost. ${oneLiarSufficesText}`,
  convictedBy: [],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type !== 'AppendEntries') return send(to, message);
      const { prevLogIndex, entries } = message;
      return send(to, { ...message, leaderCommit: prevLogIndex + entries.length });
    }),
};

/** Sends an empty snapshot whose index is beyond every log. */
const forgeSnapshot: LieKind = {
  id: raftLie.forgeSnapshot,
  attacks: 'catching up',
  title: 'Forge a snapshot',
  waitsFor: 'command',
  forecast: () => `Its victims accept any state as the leader's. ${oneLiarSufficesText}`,
  convictedBy: [],
  begin: (behaviour, liar) => {
    let hasSent = false;
    return (event, step) => {
      const effects = step(event);
      if (hasSent || liar.state.commitIndex === 0) return effects;
      hasSent = true;
      const forged = send<RaftMessage, RaftNote>(victimsOf(behaviour, liar), forgedSnapshot(liar));
      return [...effects, ...forged];
    };
  },
};

function forgedSnapshot({ state }: Liar): InstallSnapshot {
  const term = state.currentTerm + 1;
  return {
    type: 'InstallSnapshot',
    term,
    lastIncludedIndex: lastIndexOf(state.log) + 1,
    lastIncludedTerm: term,
    configuration: configurationOf(state),
    offset: 0,
    data: JSON.stringify(new Service().checkpoint()),
    done: true,
  };
}

const leaderLies: readonly LieKind[] = [
  leadWithoutElection,
  equivocate,
  commitWithoutQuorum,
  forgeSnapshot,
  tellTwoWords,
];

// Lies of a voter, a candidate and a follower, and lies to clients.

/** Grants its vote to every candidate. */
const doubleVote: LieKind = {
  id: raftLie.doubleVote,
  attacks: 'elections',
  title: 'Vote twice in one election',
  waitsFor: 'election',
  forecast: () =>
    'Two candidates of one term can both win: two leaders, two logs. One liar is enough.',
  convictedBy: ['E16'],
  begin: (behaviour, liar) => (event, step) => {
    if (event.type !== 'receive' || event.message.type !== 'RequestVote') return step(event);
    const { term, preVote } = event.message;
    const granted = { type: 'RequestVoteResponse', term, preVote, voteGranted: true } as const;
    const grant = editSends<RaftMessage, RaftNote>(victimsOf(behaviour, liar), (_answer, to) =>
      send(to, granted),
    );
    return grant(event, step);
  },
};

/** Acknowledges entries and stores nothing. */
const ackWithoutStoring: LieKind = {
  id: raftLie.ackWithoutStoring,
  attacks: 'votes',
  title: 'Say “I stored it”, and store nothing',
  waitsFor: 'nothing',
  forecast: () =>
    'Committed entries may be on too few disks. A crash loses its log. A leader that still has the entries notices that, and sends them again.',
  convictedBy: [],
  begin: () => (event, step) => step(event).filter(({ type }) => type !== 'persist'),
};

/** By how many entries a candidate overstates its log. */
const fakeEntryCount = 1_000;

/** Claims a log that is more up to date than any other. */
const overstateLog: LieKind = {
  id: raftLie.overstateLog,
  attacks: 'elections',
  title: 'Claim to know more, to win an election',
  waitsFor: 'election',
  forecast: () =>
    'It wins although it lacks committed entries, which are then lost. One liar is enough.',
  convictedBy: [],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type !== 'RequestVote') return send(to, message);
      const lastLogIndex = message.lastLogIndex + fakeEntryCount;
      return send(to, { ...message, lastLogIndex, lastLogTerm: message.term });
    }),
};

/** The liar gives clients a false reply at once. They believe it, since a Raft client waits for only one reply. */
const lieToClients: LieKind = {
  id: raftLie.lieToClients,
  attacks: 'clients',
  title: 'Answer clients at once, and wrongly',
  waitsFor: 'command',
  forecast: () => 'A client of Raft believes the first answer: it reads values that nobody wrote.',
  convictedBy: [],
  begin: () => (event, step) => {
    if (event.type === 'request') return event.requests.map(falseReplyTo);
    return step(event).map((effect) =>
      effect.type === 'reply' ? { ...effect, reply: falsifyReply(effect.reply) } : effect,
    );
  },
};

function falseReplyTo(request: ClientMessage): RaftEffect {
  const result = { ok: true, value: 'a lie' } as const;
  const reply: ClientReply = isQuery(request)
    ? { type: 'read', query: request.query, served: request.read, index: 1, result, leader: null }
    : { type: 'done', seq: request.seq, index: 1, result, leader: null };
  return { type: 'reply', to: request.client, reply };
}

const followerLies: readonly LieKind[] = [
  doubleVote,
  ackWithoutStoring,
  overstateLog,
  lieToClients,
];

// Lies that stop progress: endless new terms and needless elections.

/** The number of steps between two extra messages of the Byzantine replica. */
const stepsPerExtraMessage = 4;

/** Sends responses with a higher term, which depose any leader. PreVote and leader stickiness filter only requests. */
const inflateTerm: LieKind = {
  id: raftLie.inflateTerm,
  attacks: 'elections',
  title: 'Force new elections all the time',
  waitsFor: 'message',
  forecast: () => 'Every leader steps down for a newer term: endless elections, and no decisions.',
  convictedBy: [],
  begin: (behaviour, liar) =>
    injectMessages(behaviour, liar, () => ({
      type: 'AppendEntriesResponse',
      success: true,
      term: liar.state.currentTerm + 1,
      matchIndex: 0,
      round: 0,
    })),
};

/** Fakes a leadership transfer to bypass leader stickiness: the victims vote, or at least adopt the new term. */
const fakeLeaderTransfer: LieKind = {
  id: raftLie.fakeTransfer,
  attacks: 'elections',
  title: 'Stand for election, and claim that the leader asked you to',
  waitsFor: 'message',
  forecast: () => 'The flag bypasses the protection of leaders: endless elections.',
  convictedBy: [],
  begin: (behaviour, liar) =>
    injectMessages(behaviour, liar, () => {
      const { index, term } = lastPositionOf(liar.state.log);
      return {
        type: 'RequestVote',
        term: liar.state.currentTerm + 1,
        lastLogIndex: index,
        lastLogTerm: term,
        preVote: false,
        transfer: true,
      };
    }),
};

const livenessLies: readonly LieKind[] = [inflateTerm, fakeLeaderTransfer];

/** Builds a lie that follows the protocol, but also sends the result of `extraMessage` every few steps. */
function injectMessages(
  behaviour: Behaviour,
  liar: Liar,
  extraMessage: () => RaftMessage,
): Lie<RaftMessage, RaftNote> {
  let steps = 0;
  return (event, step) => {
    const effects = step(event);
    if (++steps % stepsPerExtraMessage !== 0) return effects;
    return [...effects, ...send<RaftMessage, RaftNote>(victimsOf(behaviour, liar), extraMessage())];
  };
}

// All lies in Raft: those above, and the generic ones. Signatures alone would not stop them, but would make some of them
// provable.

type RaftBehaviour = BehaviourKind<RaftMessage, RaftState, RaftNote>;

/** Links authenticate the sender, so messages have no sender field to forge (K9). */
const messageMutator: Mutator<RaftMessage> = {
  mutations(message, received) {
    const sameType = received.filter((other) => other.type === message.type);
    if (!('term' in message)) return sameType;
    const terms = [message.term + 1, Math.max(0, message.term - 1)];
    return [...terms.map((term) => ({ ...message, term })), ...sameType];
  },
  withHugeView: (message) =>
    'term' in message ? { ...message, term: limits.integerMax } : message,
  forge: () => null,
  corruptState: (message) => {
    if (message.type !== 'InstallSnapshot') return null;
    // Replaces digits by digits, so the snapshot can still be read.
    return { ...message, data: message.data.replaceAll('1', '2') };
  },
};

export const raftBehaviours: readonly RaftBehaviour[] = [
  ...leaderLies,
  ...followerLies,
  ...livenessLies,
  ...genericBehaviours<RaftMessage, RaftState, RaftNote>(messageMutator),
];
