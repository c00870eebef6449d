/** What people do and read at the message desk. */
import type { Direction, FieldChange } from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { DeskCommand, RowView } from '#runtime/tab/desk-view.ts';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { screenWaitMsMax, waitFor } from './story.ts';

/** How long a person needs for one act, in ms. */
export const actMs = 10_000;

export const deskOn = ({ view }: Person) => view?.desk?.desk;

export const actAtDesk = ({ screen }: Person, command: DeskCommand): void =>
  present(screen).deskActions.actAtDesk(command);

export async function openDesk(room: SimulatedRoom, ...people: readonly Person[]): Promise<void> {
  for (const { screen } of people) present(screen).deskActions.watchDesk({ opened: null });
  await waitFor(room, screenWaitMsMax, () => people.every(deskOn));
}

export const closeDesk = ({ screen }: Person): void => present(screen).deskActions.watchDesk(null);

export async function stopAt(
  room: SimulatedRoom,
  person: Person,
  direction: Direction,
  kind: string,
): Promise<void> {
  actAtDesk(person, { type: 'stopAt', kinds: [{ direction, kind }] });
  await waitFor(room, 2_000, () => deskOn(person)?.stopAt.some((one) => one.kind === kind));
}

type WantedRow = Partial<Pick<RowView, 'direction' | 'kind' | 'state'>> & {
  readonly peer?: ReplicaId;
};

/** The oldest waiting or held row that fits; otherwise the newest. */
export const rowOn = (person: Person, { direction, kind, state, peer }: WantedRow) =>
  deskOn(person)?.rows.find(
    (row) =>
      row.direction === (direction ?? row.direction) &&
      row.kind === (kind ?? row.kind) &&
      row.state === (state ?? row.state) &&
      (!peer || row.peers.includes(peer)),
  );

export const waitForRow = (room: SimulatedRoom, person: Person, wanted: WantedRow) =>
  waitFor(room, screenWaitMsMax, () => rowOn(person, wanted));

interface Edit {
  readonly id: string;
  readonly changes: readonly FieldChange<ReplicaId>[];
  readonly original?: readonly ReplicaId[];
  readonly edited: readonly ReplicaId[];
}

/** Opens a row, takes {@link actMs} to edit it, and sends both versions. */
export async function sendEdit(room: SimulatedRoom, person: Person, edit: Edit): Promise<void> {
  present(person.screen).deskActions.watchDesk({ opened: edit.id });
  await room.pass(actMs);
  actAtDesk(person, { type: 'send', original: [], ...edit });
}

/** Waits for the receipt of the newest message that was sent by hand to `receiver`. */
export const waitForReceipt = (room: SimulatedRoom, person: Person, receiver: ReplicaId) =>
  waitFor(
    room,
    3_000,
    () => deskOn(person)?.deliveries.findLast(({ to }) => to === receiver)?.receipt,
  );
