/** A new cluster does not wait for an election timeout. */
import { expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { writeKey } from '../helpers/actions.ts';
import { inLobby, plainDevices } from '../helpers/story.ts';

const protocols = bySuiteSize({ quick: ['raft'], full: ['raft', 'multipaxos', 'fastpaxos'] });

test.each(protocols)(
  '%s answers its first write within the shortest election timeout',
  (protocol) =>
    inLobby(
      async (room, [ana]) => {
        const began = room.now;
        await room.startEpoch({ protocol, pace: 'wifi', switches: [] });
        await writeKey(room, ana, 'lunch');
        expect(room.now - began).toBeLessThan(profiles.wifi.electionTicksMin);
      },
      { people: plainDevices(2), bots: 3 },
    ),
);
