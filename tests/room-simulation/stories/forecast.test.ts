/** The dock's forecast, and other sentences that count replicas. fuzzer/forecast-check.ts tries what the dock says. */
import { describe, expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { faultBudgetUsageOf } from '#ui/cluster/lies/fault-budget.ts';
import { diskForecast } from '#ui/panels/controls/device/disk-forecast.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { checkForecasts, forecastOn } from '../fuzzer/forecast-check.ts';
import { headlineOn } from '../fuzzer/headline-check.ts';
import { FuzzOracle } from '../fuzzer/oracle.ts';
import { cutOff, press } from './helpers/actions.ts';
import { replicaSummaryOf, seatOn, viewOf } from './helpers/screen.ts';
import { expectText, inOrderedRoom, inRoom, plainDevices } from './helpers/story.ts';

const protocols = bySuiteSize({
  quick: ['pbft' as const],
  // These have no leader, rounds by the clock, and no quorum.
  full: protocolRows(protocolNames, ['paxos', 'generals', 'noconsensus']),
});

describe.each(protocols)('%s', (protocol) => {
  test('alone after a reload, Ben never counts on the replicas that he has not heard', () =>
    inRoom(
      async (room, [ana, ben]) => {
        ana.tab.close();
        ben.tab.reload();
        const lines = new Set<string>();
        room.onPoll = () => lines.add(forecastOn(ben));
        await room.pass(25_000);
        expect([...lines].join()).not.toMatch(/go(es)? on|Without you:/);
        expect(forecastOn(ben)).toContain('too few answer');
        const view = viewOf(ben);
        expect(view.header).toMatchObject({ alive: 1, unheard: 0 });
        expect(present(headlineOn(ben)).topic).not.toBe('starting');
        const { budget } = present(view.forensics);
        expect(faultBudgetUsageOf(budget, view.seats, '').spent).toHaveLength(3);
        const disk = diskForecast(
          { type: 'slow', writeMs: 1_000 },
          view,
          present(seatOn(ben, ben)),
        );
        expect(disk.outcome).not.toContain('without you');
      },
      { protocol, people: plainDevices(2), bots: 2 },
    ));

  // Rounds that end by the clock get no definite forecast.
  if (protocolNamed(protocol).timing === 'synchronous') return;

  test('the forecast comes true with all replicas, and after each crash', () =>
    inOrderedRoom({ protocol }, async (room, [ana, ben, cleo, dan]) => {
      const oracle = new FuzzOracle(room);
      for (const next of [dan, cleo, ben]) {
        await room.pass(4_000);
        expect(await checkForecasts(room, oracle, ana)).toMatch(/^(Without|Even with) you/);
        await press(room, next, 'Crash');
      }
    }));
});

test('a screen without a network does not claim that the cluster waits', () =>
  inRoom(async (room, [, ben]) => {
    ben.setNetwork('silent');
    const line = 'Even with you, too few answer: 1 reachable, 2 needed.';
    await expectText(room, () => forecastOn(ben), line);
  }));

test('a replica that alone connects the others reads that they stop without it', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    cutOff(ben, [cleo]);
    await expectText(room, () => forecastOn(ana), 'the cluster stops: 1 left, 2 needed.');
    expect(await checkForecasts(room, new FuzzOracle(room), ana)).toContain('stops');
  }));

test('without a commander, no lieutenant reads that the cluster goes on', () =>
  inOrderedRoom({ protocol: 'generals' }, async (room, [ana, ben]) => {
    await press(room, ana, 'Crash');
    await expectText(room, () => forecastOn(ben), 'There is no commander');
  }));

test('a quorum that needs a backup which has left the view needs a new primary first', () =>
  inOrderedRoom(
    { protocol: 'pbft', switches: ['-complaints'], keepWriting: true },
    async (room, [, ben, cleo]) => {
      await press(room, ben, 'Cut off');
      await room.pass(10_000);
      await press(room, ben, 'Reconnect');
      await room.pass(4_000);
      expect(replicaSummaryOf(ben).role).toBe('candidate');
      expect(await checkForecasts(room, new FuzzOracle(room), cleo)).toContain('for a new primary');
    },
  ));
