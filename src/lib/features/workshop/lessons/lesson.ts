/** What a file in `content/` consists of. In every text, `{L}` stands for the name of whoever plays the role L. */
import type { Served } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { ProfileName } from '#protocols/shared/contract/timing.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type {
  ClientCommand,
  DeviceSettings,
  SimpleReplicaAction,
} from '#runtime/controls/actions.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { PrinterStatusBoard } from '#features/printer/device/messages.ts';
import type { ApplicationAction, ApplicationSettings } from './applications/applications.ts';
import type { VotingState } from './reports/held-votes.ts';
import type {
  LessonProtocolEventName,
  ReportedProtocolEvent,
  ReplicaReport,
  LessonRole,
} from './messages.ts';
import type { RealWorldCase } from './real-world-case.ts';
import type { QuestionSituation } from './scenes/question-scene.ts';
import type { StepPicture } from './scenes/step-picture.ts';
import type { Transmission } from './walk-throughs/transmissions.ts';

export interface Lesson {
  /** Lowercase words with hyphens. Part of its address, so it never changes. */
  readonly id: string;
  /** It must not give the answer away. */
  readonly title: string;
  /**
   * What it is about, in one to four of the field's standard words: `Leader election`. Screens show it with the title, so
   * it must not give the answer away either. Empty for an item of an agenda that is played as a lesson.
   */
  readonly subject: string;
  /** Its number in `chapters`; 0 is the introduction. */
  readonly chapter: number;
  /** In a room, with time to talk. */
  readonly minutes: number;
  /** What people do in it, in one sentence. A handout has it, so it must not give the answer away. */
  readonly goal: string;
  /** The ids of the lessons that should come before it. */
  readonly assumes: readonly string[];
  /** For the facilitator. */
  readonly notes: {
    /** The wrong belief that it corrects. */
    readonly belief: string;
    /** A question for the talk afterwards. */
    readonly talk: string;
    /** What can spoil it in a room. */
    readonly caveat?: string;
  };
  readonly steps: readonly [LessonStep & { readonly cluster: LessonCluster }, ...LessonStep[]];
  /** The commands of its scenario. Reports can name only these, and those of its acts. */
  readonly commands?: readonly ClientCommand[];
  /** A page that shows more. The lesson alone offers it after the verdict. */
  readonly more?: { readonly title: string; readonly href: string };
  /** Every screen but a wall shows it beside the results, at the verdict. */
  readonly realCase?: RealWorldCase;
  /** What the run has shown, if the result of every step is as expected. */
  readonly verdict: string;
}

/** A new, empty epoch. L leads it at first; A, B, C … follow in the order of the ring. */
export interface LessonCluster extends ApplicationSettings {
  readonly protocol: ProtocolName;
  /** Bots take the seats that are left. */
  readonly seats: number;
  /** If more people are here, up to this many get a seat; at most 9. */
  readonly seatsMax?: number;
  /** `wifi` by default. */
  readonly profile?: ProfileName;
  readonly bug?: string;
  readonly switches?: readonly string[];
  /** Whether Z takes part, without a seat. */
  readonly hasNewcomer?: true;
  /** The scenario that `play` takes its steps from. In a room, such a cluster is simulated. */
  readonly scenario?: string;
}

/** A step asks its question, lets people act, waits for the effect, and shows the result. */
export interface LessonStep {
  /** One or two words for the list of steps, which a wall does not spell. */
  readonly title: string;
  readonly cluster?: LessonCluster;
  readonly ask?: LessonQuestion;
  /**
   * The setting, in a few words: `These three run Zab.` It is true before anybody presses, and until the result. It
   * names no act and no effect: screens make the instruction from `acts`.
   */
  readonly caption?: string;
  /** A role has the first act that names it. */
  readonly acts?: readonly RoleAct[];
  /** What `until` waits for, as a noun: `a new leader`. */
  readonly waits: string;
  readonly until: (observed: ObservedCluster) => boolean;
  /** What happened. Without it, the next step begins at once. */
  readonly result?: (observed: ObservedCluster) => string | LessonOutcome;
  /** What the picture needs, besides the ring, to show what the result says. */
  readonly show?: (observed: ObservedCluster) => StepPicture;
  /**
   * The verdict shows the picture of this result again, under this label of two to four words: `Without the rule`. At
   * most two steps have one. If none has, the verdict shows the result that answers the last question.
   */
  readonly recap?: string;
  /** Nothing runs in it: it shows more of the last step that ran, by that step's reports. `walkThrough` sets this. */
  readonly isReview?: true;
  /** Whether its result answers the last question. */
  readonly settles?: true;
  /** What a person learns from their own replica while the cards are secret. Gets the first entry that it had. */
  readonly clue?: (entry: string) => string;
}

export type LessonQuestion = {
  /** What is going to happen. */
  readonly given: string;
  readonly text: string;
  /** Why the tempting answer is wrong. Phones, notes and the handout have it; a wall does not. */
  readonly why: string;
  /** For its picture, if the acts of its step say less than `given`, or would give the answer away. */
  readonly situation?: QuestionSituation;
} &
  /** 2 to 6 answers. `right`: the place of one, from 0; `null` if none is right. */
  (
    | { readonly answers: readonly string[]; readonly right: number | null }
    | { readonly suspects: RoleSelector; readonly right: LessonRole }
  );

/** `all`: everybody with a seat. */
export type RoleSelector = LessonRole | readonly LessonRole[] | 'all';

/** One button. */
export interface RoleAct {
  readonly who: RoleSelector;
  /** An order, without “I” and “my”: `Heal the links`. The wall says `Tom: heal the links.` */
  readonly label: string;
  /** In order. After a command, the rest waits for its answer. */
  readonly actions: readonly LessonAction[];
  /** It takes effect only when everybody has pressed. */
  readonly isSimultaneous?: true;
  /**
   * A secret instruction. Screens hide the cluster until the next question is closed. Until then a player knows
   * only its own role: no action and no text may name another.
   */
  readonly card?: string;
}

/** A command for the participant's client, which repeats its request until it has an answer. */
export interface SendAction {
  readonly send: ClientCommand;
  /**
   * Plays an application that gives up after each of these times, and makes a new request for the same command. It
   * stops when an attempt is answered in time. The attempt after the last timeout waits for as long as it takes.
   */
  readonly timeoutsMs?: readonly number[];
  /** The participant puts a roll of its own in the place of `random()`, before it sends the command. */
  readonly rollsFirst?: true;
}

/** What a participant does to its replica. It becomes one or several of a person's actions. */
export type LessonAction =
  | { readonly control: SimpleReplicaAction['type'] }
  | SendAction
  /** Without a log. It waits until its replica wants an input. */
  | { readonly input: Bit }
  /** Flips the coin that its replica waits for. */
  | { readonly toss: true }
  /** The rest waits until its replica reports this event. A command before it does not wait for its answer. */
  | { readonly on: string }
  | { readonly links: RoleSelector; readonly cut?: LinkFault['cut']; readonly delayMs?: number }
  /** Changes these settings of its device. They last until `healAction`. */
  | { readonly device: Partial<DeviceSettings> }
  /** For its client of the cluster's application. */
  | ApplicationAction
  /** Until the step ends: whenever its replica has led for a moment, it pauses for this long. */
  | { readonly stallMs: number }
  /** `lie`: its id on the menu. */
  | { readonly lie: string; readonly to?: RoleSelector; readonly with?: RoleSelector }
  /** The leader's participant asks its replica for this membership change, until the step ends. */
  | { readonly voters: RoleSelector }
  /** The steps of the scenario after the first tick, up to the second. */
  | { readonly play: readonly [number, number] };

export interface LessonOutcome {
  readonly text: string;
  /** `false`: the run did not go as the lesson says. */
  readonly isExpected: boolean;
  /** A measured whole number that later steps compare with. */
  readonly figure?: number;
}

export interface CommandAnswer {
  readonly ok: boolean;
  readonly value: string | null;
  readonly ms: number;
  /** How often the client has sent the request; 0 for a read outside the log. */
  readonly sends: number;
}

/** One replica and its client, by its own report. A text that the lesson did not write is `unknownStringPlaceholder`. */
export interface ReportedReplica
  extends
    VotingState,
    Omit<
      ReplicaReport,
      | keyof VotingState
      | 'log'
      | 'firstEntry'
      | 'store'
      | 'stamps'
      | 'decisions'
      | 'commands'
      | 'answers'
    > {
  /** For a text. Screens put the name of its player in this place. */
  readonly name: string;
  /** The first command of each of its newest entries. */
  readonly log: readonly string[];
  readonly firstEntry: string;
  readonly commands: readonly string[];
  readonly store: Readonly<Record<string, string>>;
  readonly stamps: Readonly<Record<string, number>>;
  readonly decisions: readonly string[];
  readonly answers: readonly (CommandAnswer | null)[];
  /** To the last command of its client; `null` while that waits. */
  readonly answer: CommandAnswer | null;
}

/** The cluster as the lesson runner observes it through the players' reports. */
export interface ObservedCluster extends Readonly<Record<LessonRole, ReportedReplica>> {
  /** Those with a seat. One is missing if only its report holds the step up. */
  readonly all: readonly ReportedReplica[];
  /** The size of the cluster. */
  readonly seats: number;
  /** The running leader, if a majority reports that it leads. */
  readonly leader: ReportedReplica | undefined;
  /** Whether no command waits. */
  readonly isAnswered: boolean;
  /** Whole seconds since everybody has acted, and since any report last changed. */
  readonly seconds: number;
  readonly stillSeconds: number;
  /** Since the first press of this step took effect, in ms. */
  readonly stepMs: number;
  /** For pictures: its reports in this cluster, oldest first. `atMs` is a value of `stepMs`, and 0 for all before the first press. */
  readonly historyOf: (one: ReportedReplica) => readonly {
    readonly atMs: number;
    readonly replica: ReportedReplica;
    /** Whether an earlier step ended with it. */
    readonly endsStep: boolean;
  }[];
  /** Messages for decisions in this step, without heartbeats and elections. */
  readonly messages: number;
  /** The recorded messages of this cluster. Only a review, and the step before it, have any. */
  readonly transmissions: () => readonly Transmission[];
  /** By evidence that the presenter has verified. */
  readonly convicted: readonly ReportedReplica[];
  readonly isForked: boolean;
  /** What the printer has, in the presenter's own tab; empty without one. */
  readonly board: PrinterStatusBoard;
  /** The figures of the earlier steps, oldest first. */
  readonly figures: readonly number[];
  /** The events of this step with this name. */
  readonly events: (name: LessonProtocolEventName) => readonly ReportedProtocolEvent[];
  /** The names of a list of ids in an event, as text. */
  readonly names: (ids: readonly MemberId[] | undefined) => string;
}

export const roleAct = (
  who: RoleSelector,
  label: string,
  ...actions: readonly LessonAction[]
): RoleAct => ({
  who,
  label,
  actions,
});
export const asSimultaneousAct = (one: RoleAct): RoleAct => ({ ...one, isSimultaneous: true });
/** All cards have the same button, so that a neighbour learns nothing from it. */
export const secretCardAct = (
  who: RoleSelector,
  order: string,
  ...actions: readonly LessonAction[]
): RoleAct => ({
  ...roleAct(who, 'I have read my card', ...actions),
  card: order,
});

export const crashAction: LessonAction = { control: 'crash' };
export const restartAction: LessonAction = { control: 'restart' };
export const healAction: LessonAction = { control: 'healMine' };
export const cutOffAction: LessonAction = { links: 'all', cut: 'both' };
export const putAction = (key: string, value: string): LessonAction => ({
  send: { op: 'put', key, value },
});
export const getAction = (key: string, read: Served = 'log'): LessonAction => ({
  send: { op: 'get', key, read },
});
export const inputAction = (value: Bit): LessonAction => ({ input: value });
/** Writes `count = 1` and so on, one after the other. */
export const counterWriteActions = (length: number): readonly LessonAction[] =>
  Array.from({ length }, (_, i) => putAction('count', String(i + 1)));
export const writeLunchAct = (who: RoleSelector, food: string): RoleAct =>
  roleAct(who, `Write lunch = ${food}`, putAction('lunch', food));

export const unexpectedOutcome = (text: string): LessonOutcome => ({ text, isExpected: false });
export const isReplicaUp = ({ condition }: ReportedReplica): boolean => condition === 'running';
/** Whether it has reported this event in this step. */
export const hasReportedEvent = (
  { notes }: ReportedReplica,
  name: LessonProtocolEventName,
): boolean => notes.some(({ note }) => note === name);
/** How often `word` occurs in its log, committed or not. */
export const countWordInLog = ({ log }: ReportedReplica, word: string): number =>
  log.filter((text) => text.includes(word)).length;
/** Whether `word` is in the committed part of its log. An answer can reach a report before that does. */
export const hasCommittedWord = (
  { log, indexes, committed }: ReportedReplica,
  word: string,
): boolean => log.some((text, i) => text.includes(word) && (indexes[i] ?? Infinity) <= committed);
/** Whether all have executed `lunch = food` last. */
export const allHaveLunch = (
  replicas: readonly ReportedReplica[],
  food: string | undefined,
): boolean => food !== undefined && replicas.every(({ store }) => store['lunch'] === food);
/** The value that more than half of `replicas` report. Use it for a sentence about all: one report may be false. */
export function majorityValue<T>(
  replicas: readonly ReportedReplica[],
  read: (one: ReportedReplica) => T,
): T | undefined {
  const values = replicas.map(read);
  return values.find(
    (one) => 2 * values.filter((other) => isSame(one, other)).length > values.length,
  );
}
export const majorityLunch = ({ all }: ObservedCluster): string | undefined =>
  majorityValue(all, ({ store }) => store['lunch']);
/** Whether another replica than L leads, by the reports of a majority. */
export const hasNewLeader = ({ L, leader }: ObservedCluster): boolean =>
  leader !== undefined && leader !== L;
/** Waits for all answers. That none comes can only be seen by waiting: for several election timeouts. */
export const isAnsweredOrStuck = ({ isAnswered, seconds }: ObservedCluster): boolean =>
  isAnswered || seconds >= 8;
/** Waits until all replicas have reported their last message. */
export const isQuiescent = ({ isAnswered, stillSeconds }: ObservedCluster): boolean =>
  isAnswered && stillSeconds >= 2;
