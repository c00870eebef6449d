/** One draw splits a big room into groups. Each is a cluster, and all can be called back. */
import { expect, test } from 'vitest';
import { describeOwnGroup } from '#ui/screens/lobby/lobby-text.ts';
import { present } from '../../setup/present.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { writeKey } from './helpers/actions.ts';
import { epochOn, storeKeysOn, memberNamesOn, sessionOf, viewOf } from './helpers/screen.ts';
import { expectOnScreens, inLobby, plainDevices, screenWaitMsMax } from './helpers/story.ts';

const five = { people: plainDevices(5) };

const hereOn = ({ view }: Person) =>
  view && {
    people: view.members.filter(({ bot }) => bot === '').length,
    bots: view.members.filter(({ bot }) => bot !== '').length,
    missingBots: view.seatPlan.missingBots,
  };
const idsOf = (some: readonly Person[]) => some.map((person) => sessionOf(person).id);
const drawOf = (groups: readonly (readonly Person[])[]) =>
  groups.map((group) => group.map((one) => ({ id: sessionOf(one).id, name: one.name })));

function expectTogether(room: SimulatedRoom, group: readonly Person[]): Promise<void> {
  const linkedOn = ({ view }: Person) =>
    view?.members.flatMap(({ name, mine, link }) => (mine || link?.state === 'up' ? name : []));
  const names = group.map(({ name }) => name);
  return expectOnScreens(room, group, (viewer) => linkedOn(viewer)?.sort(), names);
}

test('one draw makes two clusters, and one press calls everybody back', () =>
  inLobby(async (room, [ana, ben, cleo, dan, eva]) => {
    const { code } = viewOf(ana).header;
    const ids = idsOf(room.people);
    const groups = [
      [ben, cleo],
      [dan, eva],
    ] as const;
    void room.facilitatorActions.split(drawOf(groups));
    for (const group of groups) await expectTogether(room, group);
    expect(idsOf(room.people)).toEqual(ids);
    // The address stays that of the big room, which outlives the group.
    for (const { tab } of [ben, cleo, dan, eva]) expect(tab.address).toMatch(`#/r/${code}`);
    // The first drawn runs its room.
    expect(describeOwnGroup(viewOf(ben).header)).toMatch(/^Group 1 of 2. You facilitate it/);
    expect(describeOwnGroup(viewOf(eva).header)).toMatch(/^Group 2 of 2. Dan facilitates it/);
    await expectOnScreens(room, [ben, cleo], hereOn, { people: 2, bots: 0, missingBots: 1 });

    for (const [runner] of groups) void present(runner.screen).facilitatorActions.start();
    await expectOnScreens(room, groups.flat(), epochOn, 1);
    await expectOnScreens(room, groups.flat(), ({ view }) => view?.seats.length, 3);
    for (const [runner, guest] of groups) await writeKey(room, guest, runner.name, screenWaitMsMax);
    for (const group of groups) await expectOnScreens(room, group, storeKeysOn, [group[0].name]);
    cleo.tab.reload();
    await expectOnScreens(room, [cleo], storeKeysOn, ['Ben']);

    void room.facilitatorActions.callBack();
    await expectTogether(room, room.people);
    // Bots belong to the group only: they do not come to the big room.
    await expectOnScreens(room, room.people, hereOn, { people: 5, bots: 0, missingBots: 0 });
    await expectOnScreens(room, room.people, ({ view }) => view?.header.code, code);
    expect(idsOf(room.people)).toEqual(ids);
  }, five));

test("a member who is away during the draw finds its group by the big room's link", () =>
  inLobby(async (room, [ana, ben, cleo, dan, eva]) => {
    const { id } = sessionOf(eva);
    const draw = drawOf([
      [ben, cleo],
      [dan, eva],
    ]);
    eva.tab.close();
    await expectOnScreens(room, [ana], memberNamesOn, ['Ana', 'Ben', 'Cleo', 'Dan']);
    void room.facilitatorActions.split(draw);
    const awayOn = ({ view }: Person) =>
      view?.split.groups?.map(({ members }) =>
        members.flatMap((one) => (one.here ? [] : one.name)),
      );
    await expectOnScreens(room, [ana], awayOn, [[], ['Eva']]);
    eva.comeBack();
    await expectTogether(room, [dan, eva]);
    expect(sessionOf(eva).id).toBe(id);
  }, five));
