/**
 * The messages between the presenter of a lesson and its participants. Cut links do not stop them.
 *
 * No sentence has a name: it has `{id}` in its place, so that the facilitator can rename or hide a person later.
 * Only the presenter sends sentences. A report has numbers and ids (T6).
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import { logTailMax, textSchema, type Frozen } from '#protocols/shared/contract/display/summary.ts';
import { bankClientReportSchema } from '#features/banks/device/bank-client-report.ts';
import type { ActivityMessage } from '#runtime/room/activity.ts';
import { allowedSenders } from '#runtime/room/guard/message-rule.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import { agendaSchema, agendaPositionSchema, slideItemSchema } from './agenda/agenda.ts';
import { lessonCommandMessages } from './runner/commands.ts';
import { messageRecordingSchema } from './walk-throughs/recorded-message.ts';
import { voteAnswersMax } from '#runtime/hall/content.ts';
import { sceneReplaySchema, clusterSceneSchema } from './scenes/scene-schema.ts';

/** The seats in the order of the ring, and the newcomer. */
export const lessonRoles = ['L', 'A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'Z'] as const;
export type LessonRole = (typeof lessonRoles)[number];

export const lessonLimits = {
  /** People whose votes a workshop keeps: more than a room and its hall hold at once. */
  votersMax: 2_000,
  /** To one question. */
  answersMax: voteAnswersMax,
  /** People whose scores everybody sees. */
  topScoresMax: 10,
  nameMax: 100,
  stepsMax: 16,
  questionsMax: 5,
  /** Pictures of a verdict. */
  recapMax: 2,
  /** How often interruptions can make steps of one lesson begin again: no player can stop a lesson. */
  interruptionsMax: 3,
  /** Finished lessons that a workshop keeps. Every latecomer gets them all. */
  pastMax: 40,
  /** The newest players whose names a workshop keeps. */
  playersMax: 100,
  /** In a report: keys of the store, answers to commands, and decisions. */
  itemsMax: 24,
  /** In a report: sets of equal votes. */
  heldVotesMax: 12,
  /** In a report: the newest events of this step. */
  notesMax: 64,
  /** Any number in a report. A sum of such numbers still fits into the presenter's own message. */
  countMax: 1_000_000_000,
  /** A sealed report is padded to this size, so that its length tells nothing. */
  sealedReportBytes: 4_096,
  /** The same for a vote, and for its confirmation. */
  sealedVoteBytes: 96,
  /** All ballots, packed. */
  sealedBallotsBytes: 400_000,
  /** An agenda, packed. */
  sealedAgendaBytes: 400_000,
} as const;

const { answersMax, stepsMax, itemsMax } = lessonLimits;
const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
const hex = (digitsMax: number) => v.pipe(textSchema(digitsMax), v.regex(/^[\da-f]*$/));
/** The output of `LessonCipher` for so many bytes: they follow a nonce, and a tag follows them. */
const sealed = (bytes: number) => hex(2 * (24 + bytes + 16));
const text = textSchema(1_000);
const players = list(replicaIdSchema, lessonRoles.length);
type Of<S extends v.GenericSchema> = Frozen<v.InferOutput<S>>;

// From the presenter.

export const outcomeSchema = v.strictObject({
  text,
  isExpected: v.boolean(),
  figure: v.exactOptional(integerSchema),
});

const resultSchema = v.strictObject({
  step: integerSchema,
  ...outcomeSchema.entries,
  /** Whose reports say so, and whose report was left out (T4). Empty if the result needs no single report. */
  source: text,
  /** The player whose report was left out. A wall has no room for `source`, but says this. */
  leftOut: v.exactOptional(replicaIdSchema),
  /** In a room: it comes from a simulated cluster. */
  isSimulated: v.exactOptional(v.literal(true)),
  /** In a room: ms since 1970, by the presenter's clock. */
  at: integerSchema,
  /** The picture of its moment. It is sent only while screens may show it: see past-scenes.ts. */
  scene: v.exactOptional(clusterSceneSchema),
});

/** People vote; the vote is closed; the cluster starts; they act; the step waits; it is over; all steps are. */
export const lessonPhases = ['ask', 'voted', 'setup', 'act', 'watch', 'result', 'verdict'] as const;

/** The turn at which each round of a question began. */
const turns = v.pipe(list(integerSchema, 2), v.minLength(1));

const voteStateSchema = v.strictObject({
  step: integerSchema,
  turns,
  /** `over`: the lesson has gone on. */
  phase: v.picklist(['ask', 'voted', 'over']),
  /** Whether the screens said that the lecturer may save who answered what. */
  isByName: v.boolean(),
  /** By round and answer. Empty until everybody may know them. */
  counts: list(list(integerSchema, answersMax), 2),
});
/** The vote on one question. Who voted what is not in it: see ballots.ts. */
export type VoteState = Of<typeof voteStateSchema>;

const runSchema = v.strictObject({
  lesson: textSchema(64),
  /** Only for an item of an agenda that has no cluster. `lesson` is then an id that no other run has. */
  item: v.exactOptional(slideItemSchema),
  /** Only within an agenda. */
  place: v.exactOptional(agendaPositionSchema),
  /** Changes whenever a step begins, also across lessons. */
  turn: integerSchema,
  step: integerSchema,
  phase: v.picklist(lessonPhases),
  /** The epoch of this step's cluster; 0: it has yet to be started. */
  epoch: integerSchema,
  /** While roles are secret, only the presenter has the true ones: see secret-roles.ts. */
  cast: list(
    v.strictObject({ role: v.picklist(lessonRoles), id: replicaIdSchema, isBot: v.boolean() }),
    lessonRoles.length,
  ),
  /** After *Play again*, bots play the steps before this one. */
  replayTo: integerSchema,
  /** The steps that began again because a player's tab had reloaded or been away. */
  interrupted: v.exactOptional(list(integerSchema, lessonLimits.interruptionsMax)),
  /** In a room: the first steps of the clusters that the presenter's tab simulates. */
  simulated: v.exactOptional(list(integerSchema, stepsMax)),
  /** Whether bots now act for the people who have not. */
  isLate: v.boolean(),
  votes: list(voteStateSchema, lessonLimits.questionsMax),
  results: list(resultSchema, stepsMax),
  /** The results of the reviews that are still to come. Only the presenter has them. */
  reviews: v.exactOptional(list(resultSchema, stepsMax)),
  /** The last picture of each step that has no result, and is followed by a question. */
  endScenes: v.exactOptional(
    list(
      v.strictObject({ step: integerSchema, scene: clusterSceneSchema }),
      lessonLimits.questionsMax,
    ),
  ),
  /** What led to the last result. */
  replay: v.exactOptional(sceneReplaySchema),
});
/** The state of one lesson. */
export type LessonRun = Of<typeof runSchema>;
export type LessonPlayer = LessonRun['cast'][number];

export const pollSchema = v.strictObject({
  step: integerSchema,
  turns,
  isByName: v.boolean(),
  given: text,
  text,
  /** `count`: in the last round. `before`: in the first, if the question was asked again. */
  answers: list(
    v.strictObject({ text, count: integerSchema, before: v.nullable(integerSchema) }),
    answersMax,
  ),
  /** `null` if there is no right answer; also, and without a `why`, if the run has not shown it. */
  right: v.nullable(integerSchema),
  why: text,
});
export type Poll = Of<typeof pollSchema>;

export const lessonRecordSchema = v.strictObject({
  lesson: textSchema(64),
  title: text,
  /** Set if a lecturer has written its texts. */
  isCustomText: v.exactOptional(v.literal(true)),
  verdict: text,
  results: list(resultSchema, stepsMax),
  polls: list(pollSchema, lessonLimits.questionsMax),
});
/** The record of a lesson that has reached its verdict, or was stopped after a vote. */
export type LessonRecord = Of<typeof lessonRecordSchema>;

/** The highest scores first. They have names, since only facilitators know the names of the hall. */
export const topScoresSchema = list(
  v.strictObject({
    id: replicaIdSchema,
    name: textSchema(lessonLimits.nameMax),
    sum: integerSchema,
  }),
  lessonLimits.topScoresMax,
);
export type TopScores = Of<typeof topScoresSchema>;

/** A run as the screens showed it, and how many had answered then. */
export const lessonPageSchema = v.strictObject({
  run: runSchema,
  answered: integerSchema,
  voters: integerSchema,
});
export type LessonPage = Of<typeof lessonPageSchema>;

export const workshopSchema = v.strictObject({
  /** `null`: the workshop is over, and screens show its summary. */
  run: v.nullable(runSchema),
  /** After *Back*: the screens show this page, and `run` waits. */
  earlier: v.exactOptional(lessonPageSchema),
  /** What the presenter does once the groups are back: the next item, or after a takeover the step again. */
  afterSplit: v.exactOptional(v.picklist(['next', 'restart'])),
  /** While roles are secret: the role of each player, which only that player can open. */
  cards: list(v.strictObject({ holder: replicaIdSchema, role: sealed(1) }), lessonRoles.length),
  /** The agenda that was started last. Only facilitators have it: for everybody else it is `null`. */
  agenda: v.nullable(agendaSchema),
  isScored: v.boolean(),
  /** Empty unless `isScored`. */
  topScores: topScoresSchema,
  /** Whether the next questions announce that the lecturer may save who answered what. */
  isByName: v.boolean(),
  past: list(lessonRecordSchema, lessonLimits.pastMax),
  /** The names that players typed, since a latecomer has not met those who have left. Moderation decides what screens show. */
  players: v.exactOptional(
    list(v.strictObject({ id: replicaIdSchema, name: nameSchema }), lessonLimits.playersMax),
  ),
});
export type Workshop = Of<typeof workshopSchema>;

export const lessonProgressSchema = v.strictObject({
  /** Until the vote closes, or until bots act; 0 while no countdown runs. */
  secondsLeft: integerSchema,
  /** Whether the lecturer has started the countdown of this vote. */
  isCounting: v.boolean(),
  /** How many have answered in this round, and how many could: they, and all others who are here. */
  answered: integerSchema,
  voters: integerSchema,
  /** Players: who has yet to act, for whom a bot has acted, and who is gone. */
  waiting: players,
  helped: players,
  gone: players,
  /** Whether the step has waited for unusually long. */
  isSlow: v.boolean(),
});
export type LessonProgress = Of<typeof lessonProgressSchema>;

// From a participant.

const count = v.pipe(integerSchema, v.maxValue(lessonLimits.countMax));
/** An index into the lesson's string table: see replica-report.ts. */
const stringIndex = count;

/** The events of protocols that lessons ask for. A report has no others. */
export const lessonProtocolEventNames = [
  'ballotLost',
  'becameLeader',
  'certified',
  'chosen',
  'coinOpened',
  'electionStarted',
  'established',
  'flipped',
  'inputTaken',
  'instanceDecided',
  'lockOpened',
  'locked',
  'membershipChanged',
  'memoryRecovered',
  'precommittedNil',
  'prepared',
  'preVoteStarted',
  'prevotedNil',
  'proposed',
  'subsetAgreed',
  'timedOut',
  'tossAwaited',
  'valuesFixed',
  'viewChangeStarted',
  'viewStarted',
  'voteRefused',
  'voteWithheld',
] as const;
export type LessonProtocolEventName = (typeof lessonProtocolEventNames)[number];
/** The reasons of events that lessons ask for. */
export const lessonProtocolEventReasons = ['locked', 'log-behind'] as const;

const noteSchema = v.strictObject({
  note: v.picklist(lessonProtocolEventNames),
  /** Its view, phase, round, ballot or last index; 0 if it has none. */
  number: count,
  /** Without a log: its coin, input or decision. */
  bit: v.exactOptional(bitSchema),
  /** The replicas that it names. */
  ids: players,
  reason: v.nullable(v.picklist(lessonProtocolEventReasons)),
});
/** An event of the protocol, as a report has it. */
export type ReportedProtocolEvent = Of<typeof noteSchema>;

const replicaSchema = v.strictObject({
  condition: v.picklist(['running', 'crashed', 'paused', 'starting', 'halted', 'wiped']),
  leads: v.boolean(),
  follows: v.nullable(replicaIdSchema),
  term: count,
  committed: count,
  voters: players,
  /** Its newest entries. */
  log: list(stringIndex, logTailMax),
  /** The index of each of them. */
  indexes: list(count, logTailMax),
  /** The term, view or ballot of each of them. */
  terms: list(count, logTailMax),
  /** If it leads: the replicas that have confirmed its newest entry. */
  confirmedBy: players,
  /** Its disk has the log only up to this index, and says that it has more; `null` if the disk has all. */
  storedIndex: v.nullable(count),
  /** The first command that it had in its log in this epoch. */
  firstEntry: stringIndex,
  /** For the first place of its log: see held-votes.ts. */
  heldVotes: list(
    v.strictObject({ round: count, value: stringIndex, from: list(count, lessonRoles.length) }),
    lessonLimits.heldVotesMax,
  ),
  lock: v.nullable(v.strictObject({ round: count, value: stringIndex })),
  /** To whom it cannot send, and from whom it cannot receive. */
  cutTo: players,
  cutFrom: players,
  isDelayed: v.boolean(),
  clock: v.nullable(v.picklist(['slow', 'fast'])),
  disk: v.nullable(v.picklist(['slow', 'lying'])),
  isLying: v.boolean(),
  isRecovering: v.boolean(),
  /** It has found that an assumption of its protocol is broken. */
  hasStoppedVoting: v.boolean(),
  /** The keys of the lesson, with their values. */
  store: list(v.strictTuple([stringIndex, stringIndex]), itemsMax),
  /** Without consensus: the keys of the lesson, with the times of their writers' clocks, in ms modulo `countMax`. */
  stamps: list(v.strictTuple([stringIndex, count]), itemsMax),
  /** Without a log: what it has decided in its newest instances, oldest first. */
  decisions: list(stringIndex, itemsMax),
  /** The commands of the lesson that its client has sent in this epoch. */
  commands: list(stringIndex, itemsMax),
  /** To each command of the lesson in this epoch; `null` while it waits. `sends`: how often its client sent the request. */
  answers: list(
    v.nullable(
      v.strictObject({ ok: v.boolean(), value: v.nullable(stringIndex), ms: count, sends: count }),
    ),
    itemsMax,
  ),
  /** Only in a cluster with a printer. `sessions`: those that its watch shows. */
  printClient: v.exactOptional(
    v.strictObject({
      phase: v.picklist(['idle', 'waiting', 'printing', 'renewing', 'done', 'lost']),
      line: count,
      isAsleep: v.boolean(),
      sessions: players,
    }),
  ),
  /** Only in a cluster with banks. */
  bankClient: v.exactOptional(bankClientReportSchema),
  /** Empty unless the step runs, and reviews follow it. */
  recording: messageRecordingSchema,
  /** Of this step. */
  notes: list(noteSchema, lessonLimits.notesMax),
  messages: count,
  /** The pauses that `stallMs` has caused and ended. */
  stalls: count,
});
export type ReplicaReport = Of<typeof replicaSchema>;

/** The state of a participant that its tab saves for a reload. */
export const savedParticipantSchema = v.strictObject({
  epoch: integerSchema,
  firstEntry: text,
  /** Whether its replica leads, or it has acted in this cluster. */
  hasPart: v.boolean(),
});
export type SavedParticipant = Of<typeof savedParticipantSchema>;

export const lessonReportSchema = v.strictObject({
  turn: integerSchema,
  /** `null` without a role, and until its replica runs in the lesson's epoch. */
  replica: v.nullable(replicaSchema),
  actedBy: v.nullable(v.picklist(['person', 'bot'])),
  /** Only if its tab has reloaded in this cluster. The loss may be the lead, a fault, a command or a count. */
  reload: v.exactOptional(v.picklist(['without loss', 'with loss'])),
});
export type LessonReport = Of<typeof lessonReportSchema>;

const { all, facilitators } = allowedSenders;

/**
 * `version` names the state of the workshop. The presenter sends that state to whoever reports another version.
 * Versions have no order: the room config names the presenter. A tab ticks five times a second.
 */
export const lessonMessages = [
  {
    schema: v.strictObject({
      type: v.literal('lesson'),
      version: integerSchema,
      workshop: v.nullable(workshopSchema),
      progress: lessonProgressSchema,
      /** The picture of the running step. It is absent while the screens show no running cluster. */
      scene: v.exactOptional(clusterSceneSchema),
    }),
    rule: { from: facilitators, kB: 512, rate: [25, 2_000], travels: 'to all' },
  },
  {
    schema: v.strictObject({
      type: v.literal('lessonReport'),
      version: integerSchema,
      /** A player seals it while roles are secret: in a large room, other tabs forward it. */
      report: v.union([lessonReportSchema, sealed(lessonLimits.sealedReportBytes)]),
    }),
    rule: { from: all, kB: 64, rate: [15, 200], travels: 'to one' },
  },
  // These are sealed for their receiver: a `Vote`, `OwnVotes`, and for another facilitator all ballots or the agenda.
  // A vote and its confirmation go out at most once in a tick, and all ballots once a second.
  {
    schema: v.strictObject({
      type: v.literal('lessonVote'),
      sealed: sealed(lessonLimits.sealedVoteBytes),
    }),
    rule: { from: all, kB: 0.4, rate: [15, 6], travels: 'to one' },
  },
  {
    schema: v.strictObject({
      type: v.literal('lessonVoteAck'),
      sealed: sealed(lessonLimits.sealedVoteBytes),
    }),
    rule: { from: facilitators, kB: 0.4, rate: [15, 6], travels: 'to one' },
  },
  {
    schema: v.strictObject({
      type: v.literal('lessonBallots'),
      sealed: sealed(lessonLimits.sealedBallotsBytes),
    }),
    rule: { from: facilitators, kB: 801, rate: [4, 2_000], travels: 'to one' },
  },
  {
    schema: v.strictObject({
      type: v.literal('lessonAgenda'),
      sealed: sealed(lessonLimits.sealedAgendaBytes),
    }),
    rule: { from: facilitators, kB: 801, rate: [4, 2_000], travels: 'to one' },
  },
  ...lessonCommandMessages,
] as const;
export type LessonMessage = ActivityMessage<typeof lessonMessages>;
