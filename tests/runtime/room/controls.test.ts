/** A person's settings in a tab. The browser tests cover the actions that need workers. */
import { afterEach, expect, test, vi } from 'vitest';
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import { lyingDisk, slowDisk } from '#protocols/shared/contract/disk-fault.ts';
import { soundDevice } from '#runtime/controls/actions.ts';
import { noFault } from '#runtime/controls/link-fault.ts';
import { FaultyMesh } from '#runtime/mesh/faults.ts';
import { TabControls } from '#runtime/room/controls.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { tabStorage } from '#runtime/tab/storage/site-data.ts';
import { browserPage } from '#runtime/platform/browser.ts';
import { BareWire } from '../mesh/bare-wire.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { r } from '../../protocols/fixtures/ids.ts';

const self = r(0);
const ana = r(1);
const ben = r(2);

function tab() {
  const clock = new ManualClock();
  const mesh = new FaultyMesh(new BareWire(clock, self, [ana, ben]), { clock });
  const run = { membership: { members: [self, ana, ben] }, setDevice: vi.fn() };
  const session = {
    id: self,
    options: { platform: browserPage },
    mesh,
    run,
    roomConfig: { lies: true },
    forensics: { behave: vi.fn() },
  };
  /** The number of faulty links at each declaration. */
  const declared: number[] = [];
  const controls: TabControls = new TabControls(session as unknown as RoomSession, {
    tell: () => undefined,
    declare: () => declared.push(controls.settings.faults.length),
  });
  return { mesh, controls, declared, run, session };
}

const note = `synod-device/${self}`;
afterEach(() => tabStorage.drop(note));

test('faults that one press sets on several links are declared once', async () => {
  const { controls, declared } = tab();
  for (const peer of [ana, ben]) {
    controls.perform({ type: 'setLink', fault: { ...noFault(peer), loss: 100 } });
  }
  await Promise.resolve();
  expect(declared).toEqual([2]);
});

test('a change of one fault of a link keeps the others', () => {
  const { controls } = tab();
  controls.perform({ type: 'setLink', fault: { peer: ana, delayMs: 50, loss: 100 } });
  controls.perform({ type: 'setLink', fault: { peer: ana, loss: 250 } });
  expect(controls.settings.faults).toEqual([{ ...noFault(ana), delayMs: 50, loss: 250 }]);
});

test('cutting all links keeps their other faults', () => {
  const { controls } = tab();
  controls.perform({ type: 'setLink', fault: { ...noFault(ana), delayMs: 50 } });
  controls.perform({ type: 'cutAll' });
  expect(controls.settings.faults).toEqual([
    { ...noFault(ana), cut: 'both', delayMs: 50 },
    { ...noFault(ben), cut: 'both' },
  ]);
});

test('a person heals their own faults, but not a partition', () => {
  const { mesh, controls, declared } = tab();
  mesh.setOtherSide([ben]);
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

const clock = { rate: 0.01, offsetMs: 10_000 } as const;

test('[CK3] a clock reaches the workers, and survives a reload and the healing of links', () => {
  const { controls, declared, run } = tab();
  controls.perform({ type: 'setDevice', device: { clock } });
  expect(run.setDevice).toHaveBeenLastCalledWith({ ...soundDevice, clock });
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
  expect(run.setDevice).toHaveBeenLastCalledWith(soundDevice);
  expect(tab().controls.device).toEqual(soundDevice);
});

test.each(['{', JSON.stringify({ ...soundDevice, clock: { rate: 0, offsetMs: 0 } })])(
  'the damaged note %s leaves the device sound',
  (text) => {
    tabStorage.set(note, text);
    expect(tab().controls.device).toEqual(soundDevice);
  },
);

test.each([
  [lyingDisk, null],
  [slowDisk(200), slowDisk(200)],
])('[DK1] when lies are forbidden, the disk %j becomes %j, also after a reload', (disk, after) => {
  tab().controls.perform({ type: 'setDevice', device: { disk } });
  const { controls } = tab();
  expect(controls.settings.disk).toEqual(disk);
  controls.stopLyingDisk();
  expect(tab().controls.settings.disk).toEqual(after);
});
