/** The launch options for Chromium in all tests. */
import { findProgram } from './programs.mjs';

const isRoot = process.getuid?.() === 0;

const args = [
  // Chromium's sandbox does not work for root, the user in most containers.
  ...(isRoot ? ['--no-sandbox'] : []),
  // Nothing but the page under test may use the network or the processor.
  '--disable-background-networking',
  '--no-first-run',
  '--disable-quic',
  '--disable-component-update',
  '--disable-sync',
  // A proxy cannot reach the servers of the tests.
  '--no-proxy-server',
];

const launch = (executablePath: string | undefined, args: readonly string[]) => ({
  ...(executablePath ? { executablePath } : {}),
  args: [...args],
});

/** The whole browser, with a process for each tab. */
export const chromiumLaunchOptions = launch(findProgram('chromium'), args);

/** A person who names a browser gets that one in all tests. */
const lightest =
  process.env['SYNOD_CHROMIUM'] || (findProgram('headless') ?? findProgram('chromium'));

/** Without windows and menus, and with one process for all tabs of a site. Takes half the processor time. */
export const lightLaunchOptions = launch(lightest, [
  ...args,
  '--process-per-site',
  '--disable-gpu',
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2',
  // Most pages and workers live for seconds: optimising their code and caching it costs more than it saves.
  '--js-flags=--no-turbofan --invocation-count-for-maglev=20000 --single-threaded-gc',
  '--v8-cache-options=none',
]);
