/** The picture of Tendermint, at the stops of its scenarios. */
import { expect, test } from 'vitest';
import {
  liarsForgetLocks,
  unlockByNewerProof,
  proofOlderThanLock,
} from '#protocols/tendermint/faults/schedules.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { tendermintProgressOf } from '#ui/cluster/protocols/tendermint/progress.ts';
import {
  roundGridOf,
  type RoundGrid,
  type VoteLabel,
} from '#ui/cluster/protocols/tendermint/rounds.ts';
import { playTimeline } from '../../../screens/alone/timeline-helpers.ts';

async function seatsAt(script: Script, at: number) {
  const { replicas } = (await playTimeline(script)).frameAt(at);
  return replicas.map(({ id, summary }, i) => ({
    id,
    summary,
    name: `S${i + 1}`,
    confirmationsNeeded: 1,
  }));
}
const tableAt = async (script: Script, at: number) =>
  roundGridOf(await seatsAt(script, at)) as RoundGrid;

const word = (vote: VoteLabel): string => (vote === null ? '_' : vote === 'nil' ? vote : vote.name);
const rowsOf = ({ rows }: RoundGrid): string[] =>
  rows.map(({ cells }) =>
    cells
      .map(({ prevote, precommit, remark }) =>
        `${word(prevote)} ${word(precommit)} ${remark}`.trim(),
      )
      .join(' | '),
  );

test('a locked replica refuses a new value, and a newer proof opens its lock', async () => {
  expect((await tableAt(unlockByNewerProof, 990)).text).toBe(
    'S1 is locked on pizza since round 0. S2 shows no proof, so S1 must prevote nil.',
  );
  const table = await tableAt(unlockByNewerProof, 1_590);
  expect(rowsOf(table)).toEqual([
    'pizza pizza locks | pizza nil | pizza nil | nil nil got no proposal',
    'nil nil refuses: locked | soup nil | soup soup locks | soup soup locks',
    'soup _ proof opens lock | soup _ | soup _ | soup _',
  ]);
  expect(table.columns[0]).toMatchObject({
    locked: { round: 0, value: { name: 'pizza' } },
    valid: { round: 1, value: { name: 'soup' } },
  });
  expect(table.text).toContain('The proof for soup is from round 1, so it opens this lock.');
});

test('an older proof opens no lock', async () => {
  expect((await tableAt(proofOlderThanLock, 1_390)).text).toContain(
    'from round 0, so it is too old for this lock',
  );
});

test('a decided height stays until something happens in the next', async () => {
  const { height, text, rows } = await tableAt(unlockByNewerProof, 1_690);
  expect([height, rows.map(({ outcome }) => outcome)]).toEqual([
    1,
    ['no decision', 'no decision', 'decided'],
  ]);
  expect(text).toMatch(/^S1, S2, S3 and S4 decided soup/);
});

test('a fork shows both decisions, and the votes against a lock', async () => {
  const table = await tableAt(liarsForgetLocks, 790);
  expect(table.text).toMatch(/^A fork: S1, S3 and S4 decided pizza, but S2 decided soup/);
  expect(rowsOf(table)[1]).toBe(
    '_ _ | soup soup locks | soup soup against its lock | soup soup against its lock',
  );
});

test('a node of the ring counts the votes of its step', async () => {
  const seats = await seatsAt(unlockByNewerProof, 790);
  expect(seats.map(({ summary }) => summary && tendermintProgressOf(summary)?.brief)).toEqual([
    'PC 1/3',
    'PV 2/3',
    'PV 2/3',
    undefined,
  ]);
});
