/** Made-up groups, to look at the layout of a wall. No browser runs 64 real ones. */
import type { Page } from '@playwright/test';
import type { GroupBoard, GroupPicture, GroupSeatPicture } from '#runtime/hall/group-messages.ts';

const names = ['Ben', 'Cleo', 'Maximiliane Sch…', 'Dan', 'Eva', 'Finn', 'Gus'];
const crashed = { condition: 'crashed' } as const;
const cases: readonly (readonly [GroupPicture['state'], ...Partial<GroupSeatPicture>[]])[] = [
  ['commits', { liar: 'convicted' }, {}, {}, { name: null }],
  ['no quorum', crashed, { condition: 'paused' }, { condition: 'cut off' }],
  ['commits'],
  ['commits', crashed],
  ['stalled', crashed],
  ['commits', {}, {}, { liar: 'lies' }],
  ['commits'],
  ['silent', ...names.map(() => ({ condition: 'unknown' }) as const)],
  ['commits', crashed],
  ['commits'],
  ['starting', ...names.map(() => ({ condition: 'starting' }) as const)],
  ['forked', { liar: 'convicted' }, { liar: 'convicted' }, { condition: 'forked' }],
  ['stopped', { liar: 'lies' }, { liar: 'lies' }, { condition: 'stopped' }],
];

/** `wall` shows a split room without guests, so that no real board replaces this one. */
export async function showSampleBoard(wall: Page, count: number): Promise<void> {
  const isFull = count === 64;
  const groups = Array.from({ length: count }, (_, i): GroupPicture => {
    const [state, ...faults] = cases[i % cases.length] ?? ['commits'];
    const seats = names.slice(0, isFull ? 7 : 4).map((name, seat): GroupSeatPicture => ({
      name,
      condition: 'running',
      liar: null,
      ...faults[seat],
    }));
    const leader = state === 'commits' ? Math.min(1, faults.length) : null;
    return {
      number: i + 1,
      state,
      seats,
      leader,
      unseated: 0,
      ...(state === 'forked' && { isDone: true }),
    };
  });
  const broken = groups.filter(({ state }) => state === 'forked' || state === 'stopped').length;
  const done = groups.filter(({ isDone }) => isDone).length;
  const none = { clusters: 0, broken: 0 };
  const counts: GroupBoard['counts'] = [
    { experiment: 'raft-liar', clusters: count, withEffect: count, apart: none },
    {
      experiment: 'pbft-liar',
      clusters: count - broken,
      withEffect: 0,
      apart: { clusters: broken, broken },
    },
    { experiment: 'pbft-conspiracy', clusters: done, withEffect: done, apart: none },
  ];
  const sample: GroupBoard = {
    protocol: 'PBFT',
    verb: 'commit',
    groups,
    isGathering: false,
    counts,
    unplaced: isFull ? 12 : 0,
  };
  await wall.evaluate((board) => {
    const { screens } = globalThis.synod;
    screens.groups &&= { ...screens.groups, board, instruction: 'Let one replica lie' };
  }, sample);
}
