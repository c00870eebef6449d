/** The switches that a phone accepts in the epoch of its group. */
import { expect, test } from 'vitest';
import { groupDoor, groupEpochRules, isAllowedInGroup } from '#runtime/groups/rules.ts';
import { initialRoomConfig, type SignedRoomConfig } from '#runtime/room/config/room-config.ts';

const group = { protocol: 'hotstuff', members: [] } as const;

test.each([
  ['those of a new room', groupEpochRules('hotstuff').switches, true],
  ['those that release 0.7.0 has stored', ['linear-view-change'], true],
  ['none', [], false],
  ['a further one', [...groupEpochRules('hotstuff').switches, 'steady-leaders'], false],
])('the switches of a group: %s', (_, switches, isAllowed) => {
  const rules = { ...groupEpochRules('hotstuff'), switches, autoSwitches: [] };
  const genesis = { genesis: { ...rules, profile: 'wifi', roster: [] } };
  const config = {
    roomConfig: { ...initialRoomConfig('ABC234'), genesis },
    policy: { door: groupDoor([]), delegation: { deputies: [] } },
  };
  expect(isAllowedInGroup(config as unknown as SignedRoomConfig, group)).toBe(isAllowed);
});
