/** Claims about the printer's paper, and about sessions. */
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { layoutPaper } from '#features/printer/ui/printed-pages.ts';
import { present } from '../../../../setup/present.ts';
import { panelsOf, type Claim } from './claim.ts';

const paperOf = (scene: ClusterScene) => layoutPaper(present(panelsOf(scene, 'paper')[0]));
const statesOf = (scene: ClusterScene) => paperOf(scene).sheets.map(({ state }) => state);
const sheetOf = (scene: ClusterScene, owner = '') =>
  paperOf(scene).sheets.find(({ lines }) => lines[0]?.name === owner);

/** The names that are struck out in the first row with this word. */
const endedIn = (scene: ClusterScene, word: string) =>
  panelsOf(scene, 'tally')
    .flatMap(({ rows }) => rows)
    .find(({ label }) => label.includes(word))
    ?.cells.flatMap(({ text, state }) => (state === 'done' ? [] : text))
    .sort()
    .join();
const namesOf = (who: ClusterScene['seats']): string =>
  who
    .map(({ name }) => name)
    .sort()
    .join();

export const printerClaims: readonly Claim[] = [
  [
    /nobody got a whole page/,
    ({ scene }) => statesOf(scene).includes('mixed') && !statesOf(scene).includes('clean'),
  ],
  [/no page is mixed/, ({ scene }) => statesOf(scene).every((state) => state === 'clean')],
  [
    /is on the page of WHO/,
    ({ scene, who: [owner] }) => sheetOf(scene, owner?.name)?.state === 'mixed',
  ],
  [
    /the page of WHO is clean/,
    ({ scene, who: [owner] }) => {
      const sheet = sheetOf(scene, owner?.name);
      return sheet?.state === 'clean' && sheet.lines.every(({ name }) => name === owner?.name);
    },
  ],
  [
    /refused the late line of WHO/,
    ({ scene, who: [late] }) => paperOf(scene).refused.some(({ name }) => name === late?.name),
  ],
  [
    /the sessions of WHO have ended/,
    ({ scene, who }) => endedIn(scene, 'Sessions') === namesOf(who),
  ],
  [/the watch of WHO still shows all/, ({ scene }) => endedIn(scene, 'watch') === ''],
  [
    /caught up: only WHO has no session/,
    ({ scene, who }) =>
      endedIn(scene, 'cut off') === '' &&
      ['Sessions', 'shows now'].every((row) => endedIn(scene, row) === namesOf(who)),
  ],
];
