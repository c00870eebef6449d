/** A list of the room config is full, and nothing that was hidden returns. */
import { expect, test } from 'vitest';
import { searchFingerprintOf } from '#runtime/room/moderation/hidden-text-search.ts';
import { hiddenTextsMax } from '#runtime/hall/group-limits.ts';
import { storeValue } from './helpers/actions.ts';
import { gunzipText, saveRun } from './helpers/saved-run.ts';
import { storeOn } from './helpers/screen.ts';
import { expectOnScreens, inRoom } from './helpers/story.ts';

const hide = (room, texts) =>
  void room.facilitatorActions.hide(texts.map(searchFingerprintOf), true);
const junk = (count) => Array.from({ length: count }, (_, i) => `junk ${i}.`);

test('a full list hides its first text, and one more hides all that people have typed', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const valuesOn = ({ view }) => view?.store.entries.map(({ value }) => value).sort();
    const saved = async () => gunzipText((await saveRun(room, ana)).file);
    await storeValue(room, ben, 'first', 'call 555-0171');
    await storeValue(room, ben, 'last', 'call 555-0172');
    await storeValue(room, cleo, 'lunch', 'soup');
    hide(room, ['call 555-0171']);
    hide(room, junk(hiddenTextsMax - 1));
    await expectOnScreens(room, room.people, valuesOn, ['(hidden)', 'call 555-0172', 'soup']);
    expect(await saved()).not.toContain('555-0171');

    hide(room, ['call 555-0172']);
    void room.facilitatorActions.hide(junk(9).map(searchFingerprintOf), false);
    room.invite();
    await expectOnScreens(room, room.people, valuesOn, ['(hidden)', '(hidden)', 'soup']);
    expect(storeOn(cleo)).toMatchObject({ lunch: 'soup' });
    expect(await saved()).not.toContain('555-017');
  }));
