/** Forks from reported digests (DK5): what honest replicas never cause, and what a guest's false digest can do. */
import { expect, test, vi } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { ExecutedDigests } from '#runtime/host/executed-digests.ts';
import type { TraceEvent } from '#runtime/host/trace.ts';
import { ownReplica } from '#runtime/room/witnesses.ts';
import type { SimulatedMachine } from '#runtime/simulator/machine.ts';
import { Forks, placesMax } from '#ui/cluster/model/forks.ts';
import { EventBook } from '#ui/cluster/model/story/event-book.ts';
import { EventWriter } from '#ui/cluster/model/story/event-writer.ts';
import { withLog } from '../../../protocols/fixtures/harnesses.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { Room } from '../../../protocols/progress/room.ts';
import { present } from '../../../setup/present.ts';

const own = r(0);
const ana = r(1);
const ben = r(2);
const guest = r(3);

const witness = (id: ReplicaId) => (id === own ? ownReplica : { witnessesNeeded: 2 });

/** A screen on which two other seats back a digest. Each seat reports one for index 5. */
function screen(...reports: readonly (readonly [ReplicaId, string])[]): Forks {
  const forks = new Forks(witness);
  for (const [from, digest] of reports) forks.add(from, [['command', 5, digest]]);
  return forks;
}

test('[DK5, T4] false digests of one guest are no fork, until the cluster has too many faults', () => {
  const forks = screen([own, 'aa'], [ana, 'aa'], [guest, 'bb'], [guest, 'cc']);
  expect([forks.look(false), forks.found]).toEqual([false, null]);
  expect([forks.look(true), forks.look(true)]).toEqual([true, false]);
  expect(forks.found?.sides).toContainEqual({ digest: 'bb', seats: [guest] });
  forks.forget(guest);
  expect([forks.look(true), forks.found]).toEqual([false, null]);
});

test('[DK5] two backed digests are a fork, which no flood of a guest hides, and later seats join a side', () => {
  const forks = screen([ana, 'bb'], [ben, 'bb']);
  for (let index = 6; index < 3 * placesMax; index++) forks.add(guest, [['command', index, 'ff']]);
  forks.add(own, [['command', 5, 'aa']]);
  expect(forks.look(false)).toBe(true);
  forks.add(guest, [['command', 5, 'aa']]);
  forks.look(false);
  expect(present(forks.found).sides.map(({ seats }) => seats)).toEqual([
    [ana, ben],
    [guest, own],
  ]);
});

test('[DK5, T4] a guest that only contradicts itself makes no fork, and hides none', () => {
  const forks = screen([guest, 'bb'], [guest, 'cc']);
  expect(forks.look(true)).toBe(false);
  forks.add(ana, [['command', 9, 'aa']]);
  forks.add(ben, [['command', 9, 'bb']]);
  expect([forks.look(true), forks.found?.index]).toEqual([true, 9]);
});

test('[DK5, T4] a screen judges the places that a guest disputes once, and not at every check', () => {
  const asked = vi.fn(witness);
  const forks = new Forks(asked);
  for (let index = 1; index <= placesMax; index++) {
    for (const digest of ['aa', 'bb']) forks.add(guest, [['command', index, digest]]);
  }
  forks.look(false);
  asked.mockClear();
  forks.look(false);
  expect(asked).not.toHaveBeenCalled();
});

test('[DK5, T4] the line about a fork names the one seat that it rests on, and goes with that seat', () => {
  const linesAfter = (forks: Forks) => {
    const book = new EventBook();
    const writer = new EventWriter(book, (id) => (id === guest ? 'Eva' : 'Ana'), witness);
    forks.look(true);
    writer.reportedFork(present(forks.found));
    const told = present(book.lines[0]).text;
    writer.forget(guest);
    return [told.replace(/.*: /, ''), book.lines.length];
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
  expect(forks.look(true)).toBe(false);
});

test.each(withLog)(
  '[DK5] honest replicas of %s report equal digests, through crashes and snapshots',
  (name) => {
    const forks = new Forks(() => ownReplica);
    const lives = new Map<ReplicaId, ExecutedDigests>();
    const kinds = new Set<string>();
    /** Empty while the room starts. */
    const machines: SimulatedMachine[] = [];
    const trace = ({ replica, cause, effects }: TraceEvent<unknown, unknown>): void => {
      const digest = () => present(machines.find(({ self }) => self === replica)?.service).digest();
      if (cause.type === 'start')
        lives.set(replica, new ExecutedDigests(protocolNamed(name), { digest }));
      const life = present(lives.get(replica));
      life.add(effects);
      const digests = machines.length > 0 ? life.nextReport() : [];
      for (const [kind] of digests) kinds.add(kind);
      forks.add(replica, digests);
    };
    const room = new Room(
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
    expect([forks.look(true), forks.found]).toEqual([false, null]);
  },
);
