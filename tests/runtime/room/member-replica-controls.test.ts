/** A person's settings in a tab. The browser tests cover the actions that need workers. */
import { afterEach, expect, test, vi } from 'vitest';
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import { lyingDisk, slowDisk } from '#protocols/shared/contract/disk-fault.ts';
import { faultlessDevice, type ReplicaAction } from '#runtime/controls/actions.ts';
import { noLinkFault } from '#runtime/controls/link-fault.ts';
import { FaultyMesh } from '#runtime/mesh/faults.ts';
import { MemberReplicaControls } from '#runtime/room/member-replica-controls.ts';
import { MemberStorage } from '#runtime/room/seats/member-storage.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { FakeMeshTransport } from '../mesh/fake-mesh-transport.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { present } from '../../setup/present.ts';
import type { SessionOptions } from '#runtime/room/session-options.ts';
import { memoryStorage } from './memory-storage.ts';

const tabStorage = memoryStorage();
const platform = { tabStorage, browserStorage: memoryStorage() };
const code = 'AAAAAA';
const self = r(0);
const ana = r(1);
const ben = r(2);

function tab({ isInExperiment = false } = {}) {
  const clock = new ManualClock();
  const mesh = new FaultyMesh(new FakeMeshTransport(clock, self, [ana, ben]), {
    clock,
    random: Math.random,
  });
  const run = {
    membership: { members: [self, ana, ben] },
    setDevice: vi.fn(),
    machine: { crash: vi.fn() },
  };
  const seat = { id: self, get: vi.fn(), put: vi.fn() };
  /** The number of faulty links at each declaration. */
  const declared: number[] = [];
  const session = {
    id: self,
    storage: new MemberStorage({ platform, seat, code }),
    mesh,
    run,
    roomConfig: { lies: true },
    desk: { perform: () => undefined },
    forensics: { behave: vi.fn() },
    writer: { idle: { noteAction: () => undefined } },
    traces: { reporter: { declare: () => declared.push(mesh.ownFaults.length) } },
    emit: () => undefined,
    changed: () => undefined,
  };
  const group = { order: isInExperiment ? { experiment: {} } : {} } as SessionOptions['group'];
  const controls = new MemberReplicaControls(session as unknown as RoomSession, { group });
  return { mesh, controls, declared, run, session };
}

const storageKey = `synod-device/${code}/${self}`;
afterEach(() => tabStorage.drop(storageKey));

test('faults that one press sets on several links are declared once', async () => {
  const { controls, declared } = tab();
  for (const peer of [ana, ben]) {
    controls.perform({ type: 'setLink', fault: { ...noLinkFault(peer), loss: 100 } });
  }
  await Promise.resolve();
  expect(declared).toEqual([2]);
});

test('a change of one fault of a link keeps the others', () => {
  const { controls } = tab();
  controls.perform({ type: 'setLink', fault: { peer: ana, delayMs: 50, loss: 100 } });
  controls.perform({ type: 'setLink', fault: { peer: ana, loss: 250 } });
  expect(controls.settings.faults).toEqual([{ ...noLinkFault(ana), delayMs: 50, loss: 250 }]);
});

test('cutting all links keeps their other faults', () => {
  const { controls } = tab();
  controls.perform({ type: 'setLink', fault: { ...noLinkFault(ana), delayMs: 50 } });
  controls.perform({ type: 'cutAll' });
  expect(controls.settings.faults).toEqual([
    { ...noLinkFault(ana), cut: 'both', delayMs: 50 },
    { ...noLinkFault(ben), cut: 'both' },
  ]);
});

test('a person heals their own faults, but not a partition', () => {
  const { mesh, controls, declared } = tab();
  mesh.setOtherSide([ben], []);
  controls.perform({ type: 'cutAll' });
  controls.perform({ type: 'healMine' });
  expect(declared).toEqual([2, 0]);
  expect([ana, ben].map((peer) => mesh.faultOf(peer).cut)).toEqual([null, 'both']);
});

test('a written lie does not start if lies were forbidden during its trial', () => {
  const { controls, session } = tab();
  const behaviours = [{ what: ownLieId, to: null, with: [], when: null, source: '' }];
  controls.perform({ type: 'behave', behaviours });
  session.roomConfig.lies = false;
  controls.perform({ type: 'behave', behaviours });
  expect(session.forensics.behave.mock.calls).toEqual([[behaviours], [[]]]);
});

test('during an experiment, only a role changes the replica', () => {
  const { controls, session, run } = tab({ isInExperiment: true });
  const lie = {
    type: 'behave',
    behaviours: [{ what: 'silent', to: null, with: [], when: null }],
  } satisfies ReplicaAction;
  controls.perform(lie);
  controls.perform({ type: 'crash' });
  controls.perform({ type: 'cutAll' });
  controls.perform({ type: 'setDevice', device: { disk: lyingDisk } });
  expect(session.forensics.behave).not.toHaveBeenCalled();
  expect(run.machine.crash).not.toHaveBeenCalled();
  expect(controls.settings).toEqual({ faults: [], ...faultlessDevice });
  controls.performRole(lie);
  controls.performRole({ type: 'crash' });
  expect(session.forensics.behave).toHaveBeenCalledExactlyOnceWith(lie.behaviours);
  expect(run.machine.crash).toHaveBeenCalledOnce();
});

const clock = { rate: 0.01, offsetMs: 10_000 } as const;

test('[CK3] a clock reaches the workers, and survives a reload and the healing of links', () => {
  const { controls, declared, run } = tab();
  controls.perform({ type: 'setDevice', device: { clock } });
  expect(run.setDevice).toHaveBeenLastCalledWith({ ...faultlessDevice, clock });
  expect(declared).toHaveLength(1);
  controls.perform({ type: 'cutAll' });
  controls.perform({ type: 'healLinks' });
  expect(controls.settings).toMatchObject({ faults: [], clock });
  expect(tab().controls.settings.clock).toEqual(clock);
});

test('[CK3] a clock ends with the other faults, also for the next reload', () => {
  const { controls, run } = tab();
  controls.perform({ type: 'setDevice', device: { clock } });
  controls.perform({ type: 'healMine' });
  expect(run.setDevice).toHaveBeenLastCalledWith(faultlessDevice);
  expect(tab().controls.device).toEqual(faultlessDevice);
});

test.each([
  ['}', ''],
  ['0.01', '0'],
])('stored settings with %j replaced by %j are ignored', (part, damage) => {
  tab().controls.perform({ type: 'setDevice', device: { clock } });
  tabStorage.set(storageKey, present(tabStorage.get(storageKey)).replace(part, damage));
  expect(tab().controls.device).toEqual(faultlessDevice);
});

test.each([
  [lyingDisk, null],
  [slowDisk(200), slowDisk(200)],
])('[DK1] when lies are forbidden, the disk %j becomes %j, also after a reload', (disk, after) => {
  tab().controls.perform({ type: 'setDevice', device: { disk } });
  const { controls } = tab();
  expect(controls.settings.disk).toEqual(disk);
  controls.stopLying();
  expect(tab().controls.settings.disk).toEqual(after);
});
