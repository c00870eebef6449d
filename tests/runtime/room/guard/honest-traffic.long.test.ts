/** Honest members, and replicas that lie by the menu, hit no limit. */
import { expect, test } from 'vitest';
import { quietWorld, stepsAt, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import { unpackedSizeOf } from '#runtime/host/wire/packing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { deviceReportIntervalMs } from '#runtime/room/entry/device-report.ts';
import {
  messageCostMsOf,
  workerMessageRules,
  type MessageType,
} from '#runtime/room/guard/message-table.ts';
import { reportIntervalMs } from '#runtime/reports/machine.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { harnessOf } from '../../../protocols/fixtures/harnesses.ts';
import { GuardFixture, numberedMemberId, sectionOfSize } from './guard-fixture.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

/** What a busy seat sends: the type, the pause between two messages in ms, and their unpacked bytes. */
const traffic: readonly (readonly [MessageType, number, number])[] = [
  ['member', 500, 3_000],
  ['device', deviceReportIntervalMs(1), 6_000],
  ['machine', reportIntervalMs, 4_000],
  ['store', 250, 14_000],
  ['steps', 50, 6_000],
  ['lessonReport', 200, 9_000],
  ['consensus', 10, 2_000],
  ['request', 50, 300],
  ['reply', 50, 300],
];
const sections = traffic.map(([type, , bytes]) => sectionOfSize(type, 40, bytes));

/** Everything that `from` sends in `ms`, at once. */
function sendOf(fixture: GuardFixture, from: number, ms: number): void {
  fixture.guard.count(numberedMemberId(from), 'frame', 100);
  for (const [i, [, pauseMs]] of traffic.entries()) {
    fixture.send(
      numberedMemberId(from),
      sections[i] as (typeof sections)[number],
      Math.ceil(ms / pauseMs),
    );
  }
}

test('[T5] nothing of 63 busy members waits or is refused', () => {
  const fixture = new GuardFixture();
  for (let second = 0; second < bySuiteSize({ quick: 3, full: 10 }); second++) {
    for (let from = 1; from < 64; from++) sendOf(fixture, from, 1_000);
    expect(fixture.guard.waitingBytes).toBe(0);
    fixture.clock.advance(1_000);
  }
  expect([...fixture.muted, ...fixture.guard.budgets.refused]).toEqual([]);
});

test('[T5] a page that slept as long as a link lasts mutes nobody for what comes at once', () => {
  const fixture = new GuardFixture();
  for (let sleeps = 0; sleeps < 3; sleeps++) {
    sendOf(fixture, 1, 1_000);
    fixture.clock.oversleep(meshLimits.asleepMsMax);
    sendOf(fixture, 1, meshLimits.asleepMsMax);
  }
  expect([...fixture.muted, ...fixture.guard.budgets.refused]).toEqual([]);
});

const until = 400;

test.each(bySuiteSize<ProtocolName[]>({ quick: ['pbft'], full: ['raft', 'pbft'] }))(
  '[T5] %s: each lie, with a flood, uses a quarter of the rate at most',
  (protocol) => {
    const harness = harnessOf(protocol);
    const envelopes = new EnvelopeCodec(harness.protocol);
    const work: readonly ScriptAction[] = harness.protocol.instances
      ? [0, 1, 2, 3].map((machine) => ({ type: 'propose', machine, value: 1 }))
      : [{ type: 'request', client: 0, command: { op: 'put', key: 'k', value: 'v' } }];
    const turn = (what: string): ScriptAction => {
      return { type: 'turn', machine: 0, behaviour: { what, to: null, with: [], when: null } };
    };
    let all = 0;
    for (const { id } of nonEmpty(harness.behaviours)) {
      const fixture = new GuardFixture();
      let costMs = 0;
      const arrived = ({ from, to, packet }: PacketInTransit): void => {
        if (from !== 0 || to !== 1 || packet.type !== 'envelope') return;
        for (const bytes of envelopes.encode(packet.envelope)) {
          fixture.send(numberedMemberId(1), { kind: 'consensus', bytes });
          costMs += messageCostMsOf(workerMessageRules.consensus, unpackedSizeOf(bytes));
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
      expect([fixture.guard.waitingBytes, fixture.refusalsOf(numberedMemberId(1))], id).toEqual([
        0, 0,
      ]);
      all += fixture.passed.length;
    }
    expect(all).toBeGreaterThan(0);
  },
);
