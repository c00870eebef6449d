/** Runs Raft files in the real sandbox. */
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import { FileError, type FileFailure } from '#protocols/shared/contract/sandbox.ts';
import type { FileSetting } from '#protocols/own/calls.ts';
import { compileRaft } from '#protocols/own/file.ts';

export const sandbox = await loadSandbox();

export const testFileSetting: FileSetting = {
  me: 1,
  others: [2, 3],
  timing: { heartbeat: 50, electionMin: 150, electionMax: 300 },
  seed: 1,
  diskRecords: new Map(),
  isTraced: true,
};

/** How a file ends while it is compiled or started; `null` if it does not. */
export function startupFailureOf(source: string, isTraced = true): FileFailure | null {
  try {
    const file = compileRaft(sandbox, source)({ ...testFileSetting, isTraced });
    const { failure } = file.call({ type: 'start' });
    file.close();
    return failure;
  } catch (error) {
    if (error instanceof FileError) return error.failure;
    throw error;
  }
}
