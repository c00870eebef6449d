/** A simulated cluster in which people act at message desks, and need ten seconds for each act. */
import { protocolNamed } from '#protocols/registry.ts';
import { quietWorld, type Script } from '#protocols/shared/checking/schedule.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { present } from '../../setup/present.ts';

const actMs = 10_000;

export const put = (value) => ({ op: 'put', key: 'lunch', value }) as const;
export const number = (path, value) => ({ type: 'number', path: pathOf(path), value });
export const word = (path, value) => ({ type: 'word', path: pathOf(path), value });
export const signer = (value) => ({ type: 'member', path: ['statement', 'signer'], value });
export const pathOf = (text) => text.split('.').map((key) => (/^\d+$/.test(key) ? +key : key));

/** Starts `nodes` replicas of `name` with the switches of a room, and commits pasta. */
export async function deskCluster(name, { seed = 1, nodes = 4, delayMin = 20 } = {}) {
  const protocol = protocolNamed(name);
  const harness = await protocol.harness();
  const switches = protocol.switches.filter((one) => one.isOnInRooms).map((one) => one.name);
  const network = { ...quietWorld.network, delayMin, delayMean: 10 };
  const world = { ...quietWorld, seed, nodes, clients: nodes, pace: 'wifi', switches, network };
  const script = { title: '', protocol: name, bug: null, world, steps: [], until: 0 } as Script;
  const logs = Array.from({ length: nodes }, () => []);
  const deeds = [];
  const playback = playbackOf(script, harness, {
    hasDesks: true,
    hasForensics: true,
    checkers: 'off',
    onDeed: (_, deed) => deeds.push(deed),
    trace({ replica, effects }) {
      for (const one of effects)
        if (one.type === 'apply') logs[parseInt(replica, 16)][one.index] = one.command?.value ?? '';
    },
  });
  const { simulation } = playback;
  const { queue, machines, idOf } = simulation;
  const run = (ms) => {
    script.until = queue.now + ms;
    while (playback.next <= script.until) playback.runNext();
    queue.now = script.until;
    if (simulation.monitor.violation) throw new Error(simulation.monitor.violation.text);
  };
  const step = (action, ms = actMs) => {
    script.steps.push({ ...action, at: queue.now + 1 });
    run(ms);
  };
  const state = (machine) => present(machines[machine].desk).state;
  const cluster = {
    protocol,
    harness,
    script,
    playback,
    simulation,
    logs,
    deeds,
    run,
    step,
    state,
    act: (machine, act, ms = actMs) => step({ type: 'desk', machine, act }, ms),
    write: (client, value) => step({ type: 'request', client, command: put(value) }),
    stopAt: (machine, direction, ...kinds) =>
      cluster.act(machine, { type: 'stopAt', kinds: kinds.map((kind) => ({ direction, kind })) }),
    /** `receivers` are those of the edit, and then those of the original. */
    send: (machine, { id }, changes, ...receivers) =>
      cluster.act(machine, {
        type: 'send',
        id,
        changes,
        edited: receivers[0],
        original: receivers[1] ?? [],
      }),
    /** The newest row of `kind` that is not held; with `from`, one that came from that machine. */
    last: (machine, kind, from = null) =>
      present(
        [...state(machine).routine, ...state(machine).recent].findLast(
          (row) =>
            row.kind === kind &&
            (from === null
              ? row.direction === 'out'
              : row.direction === 'in' && row.peers[0] === idOf(from)),
        ),
      ),
    receipt: (machine, to) =>
      state(machine).deliveries.findLast((one) => one.to === idOf(to))?.receipt,
    convicted: () => [
      ...new Set(playback.forensics?.evidence.map(({ accused }) => parseInt(accused, 16))),
    ],
    differ: (a, b) => logs[a].some((value, i) => logs[b][i] !== undefined && logs[b][i] !== value),
  };
  simulation.start();
  run(20_000);
  cluster.write(0, 'pasta');
  const leader = Math.max(0, simulation.leader());
  return { ...cluster, leader, others: [...machines.keys()].filter((i) => i !== leader) };
}
