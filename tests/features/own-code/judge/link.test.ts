import { randomBytes } from 'node:crypto';
import { expect, test } from 'vitest';
import { linkLetters } from '#runtime/budget/packed.ts';
import { codeInLink, codeLink, type LinkedCode } from '#features/own-code/judge/link.ts';

const code: LinkedCode = {
  source: 'const a = { "constructor": "ü 🙂" };\n',
  stage: 2,
  run: { stage: 2, replicas: 3, seed: 7, steps: [{ type: 'wait', replica: 1 }] },
};

const lettersOf = (value: unknown): string => linkLetters(JSON.stringify(value)) ?? '';

test('a link carries the source, the stage and the run', () => {
  expect(codeInLink(String(codeLink(code)).slice('#/code/'.length))).toEqual(code);
});

test('a text that is too long has no link', () => {
  expect(codeLink({ source: 'a'.repeat(300_000), stage: 1 })).toBeNull();
  expect(codeLink({ source: randomBytes(100_000).toString('base64'), stage: 1 })).toBeNull();
});

test.each([
  ['cut off', lettersOf(code).slice(0, 60)],
  ['with a sixth stage', lettersOf({ ...code, stage: 6 })],
  ['with a thousand replicas', lettersOf({ ...code, run: { ...code.run, replicas: 1_000 } })],
  ['with a huge source', lettersOf({ ...code, source: 'a'.repeat(300_000) })],
])('a link %s is refused', (_name, letters) => {
  expect(() => codeInLink(letters)).toThrow('The link is incomplete or damaged.');
});
