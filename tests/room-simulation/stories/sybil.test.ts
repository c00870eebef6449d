/** T10 in a room: one seat of four signs requests with real keys, and takes nothing from the others. */
import { expect, test } from 'vitest';
import { keysPerBurst } from '#protocols/shared/byzantine/sybil.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { harnessOf, logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { startLying, startNextEpoch, storeValue } from './helpers/actions.ts';
import { inviteAs } from './helpers/guests.ts';
import { replaySummaryOf, saveRun } from './helpers/saved-run.ts';
import { epochOn, expectStored, sessionOf } from './helpers/screen.ts';
import { expectOnScreens, inOrderedRoom, screenWaitMsMax, waitFor } from './helpers/story.ts';

const protocolsForLiars = logProtocols.filter((name) => harnessOf(name).protocol.signed);

/** `writer` writes, and a liar follows each write with a burst. Resolves to the number of the liar's log entries. */
async function provokeBursts(room: SimulatedRoom, writer: Person, bursts: number): Promise<number> {
  const write = async (i: number) =>
    present((await storeValue(room, writer, 'lunch', `soup ${i}`)).index);
  const first = await write(0);
  let last = first;
  for (let i = 1; i <= bursts; i++) {
    await room.pass(profiles.wifi.electionTicksMax);
    last = await write(i);
  }
  return last - first - bursts;
}

/** Lets a liar bring more keys than the client table takes of strangers. */
async function fillStrangersPlaces(room: SimulatedRoom, writer: Person): Promise<void> {
  const { membersMax } = limits.commonQuota;
  const entries = await provokeBursts(room, writer, membersMax / keysPerBurst);
  expect(entries).toBeGreaterThan(membersMax);
}

test('[T10, G22] after Sybil identities, people write, the liar is removed, and a new epoch has the data', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo, dan]) => {
    await startLying(room, ben, { what: 'G22' });
    await fillStrangersPlaces(room, dan);
    await storeValue(room, cleo, 'first', 'write');
    // Together they need more than a member's reserved space, and more than the strangers' quota has left.
    for (const key of ['long', 'longer']) await storeValue(room, cleo, key, 'y'.repeat(1_500));
    dan.tab.reload();
    await waitFor(room, screenWaitMsMax, () => dan.view?.replica);
    await storeValue(room, dan, 'after', 'a reload');
    const { title } = await replaySummaryOf((await saveRun(room, ana)).file);
    expect(title).toContain('every effect and every write is equal');

    void room.facilitatorActions.remove(sessionOf(ben).id);
    await waitFor(room, screenWaitMsMax, () =>
      ana.view?.members.every(({ name }) => name !== 'Ben'),
    );
    await storeValue(room, cleo, 'without', 'the liar');
    await startNextEpoch(room, { protocol: 'raft' });
    await expectOnScreens(room, [cleo, dan], epochOn, 2);
    for (const one of [ana, cleo, dan]) await storeValue(room, one, one.name, 'writes');
    await expectStored(room, [ana, cleo, dan], { first: 'write', after: 'a reload' });
  }));

test.each(
  bySuiteSize<readonly ProtocolName[]>({ quick: ['pbft'], full: protocolRows(protocolsForLiars) }),
)('[T10, G23] %s: the stop of one seat is ordered, and ends nothing', (protocol) =>
  inOrderedRoom({ protocol }, async (room, [, ben, cleo]) => {
    await startLying(room, ben, { what: 'G23' });
    expect(await provokeBursts(room, cleo, 1)).toBeGreaterThan(0);
    await storeValue(room, cleo, 'still', 'here');
    await expectOnScreens(room, room.people, epochOn, 1);
  }),
);

if (isFullSize) {
  test('[T10, G22] after Sybil identities, a latecomer writes at once, although the founder has just left', () =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, , dan]) => {
      await startLying(room, ben, { what: 'G22' });
      await fillStrangersPlaces(room, dan);
      const { link } = ana;
      ana.tab.close();
      const eva = inviteAs(room, 'Eva', link);
      await waitFor(room, screenWaitMsMax, () => eva.view?.seats.some(({ summary }) => summary));
      await storeValue(room, eva, 'late', 'comer');
    }));

  test('[G23] two liars of four end the epoch, and the founder starts the next with the data', () =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo, dan]) => {
      for (const liar of [ben, cleo]) await startLying(room, liar, { what: 'G23' });
      await storeValue(room, dan, 'lunch', 'soup');
      await expectOnScreens(room, room.people, epochOn, 2);
      await expectStored(room, [ana, dan], { lunch: 'soup' });
    }));
}
