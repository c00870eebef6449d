/**
 * The events that replicas report to screens. Each event is declared once, with its tone, its fields and its sentence;
 * schema and type follow from that. Sentences are data: `{term}` stands for that field, `{who}` for the replica, and
 * `{waited}` for how long a timer had run if the event followed a timeout. A part in square brackets is left out if one
 * of its fields is empty.
 *
 * A note carries data and never a formatted command: a room's screen moderates the fields, and only then fills them in.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '../service/client.ts';
import { describeCommand, shortCommand } from '../service/command-text.ts';
import { mapCommandTexts } from '../service/commands.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { untrustedText } from './untrusted-text.ts';
import type { ReplicaId } from '../ids.ts';
import { limits } from '../limits.ts';
import type { OperatorRequest } from '../replica.ts';
import { type CommandsSummary, commandsSummarySchema, andMoreSuffix } from './summary.ts';
import { sanitizeInline, joinNames } from './words.ts';

/** The category of a line, which sets how screens mark it. */
export type Tone = 'plain' | 'election' | 'commit' | 'fault' | 'room' | 'warning';

/** What a sentence can mention in addition to the fields of its event. */
export interface EventContext {
  readonly who: ReplicaId;
  readonly nameOf: (id: ReplicaId) => string;
  /** How long the expired timer had run, such as `1.9 s`; empty if no timer caused the step. */
  readonly waited: string;
}

/** Text that may contain other fields as placeholders. Screens leave out an event if one of its fields gives `null`. */
type Phrase = string | null;

export interface EventField<T> {
  readonly schema: v.GenericSchema<unknown, T>;
  /** Formats the field's value. Use `fill` only on our own texts, never on a value: a name may look like a placeholder. */
  format(value: T, nameOf: EventContext['nameOf'], fill: (wording: string) => string): Phrase;
}
type EventFields = Readonly<Record<string, EventField<unknown>>>;

/** One text for the event, or one for each value of a field such as `reason`. */
type TextByValue = string | Readonly<Record<string, string>>;

/** The answer to "Why?": what the rule is good for, and the id of the lesson that shows it. */
export interface Rationale {
  readonly lesson: string;
  readonly text: string;
}

/** Explanations by event. A key with a reason, such as `voteRefused log-behind`, takes precedence over the bare event. */
export type RationaleTable<N> = Readonly<Partial<Record<RationaleKey<N>, Rationale>>>;
type RationaleKey<N> = N extends { readonly note: infer Name extends string }
  ? Name | (N extends { readonly reason: infer R extends string } ? `${Name} ${R}` : never)
  : never;

interface EventOptions<F> {
  /** Several replicas report the same event: for each combination of these fields, screens show only the first. */
  readonly dedupeFields?: readonly F[];
  /** The event comes with every decision, which these fields identify. Busy clusters send screens only a sample. */
  readonly decisionFields?: readonly F[];
  /** The id of the rule in the protocol's README that caused the event, such as `R4`. */
  readonly rule?: TextByValue;
  /**
   * The larger activity that the event belongs to, such as `election {term}`. A list shows the event until another one
   * names that activity in `groupLabel`.
   */
  readonly activity?: TextByValue;
  readonly groupLabel?: string;
  /** The replica says that it leads the term or view in this field. Screens check that against the other replicas. */
  readonly ledTermField?: F;
  /** Where the lead goes round: the replica begins the next turn. After a timeout, that ends the change. */
  readonly endsLeaderChange?: true;
}

interface EventKind<F extends EventFields> extends EventOptions<string> {
  readonly tone: Tone;
  readonly fields: F;
  readonly sentence: Phrase;
}
type EventKinds = Readonly<Record<string, EventKind<EventFields>>>;

/** The reasons that the event `N` can give. */
export type ReasonOf<T, N extends string> = Extract<
  T,
  { readonly note: N; readonly reason: unknown }
>['reason'];

type FieldValue<F> = F extends EventField<infer T> ? T : never;
/** All events of a protocol, as a union discriminated by `note`. */
export type NoteOf<K extends EventKinds> = {
  [N in keyof K & string]: { readonly note: N } & {
    readonly [F in keyof K[N]['fields']]: FieldValue<K[N]['fields'][F]>;
  };
}[keyof K & string];

export const number: EventField<number> = { schema: integerSchema, format: String };

export const replica: EventField<ReplicaId> = {
  schema: replicaIdSchema,
  format: (id, nameOf) => nameOf(id),
};

/** A list of replicas, at most the voters of a joint configuration. */
export function replicasField(none = 'nobody'): EventField<readonly ReplicaId[]> {
  return {
    schema: v.pipe(v.array(replicaIdSchema), v.maxLength(2 * limits.votersMax)),
    format: (ids, nameOf) => (ids.length === 0 ? none : joinNames(ids.map(nameOf))),
  };
}

export const digestField: EventField<string> = { schema: digestSchema, format: (digest) => digest };

/** Untrusted text from a replica. Its quotation marks are replaced on arrival, so it cannot close the quotation around it. */
export const quotedTextField: EventField<string> = {
  schema: untrustedText(
    'words',
    v.pipe(
      v.string(),
      v.maxLength(256),
      v.transform((wording) =>
        wording.replace(/[“”]/g, '"').replace(/[\p{Cc}\p{Bidi_Control}]/gu, ' '),
      ),
    ),
  ),
  format: (wording) => wording,
};

/**
 * A field for the result of `summarizeBatch`, shown as `put x = 1 and 3 more`. It needs no quotation marks, since it
 * shows only text that any client could write.
 * @param none shown if there is no command
 */
export function commandsField(none: Phrase = ''): EventField<CommandsSummary> {
  return {
    schema: commandsSummarySchema,
    format(batch) {
      if (!batch.command) return none;
      const command = mapCommandTexts(batch.command, sanitizeInline);
      // Sentences use a command's short form, but with spaces around `=`, as people type it.
      const isAssignment = command.op === 'put' || command.op === 'append';
      const text = isAssignment ? describeCommand(command) : shortCommand(command);
      return text + andMoreSuffix(batch);
    },
  };
}

/** One of the keys of `wording`; each value is the text for its key. */
export function oneOfField<const W extends Readonly<Record<string, Phrase>>>(
  wording: W,
): EventField<keyof W & string> {
  return {
    schema: v.picklist(Object.keys(wording) as (keyof W & string)[]),
    format: (value, _, fill) => fillPhrase(wording[value] ?? null, fill),
  };
}

export function booleanField(ifTrue: Phrase, ifFalse: Phrase): EventField<boolean> {
  return {
    schema: v.boolean(),
    format: (value, _, fill) => fillPhrase(value ? ifTrue : ifFalse, fill),
  };
}

/** A number and its noun: `countField('one slot', '# slots')`. */
export function countField(singular: string, plural: string, none = plural): EventField<number> {
  const wording = (value: number): string => (value === 0 ? none : value === 1 ? singular : plural);
  return { schema: integerSchema, format: (value) => wording(value).replace('#', String(value)) };
}

/** A field that may be `null`, which is shown as `missing`. */
export function optionalField<T>(
  { schema, format }: EventField<T>,
  missing: Phrase = '',
): EventField<T | null> {
  return {
    schema: v.nullable(schema),
    format: (value, nameOf, fill) => (value === null ? missing : format(value, nameOf, fill)),
  };
}

const fillPhrase = (wording: Phrase, fill: (wording: string) => string): Phrase =>
  wording && fill(wording);

/** A field that names the operation which a person requested from a replica. */
export const operation = oneOfField({
  propose: 'take an input',
  toss: 'flip a coin',
  transferLeadership: 'transfer leadership',
  changeMembership: 'change who votes',
} satisfies Record<OperatorRequest['type'], string>);

export function event<F extends EventFields>(
  tone: Tone,
  fields: F,
  sentence: Phrase,
  options: EventOptions<keyof F & string> = {},
): EventKind<F> {
  return { tone, fields, sentence, ...options };
}

/** Shared by all protocols. `digest` is the digest of the state that the next epoch may start with. */
export const epochEnded = event(
  'room',
  { index: number, digest: digestField },
  '{who} executed the end of the epoch at {index}',
);

/** Shared by all protocols: the request at `index` was executed at `first` already. */
export const repeated = event(
  'plain',
  { index: number, first: number },
  'The command at {index} repeats the one at {first}: it changes nothing',
  { dedupeFields: ['index'], decisionFields: ['index', 'first'] },
);

/** What a person asked a leader to do, through the replica `requester`. */
export interface LeaderRequest {
  readonly requester: ReplicaId;
  readonly operation: OperatorRequest;
}

/** Whether a {@link LeaderRequest} is still in progress after an event. */
export type RequestProgress = 'goes on' | 'over';

/** The data with which the event list collapses similar events into one line. */
export interface EventGrouping {
  /** The name of the replica. */
  readonly replicaName: string;
  /**
   * The sentence without the replica's name, used to group equal events; `null` if it describes no action of the
   * replica.
   */
  readonly actionText: string | null;
  readonly activity: string | null;
  readonly groupLabel: string | null;
}

/** A line in the list of events. */
export interface EventSentence {
  readonly text: string;
  readonly tone: Tone;
  /** Screens show only the first line of each topic; `null`: always show this line. */
  readonly dedupeKey: string | null;
  /** Identifies the decision that this line belongs to; `null` unless the event occurs with every decision. */
  readonly decisionKey: string | null;
  /** The id of the rule in the protocol's README that caused the event; `null` if none is named. */
  readonly rule: string | null;
  readonly rationale: Rationale | null;
  /** Whether the sentence is about the whole cluster. A screen then does not trust the report of a single replica. */
  readonly isClusterWide: boolean;
  /** The term or view that the replica says it leads; `null` for other events. */
  readonly ledTerm: number | null;
  readonly grouping: EventGrouping;
}

export interface EventTable<N> {
  readonly schema: v.GenericSchema<unknown, N>;
  /** Builds the line that the event list shows for `note`; `null` if the event is not shown. */
  describe(note: N, context: EventContext): EventSentence | null;
  /** The rule behind `note`, and the answer to "Why?". An event that is not shown has them too. */
  explain(note: N): Pick<EventSentence, 'rule' | 'rationale'>;
  /** True for events that occur with every decision, and for hidden events. Screens need only a sample of these. */
  isRoutine(note: N): boolean;
  /** Whether `note` is a step of a leader's change, or says that the new leader has begun; `null` if neither. */
  leaderChangeRoleOf(note: N): 'step' | 'end' | null;
  /** The name of the note's row in the table, such as `checkpointStable`. */
  kindOf(note: N): string;
}

/** Matches an optional part in brackets, or the name of a field in braces. */
const placeholderPattern = /\[([^\]]*)\]|\{(\w+)\}/g;
const emptyContext: EventContext = { who: '' as ReplicaId, nameOf: () => '', waited: '' };

function noteSchemasOf(kinds: EventKinds) {
  return Object.entries(kinds).map(([note, { fields }]) => {
    const entries = Object.entries(fields).map(([name, { schema }]) => [name, schema] as const);
    return v.strictObject({ note: v.literal(note), ...Object.fromEntries(entries) });
  });
}

/** Puts the fields of `note` into words. */
function formatterOf<K extends EventKinds>(
  kinds: K,
  note: NoteOf<K>,
  { who, nameOf, waited }: EventContext,
) {
  const { fields } = kinds[note.note] as EventKind<EventFields>;
  const format = (name: string): Phrase => {
    if (name === 'who') return nameOf(who);
    if (name === 'waited') return waited;
    const field = fields[name];
    return field ? field.format(note[name as keyof typeof note], nameOf, fill) : `{${name}}`;
  };
  const fill = (wording: string): string =>
    wording.replace(placeholderPattern, (_, part: string | undefined, name: string) => {
      if (part === undefined) return format(name) ?? '';
      const isComplete = [...part.matchAll(placeholderPattern)].every(([, , fieldName]) =>
        format(fieldName ?? ''),
      );
      return isComplete ? fill(part) : '';
    });
  return { fill, isShown: Object.keys(fields).every((name) => format(name) !== null) };
}

function textByValue(by: TextByValue | undefined, note: object): Phrase {
  if (typeof by === 'string') return by;
  const values: unknown[] = Object.values(note);
  return Object.entries(by ?? {}).find(([value]) => values.includes(value))?.[1] ?? null;
}

/** Builds a protocol's event schema and sentences from its `kinds`. `reasons` is keyed by `note` or by `note reason`. */
export function eventTable<K extends EventKinds>(
  kinds: K,
  reasons: Readonly<Partial<Record<string, Rationale>>> = {},
): EventTable<NoteOf<K>> {
  function explain(note: NoteOf<K>): Pick<EventSentence, 'rule' | 'rationale'> {
    const { reason } = note as { readonly reason?: unknown };
    return {
      rule: textByValue((kinds[note.note] as EventKind<EventFields>).rule, note),
      rationale: reasons[`${note.note} ${String(reason)}`] ?? reasons[note.note] ?? null,
    };
  }

  function describe(note: NoteOf<K>, context: EventContext): EventSentence | null {
    const kind = kinds[note.note] as EventKind<EventFields>;
    const { tone, sentence, dedupeFields, decisionFields } = kind;
    const { fill, isShown } = formatterOf(kinds, note, context);
    if (sentence === null || !isShown) return null;
    const valueOf = (name: string): unknown => note[name as keyof typeof note];
    const keyOf = (names: readonly string[]): string =>
      names
        .map(valueOf)
        .map((value) => (value && typeof value === 'object' ? JSON.stringify(value) : value))
        .join(' ');
    const textFor = (by?: TextByValue): Phrase => fillPhrase(textByValue(by, note), fill);
    const action = /^\{who\}(?! is )(.*)/.exec(sentence)?.[1] ?? null;
    return {
      text: fill(sentence),
      tone,
      dedupeKey: dedupeFields ? keyOf(['note', ...dedupeFields]) : null,
      decisionKey: decisionFields ? keyOf(decisionFields) : null,
      ...explain(note),
      isClusterWide: !sentence.includes('{who}'),
      ledTerm: kind.ledTermField === undefined ? null : Number(valueOf(kind.ledTermField)),
      grouping: {
        replicaName: context.nameOf(context.who),
        actionText: fillPhrase(action, formatterOf(kinds, note, { ...context, waited: '' }).fill),
        activity: textFor(kind.activity),
        groupLabel: textFor(kind.groupLabel),
      },
    };
  }

  function isRoutine(note: NoteOf<K>): boolean {
    const { decisionFields, sentence } = kinds[note.note] as EventKind<EventFields>;
    return (
      decisionFields !== undefined ||
      sentence === null ||
      !formatterOf(kinds, note, emptyContext).isShown
    );
  }

  function leaderChangeRoleOf(note: NoteOf<K>): 'step' | 'end' | null {
    const { tone, ledTermField, endsLeaderChange } = kinds[note.note] as EventKind<EventFields>;
    if (ledTermField !== undefined || endsLeaderChange) return 'end';
    return tone === 'election' && !isRoutine(note) ? 'step' : null;
  }

  return {
    schema: v.variant('note', noteSchemasOf(kinds) as never),
    describe,
    explain,
    kindOf: ({ note }) => note,
    isRoutine,
    leaderChangeRoleOf,
  };
}
