/** lessons.long.test.ts checks every result for false impressions. Here are the cases that its plays do not reach. */
import { render } from 'svelte/server';
import { expect, test } from 'vitest';
import { oneLiarLesson } from '#features/workshop/lessons/content/byzantine/one-liar.ts';
import {
  crashAction,
  hasCommittedWord,
  isReplicaUp,
  restartAction,
  roleAct,
  writeLunchAct,
  cutOffAction,
  type Lesson,
} from '#features/workshop/lessons/lesson.ts';
import { textCell, valueCell } from '#features/workshop/lessons/scenes/step-picture.ts';
import { logsTable, seatTable } from '#features/workshop/lessons/scenes/tables.ts';
import { withWrongCells } from '#features/workshop/lessons/scenes/wrong-cells.ts';
import { emptyScene, type ClusterScene, type SceneSeat } from '#runtime/hall/cluster-scene.ts';
import Scene from '#ui/cluster/scene/Scene.svelte';
import { present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { panelCellsOf } from './claims/claim.ts';
import { coveredOnRing, falseImpressionsOf } from './false-impressions.ts';
import { endedRunOf } from './play-lesson.ts';

const sceneWith = (
  length: number,
  changeOf: (place: number) => Partial<SceneSeat> = () => ({}),
): ClusterScene => ({
  ...emptyScene,
  seats: Array.from({ length }, (_, place) => ({
    id: `${place}`,
    name: place % 2 === 0 ? `Maximiliane ${place}` : `Bo ${place}`,
    condition: 'running',
    lead: null,
    follows: null,
    era: null,
    liar: null,
    links: null,
    remarks: [],
    side: 0,
    isMarked: false,
    facts: [],
    ...changeOf(place),
  })),
});

test.each(bySuiteSize({ quick: [3, 5], full: [2, 3, 4, 5, 6, 7, 8, 9, 10] }))(
  'nothing is covered in a ring of %i, whoever sends to all or hears from all',
  (count) => {
    const cell = textCell('vote');
    for (let hub = 0; hub < count; hub++) {
      const scene = sceneWith(count, (place) =>
        place === hub ? { lead: 'leads' } : { links: 'slow' },
      );
      const sent = scene.seats.flatMap((_, to) => (to === hub ? [] : { from: hub, to, cell }));
      const heard = sent.map(({ to }) => ({ from: to, to: hub, cell }));
      for (const arrows of [[], sent, heard, [...sent.slice(0, 1), ...heard.slice(0, 1)]])
        expect(coveredOnRing({ ...scene, arrows }), `seat ${hub}`).toEqual([]);
    }
  },
);

test('the check finds a card that no ring has room for', () => {
  const arrows = [{ from: 1, to: 2, cell: textCell('long '.repeat(40)) }];
  expect(coveredOnRing({ ...sceneWith(3), arrows }).join()).toContain('covers an arrow');
});

test('the check finds a delay that lasts, but seems to end', () => {
  const spans = [{ fromMs: 0, toMs: 5, cell: textCell('3 s late') }];
  const panels = [
    { type: 'timeline', title: '', lengthMs: 9, lanes: [{ label: 'Links', spans }] },
  ] as const;
  expect(falseImpressionsOf({ ...sceneWith(3, () => ({ links: 'slow' })), panels })).toEqual([
    'the lane “Links” seems to have ended',
  ]);
});

test.each([
  ['chili', 1],
  ['soup', 0],
])('if pizza and “%s” are committed in one place, %i of them are drawn as well', (other, ticks) => {
  const cells = ['pizza', other].map((text) => valueCell(text, 'done'));
  const table = { ...seatTable('', []), rows: [{ label: '', cells, isConflict: true }] };
  expect(falseImpressionsOf({ ...sceneWith(2), panels: [table] }).join()).toContain('has a tick');
  const scene = { ...sceneWith(2), panels: [withWrongCells(table)] };
  expect(render(Scene, { props: { scene } }).body.match(/cell done/g) ?? []).toHaveLength(ticks);
});

test('the check finds a victim that looks guilty, and a liar that does not', () => {
  const cells = [textCell('?', 'missing'), valueCell('soup', 'fault')];
  const table = { ...seatTable('', []), rows: [{ label: '', cells, isConflict: true }] };
  const scene = sceneWith(2, (place) => (place === 0 ? { liar: 'lies' } : {}));
  expect(falseImpressionsOf({ ...scene, panels: [table] })).toEqual([
    'the lie of Maximiliane 0 is not drawn',
    'the honest Bo 1 looks guilty',
  ]);
});

test('the arrow of a convicted replica is drawn as a lie', () => {
  const scene = {
    ...sceneWith(3, (place) => (place === 0 ? { liar: 'convicted' } : {})),
    arrows: [{ from: 0, to: 1, cell: valueCell('soup') }],
    panels: [{ ...seatTable('', []), rows: [] }],
  };
  expect(render(Scene, { props: { scene } }).body).toMatch(/class="arrow[^"]* lie/);
});

test.each(['raft', 'pbft'] as const)(
  'an entry of %s stays committed if a restart forgets that',
  async (protocol) => {
    const words = { title: 'Step', waits: 'it' };
    const steps: Lesson['steps'] = [
      {
        ...words,
        cluster: { protocol, seats: 4 },
        acts: [writeLunchAct('L', 'pizza')],
        until: ({ all }) => all.every((one) => hasCommittedWord(one, 'pizza')),
      },
      {
        ...words,
        acts: [roleAct('C', 'Crash', cutOffAction, crashAction)],
        until: ({ C }) => !isReplicaUp(C),
      },
      {
        ...words,
        acts: [roleAct('C', 'Restart', restartAction)],
        until: ({ C }) => isReplicaUp(C),
        show: (observed) => ({ panels: [logsTable(observed)] }),
        result: ({ C }) => `It reports ${C.committed}.`,
      },
    ];
    const { text, scene } = present((await endedRunOf({ ...oneLiarLesson, steps })).results.at(-1));
    expect(text).toBe('It reports 0.');
    expect(panelCellsOf(present(scene))).toEqual(Array(4).fill(valueCell('pizza', 'done')));
  },
);
