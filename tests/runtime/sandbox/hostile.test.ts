import { expect, test } from 'vitest';
import { failureCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { present } from '../../setup/present.ts';
import { size } from '../../setup/size.ts';
import { failureOf } from './files.ts';
import { hostileFiles } from './hostile-files.ts';

test('there are sixteen hostile files', () => {
  expect(hostileFiles).toHaveLength(16);
});

// Most of the first nine take the time of a whole budget.
const files = size({ quick: hostileFiles.filter((_, i) => i === 1 || i > 8), full: hostileFiles });

test.each(files)('$name ends with a sentence and its line', ({ source, says, line }) => {
  const failure = present(failureOf(source));
  expect(failure).toEqual({ text: expect.stringContaining(says), line });
  expect(failure.text.length).toBeLessThanOrEqual(failureCharactersMax);
  // The next file gets the same engine.
  expect(failureOf(sampleSource)).toBeNull();
});
