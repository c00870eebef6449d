/** What people do at the message desk. They press what it shows. */
import type { FieldChange, FieldPath } from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isRequest } from '#runtime/desk/edit.ts';
import type { DeskCommand, DeskView } from '#runtime/tab/desk-view.ts';
import { mayLie } from './controls.ts';
import {
  facilitatorFuzzAction,
  screenFuzzAction,
  type FuzzAction,
  type ScreenFuzzContext,
} from './fuzz-action.ts';

/** Presses one of the commands that `offered` finds, and opens a row for the next act. A closed desk only opens. */
const deskFuzzAction = (
  weight: number,
  offered: (desk: DeskView, context: ScreenFuzzContext) => readonly DeskCommand[],
): FuzzAction =>
  screenFuzzAction(weight, (context) => {
    const { screen, view, random } = context;
    const { watchDesk, actAtDesk } = screen.deskActions;
    const desk = view.desk?.desk;
    const editable = desk?.rows.filter(({ acts }) => acts.includes('edit')) ?? [];
    const commands = desk ? offered(desk, context) : [];
    if (commands.length > 0) actAtDesk(random.pick(commands));
    watchDesk({ opened: editable.length > 0 ? random.pick(editable).id : null });
    return view.header.phase === 'running';
  });

/** One change for each field of `value` that a person can edit. */
function changesIn(value: unknown, path: FieldPath, self: ReplicaId): FieldChange<ReplicaId>[] {
  if (isRequest(value)) return [{ type: 'word', path, value: 'sushi' }];
  if (typeof value === 'number') return [{ type: 'number', path, value: value + 1 }];
  if (typeof value === 'boolean') return [{ type: 'boolean', path, value: !value }];
  if (path.at(-1) === 'signer') return [{ type: 'member', path, value: self }];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) =>
    changesIn(part, [...path, Array.isArray(value) ? Number(key) : key], self),
  );
}

export const deskFuzzActions = {
  'step by hand': deskFuzzAction(3, ({ rows, timers }, { view }) => [
    ...rows.flatMap(({ id, state }): DeskCommand | [] =>
      state === 'waiting' ? { type: 'deliver', ids: [id] } : [],
    ),
    ...timers.map(({ name }): DeskCommand => ({ type: 'expire', timer: name })),
    ...(view.desk?.isUnanswered ? [{ type: 'retry' } as const] : []),
  ]),
  'stop at a message': deskFuzzAction(1, ({ rows }) =>
    rows.map(({ direction, kind }) => ({ type: 'stopAt', kinds: [{ direction, kind }] })),
  ),
  'handle a message': deskFuzzAction(1, ({ rows }) =>
    (['deliver', 'drop', 'repeat'] as const).map((type) => ({
      type,
      ids: rows.flatMap(({ id, acts }) => (acts.includes(type) ? id : [])),
    })),
  ),
  'edit a message': deskFuzzAction(1, ({ opened }, context) => {
    const { view, random } = context;
    // The oracle knows the lies of the screen's own replica only.
    if (!opened || !view.desk || view.docked || view.desk.editBlocker !== null) return [];
    const { self, peers } = view.desk;
    const changes = changesIn(opened.message, [], self);
    if (changes.length === 0 || !mayLie(context)) return [];
    const edited = peers.filter(() => random.chance(500));
    const original = peers.filter((id) => !edited.includes(id));
    const edit = { id: opened.id, changes: [random.pick(changes)], original, edited };
    return [{ type: random.pick(['send', 'send', 'prepare'] as const), ...edit }];
  }),
  'close the desk': screenFuzzAction(1, ({ screen, view }) =>
    view.desk ? screen.deskActions.watchDesk(null) : false,
  ),
  'rule the clocks': facilitatorFuzzAction(1, ({ screen: { facilitatorActions }, view }) => {
    const { mayStopClocks, clockHolders } = view.header.facilitation;
    if (clockHolders.length > 0) return facilitatorActions.startClocks();
    return facilitatorActions.allowClockStops(!mayStopClocks);
  }),
} satisfies Record<string, FuzzAction>;
