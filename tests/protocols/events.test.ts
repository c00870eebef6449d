/** Each event is declared once; its schema and its text for people follow from that. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import {
  commandsField,
  event,
  eventTable,
  type EventTable,
  number,
  oneOfField,
  optionalField,
  quotedTextField,
  replica,
  replicasField,
} from '#protocols/shared/contract/display/events.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { hotStuffEvents } from '#protocols/hotstuff/events.ts';
import { pbftEvents } from '#protocols/pbft/events.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import { r, roster, putSummary } from './fixtures/ids.ts';
import { nonEmpty } from '../setup/present.ts';

const names = ['Ana', 'Ben', 'Cleo', 'Dan'];
const nameOf = (id: ReplicaId): string => names[roster(4).indexOf(id)] ?? '?';
const scene = { who: r(1), nameOf, waited: '2.1 s' };

describe('an event', () => {
  const moved = event(
    'plain',
    {
      to: optionalField(replica),
      without: replicasField(''),
      key: quotedTextField,
      reason: oneOfField({ late: '{key} was late[ by {waited}]', calm: null }),
    },
    '{who} moves[ to {to}][ without {without}]: {reason}',
    { dedupeFields: ['to'], decisionFields: ['key'] },
  );
  const table = eventTable({ moved, idle: event('plain', { n: number }, null) });
  const note = {
    note: 'moved',
    to: r(0),
    without: [r(2), r(3)],
    key: 'x',
    reason: 'late',
  } as const;
  const textOf = (...[told, by = scene]: [typeof note | object, typeof scene?]) =>
    table.describe({ ...note, ...told }, by)?.text;

  test('puts its fields into its sentence, and leaves out empty parts', () => {
    expect(textOf({})).toBe('Ben moves to Ana without Cleo and Dan: x was late by 2.1 s');
    expect(textOf({ to: null, without: [] })).toBe('Ben moves: x was late by 2.1 s');
    expect(textOf({ to: null }, { ...scene, waited: '' })).toBe(
      'Ben moves without Cleo and Dan: x was late',
    );
  });

  test('never treats a name or a text as a template', () => {
    const odd = { ...scene, nameOf: () => '{key}[$&]' };
    expect(textOf({ without: [], key: "{who}[ or ]$'#" }, odd)).toBe(
      "{key}[$&] moves to {key}[$&]: {who}[ or ]$'# was late by 2.1 s",
    );
  });

  test('is routine if screens do not show it, or if it comes with every decision', () => {
    expect(table.describe({ ...note, reason: 'calm' }, scene)).toBeNull();
    expect(table.describe({ note: 'idle', n: 1 }, scene)).toBeNull();
    expect(table.isRoutine({ note: 'idle', n: 1 })).toBe(true);
    expect(table.isRoutine(note)).toBe(true);
    expect(table.describe(note, scene)).toMatchObject({
      dedupeKey: `moved ${r(0)}`,
      decisionKey: 'x',
    });
  });

  test('is accepted only with its own fields and valid values', () => {
    expect(v.is(table.schema, note)).toBe(true);
    for (const bad of [{ reason: 'x' }, { to: 'Ana' }, { more: 1 }, { note: 'idle' }]) {
      expect(v.is(table.schema, { ...note, ...bad })).toBe(false);
    }
  });
});

describe('in plain words', () => {
  test('[P14] [P19] [P20] PBFT says why a replica asks for a view, and who will lead it', () => {
    const format = (reason: 'request-late' | 'new-view-late' | 'others-move') =>
      pbftEvents.describe(
        { note: 'viewChangeStarted', view: 4, primary: r(0), late: r(3), reason },
        scene,
      )?.text;
    const asks = 'Ben asks for view 4, with Ana as its primary: ';
    expect(format('request-late')).toBe(
      `${asks}a command has waited for 2.1 s with Dan as the primary`,
    );
    expect(format('new-view-late')).toBe(`${asks}Dan did not begin the previous view within 2.1 s`);
    expect(format('others-move')).toBe(`${asks}f + 1 others move on, and one of them is honest`);
  });

  test('[PS4] PBFT reports what a liar did, but not proposals that are merely late', () => {
    const note = { note: 'prePrepareRefused', from: r(0), view: 0, n: 7 } as const;
    expect(pbftEvents.describe({ ...note, reason: 'second-digest' }, scene)?.text).toBe(
      'Ben refuses the proposal of Ana for slot 7: it proposed something else for that slot before',
    );
    expect(pbftEvents.describe({ ...note, reason: 'other-view' }, scene)).toBeNull();
  });

  test('[C8] HotStuff says why a block is refused', () => {
    const note = { note: 'proposalRefused', from: r(0), view: 7 } as const;
    expect(hotStuffEvents.describe({ ...note, reason: 'second-block' }, scene)?.text).toBe(
      'Ben refuses the block of Ana for view 7: it already proposed another in that view',
    );
  });

  test('[C3] HotStuff says why a vote is withheld, but not for blocks that are merely late', () => {
    const note = { note: 'voteWithheld', from: r(3), view: 7 } as const;
    expect(hotStuffEvents.describe({ ...note, reason: 'locked' }, scene)?.text).toBe(
      'Ben does not vote for the block of Dan for view 7: it leaves out a block that may be committed',
    );
    expect(hotStuffEvents.describe({ ...note, reason: 'other-view' }, scene)).toBeNull();
  });
});

describe('an event with commands', () => {
  const fields = { batch: commandsField('nothing') };
  const table = eventTable({
    wants: event('plain', fields, '{batch}', { dedupeFields: ['batch'] }),
  });
  const noteOf = (...commands: Command[]) =>
    ({ note: 'wants', batch: summarizeBatch(commands.map((command) => ({ command }))) }) as const;
  const put: Command = { op: 'put', key: 'k', value: 'v' };

  test.each<[string, Command[]]>([
    ['nothing', []],
    ['put k = v and 2 more', [put, put, put]],
    ['cas k: absent → v', [{ op: 'cas', key: 'k', expected: null, value: 'v' }]],
    ['stop → next', [{ op: 'stop', successor: 'next' }]],
    ['put k = " and', [{ ...put, value: '”\nand' }]],
  ])('reads as %s', (text, commands) => {
    expect(table.describe(noteOf(...commands), scene)?.text).toBe(text);
  });

  test('has one topic for each command', () => {
    const notes = [put, { ...put }, { ...put, value: 'w' }].map((command) => noteOf(command));
    expect(new Set(notes.map((note) => table.describe(note, scene)?.dedupeKey)).size).toBe(2);
  });

  test('has only the start of a long command, and no words of its own', () => {
    const long = { ...put, value: 'v'.repeat(1_000) };
    expect(v.is(table.schema, noteOf(long))).toBe(true);
    for (const batch of [{ command: long }, { label: 'Committed' }]) {
      expect(v.is(table.schema, { note: 'wants', batch })).toBe(false);
    }
  });
});

test('[C20] a view started by a certificate is routine, one started by timeouts is not', () => {
  const entered = { note: 'viewEntered', view: 6, leader: null } as const;
  expect(hotStuffEvents.isRoutine({ ...entered, by: 'certificate' })).toBe(true);
  expect(hotStuffEvents.isRoutine({ ...entered, by: 'timeouts' })).toBe(false);
  expect(hotStuffEvents.isRoutine({ note: 'committed', view: 5, height: 5 })).toBe(true);
});

type Schema = v.GenericSchema & {
  readonly options?: readonly unknown[];
  readonly literal?: unknown;
};
const scalars = [0, 1, 5, true, false, null, r(3), 'abc', '0'.repeat(64), 'f'.repeat(64)];
const batches = [{}, { ...putSummary('k', 'v'), more: 2 }];
const values = [...scalars, ...batches, [], [r(0), r(2)], { index: 3, term: 1 }];

/** Every event of `table`, with every combination of possible field values. */
function eventsOf(table: EventTable<unknown>): Record<string, unknown>[] {
  const { options } = table.schema as unknown as {
    readonly options: readonly { readonly entries: Readonly<Record<string, Schema>> }[];
  };
  return options.flatMap(({ entries }) =>
    Object.entries(entries).reduce<Record<string, unknown>[]>(
      (notes, [name, schema]) => {
        const possible =
          schema.options ?? [...values, schema.literal].filter((x) => v.is(schema, x));
        return notes.flatMap((note) =>
          nonEmpty(possible).map((value) => ({ ...note, [name]: value })),
        );
      },
      [{}],
    ),
  );
}

test.each(protocolNames)('all events of %s give complete sentences', (name) => {
  const { events } = protocolNamed(name);
  const notes = eventsOf(events);
  expect(notes.length).toBeGreaterThan(10);
  for (const waited of ['', '2.1 s']) {
    const texts = notes.map(
      (note) => events.describe(note, { ...scene, waited })?.text ?? 'Nothing',
    );
    expect(
      texts.filter(
        (text) => !/^[A-Z0-9]/.test(text) || /[{}[\]#]|undefined|null| {2}|[: ]$/.test(text),
      ),
    ).toEqual([]);
  }
});

test.each(['raft', 'paxos', 'vr', 'zab', 'pbft', 'tendermint', 'hotstuff', 'honeybadger'] as const)(
  '%s says why at each refusal, and names a lesson',
  (name) => {
    const { events } = protocolNamed(name);
    const needsReason = /Refused|Withheld|Ignored|Lost|steppedDown|truncated|rolledBack|repeated/;
    const explained = eventsOf(events).flatMap((note) => {
      const told = events.describe(note, scene);
      return told && (told.rationale || needsReason.test(String(note['note']))) ? told : [];
    });
    for (const { rationale, text } of nonEmpty(explained)) {
      expect(lessonNamed(rationale?.lesson), text).toBeDefined();
    }
  },
);
