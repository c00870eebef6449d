/** Every row of the table, against every way to break it. */
import { beforeEach, describe, expect, test } from 'vitest';
import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import { burstMs, queueMs, roleWaitMs } from '#runtime/room/guard/guard.ts';
import { budgetMs } from '#runtime/room/guard/budgets.ts';
import { costMsOf } from '#runtime/room/guard/table.ts';
import { present } from '../../../setup/present.ts';
import { table } from './app-table.ts';
import { Desk, member, sectionWith } from './desk.ts';
import { allSchemasOf } from './schemas.ts';
import { unboundedIn } from './unbounded.ts';

const eve = member(1);
const types = [...allSchemasOf(table, protocolNamed('raft')).keys()];
let desk: Desk;

beforeEach(() => void (desk = new Desk()));

describe.each(types)('%s', (type) => {
  const row = table.ruleOf(type);
  const bytesMax = Math.floor(row.kB * 1_000);
  /** Sends the question first, if the row needs one. */
  const send = (section = sectionWith(type)): void => {
    if (row.answers) desk.guard.sent(eve, sectionWith(row.answers));
    desk.send(eve, section);
  };

  test('[T3] passes from the roles of its row, and from no other member', () => {
    for (const roles of [['facilitator', 'watcher'], ['seat'], ['watcher'], []] as const) {
      desk = new Desk();
      desk.roles.set(eve, roles);
      send();
      desk.clock.advance(roleWaitMs + 100);
      const mayPass = roles.some((role) => row.from.includes(role));
      expect(desk.passed, roles.join()).toHaveLength(Number(mayPass));
      expect(desk.guard.waitingBytes).toBe(0);
    }
  });

  test('[T3] is refused if it is too large, before or after unpacking', () => {
    send(sectionWith(type, bytesMax + 1));
    send(sectionWith(type, 40, bytesMax + 1));
    expect([desk.passed.length, desk.refusalsOf(eve)]).toEqual([0, 2]);
    send(sectionWith(type, 40, bytesMax));
    expect(desk.passed).toHaveLength(1);
  });

  test('[T5] passes only at its rate, and a flood of it mutes its sender', () => {
    const largest = sectionWith(type, 40, bytesMax);
    const costMs = costMsOf(row, bytesMax);
    for (let ms = 0; ms <= burstMs + queueMs + budgetMs + 4 * costMs; ms += costMs) send(largest);
    expect(desk.muted).toEqual([eve]);
    desk.clock.advance(1_000);
    expect(desk.passed.length).toBeLessThanOrEqual(Math.ceil(burstMs / costMs) + 1);
    expect(desk.guard.waitingBytes).toBe(0);
  });
});

test.each(types.filter((type) => table.ruleOf(type).answers))(
  '[T3] %s passes only from a member that was asked, as often as it was asked',
  (type) => {
    const { answers, answersMax = 1 } = table.ruleOf(type);
    desk.guard.sent(member(2), sectionWith(present(answers)));
    desk.send(eve, sectionWith(type));
    expect([desk.passed.length, desk.refusalsOf(eve)]).toEqual([0, 1]);
    desk.send(member(2), sectionWith(type), answersMax + 1);
    expect(desk.passed).toHaveLength(answersMax);
  },
);

test('[T3] only facilitators give orders, and only seats speak for a replica', () => {
  const only = (role: string) => types.filter((type) => table.ruleOf(type).from.join() === role);
  expect(only('facilitator')).toEqual(expect.arrayContaining(['lesson', 'lookBack']));
  const ofReplicas = ['steps', 'machine', 'store', 'declared', 'consensus', 'reply'];
  expect(only('seat')).toEqual(expect.arrayContaining(ofReplicas));
});

test('[T3] every list, text and number of every row has a bound', () => {
  const unbounded = roomProtocolNames.flatMap((name) => {
    const protocol = protocolNamed(name);
    const { statement } = protocol.accountability ?? {};
    const schemas = {
      ...Object.fromEntries(allSchemasOf(table, protocol)),
      ...(statement && { statement }),
    };
    return Object.entries(schemas).flatMap(([type, schema]) => unboundedIn(schema, type));
  });
  // The archive of evidence checks these with the protocol's `statement`, in lists of bounded length.
  expect([...new Set(unbounded)]).toEqual([
    'evidence.evidence: unknown',
    'certificate.votes: unknown',
    'fork.sides[].votes: unknown',
    'fork.grounds: unknown',
  ]);
});
