/**
 * A lying replica chooses every string in its trace. So each string that reaches a screen must be marked as foreign
 * text, or be unable to spell a word. A new protocol is checked here without any change to this file.
 */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import {
  clientIdSchema,
  commandSchema,
  replicaIdSchema,
  writerSchema,
} from '#protocols/shared/contract/service/client.ts';
import { event, eventTable, number } from '#protocols/shared/contract/display/events.ts';
import { untrustedText, schemaMarkOf } from '#protocols/shared/contract/display/untrusted-text.ts';
import { textSchema } from '#protocols/shared/contract/display/summary.ts';
import { traceBatchSchema } from '#runtime/host/trace/trace-wire.ts';
import { lieComparisonSchema } from '#runtime/lie/comparison.ts';
import { machineReportSchema } from '#runtime/reports/machine.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { messageDescriptionSchema } from '#runtime/tab/message-description.ts';
import { lieReportSchema } from '#runtime/tab/worker-messages.ts';
import { createTextFilter } from '#ui/cluster/model/untrusted/text-filter.ts';
import { mapUntrustedText, type SchemaNode } from '#runtime/room/moderation/schema-walk.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';
import { put, r } from '../../../protocols/fixtures/ids.ts';
import { ModerationFixture } from '../../../runtime/room/moderation-fixture.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { ExtremeValueGenerator, forgedText } from './extreme-values.ts';

/** A schema and the steps of its pipe, which may begin with another pipe. */
const stepsOf = (schema: SchemaNode): readonly SchemaNode[] =>
  (schema.pipe as readonly SchemaNode[] | undefined)?.flatMap(stepsOf) ?? [schema];

/** Such as `/^[0-9a-f]{64}$/`: nothing but hex digits, and a few signs between them. */
const hexPattern = /^\/\^\[(?:0-9|a-f|[ .?])+-?\](?:\*|\{\d+\})\$\/$/;

const isHex = (step: SchemaNode): boolean =>
  step.type === 'regex' && 'requirement' in step && hexPattern.test(String(step.requirement));

const isId = (step: SchemaNode): boolean => step === replicaIdSchema || step === clientIdSchema;

/**
 * The paths at which `schema` accepts a text of the sender's choice that a screen would not tag. It knows only the kinds
 * of schemas that `mapUntrustedText` enters, and reports all others.
 */
function freeStringsIn(schema: SchemaNode, path = '', isMarked = false): readonly string[] {
  const mark = schemaMarkOf(schema);
  const isTagged = isMarked || (mark !== undefined && mark !== 'writer');
  const inside = (parts: readonly unknown[], at = path): readonly string[] =>
    // A mark on a list or an object tags nothing.
    isTagged ? [path] : parts.flatMap((part) => freeStringsIn(part as SchemaNode, at));
  switch (schema.type) {
    case 'number':
    case 'boolean':
    case 'literal':
    case 'picklist':
      return [];
    case 'string':
      return isTagged || stepsOf(schema).some(isHex) ? [] : [path];
    case 'custom':
      return stepsOf(schema).some(isId) ? [] : [path];
    case 'nullable':
    case 'optional':
    case 'exact_optional':
      return freeStringsIn(schema.wrapped as SchemaNode, path, isTagged);
    case 'array':
      return inside([schema.item], `${path}[]`);
    case 'strict_tuple':
      return inside(schema.items ?? [], `${path}[]`);
    case 'variant':
      return inside(schema.options ?? []);
    case 'strict_object':
      return Object.entries(schema.entries ?? {}).flatMap(([name, part]) =>
        inside([part], `${path}.${name}`),
      );
    case 'record': {
      // Nothing tags a key, whatever its mark.
      const key = schema.key as SchemaNode;
      const isClosed = schemaMarkOf(key) === undefined && freeStringsIn(key).length === 0;
      return [...(isClosed ? [] : [`${path} keys`]), ...inside([schema.value], `${path}[]`)];
    }
    default:
      return [path];
  }
}

describe.each(roomProtocolNames)('a trace of %s', (name) => {
  const protocol = protocolNamed(name);
  const schema = traceBatchSchema(protocol);

  test('[T6] has no free string without a mark, in its notes, its summary or elsewhere', () => {
    expect(freeStringsIn(schema)).toEqual([]);
  });

  test('[T6] leaves no text of its sender on a screen once the sender is removed', () => {
    const ana = r(0);
    const eve = r(1);
    const room = new ModerationFixture({ [ana]: 'Ana', [eve]: 'Eve' });
    const tagger = new UntrustedTextTagger(room.moderation);
    const filter = createTextFilter(room.moderation);
    const extremes = new ExtremeValueGenerator(new SeededRandom(1, name), [ana, eve], [1]);
    const notes = nonEmpty((protocol.events.schema as SchemaNode).options ?? []);
    const schemas = [schema, ...notes] as v.GenericSchema[];
    const sent = schemas.map((one) => extremes.of(one));
    const kept = schemas.map((one, i) => tagger.data(one, sent[i], eve));
    expect(JSON.stringify(sent)).toContain(forgedText);
    expect(JSON.stringify(filter()(kept))).toBe(JSON.stringify(sent));
    room.remove(eve);
    expect(JSON.stringify(filter()(kept))).not.toContain(forgedText);
  });
});

test.each(
  Object.entries({
    machineReportSchema,
    descriptionSchema: messageDescriptionSchema,
    lieShownSchema: lieReportSchema,
    comparedStepSchema: lieComparisonSchema,
  }),
)('[T6] %s has no free string without a mark', (_, schema) => {
  expect(freeStringsIn(schema)).toEqual([]);
});

describe('the check', () => {
  const raft = protocolNamed('raft');
  const text = textSchema(20);
  const markedKey = untrustedText('words', text) as v.GenericSchema<string>;

  test('finds a free string in the note of a new protocol', () => {
    const motto = { schema: text, format: (words: string) => words };
    const events = eventTable({ boasted: event('plain', { n: number, motto }, '{who}: {motto}') });
    expect(freeStringsIn(traceBatchSchema({ ...raft, events }))).toEqual([
      '.events[].effects[].note.motto',
    ]);
  });

  test.each<[string, v.GenericSchema]>([
    ['a text', text],
    ['a text in a list that may be missing', v.nullable(v.array(text))],
    ['a pattern that fixes only the start', v.pipe(text, v.regex(/^[0-9a-f]*/))],
    ['a pattern with letters', v.pipe(text, v.regex(/^[a-z]*$/))],
    ['a pattern for one of several lines', v.pipe(text, v.regex(/^[0-9a-f]*$/m))],
    ['the keys of a record', v.record(markedKey, v.number())],
    ['a mark on a list', untrustedText('words', v.array(text))],
    ['a mark in a union, which nothing reads', v.union([untrustedText('words', text), v.number()])],
    ['an object with further fields', v.looseObject({})],
    ['a check of its own', v.custom((value) => typeof value === 'string')],
    ['anything', v.unknown()],
  ])('finds %s in a summary', (_, motto) => {
    const detail = v.strictObject({ motto });
    expect(freeStringsIn(traceBatchSchema({ ...raft, detail }))).toEqual([
      expect.stringMatching(/^\.summary\.detail\.motto/),
    ]);
  });
});

describe('the marks of a schema', () => {
  const spelled = (schema: v.GenericSchema, data: unknown) =>
    mapUntrustedText(schema, data, (text, kind, writer) => `${kind} ${text} ${writer}`);

  test('decide what is foreign, and the names of the fields do not', () => {
    const words = untrustedText('words', v.string());
    const schema = v.strictObject({
      text: v.picklist(['closed']),
      motto: v.nullable(words),
      absent: v.exactOptional(words),
      pair: v.strictTuple([v.number(), words]),
      byRole: v.record(v.picklist(['leader']), v.array(words)),
    });
    const data = { text: 'closed', motto: 'a', pair: [0, 'b'], byRole: { leader: ['c'] } };
    expect(spelled(schema, data)).toStrictEqual({
      text: 'closed',
      motto: 'words a null',
      pair: [0, 'words b null'],
      byRole: { leader: ['words c null'] },
    });
  });

  test('give a command the nearest writer around it', () => {
    const entry = v.strictObject({ by: v.nullable(writerSchema), command: commandSchema });
    const schema = v.strictObject({ by: writerSchema, entries: v.array(entry) });
    const entries = [r(1), null].map((by) => ({ by, command: put('k', 'v') }));
    expect(spelled(schema, { by: r(0), entries })).toMatchObject({
      entries: [r(1), r(0)].map((by) => ({ command: put(`key k ${by}`, `value v ${by}`) })),
    });
  });

  test('are refused in a variant whose key does not tell which option has them', () => {
    const option = <T>(part: v.GenericSchema<unknown, T>) =>
      v.strictObject({ type: v.literal('same'), part });
    const schema = v.variant('type', [option(commandSchema), option(v.number())]);
    expect(() => spelled(schema, { type: 'same', part: 1 })).toThrow('does not tell the options');
  });
});
