/** HoneyBadger in a room, with real threshold keys. Their arithmetic takes seconds. */
import { test } from 'vitest';
import Batches from '#ui/cluster/protocols/honeybadger/Batches.svelte';
import { startLying, runLoad, press, storeValue } from '../helpers/actions.ts';
import { protocolDetailTextOn } from '../helpers/components.ts';
import { convictedNamesOn, expectSameLogs, expectStored } from '../helpers/screen.ts';
import { expectOnScreens, expectText, inOrderedRoom } from '../helpers/story.ts';

test('[HBS3] four replicas commit under load with one liar, convict it, and take back a replica that restarts', () =>
  inOrderedRoom({ protocol: 'honeybadger' }, async (room, [ana, ben, cleo, dan]) => {
    const honest = [ana, ben, cleo];
    await startLying(room, dan, { what: 'AL1' });
    // A slot may end before anybody has seen both batches of the liar.
    for (let slots = 0; slots < 10 && convictedNamesOn(ana).length === 0; slots++)
      await runLoad(room, honest, { inFlight: 8, durationMs: 0 });
    await expectOnScreens(room, honest, convictedNamesOn, ['Dan']);
    await press(room, ben, 'Crash');
    await press(room, ben, 'Restart');
    await storeValue(room, ben, 'after', 'the restart');
    await expectStored(room, honest, { after: 'the restart' });
    await expectSameLogs(room, honest);
    await expectText(room, () => protocolDetailTextOn(ana, Batches), /taken put after/);
  }));
