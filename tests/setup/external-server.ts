/** Another program's server in a process and a folder of its own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface ExternalServerOptions {
  readonly path: string;
  /** Its arguments. It may keep files in `folder`. */
  readonly argumentsIn: (folder: string) => readonly string[];
  /** Where it accepts TCP connections once it has started. */
  readonly address: string;
  readonly port: number;
}

const pollMs = 50;

/** Resolves to a function that stops it. */
export async function startExternalServer(
  options: ExternalServerOptions,
): Promise<() => Promise<void>> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-program-'));
  const child = spawn(options.path, options.argumentsIn(folder), { cwd: folder });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const exited = once(child, 'close');
  while (!(await answers(options))) {
    if (child.exitCode !== null) throw new Error(`${options.path} ended: ${output}`);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
  return async () => {
    child.kill('SIGKILL');
    await exited;
    rmSync(folder, { recursive: true, force: true });
  };
}

async function answers({ address, port }: ExternalServerOptions): Promise<boolean> {
  const socket = connect(port, address);
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}

/** A file of signaling/hosting, with what belongs to one machine replaced. Throws if a text is not in it. */
export function readHostingConfig(
  name: string,
  replaced: Readonly<Record<string, string>> = {},
): string {
  let text = readFileSync(new URL(`../../signaling/hosting/${name}`, import.meta.url), 'utf8');
  for (const [before, after] of Object.entries(replaced)) {
    if (!text.includes(before)) throw new Error(`${name} does not say "${before}"`);
    text = text.replaceAll(before, after);
  }
  return text;
}
