/** Sets up the cluster and the printer of a lesson, and gives the room an ordinary cluster afterwards. */
import { defaultProtocol } from '#protocols/registry.ts';
import { printerActivity } from '#features/printer/activity.ts';
import type { PrinterBoard, PrinterGuard } from '#features/printer/device/messages.ts';
import { openPrinter, type PrinterController } from '#features/printer/ui/controller.ts';
import type { Conductor } from '#features/workshop/lessons/conductor.ts';
import { isLie } from '#features/workshop/lessons/roles/cast.ts';
import { secretSeatsOf } from '#features/workshop/lessons/roles/secret-roles.ts';
import { actionsOf, lessonClusterOf } from '#features/workshop/lessons/run.ts';
import { configOf } from '#runtime/room/activity.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/orders.ts';

export interface ClusterControls {
  readonly orders: FacilitatorActions;
  readonly activities: { readonly printer: PrinterController };
}

/** Starts the epoch that the current step needs, and notifies the runner. Does nothing while a seat's key is missing. */
export async function startLessonCluster(
  session: RoomSession,
  controls: ClusterControls,
  conductor: Conductor,
): Promise<void> {
  const { lesson, run } = conductor;
  const { orders } = controls;
  const cluster = lessonClusterOf(lesson, run);
  const { protocol, pace: profile = 'wifi', bug = null, switches = [] } = cluster;
  const seats = secretSeatsOf(lesson, run);
  // A new bot proves its key a moment later.
  if (seats.some((id) => id !== session.id && !session.relays.keyOf(id))) return;
  if (!session.roomConfig?.lies && actionsOf(lesson).some(isLie)) await orders.allowLies(true);
  await orders.healAll();
  await setPrinter(session, controls, cluster.printer ?? null);
  await orders.newEpoch({ protocol, profile, seats, state: 'empty', bug, switches });
  if (lessonClusterOf(lesson, conductor.run) === cluster)
    conductor.started(session.run?.genesis.epoch ?? 0);
}

/** Gives everybody a seat in a new epoch of the default protocol, without a printer. */
export async function startDefaultCluster(
  session: RoomSession,
  controls: ClusterControls,
): Promise<void> {
  const { orders } = controls;
  await Promise.all([
    orders.healAll(),
    orders.chooseProtocol(defaultProtocol),
    orders.chooseProfile('wifi'),
  ]);
  await setPrinter(session, controls, null);
  await orders.start();
}

/** `undefined` without a printer, and before its first board. */
export function printerBoardOf(
  session: RoomSession,
  { activities }: ClusterControls,
): PrinterBoard | undefined {
  return (
    (configOf(session.roomConfig, printerActivity) && activities.printer.instance?.board) ??
    undefined
  );
}

async function setPrinter(
  session: RoomSession,
  { activities: { printer } }: ClusterControls,
  guard: PrinterGuard | null,
): Promise<void> {
  if (guard) await openPrinter(printer, guard);
  else if (configOf(session.roomConfig, printerActivity)) await printer.set(() => null);
}
