/** The first write of a cluster does not wait for a screen's next drawing. */
import { expect, test } from 'vitest';
import { present } from '../../../setup/present.ts';
import { pressRun } from '../../demo.ts';
import type { Person } from '../../person.ts';
import { SimulatedRoom } from '../../simulated-room.ts';
import { waitFor } from '../helpers/story.ts';

const hasCommitted = ({ view }: Person) => (view?.store.total ?? 0) > 0;

test('each screen draws the first write as soon as it knows of it', () =>
  SimulatedRoom.play(1, async (room) => {
    await pressRun(room, 'raft', ['opens', 'opens']);
    await waitFor(room, 20_000, () => room.people.every(({ view }) => view));
    const isLate = new Set<boolean>();
    for (const person of room.people) {
      const { session, cluster } = present(person.tab.app?.screen);
      session.listen(() => {
        if (cluster.presenter?.state.store?.total) isLate.add(!hasCommitted(person));
      });
    }
    await waitFor(room, 20_000, () => room.people.every(hasCommitted));
    expect([...isLate]).toEqual([false]);
  }));
