/** K11 in a whole room: one member cannot make the others send, wait or work without limit. */
import { describe, expect, test } from 'vitest';
import { type ProtocolName, protocolNames, seatsForOneFault } from '#protocols/registry.ts';
import { harnessOf, logProtocols } from '../fixtures/harnesses.ts';
import { sampleProtocols } from '../fixtures/protocol-rows.ts';
import { put } from '../fixtures/ids.ts';
import { repeatingLiars, withholdingLiar } from './liars.ts';
import { type LieFactory, ProgressCluster, range } from './cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const text = 'x'.repeat(16_000);

/** The client of `seat` gives up `count` writes. They reach the replicas just after the write that says so. */
function abandonWrites(cluster: ProgressCluster, seat: number, count: number): void {
  const { clients, network, idOf } = cluster.simulation;
  const send = network.send.bind(network);
  const held: Parameters<typeof send>[] = [];
  network.send = (...sent) => void held.push(sent);
  const calls = range(count).map(() => cluster.ask(seat));
  network.send = send;
  const result = { ok: true, value: null } as const;
  for (const { client, seq } of calls) {
    const reply = { type: 'done', seq, index: 1, result, leader: null } as const;
    for (const replica of cluster.seats) clients.onReplies(seat, idOf(replica), client, [reply]);
  }
  const acknowledging = cluster.ask(seat);
  cluster.run(2);
  for (const sent of held) send(...sent);
  cluster.waitFor(acknowledging);
}

describe.each(bySuiteSize<readonly ProtocolName[]>({ quick: ['raft'], full: logProtocols }))(
  '%s',
  (name) => {
    const texts = 12;
    const stateBytes = texts * text.length;

    /** How many times the whole state a replica that was away draws within a second after its first large answer. */
    function statesDrawn(liar: LieFactory, snapshotEvery: number): number {
      const snapshots = { every: snapshotEvery, kept: 0 };
      const cluster = new ProgressCluster(name, { nodes: 4, snapshots }, { checkers: 'off' });
      const writer = cluster.afterLeader(0);
      const asker = cluster.afterLeader(2);
      cluster.write(writer);
      cluster.setAway(asker, 'both');
      for (const i of range(texts)) cluster.waitFor(cluster.ask(writer, `k${i}`, text.length));
      let drawn = 0;
      cluster.onEnvelope = ({ to }, messages) => {
        if (to === asker) drawn += JSON.stringify(messages).length;
      };
      cluster.turn(asker, liar);
      cluster.setAway(asker, null);
      cluster.ask(writer);
      cluster.run(4 * cluster.timeout, () => drawn > text.length);
      expect(drawn).toBeGreaterThan(text.length);
      cluster.run(1_000, () => drawn > 100 * stateBytes);
      return drawn / stateBytes;
    }

    const all = Object.entries(repeatingLiars);
    test.each(bySuiteSize({ quick: all.slice(0, 1), full: all }))(
      '[K20] a replica that repeats its messages %s draws the same data only a few times',
      (_how, repeater) => {
        const { protocol } = harnessOf(name);
        const asEntries = statesDrawn(repeater(protocol), 0);
        const asSnapshot = statesDrawn(repeater(protocol), 4);
        // Each of three replicas may give it ten times.
        expect(asEntries).toBeLessThan(30);
        expect(asSnapshot).toBeLessThan(30);
      },
    );

    // Client 4 prefers the same replica as client 0.
    const guests = [
      ['another replica', 1],
      ['the same replica', 4],
    ] as const;
    test.each(bySuiteSize({ quick: guests.slice(-1), full: [...guests] }))(
      '[K21] the long texts of one member do not hold up a word sent to %s',
      (_where, guest) => {
        const cluster = new ProgressCluster(name, { nodes: 4, clients: 5 }, { checkers: 'off' });
        cluster.write(guest);
        const alone = cluster.write(guest);
        cluster.simulation.clients.ask(0, ...range(600).map(() => put('a', text)));
        cluster.run(2 * cluster.roundTrip);
        const times = cluster.write(guest) / alone;
        expect(times).toBeLessThanOrEqual(3);
      },
    );

    test('[K21] the short writes that a member has abandoned do not hold up its next one', () => {
      const cluster = new ProgressCluster(name, { nodes: 4, clients: 5 }, { checkers: 'off' });
      const { clients } = cluster.simulation;
      const guest = 4;
      cluster.write(guest);
      clients.ask(0, ...range(600).map(() => put('a', text)));
      cluster.run(2 * cluster.roundTrip);
      const usual = cluster.write(guest);
      abandonWrites(cluster, guest, 100);
      expect(cluster.write(guest) / usual).toBeLessThanOrEqual(3);
    });
  },
);

interface Work {
  /** Messages, for each seat of the room. */
  sent: number;
  written: number;
}

/**
 * What the busiest honest replica does in the time of a heartbeat, well after the last write or input.
 *
 * @param disturb begins the faults, and returns the liars
 */
function workAtRest(
  name: ProtocolName,
  on: string[],
  disturb: (cluster: ProgressCluster) => number[],
): Work {
  const nodes = seatsForOneFault(name, on);
  const work = new Map<string, Work>();
  const cluster = new ProgressCluster(
    name,
    { nodes, switches: on },
    {
      checkers: 'off',
      trace({ replica, effects }) {
        const own = work.get(replica) ?? { sent: 0, written: 0 };
        own.sent += effects.filter(({ type }) => type === 'send').length / nodes;
        own.written += effects.filter(({ type }) => type === 'persist').length;
        work.set(replica, own);
      },
    },
  );
  const guest = cluster.afterLeader(1);
  const liars = disturb(cluster);
  if (harnessOf(name).protocol.instances) {
    for (const machine of cluster.seats) cluster.act({ type: 'propose', machine, value: 1 });
  } else {
    const asked = cluster.ask(guest);
    cluster.run(3 * cluster.timeout, () => asked.answeredAt !== null);
  }
  cluster.run(2 * cluster.timeout);
  work.clear();
  cluster.run(cluster.timeout);
  for (const liar of liars) work.delete(cluster.simulation.idOf(liar));
  const beats = cluster.timeout / cluster.simulation.timing.heartbeatTicks;
  const most = (what: keyof Work) => Math.max(0, ...[...work.values()].map((own) => own[what]));
  return { sent: most('sent') / beats, written: most('written') / beats };
}

function putToSleep(cluster: ProgressCluster): void {
  cluster.act({ type: 'pause', machine: cluster.afterLeader(cluster.seats.length - 1) });
}

/** No switch, and each switch by itself. */
const settingsOf = (name: ProtocolName): string[][] => [
  [],
  ...harnessOf(name).protocol.switches.map((one) => [one.name]),
];

describe.each(sampleProtocols(protocolNames))('%s', (name) => {
  test.each([
    ['all are up', () => {}],
    ['one sleeps', putToSleep],
  ])('[K22] a room at rest in which %s writes nothing, and sends little', (_who, fault) => {
    const results = settingsOf(name).map((on) => ({
      on,
      ...workAtRest(name, on, (cluster) => {
        fault(cluster);
        return [];
      }),
    }));
    expect(results.filter(({ sent, written }) => sent > 1 || written > 0)).toEqual([]);
  });
});

const withLiars = sampleProtocols(protocolNames).flatMap((name) => {
  const { liarsTolerated } = harnessOf(name);
  const on = settingsOf(name).find(
    (each) => liarsTolerated(seatsForOneFault(name, each), each) > 0,
  );
  return on ? [[name, on] as const] : [];
});

describe.each(withLiars)('%s', (name, on) => {
  const { protocol, behaviours, messageNames } = harnessOf(name);
  const lies = [
    ...behaviours.map(({ id }) => ({ lie: id, told: id })),
    ...messageNames.map((one) => ({ lie: `no ${one}`, told: withholdingLiar(protocol, one) })),
  ];

  const seats: [who: string, place: number, fault: (cluster: ProgressCluster) => void][] = [
    ['the first seat', 0, () => {}],
    ['another seat', 2, () => {}],
    ['another seat, while a third sleeps,', 2, putToSleep],
  ];
  test.each(bySuiteSize({ quick: seats.slice(0, 1), full: seats }))(
    '[K22] no lie of %s keeps a room at rest busy',
    (_who, place, fault) => {
      const results = lies.map(({ lie, told }) => ({
        lie,
        ...workAtRest(name, on, (cluster) => {
          const liar = cluster.afterLeader(place);
          fault(cluster);
          cluster.turn(liar, told);
          return [liar];
        }),
      }));
      expect(results.filter(({ sent, written }) => sent > 2 || written > 2)).toEqual([]);
    },
  );
});
