/**
 * A lecturer's plan for an hour, as plain data. It is also the format of links, files and local storage. Every
 * saved agenda must still open, so nothing in it is renamed.
 * The schema accepts unfinished items, because the editor saves every change: {@link agendaItemProblem} says what is missing.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { textSchema, type DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { experimentNameSchema } from '#runtime/hall/experiment-messages.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import { formatVersionProblem } from '#runtime/version/formats.ts';

export const agendaVersion = 1;

/**
 * An agenda's size limits; text lengths are in UTF-16 units. Displayed texts must stay within a lesson's limit of
 * 1,000, even after `escapeMentions` doubles each brace.
 */
export const agendaLimits = {
  itemsMax: 40,
  titleMax: 120,
  /** The longest question, explanation or sentence. */
  textMax: 500,
  answerMax: 200,
  answersMin: 2,
  answersMax: 6,
  noteMax: 1_000,
  minutesMax: 240,
} as const;

const { itemsMax, titleMax, textMax, answerMax, answersMin, answersMax } = agendaLimits;
const title = textSchema(titleMax);
const text = textSchema(textMax);
const name = v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/));

/** The optional fields of every item. An item without `minutes` has its default duration. */
const extras = {
  note: v.exactOptional(textSchema(agendaLimits.noteMax)),
  minutes: v.exactOptional(v.pipe(integerSchema, v.maxValue(agendaLimits.minutesMax))),
};

const question = {
  type: v.literal('question'),
  text,
  answers: v.pipe(v.array(textSchema(answerMax)), v.minLength(answersMin), v.maxLength(answersMax)),
  /** The index of the right answer; `null` if none is right. */
  right: v.nullable(v.pipe(integerSchema, v.maxValue(answersMax - 1))),
  why: text,
};
const sentence = { type: v.literal('sentence'), text };
const groups = {
  type: v.literal('groups'),
  protocol: name,
  /** The first line on the phones of all groups. It may be empty. */
  instruction: textSchema(groupLimits.instructionCharactersMax),
  /** An experiment deals out roles, and is counted. Its own protocol then holds. Without one, people play freely. */
  experiment: v.exactOptional(experimentNameSchema),
};

const itemSchema = v.variant('type', [
  v.strictObject({ type: v.literal('lesson'), id: name, ...extras }),
  // A scenario item stores its title, so that listing the items does not load a protocol's code.
  v.strictObject({ type: v.literal('scenario'), protocol: name, name, title, ...extras }),
  v.strictObject({ ...question, ...extras }),
  v.strictObject({ ...sentence, ...extras }),
  // `alone` is the id of the lesson that a person without a class plays instead.
  v.strictObject({ ...groups, alone: v.exactOptional(name), ...extras }),
]);
export type AgendaItem = DeepReadonly<v.InferOutput<typeof itemSchema>>;
export type CustomQuestion = Extract<AgendaItem, { type: 'question' }>;
export type GroupsItem = Extract<AgendaItem, { type: 'groups' }>;

export const agendaSchema = v.strictObject({
  version: v.literal(agendaVersion),
  title,
  items: v.pipe(v.array(itemSchema), v.maxLength(itemsMax)),
});
export type Agenda = DeepReadonly<v.InferOutput<typeof agendaSchema>>;

const anyVersionSchema = v.object({ version: v.number(), items: v.array(v.unknown()) });

/** An error message if `data` is an agenda of another format version; else `null`. */
export const agendaVersionProblem = (data: unknown): string | null =>
  v.is(anyVersionSchema, data)
    ? formatVersionProblem({ name: 'agenda', version: agendaVersion }, data.version)
    : null;

/** The position in an agenda: the index of the running item, from 0, and the number of items. */
export const agendaPositionSchema = v.strictObject({ index: integerSchema, count: integerSchema });

/** The address of a lesson or a scenario within Synod, without `#/`. */
export const agendaItemRouteSchema = v.pipe(
  v.string(),
  v.regex(/^(lessons|scenarios)(\/[\w-]{1,64}){1,2}$/),
);

/** An agenda item that needs no cluster, as it is sent to the screens. It omits the lecturer's private note. */
export const slideItemSchema = v.variant('type', [
  v.strictObject({ ...question, title }),
  v.strictObject({ ...sentence, title }),
  v.strictObject({ ...groups, title }),
  v.strictObject({
    type: v.literal('scenario'),
    title,
    route: agendaItemRouteSchema,
    stops: v.pipe(v.array(v.strictObject({ title, text })), v.minLength(1), v.maxLength(16)),
  }),
  // A lesson or a scenario that only runs for one person.
  v.strictObject({ type: v.literal('alone'), title, route: agendaItemRouteSchema }),
]);
export type SlideItem = DeepReadonly<v.InferOutput<typeof slideItemSchema>>;

/** The lesson that replaces a groups item for a person who is alone; `item` itself if it names none. */
export const itemForOnePerson = (item: AgendaItem): AgendaItem =>
  item.type === 'groups' && item.alone ? { type: 'lesson', id: item.alone } : item;

/** Whether one lesson replaces both the item at `index` and the next one. */
export function sharesLessonWithNext({ items }: Agenda, index: number): boolean {
  const [own, next] = items
    .slice(index, index + 2)
    .map((item) => item.type === 'groups' && item.alone);
  return Boolean(own) && own === next;
}

export const agendaForOnePerson = (agenda: Agenda): Agenda => ({
  ...agenda,
  items: agenda.items.filter((_, i) => !sharesLessonWithNext(agenda, i)).map(itemForOnePerson),
});

const isBlank = (written: string): boolean => written.trim() === '';

/** Says why a custom question or sentence cannot be shown; empty if it can. */
export function agendaItemProblem(item: AgendaItem): string {
  if (item.type === 'sentence') return isBlank(item.text) ? 'The sentence is empty.' : '';
  if (item.type !== 'question') return '';
  if (isBlank(item.text)) return 'The question is empty.';
  const empty = item.answers.findIndex(isBlank);
  if (empty >= 0) return `Answer ${empty + 1} is empty.`;
  return (item.right ?? 0) < item.answers.length ? '' : 'The right answer is none of its answers.';
}

/** Returns `agenda` without the lecturer's notes, for students. It still contains the right answers. */
export const withoutPrivateNotes = (agenda: Agenda): Agenda => ({
  ...agenda,
  items: agenda.items.map(({ note: _note, ...item }) => item),
});
