/** One VR replica fed by hand, and the messages that it gets. The timing is `fast`. */
import type { CatchUpPart } from '#protocols/shared/log/catching-up.ts';
import type { VrNote } from '#protocols/vr/events.ts';
import type { Message, VrMessage } from '#protocols/vr/messages.ts';
import { vr } from '#protocols/vr/protocol.ts';
import type { VrState } from '#protocols/vr/state.ts';
import { firstAnswerSize } from '#protocols/shared/kit/answer-sizes.ts';
import {
  entriesAfter,
  LogTestBench,
  logOnDisk,
  catchUpPart,
  type LogBenchOptions,
} from '../fixtures/log-test-bench.ts';

export type VrTestBench = LogTestBench<VrMessage, VrState, VrNote>;

export const startBench = (seat: LogBenchOptions): VrTestBench => new LogTestBench(vr, seat);

/** A replica that was normal in `view`, with operations of the views `terms`. */
export function backupBench(self: number, view: number, terms: number[] = [], n = 3): VrTestBench {
  return startBench({ self, n, disk: { view: [view, view], ...logOnDisk(terms) } });
}

/** A replica that has entered `view` with a log labelled `label`. */
export function viewChangeBench(
  self: number,
  [view, label]: [number, number],
  terms: number[] = [],
  n = 3,
): VrTestBench {
  return startBench({ self, n, disk: { view: [view, label], ...logOnDisk(terms) } });
}

/** Seat 1 as the primary of view 1, with operations of view 0 that it does not know to be committed. */
export function primaryBench(terms: number[] = []): VrTestBench {
  const bench = viewChangeBench(1, [1, 0], terms);
  bench.receive(2, doViewChange(1, 0, catchUpPart(0, [])));
  bench.loopback();
  return bench;
}

/** A replica without a disk in its second incarnation. */
export function recoveringBench(self: number, n = 3): VrTestBench {
  return startBench({ self, n, disk: { view: [0, 0] }, switches: ['memory-only'], incarnation: 2 });
}

export function prepare(view: number, first: number, count = 1, commit = 0): Message<'Prepare'> {
  const entries = entriesAfter(first - 1, Array<number>(count).fill(view));
  return { type: 'Prepare', view, op: first + count - 1, entries, commit };
}

export const prepareOk = (view: number, op: number, round = 0) =>
  ({ type: 'PrepareOk', view, op, round }) as const;

export const heartbeat = (view: number, op: number, commit = 0, round = 1) =>
  ({ type: 'Commit', view, op, commit, round }) as const;

export const startViewChange = (view: number) =>
  ({ type: 'StartViewChange', view, entered: false }) as const;
export const enteredViewChange = (view: number) =>
  ({ type: 'StartViewChange', view, entered: true }) as const;

export const doViewChange = (
  view: number,
  lastNormal: number,
  log: CatchUpPart,
  lives: number[] = [],
) => ({ type: 'DoViewChange', view, lastNormal, log, lives }) as const;

export const startView = (view: number, log: CatchUpPart) =>
  ({ type: 'StartView', view, log }) as const;
export const newState = (view: number, log: CatchUpPart) =>
  ({ type: 'NewState', view, log }) as const;

export const getState = (view: number, after: number, size = firstAnswerSize) =>
  ({ type: 'GetState', view, wanted: { after, snapshot: 0, offset: 0, size } }) as const;

export const recovery = (nonce: number, lives: number[] = []) =>
  ({ type: 'Recovery', nonce, lives }) as const;

export const recoveryResponse = (
  view: number,
  log: CatchUpPart | null = null,
  nonce = 2,
  lives: number[] = [],
) => ({ type: 'RecoveryResponse', view, nonce, log, lives }) as const;
