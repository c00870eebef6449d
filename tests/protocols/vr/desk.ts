/** One VR replica fed by hand, and the messages that it gets. The timing is `fast`. */
import type { CatchUpPart } from '#protocols/shared/log/catching-up.ts';
import type { VrNote } from '#protocols/vr/events.ts';
import type { Message, VrMessage } from '#protocols/vr/messages.ts';
import { vr } from '#protocols/vr/protocol.ts';
import type { VrState } from '#protocols/vr/state.ts';
import { entriesAfter, LogDesk, logOnDisk, part, type Seat } from '../fixtures/log-desk.ts';

export type Desk = LogDesk<VrMessage, VrState, VrNote>;

export const started = (seat: Seat): Desk => new LogDesk(vr, seat);

/** A replica that was normal in `view`, with operations of the views `terms`. */
export function backup(self: number, view: number, terms: number[] = [], n = 3): Desk {
  return started({ self, n, disk: { view: [view, view], ...logOnDisk(terms) } });
}

/** A replica that has entered `view` with a log labelled `label`. */
export function changing(
  self: number,
  [view, label]: [number, number],
  terms: number[] = [],
  n = 3,
): Desk {
  return started({ self, n, disk: { view: [view, label], ...logOnDisk(terms) } });
}

/** Seat 1 as the primary of view 1, with operations of view 0 that it does not know to be committed. */
export function primary(terms: number[] = []): Desk {
  const desk = changing(1, [1, 0], terms);
  desk.receive(2, offer(1, 0, part(0, [])));
  desk.loopback();
  return desk;
}

/** A replica without a disk in its second incarnation. */
export function recovering(self: number, n = 3): Desk {
  return started({ self, n, disk: { view: [0, 0] }, switches: ['memory-only'], incarnation: 2 });
}

export function prepare(view: number, first: number, count = 1, commit = 0): Message<'Prepare'> {
  const entries = entriesAfter(first - 1, Array<number>(count).fill(view));
  return { type: 'Prepare', view, op: first + count - 1, entries, commit };
}

export const ok = (view: number, op: number, round = 0) =>
  ({ type: 'PrepareOk', view, op, round }) as const;

export const heartbeat = (view: number, op: number, commit = 0, round = 1) =>
  ({ type: 'Commit', view, op, commit, round }) as const;

export const askingFor = (view: number) =>
  ({ type: 'StartViewChange', view, entered: false }) as const;
export const entered = (view: number) =>
  ({ type: 'StartViewChange', view, entered: true }) as const;

export const offer = (view: number, lastNormal: number, log: CatchUpPart, lives: number[] = []) =>
  ({ type: 'DoViewChange', view, lastNormal, log, lives }) as const;

export const startView = (view: number, log: CatchUpPart) =>
  ({ type: 'StartView', view, log }) as const;
export const newState = (view: number, log: CatchUpPart) =>
  ({ type: 'NewState', view, log }) as const;

export const getState = (view: number, after: number) =>
  ({ type: 'GetState', view, wanted: { after, snapshot: 0, offset: 0 } }) as const;

export const recovery = (nonce: number, lives: number[] = []) =>
  ({ type: 'Recovery', nonce, lives }) as const;

export const response = (
  view: number,
  log: CatchUpPart | null = null,
  nonce = 2,
  lives: number[] = [],
) => ({ type: 'RecoveryResponse', view, nonce, log, lives }) as const;
