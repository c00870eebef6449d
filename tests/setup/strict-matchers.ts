/**
 * Makes Vitest's matchers refuse `undefined` where it would let them pass by accident: a missing value equals another
 * missing value, and differs from everything else. A test that means `undefined` says `toBeUndefined()`.
 */
import { chai, vi } from 'vitest';

const names = [
  'toBe',
  'toEqual',
  'toStrictEqual',
  'toBeNull',
  'toContain',
  'toContainEqual',
  'toMatch',
  'toMatchObject',
];

type Matcher = (this: object, ...expected: unknown[]) => unknown;

function strict(name: string, matcher: Matcher): Matcher {
  return function (...expected) {
    const isNegated = chai.util.flag(this, 'negate') === true;
    const isMissing = chai.util.flag(this, 'object') === undefined;
    const expectsMissing = expected.length > 0 && expected[0] === undefined;
    if (isNegated && (isMissing || expectsMissing)) {
      throw new Error(`not.${name} got undefined, so it proves nothing.`);
    }
    if (isMissing && expectsMissing) throw new Error(`${name} compares undefined with undefined.`);
    return matcher.apply(this, expected);
  };
}

const matchers = chai.Assertion.prototype as unknown as Record<string, Matcher>;
for (const name of names) {
  // As a helper, it lets a failure point at the test instead of at this file.
  matchers[name] = vi.defineHelper(strict(name, matchers[name] as Matcher));
}
