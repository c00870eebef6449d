/** Firefox, controlled by Puppeteer, with the same methods as `WebKitSession`. */
import puppeteer from 'puppeteer-core';
import { findProgram } from './programs.mjs';

/** A page of any engine. */
export interface BrowserEnginePage {
  /** Runs a function in it. */
  evaluate<A extends string[], T>(run: (...args: A) => T, ...args: A): Promise<Awaited<T>>;
  /** Presses keys; `\n` is Enter. */
  type(text: string): Promise<void>;
  /** A page behind the tabs that it has opened draws nothing. */
  bringToFront(): Promise<void>;
  close(): Promise<void>;
}

/** The function and its arguments as one expression. */
export const callExpressionOf = (run: unknown, args: readonly string[]): string =>
  `(${String(run)})(...${JSON.stringify(args)})`;

export async function openFirefox(url: string): Promise<BrowserEnginePage> {
  const executablePath = findProgram('firefox') ?? '';
  const browser = await puppeteer.launch({ browser: 'firefox', executablePath });
  const page = await browser.newPage();
  await page.goto(url);
  return {
    evaluate: (run, ...args) => page.evaluate(callExpressionOf(run, args)) as never,
    type: (text) => page.keyboard.type(text),
    bringToFront: () => page.bringToFront(),
    close: () => browser.close(),
  };
}
