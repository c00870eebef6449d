import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import { noLinkFault } from '#runtime/controls/link-fault.ts';
import { dockLineText } from '#ui/panels/controls/dock-line.ts';
import { replicaPanelViewOf, type ReplicaPanelState } from '#ui/panels/controls/replica-buttons.ts';
import { present } from '../../../setup/present.ts';

const peerIds = (length: number) => Array.from({ length }, (_, i) => `peer ${i}` as ReplicaId);

const healthy: ReplicaPanelState = {
  quorum: 3,
  others: 4,
  liars: 0,
  unknown: 0,
  awaited: 0,
  canCommit: true,
  isSynchronous: false,
  lacksCommander: false,
  peers: peerIds(4),
  withSelf: 5,
  machine: { condition: 'running' },
  waitMs: 0,
  farSide: null,
  assumptionBroken: null,
  settings: noReplicaSettings,
  unstoredWrites: 0,
  liar: { lying: [], refusedBecause: null, isDeclared: false, doing: '', waitsFor: null },
  frozen: false,
  wipeDisabledBecause: null,
  terms: protocolNamed('raft').terms,
};
const viewWith = (state: Partial<ReplicaPanelState>) =>
  replicaPanelViewOf({ ...healthy, withSelf: 1 + (state.others ?? healthy.others), ...state });
function buttonWith(state: Partial<ReplicaPanelState>, name: string) {
  const { buttons, moreButtons } = viewWith(state);
  return present([...buttons, ...moreButtons].find(({ control }) => control === name));
}

function cutFrom(peers: number): Partial<ReplicaPanelState> {
  const faults = peerIds(peers).map((id) => ({ ...noLinkFault(id), cut: 'both' as const }));
  return { settings: { ...noReplicaSettings, faults } };
}

describe('the buttons of a replica', () => {
  const labels = (state: Partial<ReplicaPanelState>) =>
    viewWith(state).buttons.map((one) => one.label);

  test('keep their order', () => {
    const others = ['Cut off', 'Lie…', 'More faults'];
    expect(labels({})).toEqual(['Crash', ...others]);
    expect(labels({ machine: { condition: 'crashed' } })).toEqual(['Restart', ...others]);
  });

  test('offer one undo for the faults behind More faults', () => {
    const undo = (state: Partial<ReplicaPanelState>) => viewWith(state).undo?.label ?? null;
    expect(undo({})).toBeNull();
    expect(undo(cutFrom(1))).toBe('Heal my links');
    expect(undo({ ...cutFrom(1), machine: { condition: 'paused' } })).toBe('Wake');
    expect(undo(cutFrom(4))).toBeNull();
  });

  test('do not call a replica cut off that reaches a new member', () => {
    const { line, undo } = viewWith({ ...cutFrom(4), peers: peerIds(5).slice(1) });
    expect(dockLineText(line)).toMatch(/^Without you/);
    expect(undo).toMatchObject({ label: 'Heal my links' });
  });

  const lying = [{ what: 'G1', to: null, with: [], when: null }];
  test.each<[string, string, Partial<ReplicaPanelState>, object]>([
    ['Crash', 'Restart', { machine: { condition: 'crashed' } }, { type: 'restart' }],
    ['Pause', 'Wake', { machine: { condition: 'paused' } }, { type: 'wake' }],
    ['Cut', 'Reconnect', cutFrom(4), { type: 'healLinks' }],
    [
      'Clock',
      'Reset clock',
      { settings: { ...noReplicaSettings, clock: { rate: 1, offsetMs: 10_000 } } },
      { device: { clock: noReplicaSettings.clock } },
    ],
    ['Lie', 'Stop lying', { liar: { ...healthy.liar, lying } }, { behaviours: [] }],
  ])('%s becomes %s', (control, label, state, action) => {
    expect(buttonWith(state, control)).toMatchObject({
      label,
      isOpposite: true,
      press: { action },
    });
  });

  test('Cut off stays while a link still works', () => {
    expect(buttonWith(cutFrom(3), 'Cut').label).toBe('Cut off');
  });

  test.each<[string, string, Partial<ReplicaPanelState>]>([
    ['Crash', 'Damaged.', { machine: { condition: 'halted', why: 'Damaged.', forGood: true } }],
    ['Pause', 'The room is frozen', { frozen: true }],
    ['Pause', 'still starting', { machine: { condition: 'starting' } }],
    ['Pause', 'not running', { machine: { condition: 'crashed' } }],
    ['Cut', 'no link to cut', { peers: [] }],
    ['Links', 'no link to cut', { peers: [] }],
    ['Lie', 'Forbidden.', { liar: { ...healthy.liar, refusedBecause: 'Forbidden.' } }],
  ])('%s explains why it does nothing: %s', (control, why, state) => {
    expect(buttonWith(state, control).press).toEqual({
      type: 'refuse',
      why: expect.stringContaining(why),
    });
  });
});

describe('the forecast', () => {
  const line = (state: Partial<ReplicaPanelState>) => dockLineText(viewWith(state).line);

  test('counts the replicas left and the replicas needed', () => {
    expect(line({ others: 3 })).toBe('Without you, the cluster goes on.');
    expect(line({ others: 2 })).toBe('Without you, the cluster stops: 2 left, 3 needed.');
    expect(line({ others: 1 })).toBe('Even with you, the cluster waits: 2 reachable, 3 needed.');
  });

  test('of a leader says that another will be elected, if enough are left', () => {
    expect(line({ waitMs: 3_000 })).toContain('A new leader within about 3.0 s');
    expect(line({ waitMs: 3_000, others: 2 })).not.toContain('A new leader');
  });

  test('of a crashed replica says what its disk holds', () => {
    expect(line({ machine: { condition: 'crashed' } })).toContain('its term, vote and log');
  });

  test('of a replica that is away counts its vote, if it has one', () => {
    const away = { ...cutFrom(4), others: 0, farSide: { name: 'Eva', present: 2 } };
    expect(line(away)).toContain('3 reachable, 3 needed');
    expect(line({ ...away, withSelf: 0 })).toContain('2 reachable, 3 needed');
  });

  test('in a partition is about the side that can go on', () => {
    const farSide = (present: number) => ({ name: 'Eva', present });
    expect(line({ others: 1, farSide: farSide(3) })).toBe('Without you, Eva’s side goes on.');
    expect(line({ others: 2, farSide: farSide(2) })).toContain('your side stops');
    expect(line({ others: 1, farSide: farSide(0) })).toContain('your side waits');
  });

  test('promises nothing if the quorum would need a liar', () => {
    expect(line({ liars: 1 })).toBe('Without you, the cluster goes on.');
    expect(line({ liars: 2 })).toBe('Without you, the cluster depends on a liar.');
  });

  test('gives way to a replica that has stopped voting, whatever else is wrong', () => {
    const state = { ...cutFrom(4), assumptionBroken: 'two leaders' };
    expect(line(state)).toBe('It stopped voting: two leaders');
  });
});
