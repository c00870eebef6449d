/** The generator of `npm run lab -- stress hostile` covers the table, also when the table gets a new row. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { classifySection } from '#runtime/room/guard/sections.ts';
import { appMessageTable } from '../../runtime/room/guard/app-message-table.ts';
import { allMessageSchemasOf } from '../../runtime/room/guard/schemas.ts';
import { SeededRandom } from '../random.ts';
import { HostileMessages } from './messages.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { identityOf } from '../../setup/identities.ts';

const drawsCount = 6;
const cluster = '0123456789abcdef';

function messagesOf(protocol: ProtocolName): HostileMessages {
  const identity = identityOf(new Uint8Array(32).fill(1));
  const domain = { protocol, version: 1, cluster: cluster.repeat(4), epoch: 1 };
  const messages = new HostileMessages(
    { identity, mark: 'MARK', protocol, domain, table: appMessageTable },
    new SeededRandom(1),
  );
  messages.fuzzer.remember('cluster', cluster);
  return messages;
}

describe.each(['raft', 'pbft'] as const)('under %s', (protocol) => {
  const schemas = allMessageSchemasOf(appMessageTable, protocolNamed(protocol));

  test('[T3] every row with a schema is drawn, passes that schema, and has the size of its row', () => {
    const messages = messagesOf(protocol);
    expect(messages.types).toEqual([...schemas.keys()]);
    for (const type of nonEmpty(messages.types)) {
      for (let i = 0; i < drawsCount; i++) {
        const { message, bytes, section } = messages.draw(type, [500, 4_000]);
        expect(v.is(present(schemas.get(type)), message), type).toBe(true);
        expect(bytes, type).toBeLessThanOrEqual(1_000 * appMessageTable.ruleOf(type).kB);
        expect(classifySection(section, appMessageTable)?.type).toBe(type);
      }
    }
  });
});

test('draws have the largest number, the real cluster, the mark, and nearly the size of their row', () => {
  const messages = messagesOf('raft');
  const drawn = Array.from({ length: 12 }, () => messages.draw('steps', [Infinity]));
  const text = JSON.stringify(drawn.map(({ message }) => message));
  for (const part of [String(limits.integerMax), cluster, 'MARK']) expect(text).toContain(part);
  expect(Math.max(...drawn.map(({ bytes }) => bytes))).toBeGreaterThan(
    500 * appMessageTable.ruleOf('steps').kB,
  );
});
