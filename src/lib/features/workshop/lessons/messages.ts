/**
 * The messages between the presenter of a lesson and its participants. Simulated link faults do not affect them.
 * Texts contain the placeholder `{id}` instead of a name, so that the facilitator can rename or hide a person later.
 * Only the presenter sends text. A participant's report contains only numbers and ids (T6).
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import {
  logTailMax,
  textSchema,
  type DeepReadonly,
} from '#protocols/shared/contract/display/summary.ts';
import { bankClientReportSchema } from '#features/banks/device/bank-client-report.ts';
import type { ActivityMessage } from '#runtime/room/activity.ts';
import { allowedSenders } from '#runtime/room/guard/message-rule.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import { agendaSchema, agendaPositionSchema, slideItemSchema } from './agenda/agenda.ts';
import { lessonCommandMessages } from './runner/commands.ts';
import { messageRecordingSchema } from './walk-throughs/recorded-message.ts';
import {
  experimentCountsSchema,
  experimentNames,
  toldLieSchema,
} from '#runtime/hall/experiment-messages.ts';
import { voteAnswersMax } from '#runtime/hall/content.ts';
import { sceneReplaySchema, clusterSceneSchema } from './scenes/scene-schema.ts';

/** The roles in a lesson: one for each seat, in ring order, and Z for a newcomer who starts without a seat. */
export const lessonRoles = ['L', 'A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'Z'] as const;
export type LessonRole = (typeof lessonRoles)[number];

export const lessonLimits = {
  /** The most voters whose votes a workshop keeps. It is more than a room and its hall hold at once. */
  votersMax: 2_000,
  /** The most answer choices of one question. */
  answersMax: voteAnswersMax,
  /** How many people the public list of top scores shows. */
  topScoresMax: 10,
  nameMax: 100,
  stepsMax: 16,
  questionsMax: 5,
  /** The most pictures that a verdict shows. */
  recapMax: 2,
  /** How often interruptions may restart steps in one lesson. The limit keeps a player from blocking it for ever. */
  interruptionsMax: 3,
  /** The most finished lessons and items of a workshop, and its most rounds of voting. Then a new workshop begins. */
  pastMax: 1_000,
  /** The most records in one message: see record-pages.ts. */
  recordsPerPage: 40,
  /** One for each experiment. */
  findingsMax: experimentNames.length,
  /** How many of the most recent players' names a workshop keeps. */
  playersMax: 100,
  /** The limit on each of these lists in a report: keys of the store, answers to commands, and decisions. */
  itemsMax: 24,
  /** The maximum length of a report's `heldVotes`. Each item groups the votes for one value in one round. */
  heldVotesMax: 12,
  /** How many of the step's newest protocol events a report carries. */
  notesMax: 64,
  /** The largest number in a report. A sum of such numbers still fits into the presenter's own message. */
  countMax: 1_000_000_000,
  /** An encrypted report is padded to this size, so that its length reveals nothing. */
  sealedReportBytes: 4_096,
  /** An encrypted vote, and its confirmation, are padded to this size. */
  sealedVoteBytes: 96,
  /** The size limit for all ballots, after compression. */
  sealedBallotsBytes: 400_000,
  /** The size limit for an agenda, after compression. */
  sealedAgendaBytes: 400_000,
} as const;

const { answersMax, stepsMax, itemsMax } = lessonLimits;
const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
const hex = (digitsMax: number) => v.pipe(textSchema(digitsMax), v.regex(/^[\da-f]*$/));
/** The schema of a `LessonCipher` ciphertext in hex: a nonce, up to `bytes` of data, and an authentication tag. */
const sealed = (bytes: number) => hex(2 * (24 + bytes + 16));
const text = textSchema(1_000);
const players = list(replicaIdSchema, lessonRoles.length);
type Of<S extends v.GenericSchema> = DeepReadonly<v.InferOutput<S>>;

// The data that the presenter sends.

export const outcomeSchema = v.strictObject({
  text,
  isExpected: v.boolean(),
  figure: v.exactOptional(integerSchema),
});

const resultSchema = v.strictObject({
  step: integerSchema,
  ...outcomeSchema.entries,
  /** Names the players whose reports the result depends on, any report left out (T4), and a new run. May be empty. */
  source: text,
  /** The player whose report was left out. A wall shows only this, because it has no space for `source`. */
  leftOut: v.exactOptional(replicaIdSchema),
  /** Set in a room if the result comes from a simulated cluster. */
  isSimulated: v.exactOptional(v.literal(true)),
  /** The time of the result. In a room, it is in ms since 1970, by the presenter's clock. */
  at: integerSchema,
  /** The picture of the cluster at this result. It is sent only while screens may show it: see past-scenes.ts. */
  scene: v.exactOptional(clusterSceneSchema),
});

/**
 * The phases of a step, in order:
 * - `ask`, `voted`: the vote is open, then closed
 * - `setup`: the cluster starts
 * - `act`: the players press their buttons
 * - `watch`: the step waits for the effect
 * - `result`: the step is over
 * - `verdict`: all steps are over
 */
export const lessonPhases = ['ask', 'voted', 'setup', 'act', 'watch', 'result', 'verdict'] as const;

/** The value of the counter `LessonRun.turn` at the start of each voting round of a question. */
const turns = v.pipe(list(integerSchema, 2), v.minLength(1));

const voteStateSchema = v.strictObject({
  step: integerSchema,
  turns,
  /** The vote is open (`ask`) or closed (`voted`), or the lesson has moved on (`over`). */
  phase: v.picklist(['ask', 'voted', 'over']),
  /** Whether voters were told that the lecturer may save their answers with their names. */
  isByName: v.boolean(),
  /** The vote counts, by round and answer. Empty until they may be shown to everybody. */
  counts: list(list(integerSchema, answersMax), 2),
});
/** The vote on one question. Who voted what is not in it: see ballots.ts. */
export type VoteState = Of<typeof voteStateSchema>;

/** The counts of the experiments that a slide compares, and the lie that it draws. */
export const groupResultsEntries = {
  counts: experimentCountsSchema,
  lie: v.nullable(toldLieSchema),
};

const runSchema = v.strictObject({
  lesson: textSchema(64),
  /** The agenda item being played, if it needs no cluster. In that case, `lesson` is an id unique to this run. */
  item: v.exactOptional(slideItemSchema),
  /** Set once the groups are back from the item's experiment. */
  groupResults: v.exactOptional(v.strictObject(groupResultsEntries)),
  /** The position in the agenda; absent for a lesson outside an agenda. */
  place: v.exactOptional(agendaPositionSchema),
  /** A counter that changes whenever a step begins, also across lessons. */
  turn: integerSchema,
  step: integerSchema,
  phase: v.picklist(lessonPhases),
  /** The epoch of this step's cluster; 0: it has yet to be started. */
  epoch: integerSchema,
  /** The players and their roles. While roles are secret, only the presenter has the true ones (secret-roles.ts). */
  cast: list(
    v.strictObject({ role: v.picklist(lessonRoles), id: replicaIdSchema, isBot: v.boolean() }),
    lessonRoles.length,
  ),
  /** The step that *Play again* returns to. Bots play the steps before it. */
  replayTo: integerSchema,
  /** By step: 1, plus how often its cluster started again after screens had shown it. Absent before any restart. */
  runNumbers: v.exactOptional(list(integerSchema, stepsMax)),
  /**
   * In a resumable lesson: the leader at the last result; `name` is empty if there was none. `isOther`: after an
   * interruption, it differs from the leader at the result before.
   */
  leader: v.exactOptional(
    v.strictObject({ epoch: integerSchema, name: text, isOther: v.boolean() }),
  ),
  /** The steps that began again because a player's tab had reloaded or been away. */
  interrupted: v.exactOptional(list(integerSchema, lessonLimits.interruptionsMax)),
  /** The indexes of the steps that start a cluster which the presenter's tab simulates. Used only in a room. */
  simulated: v.exactOptional(list(integerSchema, stepsMax)),
  /** Whether bots now act for the people who have not pressed their buttons. */
  isLate: v.boolean(),
  votes: list(voteStateSchema, lessonLimits.questionsMax),
  results: list(resultSchema, stepsMax),
  /** The precomputed results of the upcoming review steps. Only the presenter has them. */
  reviews: v.exactOptional(list(resultSchema, stepsMax)),
  /** The last picture of each step that has no result, and is followed by a question. */
  endScenes: v.exactOptional(
    list(
      v.strictObject({ step: integerSchema, scene: clusterSceneSchema }),
      lessonLimits.questionsMax,
    ),
  ),
  /** The scenes that led to the last result, so that screens can replay them. */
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
  /** The votes for each answer: `count` in the last round, and `before` in the first if the question was repeated. */
  answers: list(
    v.strictObject({ text, count: integerSchema, before: v.nullable(integerSchema) }),
    answersMax,
  ),
  /** Set if each answer is the name of a suspect. */
  isAccusation: v.exactOptional(v.literal(true)),
  /** The index of the right answer. `null` if there is none, or if the run has not shown it (`why` is then empty). */
  right: v.nullable(integerSchema),
  why: text,
});
export type Poll = Of<typeof pollSchema>;

/** Something that the class has counted. It reads as a sentence: `7` of `8` `Raft clusters replaced a crashed leader.` */
export const findingSchema = v.strictObject({
  count: integerSchema,
  /** 0 if there is no result. `text` then says so, and stands alone. */
  total: integerSchema,
  text,
  /** The sentence to take home, if this count backs one. */
  lesson: v.exactOptional(text),
});
export type Finding = Of<typeof findingSchema>;

export const lessonRecordSchema = v.strictObject({
  lesson: textSchema(64),
  title: text,
  /** Set if the record's texts were written by a lecturer. */
  isCustomText: v.exactOptional(v.literal(true)),
  verdict: text,
  results: list(resultSchema, stepsMax),
  polls: list(pollSchema, lessonLimits.questionsMax),
  /** Only in the record of the groups. */
  findings: v.exactOptional(list(findingSchema, lessonLimits.findingsMax)),
});
/** The record of a lesson that has reached its verdict, or was stopped after a vote. */
export type LessonRecord = Of<typeof lessonRecordSchema>;

/** The leaderboard, highest score first. It includes names, since only facilitators know those of the hall's guests. */
export const topScoresSchema = list(
  v.strictObject({
    id: replicaIdSchema,
    name: textSchema(lessonLimits.nameMax),
    sum: integerSchema,
  }),
  lessonLimits.topScoresMax,
);
export type TopScores = Of<typeof topScoresSchema>;

/** A snapshot of a lesson run as the screens showed it, with the number of people who had answered by then. */
export const lessonPageSchema = v.strictObject({
  run: runSchema,
  answered: integerSchema,
  voters: integerSchema,
});
export type LessonPage = Of<typeof lessonPageSchema>;

export const workshopSchema = v.strictObject({
  /** When this workshop replaced an earlier one, in ms since 1970. Absent in a room's first workshop. */
  began: v.exactOptional(integerSchema),
  /** The running lesson; `null` when the workshop is over and screens show its summary. */
  run: v.nullable(runSchema),
  /** The earlier page that the screens show after the presenter presses *Back*. Meanwhile `run` is paused. */
  earlier: v.exactOptional(lessonPageSchema),
  /** What the presenter does when the groups return: start the next item, or restart the step after a takeover. */
  afterSplit: v.exactOptional(v.picklist(['next', 'restart'])),
  /** Each player's role, encrypted so that only that player can read it. Used while roles are secret. */
  cards: list(v.strictObject({ holder: replicaIdSchema, role: sealed(1) }), lessonRoles.length),
  /** The agenda that was started last. Only facilitators have it: for everybody else it is `null`. */
  agenda: v.nullable(agendaSchema),
  isScored: v.boolean(),
  /** The highest scores. Empty unless `isScored` is set. */
  topScores: topScoresSchema,
  /** Whether the next questions announce that the lecturer may save who answered what. */
  isByName: v.boolean(),
  past: list(lessonRecordSchema, lessonLimits.pastMax),
  /** The players' names, so that a latecomer can name those who have left. It has no name that a facilitator hid. */
  players: v.exactOptional(
    list(v.strictObject({ id: replicaIdSchema, name: nameSchema }), lessonLimits.playersMax),
  ),
});
export type Workshop = Of<typeof workshopSchema>;

export const lessonProgressSchema = v.strictObject({
  /** The seconds until the vote closes, or until bots act; 0 while no countdown runs. */
  secondsLeft: integerSchema,
  /** Whether the lecturer has started the countdown of this vote. */
  isCounting: v.boolean(),
  /** How many people have answered in this round. `voters` counts them plus all for whom the vote waits. */
  answered: integerSchema,
  voters: integerSchema,
  /** Three lists of players: those who have not acted yet, those for whom a bot acted, and those who are gone. */
  waiting: players,
  helped: players,
  gone: players,
  /** Whether the step has waited for unusually long. */
  isSlow: v.boolean(),
});
export type LessonProgress = Of<typeof lessonProgressSchema>;

// The data that a participant sends.

const count = v.pipe(integerSchema, v.maxValue(lessonLimits.countMax));
/** An index into the lesson's string table: see replica-report.ts. */
const stringIndex = count;

/** The names of the protocol events that lessons use. Reports omit all other events. */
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
/** The values of a protocol event's `reason` that lessons use. */
export const lessonProtocolEventReasons = ['locked', 'log-behind'] as const;

const noteSchema = v.strictObject({
  note: v.picklist(lessonProtocolEventNames),
  /** The event's view, phase, round, ballot or last index; 0 if it has none. */
  number: count,
  /** In a protocol without a log: the event's coin, input or decision. */
  bit: v.exactOptional(bitSchema),
  /** The replicas that the event names. */
  ids: players,
  reason: v.nullable(v.picklist(lessonProtocolEventReasons)),
});
/** A protocol event in the reduced form that a participant's report carries. */
export type ReportedProtocolEvent = Of<typeof noteSchema>;

const replicaSchema = v.strictObject({
  condition: v.picklist(['running', 'crashed', 'paused', 'starting', 'halted', 'wiped']),
  leads: v.boolean(),
  follows: v.nullable(replicaIdSchema),
  term: count,
  committed: count,
  voters: players,
  /** The replica's newest log entries, each given by its first command. */
  log: list(stringIndex, logTailMax),
  /** The log index of each entry in `log`. */
  indexes: list(count, logTailMax),
  /** The term, view or ballot of each entry in `log`. */
  terms: list(count, logTailMax),
  /** If the replica is the leader: the replicas that have acknowledged its newest entry. */
  confirmedBy: players,
  /** The last index that a lying disk has really stored; `null` if the disk has the whole log. */
  storedIndex: v.nullable(count),
  /** The first command that the replica had in its log in this epoch. */
  firstEntry: stringIndex,
  /** The votes that the replica holds for its first log slot: see held-votes.ts. */
  heldVotes: list(
    v.strictObject({ round: count, value: stringIndex, from: list(count, lessonRoles.length) }),
    lessonLimits.heldVotesMax,
  ),
  lock: v.nullable(v.strictObject({ round: count, value: stringIndex })),
  /** The peers that the replica cannot send to, and the peers that it cannot receive from. */
  cutTo: players,
  cutFrom: players,
  isDelayed: v.boolean(),
  clock: v.nullable(v.picklist(['slow', 'fast'])),
  disk: v.nullable(v.picklist(['slow', 'lying'])),
  isLying: v.boolean(),
  isRecovering: v.boolean(),
  /** Whether the replica has stopped because it found an assumption of its protocol violated. */
  hasStoppedVoting: v.boolean(),
  /** The key-value pairs in the replica's store, limited to the keys that the lesson uses. */
  store: list(v.strictTuple([stringIndex, stringIndex]), itemsMax),
  /** In the store without consensus: the timestamp of each key, by its writer's clock, in ms modulo `countMax`. */
  stamps: list(v.strictTuple([stringIndex, count]), itemsMax),
  /** In a protocol without a log: the decisions of the newest instances, oldest first. */
  decisions: list(stringIndex, itemsMax),
  /** The lesson's commands that the player's client has sent in this epoch. */
  commands: list(stringIndex, itemsMax),
  /** The answer to each command in this epoch; `null` while pending. `sends`: how often the client sent the request. */
  answers: list(
    v.nullable(
      v.strictObject({ ok: v.boolean(), value: v.nullable(stringIndex), ms: count, sends: count }),
    ),
    itemsMax,
  ),
  /** The state of the print client, in a cluster with a printer. `sessions` are the sessions that its watch shows. */
  printClient: v.exactOptional(
    v.strictObject({
      phase: v.picklist(['idle', 'waiting', 'printing', 'renewing', 'done', 'lost']),
      line: count,
      isAsleep: v.boolean(),
      sessions: players,
    }),
  ),
  /** The report of the player's bank client. It is present only in a cluster with banks. */
  bankClient: v.exactOptional(bankClientReportSchema),
  /** The replica's recorded messages. Empty except while a step runs that has reviews after it. */
  recording: messageRecordingSchema,
  /** The protocol events of this step. */
  notes: list(noteSchema, lessonLimits.notesMax),
  messages: count,
  /** How many pauses the action `stallMs` has completed. */
  stalls: count,
});
export type ReplicaReport = Of<typeof replicaSchema>;

/** The state of a participant that its tab saves for a reload. */
export const savedParticipantSchema = v.strictObject({
  epoch: integerSchema,
  firstEntry: text,
  /** Whether a reload would lose state that the lesson needs. */
  hasPart: v.boolean(),
});
export type SavedParticipant = Of<typeof savedParticipantSchema>;

export const lessonReportSchema = v.strictObject({
  turn: integerSchema,
  /** The replica's state; `null` without a role, and until the replica runs in the lesson's epoch. */
  replica: v.nullable(replicaSchema),
  actedBy: v.nullable(v.picklist(['person', 'bot'])),
  /** Set if the tab has reloaded in this cluster. A reload can lose leadership, a fault, a command or a count. */
  reload: v.exactOptional(v.picklist(['without loss', 'with loss'])),
});
export type LessonReport = Of<typeof lessonReportSchema>;
/** The report of a member that plays no part. It says only that the member is here. */
export const emptyLessonReport: LessonReport = { turn: 0, replica: null, actedBy: null };

/** How often a tab repeats a report or a state that has not changed, in ms. */
export const lessonRepeatMs = 2_000;

const { all, facilitators } = allowedSenders;
const page = list(lessonRecordSchema, lessonLimits.recordsPerPage);
const pageId = hex(16);
const earlierPagesMax = lessonLimits.pastMax / lessonLimits.recordsPerPage - 1;

/**
 * The schemas and rate limits of all lesson messages. A tab ticks five times a second.
 * `version` identifies a state of the workshop. The presenter sends its state to any tab that reports a different
 * version. Versions need no order, because the room config says who the presenter is.
 */
export const lessonMessages = [
  {
    schema: v.strictObject({
      type: v.literal('lesson'),
      version: integerSchema,
      workshop: v.nullable(v.strictObject({ ...workshopSchema.entries, past: page })),
      /** The pages of records before `workshop.past`. Absent if there are none. */
      earlierPages: v.exactOptional(list(pageId, earlierPagesMax)),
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
      /** A player encrypts the report while roles are secret: in a large room, other tabs forward it. */
      report: v.union([lessonReportSchema, sealed(lessonLimits.sealedReportBytes)]),
      /** The earlier page that this tab asks for. */
      missingPage: v.exactOptional(pageId),
    }),
    rule: { from: all, kB: 64, rate: [15, 200], travels: 'to one' },
  },
  {
    schema: v.strictObject({ type: v.literal('lessonRecords'), id: pageId, records: page }),
    rule: { from: facilitators, kB: 512, rate: [4, 2_000], travels: 'to one' },
  },
  // The next four messages are encrypted for their receiver: a vote, its confirmation, and (for another facilitator)
  // the ballots and the agenda. A vote and its confirmation are sent at most once a tick, and the ballots once a
  // second.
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
