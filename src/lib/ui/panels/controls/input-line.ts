/** The status line of *My part*, which describes the user's replica in a protocol without a log. */
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { botsOnlyInputHint, startedInstancesOf } from '#ui/cluster/model/consensus-instances.ts';
import { isReplicaDown, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { DockLine } from './dock-line.ts';

/** Whether the protocol takes inputs from this seat at all. */
export const givesInputs = (seat: SeatView, { inputs }: InstanceSpec): boolean =>
  inputs === 'all' || seat.index === 0;

/** Builds the line from the last decision of the user's replica, followed by what the replica waits for. */
export function inputLineOf(
  seats: readonly SeatView[],
  instances: InstanceSpec,
  terms: Terms,
): DockLine {
  const summary = seats.find(({ mine }) => mine)?.summary ?? null;
  const last = startedInstancesOf(summary).findLast(({ decision }) => decision !== null);
  const after = nextStepText(seats, instances, terms).trim();
  if (!last || last.decision === null) return { main: '', after, tone: 'plain' };
  return {
    before: 'Your replica decided',
    main: instances.values[last.decision],
    after: `in ${terms.entry} ${last.instance}. ${after}`,
    tone: 'ok',
  };
}

function nextStepText(seats: readonly SeatView[], instances: InstanceSpec, terms: Terms): string {
  const seat = seats.find(({ mine }) => mine);
  const open = seat?.summary?.instances?.open;
  const hint = botsOnlyInputHint(seats, instances);
  if (!seat) return `You have no replica, so you give no input. ${hint}`;
  if (!open || isReplicaDown(seat)) return 'Your replica does not run.';
  if (!givesInputs(seat, instances)) {
    return `${seats[0]?.name} is the ${terms.roles.leader}. You give no input. ${hint}`;
  }
  const which = `${terms.entry} ${open.instance}`;
  if (open.wantsInput) return `Choose your input for ${which}.`;
  if (open.wantsToss) return 'Your replica waits for you: open “My coin”.';
  const missing = seats.filter(({ id }) => open.waitsFor.includes(id)).map(({ name }) => name);
  const waits = missing.length === 0 ? '' : ` It waits for ${formatShortList(missing)}.`;
  return `Your replica works on ${which}.${waits}`;
}
