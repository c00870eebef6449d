import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import { noLinkFault } from '#runtime/controls/link-fault.ts';
import { replicaPanelViewOf, type ReplicaPanelState } from '#ui/panels/controls/replica-buttons.ts';
import { present } from '../../../setup/present.ts';

const healthy: ReplicaPanelState = {
  quorum: 3,
  others: 4,
  peers: 4,
  isVoter: true,
  machine: { condition: 'running' },
  waitMs: 0,
  settings: noReplicaSettings,
  unstoredWrites: 0,
  liar: { lying: [], refusedBecause: null },
  frozen: false,
  wipeDisabledBecause: null,
  terms: protocolNamed('raft').terms,
};
const viewWith = (state: Partial<ReplicaPanelState>) =>
  replicaPanelViewOf({ ...healthy, ...state });
const buttonWith = (state: Partial<ReplicaPanelState>, name: string) =>
  present(viewWith(state).buttons.find(({ control }) => control === name));

function cutFrom(peers: number): Partial<ReplicaPanelState> {
  const ids = Array.from({ length: peers }, (_, i) => `peer ${i}` as ReplicaId);
  const faults = ids.map((id) => ({ ...noLinkFault(id), cut: 'both' as const }));
  return { settings: { ...noReplicaSettings, faults } };
}

describe('the buttons of a replica', () => {
  const labels = (state: Partial<ReplicaPanelState>) =>
    viewWith(state).buttons.map((one) => one.label);

  test('keep their order, and Restart takes the places of Crash and Pause', () => {
    const others = ['Cut', 'Lie…', 'Clock…', 'Disk…'];
    expect(labels({})).toEqual(['Crash', 'Pause', ...others]);
    expect(labels({ machine: { condition: 'crashed' } })).toEqual([
      'Restart',
      ...others,
    ]);
  });

  const lying = [{ what: 'G1', to: null, with: [], when: null }];
  test.each<[string, string, Partial<ReplicaPanelState>, object]>([
    ['Crash', 'Restart', { machine: { condition: 'crashed' } }, { type: 'restart' }],
    ['Pause', 'Wake', { machine: { condition: 'paused' } }, { type: 'wake' }],
    ['Cut', 'Heal', cutFrom(4), { type: 'healLinks' }],
    [
      'Clock',
      'Reset clock',
      { settings: { ...noReplicaSettings, clock: { rate: 1, offsetMs: 10_000 } } },
      { device: { clock: noReplicaSettings.clock } },
    ],
    ['Lie', 'Stop lying', { liar: { lying, refusedBecause: null } }, { behaviours: [] }],
  ])('%s becomes %s', (control, label, state, action) => {
    expect(buttonWith(state, control)).toMatchObject({
      label,
      isOpposite: true,
      press: { action },
    });
  });

  test('Cut stays while a link still works', () => {
    expect(buttonWith(cutFrom(3), 'Cut').label).toBe('Cut');
  });

  test.each<[string, string, Partial<ReplicaPanelState>]>([
    ['Crash', 'Damaged.', { machine: { condition: 'halted', why: 'Damaged.', forGood: true } }],
    ['Pause', 'The room is frozen', { frozen: true }],
    ['Pause', 'still starting', { machine: { condition: 'starting' } }],
    ['Cut', 'no link to cut', { peers: 0 }],
    ['Lie', 'Forbidden.', { liar: { lying: [], refusedBecause: 'Forbidden.' } }],
  ])('%s explains why it does nothing: %s', (control, why, state) => {
    expect(buttonWith(state, control).press).toEqual({
      type: 'refuse',
      why: expect.stringContaining(why),
    });
  });
});

describe('the forecast', () => {
  const line = (state: Partial<ReplicaPanelState>) =>
    Object.values(viewWith(state).forecast).join(' ');

  test('counts the replicas left and the replicas needed', () => {
    expect(line({ others: 3 })).toContain('3 left, 3 needed: the room goes on');
    expect(line({ others: 2 })).toContain('2 left, 3 needed: the room stops');
  });

  test('of a leader says that another will be elected, if enough are left', () => {
    expect(line({ waitMs: 3_000 })).toContain('A new leader within about 3.0 s');
    expect(line({ waitMs: 3_000, others: 2 })).not.toContain('A new leader');
  });

  test('of a crashed replica says what its disk holds', () => {
    expect(line({ machine: { condition: 'crashed' } })).toContain('its term, vote and log');
  });

  test('of a replica that is away counts its vote, if it has one', () => {
    const away = { ...cutFrom(4), others: 2 };
    expect(line(away)).toContain('3 can take part, 3 needed: enough');
    expect(line({ ...away, isVoter: false })).toContain('2 can take part, 3 needed: too few');
  });
});
