/** Every row of the table, against every way to break it. */
import { beforeEach, describe, expect, test } from 'vitest';
import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import { guardBurstMs, guardQueueMs, senderRoleWaitMs } from '#runtime/room/guard/guard.ts';
import { memberBudgetMs } from '#runtime/room/guard/member-budgets.ts';
import { messageCostMsOf } from '#runtime/room/guard/message-table.ts';
import { present } from '../../../setup/present.ts';
import { appMessageTable } from './app-message-table.ts';
import { GuardFixture, numberedMemberId, sectionOfSize } from './guard-fixture.ts';
import { allMessageSchemasOf } from './schemas.ts';
import { unboundedFieldsIn } from './unbounded-fields.ts';

const eve = numberedMemberId(1);
const types = [...allMessageSchemasOf(appMessageTable, protocolNamed('raft')).keys()];
let fixture: GuardFixture;

beforeEach(() => void (fixture = new GuardFixture()));

describe.each(types)('%s', (type) => {
  const row = appMessageTable.ruleOf(type);
  const bytesMax = Math.floor(row.kB * 1_000);
  /** Sends the question first, if the row needs one. */
  const send = (section = sectionOfSize(type)): void => {
    if (row.answers) fixture.guard.sent(eve, sectionOfSize(row.answers));
    fixture.send(eve, section);
  };

  test('[T3] passes from the roles of its row, and from no other member', () => {
    for (const roles of [['facilitator', 'watcher'], ['seat'], ['watcher'], []] as const) {
      fixture = new GuardFixture();
      fixture.roles.set(eve, roles);
      send();
      fixture.clock.advance(senderRoleWaitMs + 100);
      const mayPass = roles.some((role) => row.from.includes(role));
      expect(fixture.passed, roles.join()).toHaveLength(Number(mayPass));
      expect(fixture.guard.waitingBytes).toBe(0);
    }
  });

  test('[T3] is refused if it is too large, before or after unpacking', () => {
    send(sectionOfSize(type, bytesMax + 1));
    send(sectionOfSize(type, 40, bytesMax + 1));
    expect([fixture.passed.length, fixture.refusalsOf(eve)]).toEqual([0, 2]);
    send(sectionOfSize(type, 40, bytesMax));
    expect(fixture.passed).toHaveLength(1);
  });

  test('[T5] passes only at its rate, and a flood of it mutes its sender', () => {
    const largest = sectionOfSize(type, 40, bytesMax);
    const costMs = messageCostMsOf(row, bytesMax);
    for (let ms = 0; ms <= guardBurstMs + guardQueueMs + memberBudgetMs + 4 * costMs; ms += costMs)
      send(largest);
    expect(fixture.muted).toEqual([eve]);
    fixture.clock.advance(1_000);
    expect(fixture.passed.length).toBeLessThanOrEqual(Math.ceil(guardBurstMs / costMs) + 1);
    expect(fixture.guard.waitingBytes).toBe(0);
  });
});

test.each(types.filter((type) => appMessageTable.ruleOf(type).answers))(
  '[T3] %s passes only from a member that was asked, as often as it was asked',
  (type) => {
    const { answers, answersMax = 1 } = appMessageTable.ruleOf(type);
    fixture.guard.sent(numberedMemberId(2), sectionOfSize(present(answers)));
    fixture.send(eve, sectionOfSize(type));
    expect([fixture.passed.length, fixture.refusalsOf(eve)]).toEqual([0, 1]);
    fixture.send(numberedMemberId(2), sectionOfSize(type), answersMax + 1);
    expect(fixture.passed).toHaveLength(answersMax);
  },
);

test('[T3] only facilitators give orders, and only seats speak for a replica', () => {
  const only = (role: string) =>
    types.filter((type) => appMessageTable.ruleOf(type).from.join() === role);
  expect(only('facilitator')).toEqual(expect.arrayContaining(['lesson', 'lookBack']));
  const ofReplicas = ['steps', 'machine', 'store', 'declared', 'consensus', 'reply'];
  expect(only('seat')).toEqual(expect.arrayContaining(ofReplicas));
});

test('[T3] every list, text and number of every row has a bound', () => {
  const unbounded = roomProtocolNames.flatMap((name) => {
    const protocol = protocolNamed(name);
    const { statement } = protocol.accountability ?? {};
    const schemas = {
      ...Object.fromEntries(allMessageSchemasOf(appMessageTable, protocol)),
      ...(statement && { statement }),
    };
    return Object.entries(schemas).flatMap(([type, schema]) => unboundedFieldsIn(schema, type));
  });
  // The archive of evidence checks these with the protocol's schemas, in lists of bounded length.
  expect([...new Set(unbounded)]).toEqual([
    'evidence.evidence: unknown',
    'evidence.contents[]: unknown',
    'certificate.votes: unknown',
    'fork.sides[].votes: unknown',
    'fork.grounds: unknown',
    'fork.contents[]: unknown',
    // The desk checks these with the protocol's schema.
    'receipt.receipt.notes[]: unknown',
  ]);
});
