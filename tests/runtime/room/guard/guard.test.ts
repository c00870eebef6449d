/** Races, budgets and memory: what the guard does besides reading a row. */
import { beforeEach, describe, expect, test } from 'vitest';
import { decodeJson } from '#runtime/host/wire/wire.ts';
import { FutureEpochMessages } from '#runtime/room/accountability/future-epoch-messages.ts';
import { withEpochEndReport, type EpochEndReport } from '#runtime/room/epoch/base-state.ts';
import { firstMuteMs } from '#runtime/room/guard/member-budgets.ts';
import { senderRoleWaitMs, guardQueueBytesMax } from '#runtime/room/guard/guard.ts';
import { encodeSection, classifySection } from '#runtime/room/guard/sections.ts';
import { present } from '../../../setup/present.ts';
import { appMessageTable } from './app-message-table.ts';
import { GuardFixture, numberedMemberId, sectionOfSize } from './guard-fixture.ts';

const ben = numberedMemberId(1);
const eve = numberedMemberId(2);
const cluster = '0'.repeat(16);
const junk = { kind: 'room', bytes: new TextEncoder().encode('{"type":"toString"}') } as const;
let fixture: GuardFixture;

beforeEach(() => void (fixture = new GuardFixture()));

test('[T3] the type of a message is known before it is unpacked, and it cannot be another inside', () => {
  const members = Array.from({ length: 64 }, () => ben);
  const section = encodeSection({ members, type: 'overspent' });
  expect(section.bytes.byteLength).toBeLessThan(200);
  const { type, body = new Uint8Array() } = classifySection(section, appMessageTable) ?? {};
  expect(type).toBe('overspent');
  expect(decodeJson(present(appMessageTable.roomSchemas.get('overspent')), body, 4_000).ok).toBe(
    true,
  );
  expect(decodeJson(present(appMessageTable.roomSchemas.get('stepped')), body, 4_000).ok).toBe(
    false,
  );
  expect(classifySection({ kind: 'trace', bytes: section.bytes }, appMessageTable)).toBeNull();
});

describe('races', () => {
  test('[T3] a message that overtakes the room config passes when its sender gets the role', () => {
    fixture.roles.set(ben, ['watcher']);
    fixture.send(ben, sectionOfSize('declared'));
    fixture.clock.advance(5_000);
    expect(fixture.passed).toEqual([]);
    fixture.roles.set(ben, ['seat']);
    fixture.clock.advance(100);
    expect([fixture.passed.length, fixture.refusalsOf(ben)]).toEqual([1, 0]);
  });

  test('[T5] late messages of a former seat cost nothing; those of a watcher are refusals', () => {
    fixture.send(ben, sectionOfSize('consensus'));
    for (const id of [ben, eve]) {
      fixture.roles.set(id, ['watcher']);
      fixture.send(id, sectionOfSize('consensus'), 5_000);
    }
    fixture.clock.advance(senderRoleWaitMs + 100);
    expect([fixture.passed.length, fixture.refusalsOf(ben)]).toEqual([1, 0]);
    expect(fixture.muted).toEqual([eve]);
  });

  test('[T5] the newest message of a burst is never lost', () => {
    fixture.send(ben, sectionOfSize('member'), 100);
    fixture.send(ben, sectionOfSize('member', 41));
    fixture.clock.advance(5_000);
    expect(fixture.passed.at(-1)?.body).toHaveLength(41);
    expect(fixture.muted).toEqual([]);
  });
});

describe('a budget', () => {
  test('[T5] ends after a few refusals, with one redraw, and only for their sender', () => {
    fixture.send(eve, junk, 1_000);
    fixture.send(eve, sectionOfSize('member'));
    fixture.send(ben, sectionOfSize('member'));
    fixture.clock.advance(5_000);
    expect(fixture.muted).toEqual([eve]);
    expect(fixture.passed.map(({ from }) => from)).toEqual([ben]);
    expect(fixture.refusalsOf(eve)).toBeLessThan(20);
    expect(fixture.redraws).toBe(1);
  });

  test('[T5] mutes for a minute, and for twice as long the next time', () => {
    for (const ms of [firstMuteMs, 2 * firstMuteMs]) {
      fixture.send(eve, junk, 20);
      fixture.clock.advance(ms - 1);
      expect(fixture.guard.count(eve, 'frame', 10)).toBe(false);
      fixture.clock.advance(1);
      expect(fixture.guard.count(eve, 'frame', 10)).toBe(true);
    }
  });

  test('[T5] ends for a flood of pings', () => {
    for (let i = 0; i < 1_000; i++) fixture.guard.count(eve, 'control', 5);
    expect(fixture.muted).toEqual([eve]);
  });
});

test('[K11] a large answer delays the next question of its asker', () => {
  fixture.send(eve, sectionOfSize('stateWanted'));
  fixture.guard.sent(eve, sectionOfSize('state', 40, 4_000_000));
  fixture.send(eve, sectionOfSize('stateWanted'));
  fixture.send(ben, sectionOfSize('stateWanted'));
  fixture.clock.advance(5_000);
  expect(fixture.passed.map(({ from }) => from)).toEqual([eve, ben]);
  fixture.clock.advance(2_000);
  expect(fixture.passed).toHaveLength(3);
});

describe('memory', () => {
  test('[T5] floods for a worker that reads nothing are bounded, and displace no honest message', () => {
    fixture.isWorkerReady = () => false;
    fixture.send(ben, sectionOfSize('request'));
    for (let i = 2; i < 20; i++)
      fixture.send(numberedMemberId(i), sectionOfSize('request', 500_000), 4);
    expect(fixture.guard.waitingBytes).toBeLessThanOrEqual(guardQueueBytesMax);
    fixture.isWorkerReady = (from) => from === ben;
    fixture.guard.tick();
    expect(fixture.passed.map(({ from }) => from)).toEqual([ben]);
  });

  test('[T5] evidence for unknown epochs is bounded, and displaces only its sender’s', () => {
    const early = new FutureEpochMessages();
    early.add(ben, { type: 'evidence', cluster, evidence: 'true' });
    const evidence = 'x'.repeat(1_000_000);
    for (let i = 0; i < 20; i++) early.add(eve, { type: 'evidence', cluster, evidence });
    expect(early.drain().map(({ from }) => from)).toEqual([ben, eve, eve, eve, eve]);
  });

  test('[T5] reports of invented ends displace only their sender’s', () => {
    const end = { cluster, index: 1, state: '', receivedAt: 0 };
    let ends: readonly EpochEndReport[] = [{ ...end, from: ben }];
    for (let i = 0; i < 2_000; i++)
      ends = withEpochEndReport(ends, { ...end, from: eve, cluster: `${i}` });
    expect(ends.map(({ from }) => from)).toEqual([ben, eve, eve, eve, eve]);
  });
});
