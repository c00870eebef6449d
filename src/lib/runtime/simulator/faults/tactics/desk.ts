/** People at message desks. Everybody holds, drops and repeats messages, and liars also edit them. The clocks run. */
import * as v from 'valibot';
import { defaultLieWords } from '#protocols/shared/checking/behaviour.ts';
import type { DeskAct, FieldChange, FieldPath } from '#protocols/shared/checking/desk-act.ts';
import { isMemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { DeskState } from '#runtime/desk/desk.ts';
import { isRequest } from '#runtime/desk/edit.ts';
import type { DeskRow } from '#runtime/desk/message-list.ts';
import type { TacticContext } from './tactic-context.ts';

/** Of 1,000 acts, this many are a liar's, if there is one. */
const byLiarPerMille = 800;
/** Acts mostly take one of the newest rows, whose slot may still be open. */
const newestRows = 6;

export function deskTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  simulation.desks.open();
  context.repeat(random.pick([timeout / 40, timeout / 10, timeout / 2]), (at) => {
    const liars = machines.filter((machine) => simulation.liars.has(simulation.idOf(machine)));
    const machine = random.pick(
      liars.length > 0 && random.chance(byLiarPerMille) ? liars : machines,
    );
    const state = simulation.machines[machine]?.desk?.state;
    const act = state && drawAct(context, machine, state, liars.includes(machine));
    if (act) planner.add({ type: 'desk', at, machine, act, keepsClocks: true });
    return at;
  });
}

function drawAct(
  context: TacticContext,
  machine: number,
  { held, recent, routine }: DeskState,
  isLiar: boolean,
): DeskAct<number> | null {
  const { random, machines } = context;
  const all = [...routine, ...recent, ...held];
  if (all.length === 0) return null;
  const row = random.pick(random.chance(700) ? all.slice(-newestRows) : all);
  const some = (): number[] => machines.filter(() => random.chance(500));
  if (isLiar && random.chance(650)) {
    const changes = drawChanges(context, machine, row, all);
    const type = random.chance(800) ? 'send' : 'prepare';
    return { type, id: row.id, changes, original: some(), edited: some() };
  }
  const type = random.pick(['stopAt', 'clear', 'clear', 'deliver', 'drop', 'repeat'] as const);
  if (type === 'clear') return { type };
  if (type === 'stopAt') return { type, kinds: [{ direction: row.direction, kind: row.kind }] };
  return { type, ids: [row.id], ...(random.chance(500) && { to: some() }) };
}

interface Part {
  readonly path: FieldPath;
  readonly value: unknown;
}

/** All parts of `value`, but not those inside a request: a change there only breaks the client's signature. */
function partsOf(value: unknown, path: FieldPath = []): Part[] {
  if (typeof value !== 'object' || value === null || isRequest(value)) return [];
  return Object.entries(value).flatMap(([name, part]) => {
    const inner = [...path, Array.isArray(value) ? Number(name) : name];
    return [{ path: inner, value: part }, ...partsOf(part, inner)];
  });
}

function drawChanges(
  context: TacticContext,
  machine: number,
  { message, direction }: DeskRow,
  rows: readonly DeskRow[],
): FieldChange<number>[] {
  const { random } = context;
  const parts = partsOf(message);
  const digests = partsOf(random.pick(rows).message)
    .map(({ value }) => value)
    .filter((value) => v.is(digestSchema, value));
  const possible = parts.flatMap((part) => changeOf(context, part, digests) ?? []);
  const changes = random.shuffle(possible).slice(0, random.between(0, 2));
  const words = possible.filter(({ type }) => type === 'word');
  if (words.length > 0 && random.chance(600)) changes.unshift(random.pick(words));
  // Most copies of another replica's message are signed anew, because a forgery does not get past the verifier.
  const signer = parts.find(({ path }) => path.at(-1) === 'signer');
  if (signer && direction === 'in' && random.chance(800))
    changes.push({ type: 'member', path: signer.path, value: machine });
  return changes;
}

function changeOf(
  { random, machines }: TacticContext,
  { path, value }: Part,
  digests: readonly string[],
): FieldChange<number> | null {
  const word = random.pick(defaultLieWords);
  if (isRequest(value) && random.chance(900)) return { type: 'word', path, value: word };
  if (Array.isArray(value) && path.at(-1) === 'batch' && value.length === 0)
    return { type: 'word', path: [...path, 0], value: word };
  if (typeof value === 'boolean') return { type: 'boolean', path, value: !value };
  if (typeof value === 'number') {
    const other = random.pick([value + 1, value + 1, value - 1, value + 2, 0, limits.integerMax]);
    return { type: 'number', path, value: Math.min(limits.integerMax, Math.max(0, other)) };
  }
  if (typeof value !== 'string')
    return value !== null && random.chance(200) ? { type: 'omit', path } : null;
  if (isMemberId(value)) return { type: 'member', path, value: random.pick(machines) };
  const isDigest = v.is(digestSchema, value) && digests.length > 0;
  return isDigest ? { type: 'digest', path, value: random.pick(digests) } : null;
}
