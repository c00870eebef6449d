/** Races, budgets and memory: what the guard does besides reading a row. */
import { beforeEach, describe, expect, test } from 'vitest';
import { decodeJson } from '#runtime/host/wire.ts';
import { EarlyMessages } from '#runtime/room/accountability/early-messages.ts';
import { withEnd, type EndReport } from '#runtime/room/epoch/base-state.ts';
import { muteMs } from '#runtime/room/guard/budgets.ts';
import { roleWaitMs, waitingBytesMax } from '#runtime/room/guard/guard.ts';
import { sectionOf, typed } from '#runtime/room/guard/sections.ts';
import { present } from '../../../setup/present.ts';
import { table } from './app-table.ts';
import { Desk, member, sectionWith } from './desk.ts';

const ben = member(1);
const eve = member(2);
const cluster = '0'.repeat(16);
const junk = { kind: 'room', bytes: new TextEncoder().encode('{"type":"toString"}') } as const;
let desk: Desk;

beforeEach(() => void (desk = new Desk()));

test('[T3] the type of a message is known before it is unpacked, and it cannot be another inside', () => {
  const members = Array.from({ length: 64 }, () => ben);
  const section = sectionOf({ members, type: 'overspent' });
  expect(section.bytes.byteLength).toBeLessThan(200);
  const { type, body = new Uint8Array() } = typed(section, table) ?? {};
  expect(type).toBe('overspent');
  expect(decodeJson(present(table.roomSchemas.get('overspent')), body, 4_000).ok).toBe(true);
  expect(decodeJson(present(table.roomSchemas.get('stepped')), body, 4_000).ok).toBe(false);
  expect(typed({ kind: 'trace', bytes: section.bytes }, table)).toBeNull();
});

describe('races', () => {
  test('[T3] a message that overtakes the room config passes when its sender gets the role', () => {
    desk.roles.set(ben, ['watcher']);
    desk.send(ben, sectionWith('declared'));
    desk.clock.advance(5_000);
    expect(desk.passed).toEqual([]);
    desk.roles.set(ben, ['seat']);
    desk.clock.advance(100);
    expect([desk.passed.length, desk.refusalsOf(ben)]).toEqual([1, 0]);
  });

  test('[T5] late messages of a former seat cost nothing; those of a watcher are refusals', () => {
    desk.send(ben, sectionWith('consensus'));
    for (const id of [ben, eve]) {
      desk.roles.set(id, ['watcher']);
      desk.send(id, sectionWith('consensus'), 5_000);
    }
    desk.clock.advance(roleWaitMs + 100);
    expect([desk.passed.length, desk.refusalsOf(ben)]).toEqual([1, 0]);
    expect(desk.muted).toEqual([eve]);
  });

  test('[T5] the newest message of a burst is never lost', () => {
    desk.send(ben, sectionWith('member'), 100);
    desk.send(ben, sectionWith('member', 41));
    desk.clock.advance(5_000);
    expect(desk.passed.at(-1)?.body).toHaveLength(41);
    expect(desk.muted).toEqual([]);
  });
});

describe('a budget', () => {
  test('[T5] ends after a few refusals, with one redraw, and only for their sender', () => {
    desk.send(eve, junk, 1_000);
    desk.send(eve, sectionWith('member'));
    desk.send(ben, sectionWith('member'));
    desk.clock.advance(5_000);
    expect(desk.muted).toEqual([eve]);
    expect(desk.passed.map(({ from }) => from)).toEqual([ben]);
    expect(desk.refusalsOf(eve)).toBeLessThan(20);
    expect(desk.redraws).toBe(1);
  });

  test('[T5] mutes for a minute, and for twice as long the next time', () => {
    for (const ms of [muteMs, 2 * muteMs]) {
      desk.send(eve, junk, 20);
      desk.clock.advance(ms - 1);
      expect(desk.guard.count(eve, 'frame', 10)).toBe(false);
      desk.clock.advance(1);
      expect(desk.guard.count(eve, 'frame', 10)).toBe(true);
    }
  });

  test('[T5] ends for a flood of pings', () => {
    for (let i = 0; i < 1_000; i++) desk.guard.count(eve, 'control', 5);
    expect(desk.muted).toEqual([eve]);
  });
});

test('[K11] a large answer delays the next question of its asker', () => {
  desk.send(eve, sectionWith('stateWanted'));
  desk.guard.sent(eve, sectionWith('state', 40, 4_000_000));
  desk.send(eve, sectionWith('stateWanted'));
  desk.send(ben, sectionWith('stateWanted'));
  desk.clock.advance(5_000);
  expect(desk.passed.map(({ from }) => from)).toEqual([eve, ben]);
  desk.clock.advance(2_000);
  expect(desk.passed).toHaveLength(3);
});

describe('memory', () => {
  test('[T5] floods for a worker that reads nothing are bounded, and displace no honest message', () => {
    desk.isWorkerReady = () => false;
    desk.send(ben, sectionWith('request'));
    for (let i = 2; i < 20; i++) desk.send(member(i), sectionWith('request', 500_000), 4);
    expect(desk.guard.waitingBytes).toBeLessThanOrEqual(waitingBytesMax);
    desk.isWorkerReady = (from) => from === ben;
    desk.guard.look();
    expect(desk.passed.map(({ from }) => from)).toEqual([ben]);
  });

  test('[T5] evidence for unknown epochs is bounded, and displaces only its sender’s', () => {
    const early = new EarlyMessages();
    early.add(ben, { type: 'evidence', cluster, evidence: 'true' });
    const evidence = 'x'.repeat(1_000_000);
    for (let i = 0; i < 20; i++) early.add(eve, { type: 'evidence', cluster, evidence });
    expect(early.drain().map(({ from }) => from)).toEqual([ben, eve, eve, eve, eve]);
  });

  test('[T5] reports of invented ends displace only their sender’s', () => {
    const end = { cluster, index: 1, state: '', heardAt: 0 };
    let ends: readonly EndReport[] = [{ ...end, from: ben }];
    for (let i = 0; i < 2_000; i++) ends = withEnd(ends, { ...end, from: eve, cluster: `${i}` });
    expect(ends.map(({ from }) => from)).toEqual([ben, eve, eve, eve, eve]);
  });
});
