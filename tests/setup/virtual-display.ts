/** A virtual screen (Xvfb) for programs that need a window. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { findProgram } from './programs.mjs';

const startMsMax = 20_000;

export interface VirtualDisplay {
  /** The environment for programs that use this screen. */
  readonly env: NodeJS.ProcessEnv;
  close(): Promise<void>;
}

export async function openVirtualDisplay(): Promise<VirtualDisplay> {
  const args = ['-displayfd', '1', '-screen', '0', '1280x900x24', '-nolisten', 'tcp'];
  const screen = spawn(findProgram('screen') ?? '', args, { stdio: ['ignore', 'pipe', 'ignore'] });
  const name = await waitForLine(screen.stdout, /^(\d+)\n/);
  return { env: { ...process.env, DISPLAY: `:${name}` }, close: () => stopProcess(screen) };
}

/** Waits for the first line of a program's output that matches. */
function waitForLine(stream: Readable, pattern: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    let said = '';
    const late = setTimeout(() => reject(new Error(`did not start:\n${said}`)), startMsMax);
    stream.on('data', (chunk) => {
      said += String(chunk);
      const found = pattern.exec(said)?.[1];
      if (found === undefined) return;
      clearTimeout(late);
      resolve(found);
    });
  });
}

export async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, 'exit');
  child.kill('SIGTERM');
  await exited;
}
