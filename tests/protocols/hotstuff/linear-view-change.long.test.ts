/** The linear pacemaker (C31 to C34), on real cores in the simulator. */
import { describe, expect, test } from 'vitest';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import type { Node } from '#protocols/hotstuff/certificates.ts';
import { leaderOf } from '#protocols/hotstuff/rules.ts';
import { settingOf } from '#protocols/hotstuff/setting.ts';
import { currentLeader } from '#protocols/hotstuff/state.ts';
import { defaultRoomSwitches, type ProtocolName } from '#protocols/registry.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { roster } from '../fixtures/ids.ts';
import { type LieFactory, ProgressCluster, range } from '../progress/cluster.ts';

const linear = ['linear-view-change'];
const byReputation = [...linear, 'reputation'];

/** A cluster that has answered two writes, and rests. */
function restingCluster(name: ProtocolName, nodes: number, switches: string[]) {
  let sent: HotStuffMessage['type'][] = [];
  const cluster = new ProgressCluster(
    name,
    { nodes, switches },
    {
      trace({ replica, effects }) {
        for (const effect of effects) {
          if (effect.type !== 'send') continue;
          const { type } = effect.message as HotStuffMessage;
          for (const to of effect.to) if (to !== replica) sent.push(type);
        }
      },
    },
  );
  const states = () =>
    cluster.simulation.machines.flatMap(({ state }) => (state as HotStuffState | null) ?? []);
  /** The seat that must propose the next write. */
  const nextLeader = () => {
    const ahead = states().reduce((a, b) => (b.view > a.view ? b : a));
    return ahead.setting.voters.indexOf(present(currentLeader(ahead)));
  };
  /** The messages that were sent since the last call, by type. */
  const takeCounts = () => {
    const counts: Partial<Record<HotStuffMessage['type'], number>> = {};
    for (const type of sent) counts[type] = (counts[type] ?? 0) + 1;
    sent = [];
    return counts;
  };
  const seatAfter = (seat: number, places: number) => (seat + places) % nodes;
  cluster.write(0);
  cluster.write(0);
  cluster.run(cluster.timeout);
  takeCounts();
  return { cluster, states, nextLeader, takeCounts, seatAfter, timing: cluster.simulation.timing };
}

function crashOfLeader(name: ProtocolName, nodes: number, switches: string[]) {
  const { cluster, nextLeader, takeCounts, seatAfter } = restingCluster(name, nodes, switches);
  const leader = nextLeader();
  cluster.crash(leader);
  const ticks = cluster.write(seatAfter(leader, nodes - 1));
  const counts = takeCounts();
  cluster.run(cluster.timeout);
  return { ticks, counts, afterwards: takeCounts() };
}

test('new rooms get the linear view change, except with Jolteon', () => {
  expect(defaultRoomSwitches('hotstuff')).toContain(linear[0]);
  expect(defaultRoomSwitches('basichotstuff')).toContain(linear[0]);
  expect(defaultRoomSwitches('jolteon')).not.toContain(linear[0]);
});

describe('[C31] a leader of 13 crashes', () => {
  test.each([[[]], [['reputation']], [['aggregate-certificates']]])(
    'chained, with %j: two timeouts from each replica, and one announcement',
    (others) => {
      const { ticks, counts, afterwards } = crashOfLeader('hotstuff', 13, [...linear, ...others]);
      expect(counts).toMatchObject({ TIMEOUT: 2 * 11, SYNC: 12, REQUEST: 12 });
      expect(Object.keys(counts).sort()).toEqual([
        'PROPOSAL',
        'REQUEST',
        'SYNC',
        'TIMEOUT',
        'VOTE',
      ]);
      // Afterwards, only those who have counted votes ask for the dead replica.
      expect(afterwards.SYNC).toBeLessThan(13);
      const diem = crashOfLeader('hotstuff', 13, others);
      expect(diem.counts.TIMEOUT).toBe(2 * 12 * 12);
      expect(ticks).toBeLessThan(diem.ticks / 2);
    },
  );

  test('basic: the timeouts are the NEW-VIEWs, and the next block announces the view', () => {
    const { counts } = crashOfLeader('basichotstuff', 13, linear);
    expect(counts.TIMEOUT).toBe(11);
    expect(counts.SYNC).toBeUndefined();
    // These follow the decision, as in every view.
    expect(counts['NEW-VIEW'] ?? 0).toBeLessThanOrEqual(12);
  });
});

/** Hears timeouts, and passes on nothing that follows from them. */
const silentCollector: LieFactory = () => (event, step) =>
  step(event).filter(({ type }) => type !== 'send');

/** Shows its certificates and blocks to every second replica only. */
const partialCollector: LieFactory = () => (event, step) =>
  step(event).map((effect) =>
    effect.type === 'send' && effect.to.length > 2
      ? { ...effect, to: effect.to.filter((_, seat) => seat % 2 === 0) }
      : effect,
  );

describe.each(['hotstuff', 'basichotstuff'] as const)('%s', (name) => {
  const rooms: [number, string[]][] = [
    [7, linear],
    [7, byReputation],
    ...bySuiteSize<[number, string[]][]>({
      quick: [],
      full: [
        [7, [...linear, 'steady-leaders']],
        [10, byReputation],
      ],
    }),
  ];

  test.each(rooms)('[C31, C32] f of %i in a row are dead or lie, with %j', (nodes, switches) => {
    const f = (nodes - 1) / 3;
    for (const lie of [null, silentCollector, partialCollector]) {
      // The faulty seats begin at the next leader, or at the one after it.
      for (const first of [0, 1]) {
        const { cluster, nextLeader, seatAfter } = restingCluster(name, nodes, switches);
        const leader = nextLeader();
        for (const place of range(f)) {
          const seat = seatAfter(leader, first + place);
          if (lie) cluster.turn(seat, lie);
          else cluster.crash(seat);
        }
        const times = range(nodes).map(() => cluster.write(seatAfter(leader, nodes - 1)));
        expect(Math.max(...times)).toBeLessThan((lie ? 4 : 2) * cluster.timeout);
      }
    }
  });

  test('[C33] on links too slow for the short timer, a false suspicion brings back the long one', () => {
    const { cluster, timing, states } = restingCluster(name, 7, linear);
    // A round trip takes a little more than the short timer.
    const delay = 0.21 * timing.electionTicksMin;
    for (const seat of cluster.seats) cluster.delay(seat, cluster.others(seat), delay);
    const firstView = present(states()[0]).view;
    const viewsGivenUp = new Set<number | undefined>();
    cluster.onEnvelope = () => viewsGivenUp.add(present(states()[0]).lastTimeout?.view);
    while (present(states()[0]).view < firstView + 12)
      expect(cluster.write(0)).toBeLessThan(Infinity);
    viewsGivenUp.delete(undefined);
    expect(viewsGivenUp.size).toBeGreaterThan(0);
    expect(viewsGivenUp.size).toBeLessThan(4);
  });

  test.each([4, 13])(
    '[C30] a write that is sent while the next leader of %i restarts waits for no timeout',
    (nodes) => {
      const room = restingCluster(name, nodes, nodes > 4 ? byReputation : linear);
      const { cluster } = room;
      const leader = room.nextLeader();
      cluster.crash(leader);
      const asked = cluster.ask(room.seatAfter(leader, 2));
      cluster.run(300);
      cluster.act({ type: 'restart', machine: leader });
      expect(cluster.waitFor(asked)).toBeLessThan(300 + 10 * cluster.roundTrip);
      expect(room.takeCounts().TIMEOUT).toBeUndefined();
    },
  );
});

test('[C33] once more views have failed than crashes explain, timeouts go to all at once', () => {
  const { cluster, states } = restingCluster('hotstuff', 4, linear);
  const firstReceivers = new Map<number, Set<string>>();
  const withoutBlocks: LieFactory = () => (event, step) =>
    step(event).filter((effect) => {
      if (effect.type !== 'send') return true;
      const message = effect.message as HotStuffMessage;
      const view = message.type === 'TIMEOUT' ? message.statement.body.view : null;
      if (view !== null && !firstReceivers.has(view)) firstReceivers.set(view, new Set(effect.to));
      return message.type !== 'PROPOSAL';
    });
  for (const seat of cluster.seats) cluster.turn(seat, withoutBlocks);
  cluster.ask(0);
  cluster.run(10 * cluster.timeout, () => states().every((one) => one.failedViewCount > 5));
  const sizes = [...firstReceivers.values()].map(({ size }) => size);
  expect(Math.max(...sizes.slice(0, 3))).toBeLessThanOrEqual(2);
  expect(sizes.slice(-2)).toEqual([4, 4]);
});

describe('[C34] leaders by reputation around a rest', () => {
  test('the replica that screens show as the leader of a resting chain proposes the next write', () => {
    const { cluster, nextLeader } = restingCluster('hotstuff', 10, byReputation);
    const leaders = range(8).map(() => {
      cluster.write(0);
      cluster.run(5 * cluster.roundTrip);
      expect(cluster.leader).toBe(nextLeader());
      return cluster.leader;
    });
    expect(new Set(leaders).size).toBeGreaterThan(3);
  });

  test('neighbours that leave during a rest cost no timeout, also if others take their place', () => {
    const room = restingCluster('hotstuff', 13, byReputation);
    const { cluster, seatAfter } = room;
    for (let turn = 0; turn < 4; turn++) {
      const leader = room.nextLeader();
      const gone = range(4).map((place) => seatAfter(leader, 1 + place));
      for (const seat of gone) cluster.setAway(seat, 'both');
      cluster.write(leader);
      expect(room.takeCounts().TIMEOUT).toBeUndefined();
      for (const seat of gone) cluster.setAway(seat, null);
      cluster.run(2 * cluster.timeout);
    }
  });

  const setting = settingOf(roster(10), { rotation: { type: 'reputation' }, pacemaker: 'linear' });

  /** A block of the next view and leader, with a certificate of `signers`. */
  function childOf(parent: Node, hasCommands: boolean, signers: readonly string[]): Node {
    const view = parent.view + 1;
    const height = parent.height + 1;
    const votes = signers.map((signer) => ({ signer }));
    const justify = { phase: 'generic', view: parent.view, votes };
    return {
      view,
      height,
      parent,
      block: { proposer: leaderOf(view, parent, setting), justify },
      committedHeight: Math.max(0, height - 3),
      commandHeight: hasCommands ? height : parent.commandHeight,
    } as Node;
  }

  test('f liars keep the lead for three blocks each at most, whatever they propose and whose votes they count', () => {
    // Two honest seats lie between the liars, and a quorum may leave out three.
    const liars = [0, 3, 6].map((seat) => present(setting.voters[seat]));
    const signersAfter = (proposer: string) => {
      const seat = setting.voters.indexOf(proposer);
      const omitted = range(4).map((place) => present(setting.voters[(seat + 1 + place) % 10]));
      const honest = omitted.filter((id) => !liars.includes(id)).slice(0, 3);
      return setting.voters.filter((id) => !honest.includes(id));
    };
    // Each number chooses which of twelve blocks have commands.
    const longestReigns = range(2 ** 12).map((choice) => {
      let tip = { view: 0, height: 0, commandHeight: 0, committedHeight: 0, parent: null } as Node;
      const proposers = range(12).map((i) => {
        const signers = signersAfter(leaderOf(tip.view + 1, tip, setting));
        tip = childOf(tip, (choice & (1 << i)) !== 0, signers);
        return present(tip.block).proposer;
      });
      const longestRun = (isPart: (id: string) => boolean) =>
        Math.max(
          ...proposers
            .map((id) => (isPart(id) ? 'x' : ' '))
            .join('')
            .split(' ')
            .map(({ length }) => length),
        );
      return {
        one: Math.max(...liars.map((liar) => longestRun((id) => id === liar))),
        all: longestRun((id) => liars.includes(id)),
      };
    });
    expect(Math.max(...longestReigns.map(({ one }) => one))).toBe(3);
    expect(Math.max(...longestReigns.map(({ all }) => all))).toBeLessThanOrEqual(3 * liars.length);
  });
});
