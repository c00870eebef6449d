/** Injected markup cannot run scripts. */
import { expect, test } from '../helpers/fixtures.ts';

declare global {
  interface Window {
    /** What an injected script would leave behind. */
    ran?: string[];
    /** How many scripts the policy has refused. */
    refusedScripts: number;
  }
}

test('injected inline scripts, handlers and links do not run, nor does eval', async ({
  page,
  consoleErrors,
}) => {
  consoleErrors.expect(/Content Security Policy|Failed to load resource|unsafe-eval/);
  await page.goto('/#/rooms');
  await expect(page.getByRole('button', { name: 'Start a room' })).toBeVisible();
  await page.evaluate(() => {
    window.refusedScripts = 0;
    document.addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
      if (effectiveDirective.startsWith('script-src')) window.refusedScripts++;
    });
    const script = document.createElement('script');
    script.textContent = '(window.ran ??= []).push("script")';
    document.body.append(script);
    const evil = `(window.ran ??= []).push('handler')`;
    document.body.insertAdjacentHTML('beforeend', `<img src="missing.png" onerror="${evil}">`);
    document.body.insertAdjacentHTML('beforeend', `<a href="javascript:${evil}">x</a>`);
    document.body.querySelector<HTMLAnchorElement>('a[href^="javascript:"]')?.click();
    document.body.insertAdjacentHTML('beforeend', '<iframe srcdoc="x"></iframe>');
    const foreign = document.createElement('script');
    foreign.src = 'https://evil.example/x.js';
    document.body.append(foreign);
  });
  await expect.poll(() => page.evaluate(() => window.refusedScripts)).toBe(4);
  expect(await page.evaluate(() => window.ran)).toBeUndefined();
  const evaluated = page.evaluate(
    () =>
      new Promise<string>((resolve) => {
        // Later, because code that the debugger calls directly may use eval.
        setTimeout(() => {
          try {
            resolve(String(new Function('return 1')()));
          } catch (error) {
            resolve(String(error));
          }
        });
      }),
  );
  expect(await evaluated).toContain('EvalError');
});
