import { expect, test } from 'vitest';
import { failureCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { startupFailureOf } from './sandbox-fixtures.ts';
import { hostileFiles } from './hostile-files.ts';

test('there are sixteen hostile files', () => {
  expect(hostileFiles).toHaveLength(16);
});

// Most of the first nine take the time of a whole budget.
const files = bySuiteSize({
  quick: hostileFiles.filter((_, i) => i === 1 || i > 8),
  full: hostileFiles,
});

test.each(files)('$name ends with a sentence and its line', ({ source, expectedText, line }) => {
  const failure = present(startupFailureOf(source));
  expect(failure).toEqual({ text: expect.stringContaining(expectedText), line });
  expect(failure.text.length).toBeLessThanOrEqual(failureCharactersMax);
  // The next file gets the same engine.
  expect(startupFailureOf(sampleSource)).toBeNull();
});
