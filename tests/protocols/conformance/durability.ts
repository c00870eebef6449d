/** K2, K4, K5, K6: what must be on the disk before a replica speaks, counts or commits. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import {
  RecordingCluster,
  withIncarnationRecording,
  clusterSizeOf,
  standardRunOf,
  withReplicaWrapper,
  type AnyEffect,
  type ConformanceCheck,
  type Incarnation,
  type ProtocolUnderTest,
} from './recording-cluster.ts';
import { isVote, messageNameOf, statementsBy } from './replay.ts';

const isWrite = ({ type }: AnyEffect): boolean => type === 'persist';

/** The effects that a host performs without waiting for the disk. */
const beforeTheWrite = (effects: readonly AnyEffect[]): readonly AnyEffect[] =>
  effects.some(isWrite) ? effects.slice(0, effects.findIndex(isWrite)) : effects;

/** K2, K4: in a step that writes, no new vote leaves before the write, also not to the replica itself. */
export const writesComeFirst: ConformanceCheck = (subject) => {
  const found = new Set<string>();
  const sent = new Set<string>();
  for (const { self, steps } of standardRunOf(subject)) {
    for (const { effects } of steps) {
      const early = effects.some(isWrite) ? beforeTheWrite(effects) : [];
      for (const effect of effects) {
        if (effect.type !== 'send' || !isVote(subject, self, effect.message)) continue;
        const bodies = statementsBy(self, effect.message).map(({ body }) => body);
        for (const vote of bodies.length > 0 ? bodies : [effect.message]) {
          const text = `${self} ${canonicalJson(vote as Json)}`;
          if (!sent.has(text) && early.includes(effect)) {
            found.add(`${messageNameOf(subject, effect.message)} leaves before the write.`);
          }
          sent.add(text);
        }
      }
    }
  }
  return [...found];
};

/** A disk that takes ten times as long as a link, and replicas that crash as soon as one of their votes has arrived. */
function crashingCluster(subject: ProtocolUnderTest): RecordingCluster {
  const cluster = new RecordingCluster(subject, {
    disk: { delayMin: 20, delayMean: 0, lieTicks: 0 },
  });
  const { queue, idOf } = cluster.simulation;
  /** Each replica crashes once for each kind of vote. */
  const crashed = new Set<string>();
  const due: number[] = [];
  cluster.onArrival = ({ from, packet }) => {
    for (const message of packet.type === 'envelope' ? packet.envelope.messages : []) {
      const key = `${from} ${messageNameOf(subject, message)}`;
      if (!isVote(subject, idOf(from), message) || crashed.has(key)) continue;
      crashed.add(key);
      due.push(from);
    }
  };
  const crashDue = (): void => {
    for (const machine of due.splice(0)) {
      cluster.crash(machine);
      cluster.act({ type: 'restart', machine });
    }
  };
  for (let i = 0; i < 3; i++) {
    const isDone = cluster.ask();
    const end = queue.now + 30 * cluster.timeout;
    while (cluster.run(end - queue.now, () => due.length > 0 || isDone()) && due.length > 0) {
      crashDue();
    }
  }
  return cluster;
}

/** K2: after such crashes the invariants hold, no signature convicts its signer, and no decision is forgotten. */
export const crashesLoseNothing: ConformanceCheck = (subject) => {
  const cluster = crashingCluster(subject);
  cluster.onArrival = null;
  cluster.run(cluster.timeout);
  const { simulation, seats } = cluster;
  // The cluster writes ever higher numbers to one key. Without a log, that value says how far a replica is.
  const reachOf = (i: number): number =>
    subject.harness.protocol.isUnordered
      ? Number(simulation.machines[i]?.service?.store.read('x') ?? 0)
      : (simulation.summary(i)?.commitIndex ?? 0);
  const highest = () => Math.max(...seats.map(reachOf));
  const before = highest();
  for (const machine of seats) cluster.crash(machine);
  for (const machine of seats) cluster.act({ type: 'restart', machine });
  const hasInputs = subject.harness.protocol.instances !== undefined;
  const isKept = hasLog(subject.harness.protocol) || highest() >= before;
  if (!isKept || (!hasInputs && (!cluster.decides() || highest() <= before))) {
    return ['After a crash of all, decisions are lost, or no further one comes.'];
  }
  return cluster.convicted.map((id) => `${id} contradicts what it signed before a crash.`);
};

/** From `stall()` on, the next write of that replica never ends. So its host releases and steps nothing further. */
function withStallingDisk(subject: ProtocolUnderTest) {
  let stalls: ReplicaId | null = null;
  const stalling = withReplicaWrapper(subject, (replica, { self }) => {
    let isStalled = false;
    return (event) => {
      if (isStalled) return [];
      const effects = replica.step(event);
      isStalled = self === stalls && effects.some(isWrite);
      // The host shows what is executed at once.
      const isShown = (effect: AnyEffect) => effect.type === 'apply' || effect.type === 'note';
      const early = isStalled ? beforeTheWrite(effects) : effects;
      return effects.filter((effect) => early.includes(effect) || isShown(effect));
    };
  });
  return { stalling, stall: (id: ReplicaId) => (stalls = id) };
}

/** Whether exactly a quorum of `nodes` makes a new decision although the disk of `seat` stalls. */
function decidesWithoutDisk(subject: ProtocolUnderTest, nodes: number, seat: number): boolean {
  const { stalling, stall } = withStallingDisk(subject);
  const unchecked = { ...stalling.harness, createChecker: () => noChecker };
  const cluster = new RecordingCluster({ ...stalling, harness: unchecked }, { nodes });
  const { monitor, idOf } = cluster.simulation;
  const quorum = subject.harness.protocol.quorum(nodes, subject.switches);
  for (const machine of cluster.seats.slice(quorum)) cluster.crash(machine);
  if (!cluster.decides()) throw new Error('A quorum does not decide.');
  stall(idOf(seat));
  const decisions = () =>
    monitor.applied.filter(({ command }) => command).length + monitor.decided.size;
  const before = decisions();
  const isAnswered = cluster.ask();
  return cluster.run(2 * cluster.timeout, () => isAnswered() || decisions() > before);
}

/** A checker would see the state of a stalled replica, without its effects. */
export const noChecker = {
  check: () => [],
  checkSent: () => [],
  markCrashed: () => undefined,
  markByzantine: () => undefined,
};

/** K2, K4: if only a quorum is up, nothing is decided until the disk of each one has written. */
export const everyDiskCounts: ConformanceCheck = (subject) => {
  const nodes = clusterSizeOf(subject);
  const seats = [...Array(subject.harness.protocol.quorum(nodes, subject.switches)).keys()];
  return seats
    .filter((seat) => decidesWithoutDisk(subject, nodes, seat))
    .map((seat) => `A decision does not wait for the disk of seat ${seat}.`);
};

/** K5: no request is executed in the step that brings it, and the smallest cluster waits for its disk too. */
export const noCommitInOneStep: ConformanceCheck = (subject) => {
  const nodes = votersMinOf(subject.harness.protocol, subject.switches);
  const isAtOnce = standardRunOf(subject).some(({ steps }) =>
    steps.some(
      ({ event, effects }) =>
        event.type === 'request' && effects.some(({ type }) => type === 'apply'),
    ),
  );
  return [
    ...(isAtOnce ? ['A request is executed in the step that brings it.'] : []),
    ...(decidesWithoutDisk(subject, nodes, 0) ? [`A cluster of ${nodes} does not wait.`] : []),
  ];
};

const textOf = (disk: ReadonlyMap<string, Json>): string => canonicalJson(Object.fromEntries(disk));

/** The disks that a replica may find after this incarnation: those after a whole number of steps. */
function disksAfter({ steps }: Incarnation): Set<string> {
  const start = steps[0]?.event;
  const disk = new Map(start?.type === 'start' ? start.durable : []);
  const disks = new Set([textOf(disk)]);
  for (const { effects } of steps) {
    for (const effect of effects) if (effect.type === 'persist') applyWrites(disk, effect.writes);
    if (effects.some(isWrite)) disks.add(textOf(disk));
  }
  return disks;
}

/** K6: whatever becomes of the write that a crash interrupts, the disk holds whole steps. */
export function stepsAreAtomic(
  subject: ProtocolUnderTest,
  host = (honest: ProtocolUnderTest) => honest,
): string[] {
  const incarnations: Incarnation[] = [];
  const cluster = new RecordingCluster(host(withIncarnationRecording(subject, incarnations)), {
    disk: { delayMin: 5, delayMean: 0, lieTicks: 0 },
  });
  const { machines } = cluster.simulation;
  for (const write of ['torn', 'kept', 'lost', 'torn'] as const) {
    const isDone = cluster.ask();
    const writer = () => machines.findIndex(({ isBusy }) => isBusy);
    if (!cluster.run(30 * cluster.timeout, () => !isDone() && writer() >= 0))
      return ['Nobody writes.'];
    const machine = writer();
    cluster.act({ type: 'crash', machine, write });
    cluster.act({ type: 'restart', machine });
    cluster.run(30 * cluster.timeout, isDone);
  }
  return incarnations.flatMap(({ self, steps: [first] }, i) => {
    const before = incarnations.slice(0, i).findLast((incarnation) => incarnation.self === self);
    if (!before || first?.event.type !== 'start') return [];
    const isWhole = disksAfter(before).has(textOf(first.event.durable));
    return isWhole ? [] : 'After a crash, a disk holds a part of a step.';
  });
}
