import { randomBytes } from 'node:crypto';
import { expect, test } from 'vitest';
import { encodeLinkPayload } from '#runtime/budget/link-payload.ts';
import {
  parseCodeLink,
  codeLink,
  type CodeLinkPayload,
} from '#features/own-code/judge/code-link.ts';

const code: CodeLinkPayload = {
  source: 'const a = { "constructor": "ü 🙂" };\n',
  stage: 2,
  run: { stage: 2, replicas: 3, seed: 7, steps: [{ type: 'wait', replica: 1 }] },
};

const payloadOf = (value: unknown): string => encodeLinkPayload(JSON.stringify(value)) ?? '';

test('a link carries the source, the stage and the run', () => {
  expect(parseCodeLink(String(codeLink(code)).slice('#/code/'.length))).toEqual(code);
});

test('a text that is too long has no link', () => {
  expect(codeLink({ source: 'a'.repeat(300_000), stage: 1 })).toBeNull();
  expect(codeLink({ source: randomBytes(100_000).toString('base64'), stage: 1 })).toBeNull();
});

test.each([
  ['cut off', payloadOf(code).slice(0, 60)],
  ['with a sixth stage', payloadOf({ ...code, stage: 6 })],
  ['with a thousand replicas', payloadOf({ ...code, run: { ...code.run, replicas: 1_000 } })],
  ['with a huge source', payloadOf({ ...code, source: 'a'.repeat(300_000) })],
])('a link %s is refused', (_name, payload) => {
  expect(() => parseCodeLink(payload)).toThrow('The link is incomplete or damaged.');
});
