/** Liars in a room of PBFT: it survives one and names it. Two can fork it, and what they signed names both. */
import { expect, test } from 'vitest';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import { runCommand, startLying, sendCommand, storeValue } from '../helpers/actions.ts';
import {
  declaredFaultsOn,
  expectFork,
  faultBudgetOn,
  forensicsOn,
  ownLiarViewOn,
} from '../helpers/evidence.ts';
import { convictedNamesOn, expectStored, seatOn, viewOf } from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  inOrderedRoom,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

const pbft = { protocol: 'pbft' } as const;

test('[G13] no client believes the wrong answer of a liar; when the facilitator forbids lies, it becomes honest, and nobody can start lying', () =>
  inOrderedRoom(pbft, async (room, [, ben, cleo]) => {
    await storeValue(room, cleo, 'colour', 'teal');
    await startLying(room, ben, { what: 'G13' });
    expect((await runCommand(room, ben, 'get colour')).outcome).toBe('= teal');
    const told = () =>
      ownLiarViewOn(ben).lies.flatMap(({ sent }) => sent.map(({ message }) => message));
    await expectText(room, () => told().join(), /^answer/);
    await expectOnScreens(room, room.people, declaredFaultsOn, ['Ben lies (G13)']);
    expect(seatOn(cleo, ben)).toMatchObject({ liar: 'declared' });

    const rule = (viewer: Person) => [
      viewOf(viewer).header.lies,
      ownLiarViewOn(viewer).refusedBecause,
    ];
    void room.facilitatorActions.allowLies(false);
    await expectOnScreens(room, room.people, declaredFaultsOn, []);
    await expectOnScreens(room, room.people, rule, [false, 'The facilitator does not allow lies.']);
    void room.facilitatorActions.allowLies(true);
    await expectOnScreens(room, room.people, rule, [true, null]);
  }));

test('[V2] two liars of four fork the two honest ones, and the evidence names exactly the liars', () =>
  inOrderedRoom(pbft, async (room, [ana, ben, cleo, dan]) => {
    await startLying(room, ben, { what: 'PB5', along: [ana] });
    await startLying(room, ana, { what: 'PB5', along: [ben] });
    await startLying(room, ana, { what: 'PB1', to: [dan], along: [ben] });
    await expectOnScreens(room, [cleo, dan], faultBudgetOn, { declared: 2, f: 1 });
    sendCommand(cleo, 'put two = stories');
    sendCommand(dan, 'put two = lists');
    expect(await expectFork(room, [cleo, dan], [ana, ben])).toBe('slot 1');
    const { ledgers } = present(forensicsOn(cleo).fork);
    expect(ledgers.map(({ decided }) => decided.value).join()).toMatch(/two = (stories|lists)/);
  }));

test('[G9] a cloned tab is a twin: declared as Byzantine, and convicted when both sign differently', () =>
  inOrderedRoom(pbft, async (room, [ana, ben, cleo, dan]) => {
    const rest = [ben, cleo, dan];
    const copy = ana.tab.duplicate();
    await waitFor(room, screenWaitMsMax, () => copy.app?.place.at === 'notice');
    void present(copy.app).beTwin();
    const declared = (viewer: Person) => declaredFaultsOn(viewer).join();
    for (const viewer of rest)
      await expectText(room, () => declared(viewer), /^Ana runs twice with one key[^,]*$/);
    await waitFor(room, screenWaitMsMax, () => !present(forensicsOn(ana).liar).isLoading);
    // Each twin hears a part of the backups, so they propose different commands for slot 1.
    for (const writer of rest) sendCommand(writer, `put ${writer.name} = was here`);
    await expectOnScreens(room, rest, convictedNamesOn, ['Ana']);
    await storeValue(room, ben, 'despite', 'the twins');
    await expectStored(room, rest, { despite: 'the twins' });
    expect(present(copy.app).place).toMatchObject({ notice: 'twin' });
  }));
