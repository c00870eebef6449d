/** Viewstamped Replication in a room: view changes, a lost StartView, and recovery without a disk. */
import { expect, test } from 'vitest';
import { seatStatusText } from '#ui/cluster/model/seat-text.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import ViewChangeLogs from '#ui/cluster/protocols/vr/ViewChangeLogs.svelte';
import { present } from '../../../setup/present.ts';
import {
  cutOff,
  healLinks,
  runLoad,
  performAction,
  press,
  storeValue,
} from '../helpers/actions.ts';
import { protocolDetailTextOn } from '../helpers/components.ts';
import { expectText, inOrderedRoom } from '../helpers/story.ts';
import {
  expectEvent,
  expectSameLogs,
  expectStored,
  seatOn,
  replicaSummaryOf,
  waitForLeader,
} from '../helpers/screen.ts';

test('[VRS2] the primary crashes under load, the next one chooses a log, and the old one catches up', () =>
  inOrderedRoom({ protocol: 'vr', seats: 3 }, async (room, [ana, ben, cleo]) => {
    await runLoad(room, room.people);
    room.world.scheduler.after(50, () => performAction(ana, { type: 'crash' }));
    await runLoad(room, [ben, cleo]);
    expect((await waitForLeader(room, [ben, cleo])).name).toBe('Ben');
    await expectText(
      room,
      () => protocolDetailTextOn(ben, ViewChangeLogs),
      /a log for view 1.*Ben chose/,
    );
    await press(room, ana, 'Restart');
    await storeValue(room, ana, 'after', 'the view change');
    await expectStored(room, room.people, { after: 'the view change' });
    await expectSameLogs(room, room.people);
  }));

test('[VR14] a backup that lost the StartView keeps its label until it has fetched the log', () =>
  inOrderedRoom({ protocol: 'vr' }, async (room, [ana, ben, cleo, dan]) => {
    await storeValue(room, ana, 'before', 'view 1');
    cutOff(dan, [ben]);
    await press(room, ana, 'Crash');
    await press(room, ana, 'Restart');
    await expectEvent(room, ana, 'Ben starts view 1');
    await room.pass(500);
    for (const backup of [ana, cleo])
      expect(replicaSummaryOf(backup).detail).toMatchObject({ lastNormal: 1 });
    expect(replicaSummaryOf(dan)).toMatchObject({
      term: 1,
      lastIndex: 1,
      detail: { lastNormal: 0 },
    });
    healLinks(dan);
    const asks = 'Dan asks Ben for the log of view 1: it has missed the start of this view';
    await expectEvent(room, dan, asks);
    await room.pass(500);
    expect(replicaSummaryOf(dan)).toMatchObject({ role: 'follower', detail: { lastNormal: 1 } });
  }));

test('[VR16] in memory only, a crashed replica gets its log back from the others', () =>
  inOrderedRoom(
    { protocol: 'vr', switches: ['memory-only'], seats: 3 },
    async (room, [ana, , cleo]) => {
      await storeValue(room, cleo, 'kept', 'in memory');
      await expectStored(room, [cleo], { kept: 'in memory' });
      cutOff(cleo, [ana]);
      await press(room, cleo, 'Crash');
      await press(room, cleo, 'Restart');
      await room.pass(2_000);
      expect(seatStatusText(present(seatOn(cleo, cleo)), protocolUiOf('vr').terms)).toBe(
        'recovering',
      );
      healLinks(cleo);
      await expectEvent(room, cleo, 'Cleo has recovered');
      await expectStored(room, room.people, { kept: 'in memory' });
      await expectSameLogs(room, room.people);
    },
  ));
