/** Sets up the cluster and the printer of a lesson, and gives the room an ordinary cluster afterwards. */
import { defaultProtocol } from '#protocols/registry.ts';
import { printerActivity } from '#features/printer/activity.ts';
import type { PrinterStatusBoard, PrinterGuard } from '#features/printer/device/messages.ts';
import { openPrinter, type PrinterController } from '#features/printer/ui/controller.ts';
import type { LessonRunner } from '#features/workshop/lessons/lesson-runner.ts';
import { isLieAction } from '#features/workshop/lessons/roles/assign-roles.ts';
import { publicSeatOrderOf } from '#features/workshop/lessons/roles/secret-roles.ts';
import { lessonActionsOf, lessonClusterOf } from '#features/workshop/lessons/lesson-run.ts';
import { activityConfigOf } from '#runtime/room/activity.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';

export interface LessonClusterControls {
  readonly facilitatorActions: FacilitatorActions;
  readonly activities: { readonly printer: PrinterController };
}

/** Starts the epoch that the current step needs, and notifies the runner. Does nothing while a seat's key is missing. */
export async function startLessonCluster(
  session: RoomSession,
  controls: LessonClusterControls,
  runner: LessonRunner,
): Promise<void> {
  const { lesson, run } = runner;
  const { facilitatorActions } = controls;
  const cluster = lessonClusterOf(lesson, run);
  const { protocol, profile = 'wifi', bug = null, switches = [] } = cluster;
  const seats = publicSeatOrderOf(lesson, run);
  // A new bot proves its key a moment later.
  if (seats.some((id) => id !== session.id && !session.relays.keyOf(id))) return;
  if (!session.roomConfig?.lies && lessonActionsOf(lesson).some(isLieAction))
    await facilitatorActions.allowLies(true);
  await facilitatorActions.healAll();
  await setPrinter(session, controls, cluster.printer ?? null);
  await facilitatorActions.newEpoch({ protocol, profile, seats, state: 'empty', bug, switches });
  if (lessonClusterOf(lesson, runner.run) === cluster)
    runner.started(session.run?.genesis.epoch ?? 0);
}

/** Gives everybody a seat in a new epoch of the default protocol, without a printer. */
export async function startDefaultCluster(
  session: RoomSession,
  controls: LessonClusterControls,
): Promise<void> {
  const { facilitatorActions } = controls;
  await Promise.all([
    facilitatorActions.healAll(),
    facilitatorActions.chooseProtocol(defaultProtocol),
    facilitatorActions.chooseProfile('wifi'),
  ]);
  await setPrinter(session, controls, null);
  await facilitatorActions.startAnew();
}

/** `undefined` without a printer, and before its first board. */
export function printerBoardOf(
  session: RoomSession,
  { activities }: LessonClusterControls,
): PrinterStatusBoard | undefined {
  return (
    (activityConfigOf(session.roomConfig, printerActivity) && activities.printer.instance?.board) ??
    undefined
  );
}

async function setPrinter(
  session: RoomSession,
  { activities: { printer } }: LessonClusterControls,
  guard: PrinterGuard | null,
): Promise<void> {
  if (guard) await openPrinter(printer, guard);
  else if (activityConfigOf(session.roomConfig, printerActivity)) await printer.set(() => null);
}
