/** Names, keys and values on their way to a screen: tagged when they come, and filtered when they are shown. */
import * as v from 'valibot';
import { beforeEach, describe, expect, test } from 'vitest';
import { type Command, commandOps, fieldsOf } from '#protocols/shared/contract/service/commands.ts';
import { storeReportAppendersMax, storeReportSchema } from '#runtime/room/messages.ts';
import { buildStoreReport } from '#runtime/room/status-reports.ts';
import { StorePublisher } from '#runtime/tab/replica/store-publisher.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import {
  entrySchema,
  messageSummarySchema,
  summarizeBatch,
  summarySchema,
} from '#protocols/shared/contract/display/summary.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { commandSchema, resultSchema } from '#protocols/shared/contract/service/client.ts';
import { shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import { storeEvents } from '#protocols/noconsensus/events.ts';
import {
  describeMessage,
  describeReply,
  describeRequests,
  messageDescriptionSchema,
  descriptionText,
  type MessageDescription,
} from '#runtime/tab/message-description.ts';
import { type MemberId, clientId } from '#protocols/shared/contract/ids.ts';
import {
  hideTexts,
  renameMember,
  textFingerprintOf,
  unhideTexts,
} from '#runtime/room/moderation/moderation-config.ts';
import {
  writerClaimsMax,
  indexedTextCharactersMax,
} from '#runtime/room/moderation/writer-index.ts';
import {
  createTextFilter,
  type UntrustedTextFilter,
} from '#ui/cluster/model/untrusted/text-filter.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';
import { memberNameTag, freeTextTag } from '#runtime/room/moderation/text-tags.ts';
import { hideableTextsOf } from '#ui/cluster/model/untrusted/hideable-texts.ts';
import { seatFixture } from './fixtures.ts';
import { put, r } from '../../../protocols/fixtures/ids.ts';
import { ModerationFixture } from '../../../runtime/room/moderation-fixture.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';

const ana = r(0);
const ben = r(1);
const eve = r(2);
let room: ModerationFixture;
let tagger: UntrustedTextTagger;
let filter: () => UntrustedTextFilter;

beforeEach(() => {
  room = new ModerationFixture({ [ana]: 'Ana', [ben]: 'Ben', [eve]: 'RUDE NAME' });
  tagger = new UntrustedTextTagger(room.moderation);
  filter = createTextFilter(room.moderation);
});

/** Ana's session. It needs no epoch for events of the store. */
const session = { id: ana, run: null };

/** What a screen keeps of an entry in the log of `witness`. */
function entryOf(writer: MemberId, command: Command, witness = ana) {
  const entry = {
    index: 1,
    term: 1,
    kind: 'command',
    batch: summarizeBatch([{ command }]),
    writer,
  } as const;
  return tagger.data(entrySchema, entry, witness);
}

/** The text of that entry. */
const logged = (writer: MemberId, command: Command, witness = ana): string =>
  batchText(entryOf(writer, command, witness).batch);

/** The sentence for a note of Ana's replica. */
function noted(writer: MemberId, command: Command): string {
  const write = summarizeBatch([{ command }]);
  const note = { note: 'stored', write, writer, time: 1, seq: 1 } as const;
  const circumstances = { who: ana, nameOf: memberNameTag, waited: '' };
  return present(storeEvents.describe(tagger.data(storeEvents.schema, note, ana), circumstances))
    .text;
}

/** What a screen keeps of a value that its client read. */
const answerOf = (value: string): string | null =>
  tagger.data(resultSchema, { ok: true, value }, ana).value;

/** The store of Ana's replica. */
function stored(entries: [string, string][], ids: (MemberId | null)[]) {
  const writers = ids.map((id) => ({ key: id ? [id] : [], value: id }));
  const event = tagger.event({ type: 'store', from: ana, entries, writers, total: 0 }, session);
  return event.type === 'store' ? event.entries : [];
}

/** The row of the sheet that starts like this. */
function rowOf(start: string) {
  const rows = filter()(hideableTextsOf(room.moderation, ana));
  const row = rows.find(({ text }) => text.startsWith(start));
  if (!row) throw new Error(`no row for ${start}`);
  return row;
}

describe('a removal', () => {
  test('[T6] hides the name, the keys and the values in what the screen has kept', () => {
    const line = `${memberNameTag(eve)} wrote ${logged(eve, put('RUDE KEY', 'RUDE VALUE'))}`;
    const past = { moments: [{ line, honest: logged(ben, put('dinner', 'stew')) }] };
    expect(filter()(past).moments[0]?.line).toBe('RUDE NAME wrote put RUDE KEY = RUDE VALUE');
    room.remove(eve);
    expect(filter()(past).moments).toEqual([
      { line: 'Removed guest wrote put (hidden) = (hidden)', honest: 'put dinner = stew' },
    ]);
  });

  test.each<Command>([
    put('RUDE=RUDE', 'RUDE=RUDE'),
    put('k', 'x, put RUDE and 2 more'),
    put('k', `${freeTextTag('x')}RUDE\ufdd1RUDE\nRUDE`),
    put('RUDE'.repeat(30), 'RUDE'),
    { op: 'cas', key: 'RUDE: RUDE', expected: 'RUDE → RUDE', value: 'RUDE' },
    { op: 'get', key: 'RUDE' },
    { op: 'stop', successor: 'RUDE' },
  ])('[T6] leaves nothing of %j', (command) => {
    const whole = tagger.data(commandSchema, command, ana, eve);
    const tagged = [logged(eve, command), whole, noted(eve, command)];
    expect(filter()(tagged[1])).toEqual(command);
    room.remove(eve);
    expect(JSON.stringify(filter()(tagged))).not.toContain('RUDE');
  });

  test.each(commandOps)('[T6] hides each key and value of a %s in a note, and no more', (op) => {
    const fields = fieldsOf(op).map(({ name, fromText }, i) => [name, fromText(`1${i}`)]);
    const command = { op, ...Object.fromEntries(fields) } as Command;
    const tagged = noted(eve, command);
    const text = shortCommand(command).replace('=', ' = ');
    expect(filter()(tagged)).toBe(`Ana stored “${text}”`);
    room.remove(eve);
    expect(filter()(tagged)).toBe(`Ana stored “${text.replace(/1\d/g, '(hidden)')}”`);
  });

  test('[T6] does not hide what an honest person wrote too, before or after the guest', () => {
    const lines = [eve, ben, eve].map((writer) => logged(writer, put('dinner', 'stew')));
    room.remove(eve);
    expect(filter()(lines[1])).toBe('put dinner = stew');
  });

  test.each<Command>([
    { op: 'get', key: 'RUDE' },
    { op: 'delete', key: 'RUDE' },
    { op: 'append', key: 'RUDE', value: 'x' },
    { op: 'cas', key: 'RUDE', expected: 'RUDE VALUE', value: 'x' },
  ])('[T6] hides the texts that somebody else has only quoted in %j', (command) => {
    const own = tagger.event({ type: 'sent', id: 1, command } as never, session);
    const tagged = [logged(eve, put('RUDE', 'RUDE VALUE')), logged(ben, command), own];
    room.remove(eve);
    expect(JSON.stringify(filter()(tagged))).not.toContain('RUDE');
  });

  test('leaves the own read of a key that nobody wrote', () => {
    const sent = { type: 'sent', id: 1, command: { op: 'get', key: 'absent' } } as const;
    room.remove(eve);
    expect(filter()(tagger.event(sent as never, session))).toEqual(sent);
  });

  test('shows a text as soon as its writer is known, also in a part of the view that has not changed', () => {
    room.remove(eve);
    const view = { store: [{ value: freeTextTag('stew') }] };
    expect(filter()(view)).toEqual({ store: [{ value: '(hidden)' }] });
    logged(ben, put('dinner', 'stew'));
    expect(filter()(view)).toEqual({ store: [{ value: 'stew' }] });
  });

  test('[T6] hides what a seat wrote under a key that never entered the room', () => {
    const lines = [logged(r(9), put('RUDE', 'RUDE')), logged(ben, put('dinner', 'stew'))];
    room.remove(eve);
    expect(filter()(lines)).toEqual(['put (hidden) = (hidden)', 'put dinner = stew']);
  });

  test('[T6] hides what the seat said in the name of others, and its own words', () => {
    const message = { name: 'RUDE', term: 1, shape: 'request', heavy: false } as const;
    const summary = { ...present(seatFixture(2).summary), assumptionBroken: 'RUDE' };
    const tagged = [
      logged(ben, put('RUDE', 'RUDE TOO'), eve),
      tagger.data(messageSummarySchema, message, eve),
      tagger.data(summarySchema(undefined), summary, eve),
    ];
    expect(rowOf('RUDE TOO').by).toBe('by Ben (says RUDE NAME)');
    room.remove(eve);
    expect(JSON.stringify(filter()(tagged))).not.toContain('RUDE');
  });

  test('leaves the words that a room writes by itself', () => {
    const own = logged(eve, put('lunch', 'soup'));
    room.remove(eve);
    expect(filter()(own)).toBe('put lunch = soup');
  });

  test('[T6] hides entries of an earlier epoch unless their writer is known', () => {
    logged(ben, put('dinner', 'stew'));
    room.remove(eve);
    const entries: [string, string][] = [
      ['dinner', 'stew'],
      ['RUDE', 'RUDE'],
    ];
    expect(filter()(stored(entries, [null, null])).flat()).toEqual([
      'dinner',
      'stew',
      '(hidden)',
      '(hidden)',
    ]);
  });

  // It must exceed the limit of claims, which takes a second.
  if (isFullSize) {
    test('[T6] of a seat that floods with false entries hides nothing that others said', () => {
      const honest = logged(ben, put('dinner', 'stew'));
      for (let i = 0; i < writerClaimsMax; i++) logged(r(i), put('dinner', `stew ${i}`), eve);
      room.remove(eve);
      expect(filter()(honest)).toBe('put dinner = stew');
    });
  }

  if (isFullSize) {
    test('[T6] holds after more writes than a tab remembers', () => {
      const first = logged(eve, put('k', 'RUDE'));
      for (let i = 0; i < writerClaimsMax; i++) logged(eve, put('k', `RUDE ${i}`));
      room.remove(eve);
      expect(filter()(first)).toBe('put (hidden) = (hidden)');
      expect(room.moderation.writers.newest().length).toBeLessThanOrEqual(writerClaimsMax);
    });
  }
});

describe('a hidden value', () => {
  test('[T6] of one letter garbles no other text, and can be shown again', () => {
    const tagged = [
      `${memberNameTag(ana)} has a ${logged(eve, put('k', 'a'))}`,
      logged(ben, put('banana', 'a b')),
    ];
    const { fingerprints } = hideableTextsOf(room.moderation, ana).at(-2) ?? { fingerprints: [] };
    room.order(hideTexts(fingerprints));
    expect(filter()(tagged)).toEqual(['Ana has a put k = (hidden)', 'put banana = a b']);
    room.order(unhideTexts(fingerprints));
    expect(filter()(tagged[0])).toBe('Ana has a put k = a');
  });

  test('[T6] stays hidden if 0.6.0 has listed it, and can be shown again', () => {
    const tagged = logged(eve, put('k', 'RUDE'));
    const [before] = rowOf('RUDE').fingerprints;
    room.order(hideTexts([textFingerprintOf('RUDE')]));
    expect(filter()(tagged)).toBe('put k = (hidden)');
    room.order(unhideTexts(rowOf('(hidden)').fingerprints));
    expect([filter()(tagged), rowOf('RUDE').fingerprints]).toEqual(['put k = RUDE', [before]]);
  });

  test('names the guest who has only read it', () => {
    logged(eve, { op: 'get', key: 'RUDE' });
    expect(rowOf('RUDE').by).toBe('by RUDE NAME');
  });

  test('[T6] is hidden where a log shortens it too, and is not in the room config', () => {
    const value = 'RUDE '.repeat(100);
    const tagged = [logged(eve, put('k', value)), stored([['k', value]], [eve])];
    room.order(hideTexts(rowOf('RUDE').fingerprints));
    expect(JSON.stringify([filter()(tagged), room.roomConfig])).not.toContain('RUDE');
  });
});

test.each<Command>([
  put('a=b', 'RUDE'),
  put('k', 'RUDE, put x and 2 more'),
  put('k', 'RUDE '.repeat(100)),
  { op: 'cas', key: 'k', expected: 'a → b', value: 'RUDE' },
])('[T6] a hidden value is hidden in a note, whatever %j looks like as text', (command) => {
  tagger.data(commandSchema, command, ana, eve);
  logged(eve, command);
  room.order(hideTexts(rowOf('RUDE').fingerprints));
  const shown = filter()(noted(eve, command));
  expect(shown).toMatch(/ \(hidden\)”$/);
  expect(shown).not.toContain('RUDE');
});

describe('a message that Ben’s replica passes on', () => {
  const request = {
    client: clientId(eve, '00000001'),
    seq: 1,
    ackedBelow: 1,
    command: put('k', 'RUDE'),
  };
  const result = { ok: true, value: 'RUDE' } as const;
  const cases: [string, MessageDescription][] = [
    ['n 3, batch put k=RUDE and 1 more', describeMessage({ n: 3, batch: [request, request] })],
    ['phase pre-commit, key RUDE', describeMessage({ phase: 'pre-commit', key: 'RUDE' })],
    ['put k=RUDE, put k=RUDE', describeRequests([request, request])],
    [
      'its command 1: RUDE',
      describeReply({ type: 'done', seq: 1, index: 1, result, leader: null }),
    ],
  ];

  describe.each(cases)('%s', (text, description) => {
    const described = (): string => {
      logged(ben, put('k', 'stew'));
      logged(eve, request.command);
      return descriptionText(tagger.data(messageDescriptionSchema, description, ben));
    };

    test('[T6] loses a hidden value, and no more', () => {
      const tagged = described();
      expect(filter()(tagged)).toBe(text);
      room.order(hideTexts(rowOf('RUDE').fingerprints));
      expect(filter()(tagged)).toBe(text.replaceAll('RUDE', '(hidden)'));
    });

    test('[T6] loses the value of a removed guest, and no more', () => {
      const tagged = described();
      room.remove(eve);
      expect(filter()(tagged)).toBe(text.replaceAll('RUDE', '(hidden)'));
    });
  });
});

describe('a value to which several people appended', () => {
  /** Ana's replica executes these commands. Returns what her screen keeps of the value of `chat`. */
  function chatAfter(...sent: (readonly [MemberId, Command])[]): string {
    const service = new Service();
    const publisher = new StorePublisher(service);
    const effects = sent.map(([writer, command], i) => {
      const request = { client: clientId(writer, '00000001'), seq: i + 1, ackedBelow: 1, command };
      const { result } = service.execute(request, i + 1);
      return { type: 'apply', index: i + 1, command, result, writer } as const;
    });
    publisher.add({ effects } as never);
    const report = publisher.nextReport(0);
    const event = report && tagger.event({ ...report, from: ana }, session);
    return event?.type === 'store' ? (event.entries[0]?.[1] ?? '') : '';
  }
  const append = (value: string): Command => ({ op: 'append', key: 'chat', value });
  const chat = () =>
    chatAfter([ben, put('chat', 'hi ')], [eve, append('RUDE')], [ben, append('!')]);

  test('[T6] is hidden whole if one of them is removed, although somebody else wrote last', () => {
    const tagged = [chat(), answerOf('hi RUDE!'), answerOf('hi '), freeTextTag('chat')];
    expect(filter()(tagged[0])).toBe('hi RUDE!');
    expect(rowOf('hi RUDE!').by).toBe('by RUDE NAME and Ben');
    room.remove(eve);
    expect(filter()(tagged)).toEqual(['(hidden)', '(hidden)', 'hi ', 'chat']);
  });

  test('stays if none of them is removed', () => {
    const tagged = chatAfter([ben, append('hi')], [ana, append(' there')]);
    room.remove(eve);
    expect(filter()(tagged)).toBe('hi there');
  });

  const spelled = (word: string) =>
    chatAfter(...word.split('').map((one) => [eve, append(one)] as const));

  /** A tab that has the facilitator's room config, and knows nothing of the store. */
  function reload(): void {
    const { hidden } = room.moderation.rules;
    room = new ModerationFixture({ [ana]: 'Ana' });
    room.order(hideTexts(hidden));
    tagger = new UntrustedTextTagger(room.moderation);
    filter = createTextFilter(room.moderation);
  }

  test.each(['RUDE', 'FU', '屄', 'RUDE'.repeat(20)])(
    '[T6] is hidden whole with its part %s, also on a tab that never saw the parts',
    (part) => {
      logged(eve, append(part));
      tagger.data(commandSchema, append(part), ana, eve);
      room.order(hideTexts(rowOf(part).fingerprints));
      reload();
      const values = [`hi ${part}`, `hi ${part}! more`, 'hi'];
      expect(filter()(values.map(answerOf))).toEqual(['(hidden)', '(hidden)', 'hi']);
    },
  );

  test('[T6] is cut off alike on a watcher and a seat, if its hidden part comes late', () => {
    logged(eve, append('RUDE'));
    room.order(hideTexts(rowOf('RUDE').fingerprints));
    const value = `${'y'.repeat(indexedTextCharactersMax - 2)}RUDE!`;
    const shown = filter()([value, value.slice(0, indexedTextCharactersMax)].map(answerOf));
    expect(shown).toEqual(Array(2).fill(`${'y'.repeat(223)}…`));
  });

  test('[T6] is hidden if a removed guest spelled it with parts that others wrote too', () => {
    for (const letter of 'RUDE') logged(ben, put('k', letter));
    const tagged = [spelled('RUDE'), answerOf('RUDE'), stored([['chat', 'RUDE']], [null])[0]?.[1]];
    room.remove(eve);
    expect(filter()(tagged)).toEqual(tagged.map(() => '(hidden)'));
  });

  test('[T6] can be hidden as a whole, and stays so when it grows', () => {
    const tagged = spelled('RUDE');
    room.order(hideTexts(rowOf('RUDE').fingerprints));
    expect(filter()([tagged, spelled('RUDE!')])).toEqual(['(hidden)', '(hidden)']);
  });

  test('[T6] cannot build a tower of marks from its parts', () => {
    expect(filter()(spelled(`e${'\u0301'.repeat(50)}`))).toBe('e\u0301');
  });

  test('[T6] reaches a watcher with as many writers as a report may have', () => {
    const by = Array<MemberId>(storeReportAppendersMax / 2).fill(ben);
    const entries = ['a', 'b', 'c'].map((key) => [key, `${key} grown`] as const);
    const writers = entries.map(() => ({ key: [ben], value: ben, extension: { from: 1, by } }));
    const run = { setting: { cluster: '0'.repeat(16) } } as never;
    const store = {
      type: 'store',
      entries,
      writers,
      total: 3,
      clients: [],
      isCrowded: false,
    } as const;
    const report = buildStoreReport(run, store);
    expect([report, { ...report, writers }].map((one) => v.is(storeReportSchema, one))).toEqual([
      true,
      false,
    ]);
    const event = tagger.event({ ...report, from: ana }, session);
    room.remove(eve);
    expect(filter()(event)).toMatchObject({ entries: [entries[0], entries[1], ['c', '(hidden)']] });
  });

  test('[T6] shows nothing behind an honest start if its parts are unknown', () => {
    const start = 'x'.repeat(indexedTextCharactersMax);
    stored([['chat', start]], [ben]);
    const tagged = stored([['chat', `${start}RUDE`]], [null])[0]?.[1];
    room.remove(eve);
    expect(filter()(tagged)).toBe(`${start.slice(0, 223)}…`);
  });
});

test('[T6] untrusted text cannot reorder a sentence, nor cover the lines around it', () => {
  room.order(renameMember(eve, 'علی'));
  const tower = `e${'\u0301'.repeat(50)}`;
  expect(
    filter()([memberNameTag(eve), `${memberNameTag(eve)}: 3 ${freeTextTag(`\u202e${tower}`)}`]),
  ).toEqual(['علی', '\u2068علی\u2069: 3 e\u0301']);
});

test('[T6] a value that passed the filter alone cannot reorder or end a sentence later', () => {
  const entry = entryOf(eve, put('k', '”علی'));
  expect(batchText(filter()(entry).batch)).toBe('put k = \u2068"علی\u2069');
});

test('the past is filtered again only if one of its names has changed', () => {
  const picture = { name: memberNameTag(ben) };
  const shown = filter()(picture);
  room.arrive(r(3), 'Dan');
  expect(filter()(picture)).toBe(shown);
  room.order(renameMember(ben, 'Maple'));
  expect(filter()(picture)).toEqual({ name: 'Maple' });
});
