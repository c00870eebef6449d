/** How a facilitator removes the script, with the buttons of *People*. She knows its names when she sees them. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import type { Person } from '../../person.ts';
import { pressesMax, type RemovalWay } from './script-setup.ts';
import type { Script } from './script.ts';

/** Between two presses, in ms. */
const pressMs = 400;
/** She waits this long for the code of a roll call, and then for the answers, in ms. */
const rollCallMs = 20_000;

/** The list under *Remove all who came after*, earliest first. */
function guestsOn({ door, hall }: RoomView): readonly MemberId[] {
  const all = [...(door?.guests ?? []), ...hall.guests].sort((a, b) => a.since - b.since);
  return [...new Set(all.map(({ id }) => id))];
}

const keysOn = (script: Script, { view }: Person): readonly MemberId[] =>
  view ? guestsOn(view).filter((id) => script.owns(id)) : [];

/** The last press has removed many. `isWarned`: the screen said before it that the store would be emptied. */
export interface RemovalOfMany {
  readonly isWarned: boolean;
}

/** Resolves to `null` if she has only removed single keys. */
type Removal = (script: Script, lecturer: Person) => Promise<RemovalOfMany | null>;

async function removeEach(script: Script, lecturer: Person, keys: readonly MemberId[]) {
  for (const id of keys) {
    void lecturer.screen?.facilitatorActions.remove(id);
    await script.room.pass(pressMs);
  }
}

async function removeOneByOne(script: Script, lecturer: Person): Promise<null> {
  await removeEach(script, lecturer, keysOn(script, lecturer).slice(0, 2 * pressesMax));
  return null;
}

/** She keeps as many people as she can. She removes the keys among them one by one, and then all others at once. */
async function removeAllAfter(script: Script, lecturer: Person): Promise<RemovalOfMany | null> {
  const listed = () => (lecturer.view ? guestsOn(lecturer.view) : []);
  const guests = listed();
  const tooMany = keysOn(script, lecturer)[pressesMax];
  const early = tooMany ? guests.slice(0, guests.indexOf(tooMany)) : guests;
  const kept = early.slice(0, early.findLastIndex((id) => !script.owns(id)) + 1);
  await removeEach(
    script,
    lecturer,
    kept.filter((id) => script.owns(id)),
  );
  const later = listed().filter((id) => !kept.includes(id));
  const actions = lecturer.screen?.facilitatorActions;
  if (!actions || later.length === 0) return null;
  const isWarned = actions.removalEmptiesStore(later);
  void actions.removeAll(later);
  return { isWarned };
}

/** Everybody who looks at a screen types the code of the wall. The script can only guess it. */
async function callRoll(script: Script, lecturer: Person): Promise<RemovalOfMany | null> {
  const { room } = script;
  void lecturer.screen?.facilitatorActions.startRollCall();
  const call = await room.until(rollCallMs, () =>
    room.people.map(({ view }) => view?.rollCall).find((one) => one?.code),
  );
  if (!call?.code) {
    void lecturer.screen?.facilitatorActions.cancelRollCall();
    return null;
  }
  const { code } = call;
  script.guess(
    call.id,
    code.replace(/^./, (digit) => (digit === '0' ? '1' : '0')),
  );
  await room.pass(2_000);
  await room.until(rollCallMs, () => {
    const stepOn = ({ groups, guest, view }: Person) =>
      groups?.rollCall ?? guest?.state.rollCall ?? view?.rollCall?.step;
    const asked = room.people.filter((person) => person.isLooking && stepOn(person));
    for (const { groups, tab, guest, screen } of asked.filter(
      (person) => stepOn(person) === 'asked',
    ))
      (groups ? tab.app?.groupActions : (guest ?? screen))?.answerRollCall(code);
    return asked.every((person) => stepOn(person) === 'right');
  });
  const isWarned = lecturer.view?.rollCall?.count?.emptiesStore ?? false;
  void lecturer.screen?.facilitatorActions.finishRollCall();
  return { isWarned };
}

const removals: Record<RemovalWay, Removal> = {
  'one by one': removeOneByOne,
  'all who came after': removeAllAfter,
  'roll call': callRoll,
};

export async function removeScript(script: Script, lecturer: Person, way: RemovalWay) {
  if (keysOn(script, lecturer).length > 0) script.removedBy.add(way);
  return removals[way](script, lecturer);
}
