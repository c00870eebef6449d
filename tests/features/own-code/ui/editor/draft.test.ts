/** Node has no `localStorage`, so every write is refused here, and lasts as long as the page. Two tabs: `app/stored-work.test.ts`. */
import { beforeEach, expect, test } from 'vitest';
import { browserStorage, tabStorage } from '#runtime/platform/site-data.ts';
import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
import { readSourceFile } from '#features/own-code/ui/editor/file-io.ts';
import { draftStorageKey, readStoredDraft } from '#features/own-code/ui/editor/draft-storage.ts';
import { present } from '../../../../setup/present.ts';

const open = (): CodeDraft => new CodeDraft('test', '// first');
const earlierOf = (draft: CodeDraft): string[] => draft.earlier.map(({ source }) => source);

function draftWith(source: string): CodeDraft {
  const draft = open();
  draft.edit(source);
  return draft;
}

beforeEach(() => {
  for (const storage of [browserStorage, tabStorage]) storage.drop(draftStorageKey('test'));
});

test('an edit is there for the next page', () => {
  expect(readStoredDraft('test')).toBeNull();
  draftWith('mine');
  expect(open()).toMatchObject({ source: 'mine', earlier: [] });
});

test('a replaced text is kept, and bringing it back keeps the other one', () => {
  const draft = draftWith('mine');
  draft.replace('a file', 'foreign');
  expect(earlierOf(draft)).toEqual(['mine']);
  draft.restore(present(draft.earlier[0]));
  expect([draft.source, draft.isForeign, earlierOf(draft)]).toEqual(['mine', false, ['a file']]);
  draft.restore(present(draft.earlier[0]));
  expect(draft.isForeign).toBe(true);
});

test('pasting over a long text keeps it, and typing in it keeps nothing', () => {
  const long = 'line\n'.repeat(200);
  const draft = draftWith(long);
  draft.edit(`a${long}`);
  expect(draft.earlier).toEqual([]);
  draft.edit('short');
  expect(earlierOf(draft)).toEqual([`a${long}`]);
});

test('a link stores nothing until it is edited, and then stays foreign until a press', () => {
  const draft = draftWith('mine');
  draft.preview('theirs');
  expect([draft.source, open().source]).toEqual(['theirs', 'mine']);
  draft.edit('theirs!');
  expect(open()).toMatchObject({ source: 'theirs!', isForeign: true });
  expect(earlierOf(draft)).toEqual(['mine']);
  draft.allowRun();
  expect(open().isForeign).toBe(false);
});

test('a passed stage belongs to the text that passed', () => {
  const draft = draftWith('right');
  draft.pass('1');
  expect([draft.passStatus('1'), draft.passStatus('2')]).toEqual(['passed', 'open']);
  draft.edit('changed');
  expect(open().passStatus('1')).toBe('passedEarlier');
  expect(readStoredDraft('test')).toMatchObject({ passed: [] });
  draft.edit('right');
  expect(readStoredDraft('test')).toMatchObject({ passed: ['1'] });
});

test('the text of a link takes no stage away from the own text, also if its check ends late', () => {
  const draft = draftWith('mine');
  draft.pass('1');
  draft.preview('theirs');
  draft.endPreview();
  draft.pass('1', 'theirs');
  expect(readStoredDraft('test')).toMatchObject({ source: 'mine', passed: ['1'] });
});

test('a file must be a text of moderate size', async () => {
  await expect(readSourceFile(new Blob(['a\r\nb']))).resolves.toBe('a\nb');
  await expect(readSourceFile(new Blob(['a\0']))).rejects.toThrow('no text');
  await expect(readSourceFile(new Blob([new Uint8Array(300_000)]))).rejects.toThrow('256 KiB');
});
