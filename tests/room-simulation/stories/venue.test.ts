/** A class of cheap phones on one Wi-Fi. `npm run lab -- bench venue` has more sizes and seeds. */
import { expect, test } from 'vitest';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { bySuiteSize, isFullSize, isReleaseSize } from '../../setup/suite-size.ts';
import { measureTraffic } from '../traffic.ts';
import {
  allWrite,
  crashLeader,
  inClass,
  letPhoneLead,
  paste,
  stall,
  unlimitedPastes,
  writeWithAbsent,
} from '../venue/situations.ts';

const withLog = bySuiteSize<readonly ProtocolName[]>({
  quick: ['pbft'],
  full: protocolRows(protocolNames.filter((name) => hasLog(protocolNamed(name)))),
});

test.each(withLog)('%s: all write at once without WebAssembly, and depose nobody', (protocol) =>
  inClass({ protocol, seats: 7, seed: 1, venue: 'classroom-without-wasm' }, async (room) => {
    const { ms, isDeposed } = await allWrite(room, protocol);
    expect({ isAnswered: ms < Infinity, isDeposed }).toEqual({
      isAnswered: true,
      isDeposed: false,
    });
  }),
);

test.each(withLog)(
  '%s: a page checks the key of each member once, and a worker checks none',
  (protocol) =>
    inClass({ protocol, seats: 7, seed: 1 }, async (room) => {
      await allWrite(room, protocol);
      const [, ...guests] = room.people.map(({ device }) => device.keyChecks);
      // A guest also checks its own key, in the roster.
      expect(guests).toEqual(Array.from({ length: 6 }, () => ({ page: 7, worker: 0 })));
    }),
);

test.each(['raft', 'pbft', 'hotstuff'] as const)(
  '%s: after a stall, a write is answered within 4 s once the channels deliver',
  (protocol) =>
    inClass({ protocol, seats: 4, seed: 1 }, async (room) => {
      const { channelsMs, answerMs } = await stall(room, 3_000);
      expect(answerMs).toBeGreaterThan(0);
      expect(answerMs).toBeLessThan(channelsMs + 4_000);
    }),
);

if (isFullSize) {
  // The small example has no flow control. In Fast Paxos, each vote carries its value to every replica.
  const withFlowControl = withLog.filter((name) => !['small', 'fastpaxos'].includes(name));

  test.each(withFlowControl)(
    '[K25] %s: a burst of long values is answered, also if a phone leads',
    (protocol) =>
      inClass({ protocol, seats: 10, seed: 1, commandBytesMax: Infinity }, async (room) => {
        // The first leader may be the lecturer's laptop, which has a cable.
        await crashLeader(room);
        const { ms } = await allWrite(room, protocol, 12_000);
        expect(ms).toBeLessThan(20_000);
      }),
  );

  test('HotStuff with 13 seats pays for two absent neighbours only once', () =>
    inClass({ protocol: 'hotstuff', seats: 13, seed: 1 }, async (room) => {
      const { usual, later } = await writeWithAbsent(room, 1);
      expect(Math.max(...later)).toBeLessThan(2 * Math.max(...usual));
    }));

  const pasted = ['raft', 'pbft', 'hotstuff', 'tendermint'] as const;

  test.each(isReleaseSize ? pasted : pasted.slice(0, 1))(
    '[K27] %s: without the room’s limit, five long pastes do not stop 13 phones',
    (protocol) =>
      inClass({ protocol, seats: 13, seed: 1, commandBytesMax: Infinity }, async (room) => {
        await letPhoneLead(room);
        const { slowestMs, drainedMs } = await paste(room, protocol, unlimitedPastes());
        expect(slowestMs).toBeLessThan(30_000);
        expect(drainedMs).toBeLessThan(45_000);
      }),
  );
}

if (isReleaseSize) {
  test('25 phones run PBFT through the relay alone: a burst deposes nobody, and a crash ends in one view change', () =>
    inClass({ protocol: 'pbft', seats: 25, seed: 1, isRelayed: true }, async (room) => {
      const { ms, isDeposed } = await allWrite(room, 'pbft');
      expect(isDeposed).toBe(false);
      expect(ms).toBeLessThan(6_000);
      const { protocol } = await measureTraffic(() => crashLeader(room));
      const views = room.world.inspectReplicas().map(({ summary }) => summary.term);
      expect(Math.max(...views)).toBe(1);
      expect(protocol.bytes).toBeLessThan(15e6);
    }));
}
