/** Which lines of a recording stay out of a file after a removal, if no screen has shown their texts. */
import { expect, test } from 'vitest';
import { ChronicleExport } from '#runtime/saved-run/chronicle-export.ts';
import { createTextFilter } from '#ui/cluster/model/untrusted/text-filter.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { ModerationFixture } from '../room/moderation-fixture.ts';

const members = { Ana: r(0), Eve: r(1) };

test.each([
  { sender: 'Ana', writer: 'Eve', value: 'RUDE', isHidden: true },
  { sender: 'Eve', writer: 'Ana', value: 'RUDE', isHidden: true },
  { sender: 'Eve', writer: 'Eve', value: 'soup', isHidden: false },
  { sender: 'Ana', writer: 'Ana', value: 'kind', isHidden: false },
])('$value of $writer in a message from $sender, without Eve: hidden is $isHidden', (row) => {
  const room = new ModerationFixture({ [members.Ana]: 'Ana', [members.Eve]: 'Eve' });
  room.remove(members.Eve);
  const command = { op: 'put', key: 'lunch', value: row.value };
  const batch = [{ client: `${members[row.writer]}/00000000`, command }];
  const event = { type: 'receive', from: members[row.sender], message: { batch } };
  const exported = new ChronicleExport(null, room.moderation, createTextFilter(room.moderation)());
  expect(exported.hides({ type: 'step', at: 0, event, effects: [] })).toBe(row.isHidden);
});
