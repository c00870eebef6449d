/** Honest members, and replicas that lie by the menu, hit no limit. */
import { expect, test } from 'vitest';
import { quietWorld, stepsAt, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { Envelopes } from '#runtime/host/envelopes.ts';
import { plainBytesOf } from '#runtime/host/packing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { deviceMs } from '#runtime/room/entry/device.ts';
import { costMsOf, workerRows, type MessageType } from '#runtime/room/guard/table.ts';
import { reportMs } from '#runtime/room/reports.ts';
import type { Transit } from '#runtime/simulator/packets.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { harnessOf } from '../../../protocols/fixtures/harnesses.ts';
import { Desk, member, sectionWith } from './desk.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { size } from '../../../setup/size.ts';

/** What a busy seat sends: the type, the pause between two messages in ms, and their unpacked bytes. */
const traffic: readonly (readonly [MessageType, number, number])[] = [
  ['member', 500, 3_000],
  ['device', deviceMs(1), 6_000],
  ['machine', reportMs, 4_000],
  ['store', 250, 14_000],
  ['steps', 50, 6_000],
  ['lessonReport', 200, 9_000],
  ['consensus', 10, 2_000],
  ['request', 50, 300],
  ['reply', 50, 300],
];
const sections = traffic.map(([type, , bytes]) => sectionWith(type, 40, bytes));

/** Everything that `from` sends in `ms`, at once. */
function sendOf(desk: Desk, from: number, ms: number): void {
  desk.guard.count(member(from), 'frame', 100);
  for (const [i, [, pauseMs]] of traffic.entries()) {
    desk.send(member(from), sections[i] as (typeof sections)[number], Math.ceil(ms / pauseMs));
  }
}

test('[T5] nothing of 63 busy members waits or is refused', () => {
  const desk = new Desk();
  for (let second = 0; second < size({ quick: 3, full: 10 }); second++) {
    for (let from = 1; from < 64; from++) sendOf(desk, from, 1_000);
    expect(desk.guard.waitingBytes).toBe(0);
    desk.clock.advance(1_000);
  }
  expect([...desk.muted, ...desk.guard.budgets.refused]).toEqual([]);
});

test('[T5] a page that slept as long as a link lasts mutes nobody for what comes at once', () => {
  const desk = new Desk();
  for (let sleeps = 0; sleeps < 3; sleeps++) {
    sendOf(desk, 1, 1_000);
    desk.clock.oversleep(meshLimits.asleepMsMax);
    sendOf(desk, 1, meshLimits.asleepMsMax);
  }
  expect([...desk.muted, ...desk.guard.budgets.refused]).toEqual([]);
});

const until = 400;

test.each(size<ProtocolName[]>({ quick: ['pbft'], full: ['raft', 'pbft'] }))(
  '[T5] %s: each lie, with a flood, uses a quarter of the rate at most',
  (protocol) => {
    const harness = harnessOf(protocol);
    const envelopes = new Envelopes(harness.protocol);
    const work: readonly ScriptAction[] = harness.protocol.instances
      ? [0, 1, 2, 3].map((machine) => ({ type: 'propose', machine, value: 1 }))
      : [{ type: 'request', client: 0, command: { op: 'put', key: 'k', value: 'v' } }];
    const turn = (what: string): ScriptAction => {
      return { type: 'turn', machine: 0, behaviour: { what, to: null, with: [], when: null } };
    };
    let all = 0;
    for (const { id } of nonEmpty(harness.behaviours)) {
      const desk = new Desk();
      let costMs = 0;
      const arrived = ({ from, to, packet }: Transit): void => {
        if (from !== 0 || to !== 1 || packet.type !== 'envelope') return;
        for (const bytes of envelopes.encode(packet.envelope)) {
          desk.send(member(1), { kind: 'consensus', bytes });
          costMs += costMsOf(workerRows.consensus, plainBytesOf(bytes));
          expect(envelopes.decode(bytes).ok, id).toBe(true);
        }
      };
      const steps = [
        ...stepsAt(0, turn(id), turn('G15')),
        ...[10, 200, 300].flatMap((at) => stepsAt(at, ...work)),
      ];
      const world = { ...quietWorld, nodes: 4 };
      runScript({ harness, arrived }, { title: id, protocol, bug: null, world, steps, until });
      expect(costMs, id).toBeLessThan(until / 4);
      expect([desk.guard.waitingBytes, desk.refusalsOf(member(1))], id).toEqual([0, 0]);
      all += desk.passed.length;
    }
    expect(all).toBeGreaterThan(0);
  },
);
