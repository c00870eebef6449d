/** Converts a press at the message desk into script steps. The network's packets are the desk's waiting rows. */
import { deskActLimits, mapPeers } from '#protocols/shared/checking/desk-act.ts';
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { without } from '#runtime/desk/message-list.ts';
import {
  messagesInPacket,
  pickMessageInTransit,
  type PacketInTransit,
} from '#runtime/simulator/packets.ts';
import type { DeskCommand } from '#runtime/tab/desk-view.ts';
import type { TimelineFrame } from '../frames/timeline-frame.ts';

type RowCommand = Extract<DeskCommand, { readonly ids: unknown }>;

/** A `pick` step names a message by this many of its short fields, so that it fits into a link. */
const fieldsMax = 16;
const fieldCharactersMax = 64;

export const waitingRowId = ({ id }: PacketInTransit, place: number): string => `${id}-${place}`;

/** The messages on their way to `machine`, oldest first. While time runs, only those that the network holds wait. */
export const waitingRowsAt = (
  { transit }: TimelineFrame,
  machine: number,
  isStepping: boolean,
): { readonly one: PacketInTransit; readonly place: number }[] =>
  transit
    .filter(({ to, isHeld }) => to === machine && (isStepping || isHeld))
    .sort((a, b) => a.id - b.id)
    .flatMap((one) => messagesInPacket(one).map((_, place) => ({ one, place })));

/** The steps for a `command` at the desk of `machine`, other than those for timers. */
export function deskActionsOf(
  command: Exclude<DeskCommand, { readonly type: 'expire' | 'retry' }>,
  machine: number,
  frame: TimelineFrame,
): readonly ScriptAction[] {
  const placeOf = (peer: string): number => frame.replicas.findIndex(({ id }) => id === peer);
  if (!('ids' in command)) return [{ type: 'desk', machine, act: mapPeers(command, placeOf) }];
  const steps = packetActionsOf(command, machine, frame);
  const { type } = command;
  if (type === 'hold' || type === 'release') return steps;
  const waiting = waitingRowsAt(frame, machine, true).map(({ one, place }) =>
    waitingRowId(one, place),
  );
  const listed = without(command.ids, waiting);
  while (listed.length > 0) {
    const ids = listed.splice(0, deskActLimits.idsMax);
    steps.push({ type: 'desk', machine, act: mapPeers({ ...command, type, ids }, placeOf) });
  }
  return steps;
}

/** Delivering and dropping take single messages out of a packet. The other acts affect the whole packet. */
function packetActionsOf(
  { type, ids }: RowCommand,
  to: number,
  { transit }: TimelineFrame,
): ScriptAction[] {
  const incoming = transit.filter((one) => one.to === to).sort((a, b) => a.id - b.id);
  let left = transit;
  const steps: ScriptAction[] = [];
  const picks: ScriptAction[] = [];
  for (const one of incoming) {
    const { from } = one;
    const messages = messagesInPacket(one);
    const chosen = messages.filter((_, place) => ids.includes(waitingRowId(one, place)));
    if (chosen.length === 0) continue;
    const path = left.filter((other) => other.from === from && other.to === to);
    const isTaken = type === 'deliver' || type === 'drop';
    const wheres = isTaken && chosen.length < messages.length ? namesOf(chosen, path) : null;
    if (isTaken && wheres) {
      picks.push(
        ...wheres.map((where) => ({ type: 'pick', from, to, where, fate: type }) as const),
      );
      continue;
    }
    steps.push({ type, from, to, nth: path.indexOf(one) });
    if (isTaken) left = left.filter((other) => other !== one);
  }
  return [...steps, ...picks];
}

/** The fields by which `pick` finds each of `messages` on `path`; `null` if it would find another message. */
function namesOf(
  messages: readonly unknown[],
  path: readonly PacketInTransit[],
): Record<string, unknown>[] | null {
  const wheres = messages.map(shortFieldsOf);
  const isFound = wheres.every((where, i) => {
    const picked = pickMessageInTransit(path, where)?.picked;
    return picked?.type === 'envelope' && isSame(picked.envelope.messages[0], messages[i]);
  });
  return isFound ? wheres : null;
}

/** Of nested fields with one name, the outermost counts, as in the step `pick`. */
function shortFieldsOf(message: unknown): Record<string, unknown> {
  const fields = new Map<string, unknown>();
  const objects = [message];
  for (const object of objects) {
    for (const [name, value] of Object.entries(object as object)) {
      if (!fields.has(name)) fields.set(name, value);
      if (typeof value === 'object' && value !== null) objects.push(value);
    }
  }
  const short = [...fields].filter(
    ([, value]) =>
      typeof value !== 'object' && value !== undefined && `${value}`.length <= fieldCharactersMax,
  );
  return Object.fromEntries(short.slice(0, fieldsMax));
}

/** Whether the desk of `machine` holds a message, or is set to hold or change one. */
function isDeskSet({ desks }: TimelineFrame, machine: number): boolean {
  const desk = desks[machine];
  return Boolean(desk && (desk.held.length > 0 || desk.stopAt.length > 0 || desk.preparedFor));
}

/** The step that ends all that is set or held at the desk of `machine`, if there is anything. */
export const clearDeskActions = (frame: TimelineFrame, machine: number): readonly ScriptAction[] =>
  isDeskSet(frame, machine) ? [{ type: 'desk', machine, act: { type: 'clear' } }] : [];

export const clearAllDesksActions = (frame: TimelineFrame): readonly ScriptAction[] =>
  frame.desks.flatMap((_, machine) => clearDeskActions(frame, machine));
