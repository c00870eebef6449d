/**
 * Playwright's `expect`, with longer and cheaper waiting. After each attempt that finds no element, Playwright's own matchers
 * compute the accessibility tree of the whole page, in case they need it for an error message. That costs more than
 * the page itself. `waitFor` does not do this.
 */
import { expect as base, type ExpectMatcherState, type Locator } from '@playwright/test';
import { waitTimeoutMs } from './timeout.ts';

type Texts = string | RegExp | readonly (string | RegExp)[];
type Options = { readonly timeout?: number };

const matcherOfText = (name: 'toContainText' | 'toHaveText') =>
  async function (this: ExpectMatcherState, locator: Locator, text: Texts, options: Options = {}) {
    const { timeout = this.timeout } = options;
    const end = performance.now() + timeout;
    if (!this.isNot && !Array.isArray(text)) {
      const wanted = typeof text === 'string' ? locator.filter({ hasText: text }) : locator;
      // If it does not come, the matcher below says what is there instead.
      await wanted.waitFor({ state: 'attached', timeout }).catch(() => undefined);
    }
    const rest = { ...options, timeout: Math.max(1, end - performance.now()) };
    await (this.isNot ? base(locator).not : base(locator))[name](text, rest);
    return { pass: !this.isNot, message: () => '' };
  };

export const expect = base.configure({ timeout: waitTimeoutMs }).extend({
  async toBeVisible(locator: Locator, options: Options = {}) {
    const state = this.isNot ? 'hidden' : 'visible';
    await locator.waitFor({ state, timeout: this.timeout, ...options });
    return { pass: !this.isNot, message: () => '' };
  },
  toContainText: matcherOfText('toContainText'),
  toHaveText: matcherOfText('toHaveText'),
});
