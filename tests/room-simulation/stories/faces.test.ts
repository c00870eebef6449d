/** Each screen shows what each copy has executed last, under every protocol with a store. */
import { describe, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { describeFace, facesOf } from '#ui/cluster/model/faces.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { checkFaces } from '../fuzzer/face-check.ts';
import type { Person } from '../person.ts';
import { performAction, runCommand, startNextEpoch } from './helpers/actions.ts';
import { expectOnScreens, inRoom, plainDevices } from './helpers/story.ts';

function facesOn(viewer: Person): readonly string[] {
  const seats = viewer.view?.seats ?? [];
  const faces = facesOf(seats).bySeat;
  return seats
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .flatMap(({ id }) => faces.get(id) ?? [])
    .map(describeFace);
}

const everywhere = (face: string) => [face, face, face, face];
const withStores = sampleProtocols(protocolNames).filter((name) => !protocolNamed(name).instances);

describe.each(withStores)('%s', (protocol) => {
  test('a face follows the writes, stays in a crash, catches up, and is the lunch of a loaded store', () =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        await runCommand(room, ana, 'put lunch = pizza');
        await runCommand(room, ana, 'get colour');
        await expectOnScreens(room, room.people, facesOn, everywhere('pizza'));

        performAction(cleo, { type: 'crash' });
        await runCommand(room, ben, 'put lunch = soup');
        await expectOnScreens(room, [ana, ben], facesOn, ['soup', 'soup', 'pizza', 'soup']);

        performAction(cleo, { type: 'restart' });
        await runCommand(room, ben, 'put colour = teal');
        await runCommand(room, ben, 'append colour = !');
        await expectOnScreens(room, room.people, facesOn, everywhere('colour = teal!'));
        await checkFaces(room);

        // Without a log, no store is carried into the next epoch, and no write is executed again after a restart.
        if (protocolNamed(protocol).isUnordered) for (const { tab } of room.people) tab.reload();
        else await startNextEpoch(room);
        await expectOnScreens(room, room.people, facesOn, everywhere('soup'));
      },
      { protocol, people: plainDevices(4) },
    ));
});
