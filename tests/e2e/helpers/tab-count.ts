/** Tests with several real tabs are slow, and depend on real clocks. So they carry a tag, and their number is bounded. */
import { expect, type Browser, type BrowserContext, type TestInfo } from '@playwright/test';

/** `@tabs`: only real tabs can show it. `@layout`: it looks at where things stand on the screens of a room. */
const tagsForSeveralTabs = ['@tabs', '@layout'];

/** A fixture. It sees the tabs of the test's own browser, not those of another program. */
export async function checkTabCount(
  { browser }: { browser: Browser },
  use: (nothing: undefined) => Promise<void>,
  { tags }: TestInfo,
): Promise<void> {
  let most = 0;
  const count = (): void => {
    most = Math.max(most, browser.contexts().flatMap((context) => context.pages()).length);
  };
  const watch = (context: BrowserContext): void => void context.on('page', count);
  for (const context of browser.contexts()) watch(context);
  browser.on('context', watch);
  count();
  await use(undefined);
  browser.off('context', watch);
  for (const context of browser.contexts()) context.off('page', count);
  if (tags.some((tag) => tagsForSeveralTabs.includes(tag))) return;
  const advice = 'Write this test as a story in tests/room-simulation, or give it the tag @tabs';
  expect(most, advice).toBeLessThanOrEqual(1);
}
