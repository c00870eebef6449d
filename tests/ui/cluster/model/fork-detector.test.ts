/** Forks from reported digests (DK5): what honest replicas never cause, and what a guest's false digest can do. */
import { expect, test, vi } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { ExecutedDigests } from '#runtime/host/trace/executed-digests.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { trustedClaimSource } from '#runtime/membership/corroboration.ts';
import type { SimulatedMachine } from '#runtime/simulator/machine.ts';
import { ForkDetector, digestsPerSeatMax } from '#runtime/forks/fork-detector.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { EventLogger } from '#ui/cluster/model/events/event-logger.ts';
import { logProtocols } from '../../../protocols/fixtures/harnesses.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { ProgressCluster } from '../../../protocols/progress/cluster.ts';
import { present } from '../../../setup/present.ts';

const own = r(0);
const ana = r(1);
const ben = r(2);
const guest = r(3);

const claimSource = (id: ReplicaId) =>
  id === own ? trustedClaimSource : { confirmationsNeeded: 2 };

/** A screen on which two other seats back a digest. Each seat reports one for index 5. */
function screen(...reports: readonly (readonly [ReplicaId, string])[]): ForkDetector {
  const forks = new ForkDetector(claimSource);
  for (const [from, digest] of reports) forks.add(from, [['command', 5, digest]]);
  return forks;
}

test('[DK5, T4] false digests of one guest are no fork, until the cluster has too many faults', () => {
  const forks = screen([own, 'aa'], [ana, 'aa'], [guest, 'bb'], [guest, 'cc']);
  expect([forks.check(false), forks.found]).toEqual([false, null]);
  expect([forks.check(true), forks.check(true)]).toEqual([true, false]);
  expect(forks.found?.sides).toContainEqual({ digest: 'bb', seats: [guest] });
  forks.forget(guest);
  expect([forks.check(true), forks.found]).toEqual([false, null]);
});

test('[DK5] two backed digests are a fork, which no flood of a guest hides, and later seats join a side', () => {
  const forks = screen([ana, 'bb'], [ben, 'bb']);
  for (let index = 6; index < 3 * digestsPerSeatMax; index++)
    forks.add(guest, [['command', index, 'ff']]);
  forks.add(own, [['command', 5, 'aa']]);
  expect(forks.check(false)).toBe(true);
  forks.add(guest, [['command', 5, 'aa']]);
  forks.check(false);
  expect(present(forks.found).sides.map(({ seats }) => seats)).toEqual([
    [ana, ben],
    [guest, own],
  ]);
});

test('[DK5, T4] a guest that only contradicts itself makes no fork, and hides none', () => {
  const forks = screen([guest, 'bb'], [guest, 'cc']);
  expect(forks.check(true)).toBe(false);
  forks.add(ana, [['command', 9, 'aa']]);
  forks.add(ben, [['command', 9, 'bb']]);
  expect([forks.check(true), forks.found?.index]).toEqual([true, 9]);
});

test('[DK5, T4] a screen judges the places that a guest disputes once, and not at every check', () => {
  const asked = vi.fn(claimSource);
  const forks = new ForkDetector(asked);
  for (let index = 1; index <= digestsPerSeatMax; index++) {
    for (const digest of ['aa', 'bb']) forks.add(guest, [['command', index, digest]]);
  }
  forks.check(false);
  asked.mockClear();
  forks.check(false);
  expect(asked).not.toHaveBeenCalled();
});

test('[DK5, T4] the line about a fork names the one seat that it rests on, and goes with that seat', () => {
  const linesAfter = (forks: ForkDetector) => {
    const eventLog = new EventLog();
    const writer = new EventLogger(eventLog, (id) => (id === guest ? 'Eva' : 'Ana'), claimSource);
    forks.check(true);
    writer.reportedFork(present(forks.found));
    const text = present(eventLog.lines[0]).text;
    writer.forget(guest);
    return [text.replace(/.*: /, ''), eventLog.lines.length];
  };
  expect(linesAfter(screen([own, 'aa'], [guest, 'bb']))).toEqual([
    'the log has forked, if Eva tells the truth',
    0,
  ]);
  expect(linesAfter(screen([own, 'aa'], [guest, 'bb'], [ben, 'bb']))).toEqual([
    'the log has forked',
    1,
  ]);
});

test('[DK5] what a declared liar executes is no fork', () => {
  const forks = screen([ana, 'aa'], [ben, 'aa']);
  forks.distrust(own);
  forks.add(own, [['command', 5, 'bb']]);
  expect(forks.check(true)).toBe(false);
});

test.each(logProtocols)(
  '[DK5] honest replicas of %s report equal digests, through crashes and snapshots',
  (name) => {
    const forks = new ForkDetector(() => trustedClaimSource);
    const digestsByReplica = new Map<ReplicaId, ExecutedDigests>();
    const kinds = new Set<string>();
    /** Empty while the room starts. */
    const machines: SimulatedMachine[] = [];
    const trace = ({ replica, cause, effects }: TraceEvent<unknown, unknown>): void => {
      const digest = () => present(machines.find(({ self }) => self === replica)?.service).digest();
      if (cause.type === 'start')
        digestsByReplica.set(replica, new ExecutedDigests(protocolNamed(name), { digest }));
      const ownDigests = present(digestsByReplica.get(replica));
      ownDigests.add(effects);
      const digests = machines.length > 0 ? ownDigests.nextReport() : [];
      for (const [kind] of digests) kinds.add(kind);
      forks.add(replica, digests);
    };
    const room = new ProgressCluster(
      name,
      { nodes: 4, pace: 'fast', snapshots: { every: 4, kept: 0 } },
      { trace },
    );
    machines.push(...room.simulation.machines);
    for (const machine of [room.afterLeader(1), room.leader]) {
      room.crash(machine);
      for (let i = 0; i < 6; i++) room.write(present(room.others(machine)[0]));
      room.act({ type: 'restart', machine });
      room.run(2 * room.timeout);
    }
    expect([...kinds]).toEqual(protocolNamed(name).signed ? ['command'] : ['command', 'state']);
    expect([forks.check(true), forks.found]).toEqual([false, null]);
  },
);
