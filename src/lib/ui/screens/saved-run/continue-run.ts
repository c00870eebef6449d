/** Turns a moment of a saved run into a script, so that a simulated cluster can carry on from there. */
import { epochSettingOf } from '#runtime/membership/genesis.ts';
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import { deskLie } from '#protocols/shared/checking/desk-act.ts';
import {
  pastVersion,
  stepsAt,
  type ScriptAction,
  type PastIncarnation,
  type Script,
} from '#protocols/shared/checking/schedule.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn } from '#protocols/registry.ts';
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import type { ReplayedIncarnation } from '#runtime/replay/replayed-incarnation.ts';
import { anonymousRunAdvice, anonymousRunProblem } from '#runtime/replay/anonymous-run.ts';
import { inCausalOrder } from '#runtime/replay/causal-order.ts';
import type { ReplayedRun } from '#runtime/replay/replay.ts';
import { seatNamesInRun } from '#runtime/replay/seat-names.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { clusterSetup, scenarioOf } from '#ui/screens/alone/setups/scenarios.ts';
import type { SimulationSetup } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { readRecordingLines } from '#runtime/replay/recording-lines.ts';

/** How far past the chosen moment we search for the arrival of messages in flight, in ms. */
const flightMsMax = 5_000;

const noRecordingText = 'This file has no recording of a replica at this moment.';

/** An incarnation's step counts: `taken` at the chosen moment, and `soon` once the messages then in flight had arrived. */
interface Progress {
  readonly incarnation: ReplayedIncarnation;
  taken: number;
  soon: number;
}

/**
 * Builds a simulated cluster whose replicas have their recorded state at `moment`.
 * @param moment in ms since 1970, on the clock of {@link inCausalOrder}
 * @throws an error that says why the replicas cannot be brought to that moment
 */
export async function setupFromSavedRun(
  file: Bytes,
  replayed: ReplayedRun,
  moment: number,
): Promise<SimulationSetup> {
  if (replayed.run.anonymous) throw new Error(`${anonymousRunProblem} ${anonymousRunAdvice}`);
  const incarnations = replayed.incarnations.filter(({ isRefused }) => !isRefused);
  const begun = (await progressAt(incarnations, moment)).filter(({ taken }) => taken > 0);
  const epoch = Math.max(...begun.map(({ incarnation }) => incarnation.head.genesis.epoch));
  const current = begun.filter(({ incarnation }) => incarnation.head.genesis.epoch === epoch);
  const newest = new Map(current.map((one) => [one.incarnation.head.member, one]));
  const { genesis, base } = current[0]?.incarnation.head ?? {};
  if (!genesis) throw new Error(noRecordingText);
  if (!isBuiltIn(genesis.protocol)) {
    throw new Error('This cluster ran students’ files. A simulated cluster cannot carry them on.');
  }
  for (const { incarnation, taken } of newest.values()) {
    if (incarnation.problem !== null) throw new Error(incarnation.problem);
    if ((incarnation.difference?.step ?? Infinity) <= taken) {
      throw new Error(
        `The core has changed since this run: ${incarnation.head.name}’s replica does not reach the recorded state.`,
      );
    }
  }
  const names = seatNamesInRun(replayed, genesis);
  for (const [id, { incarnation }] of newest)
    if (!names.has(id)) names.set(id, incarnation.head.name);
  const ids = [...names.keys()];
  const fates = ids.map((id) => fateOf(id, epoch, newest.get(id), { ...replayed, incarnations }));
  const unrecorded = ids.filter((_, machine) => fates[machine] === 'unrecorded');
  if (unrecorded.length === ids.length) throw new Error(noRecordingText);
  for (const id of unrecorded) newest.delete(id);
  const down = fates.flatMap((fate, machine): ScriptAction | [] =>
    fate === 'crashed' ? { type: 'crash', machine, write: 'kept' } : [],
  );
  const { script: plain } = clusterSetup(genesis.protocol, {
    ...genesis,
    nodes: ids.length,
  }).scenario;
  const past = {
    version: pastVersion,
    rights: epochSettingOf(genesis).rights,
    base: base ?? null,
    lives: (await pastsOf(file, ids, newest)).map((one) =>
      unrecorded.includes(one.id) ? { ...one, isUnrecorded: true as const } : one,
    ),
  };
  const newcomers = ids.length - genesis.roster.length;
  const world = { ...plain.world, names: [...names.values()], newcomers, past };
  const script: Script = {
    ...plain,
    title: `Room ${replayed.run.room}, carried on`,
    world,
    steps: stepsAt(0, ...down),
  };
  const absent = joinNames(unrecorded.map((id) => names.get(id) ?? ''));
  const states =
    unrecorded.length === 0
      ? 'Each replica has its recorded state.'
      : `This file has no recording of ${absent} at this moment, so only the others go on.`;
  const warning = `${states} All links work, and timers begin again. No checker watches this run.`;
  return {
    scenario: { ...scenarioOf(script), versions: [{ title: '', bug: script.bug, stops: [] }] },
    at: 'end',
    warning,
  };
}

/**
 * What the file says of a replica at the chosen moment.
 * @param known its newest incarnation that has begun by then
 */
function fateOf(
  member: ReplicaId,
  epoch: number,
  known: Progress | undefined,
  { run, incarnations }: ReplayedRun,
): 'running' | 'crashed' | 'unrecorded' {
  const own = incarnations.filter(({ head }) => head.member === member);
  if (!known) {
    const first = own.find((one) => one.epoch === epoch);
    return first && !first.isLater ? 'running' : 'unrecorded';
  }
  const { end, steps, head } = known.incarnation;
  if (known.taken < steps) return 'running';
  const why = run.missing.find((one) => one.member === member)?.why;
  if (end === null) return why === 'late' || why === 'invalid' ? 'unrecorded' : 'running';
  if (end !== 'crashed') return 'unrecorded';
  // A start that is missing may have followed the crash.
  const next = own[own.indexOf(known.incarnation) + 1];
  const isWhole = why === undefined || why === 'lost';
  const isNextKnown = next?.head.incarnation === head.incarnation + 1;
  return isWhole || isNextKnown ? 'crashed' : 'unrecorded';
}

async function progressAt(
  incarnations: readonly ReplayedIncarnation[],
  moment: number,
): Promise<Progress[]> {
  const pause = createEventLoopYielder();
  const all = incarnations.map((incarnation) => ({ incarnation, taken: 0, soon: 0 }));
  for (const { incarnation, at } of inCausalOrder(incarnations)) {
    const one = all[incarnation] as Progress;
    // Stop at a later restart: the replica numbers its steps anew, so its messages would look like earlier ones.
    const isRestart = one.soon === 0 && one.incarnation.isLater;
    if (at > moment + flightMsMax || (at > moment && isRestart)) break;
    one.soon++;
    if (at <= moment) one.taken++;
    await pause();
  }
  return all;
}

type PastInput = PastIncarnation['inputs'][number];

/** The core takes no part in an edit at the message desk. The edit only makes an honest replica a declared liar. */
function inputsOf(
  event: Extract<PastInput, { event: unknown }>['event'],
  before: readonly PastInput[],
): PastInput[] {
  if (event.type !== 'edit') return [{ event }];
  const isLiar = before.findLast((input) => 'lies' in input)?.lies.length;
  return isLiar ? [] : [{ lies: [deskLie] }];
}

async function pastsOf(
  file: Bytes,
  ids: readonly ReplicaId[],
  newest: ReadonlyMap<ReplicaId, Progress>,
): Promise<PastIncarnation[]> {
  const pause = createEventLoopYielder();
  const pasts = ids.map((id): PastIncarnation => {
    return {
      id,
      incarnation: newest.get(id)?.incarnation.head.incarnation ?? 1,
      inputs: [],
      sent: [],
    };
  });
  for (const [to, { incarnation, taken, soon }] of newest) {
    const { inputs } = pasts[ids.indexOf(to)] as PastIncarnation;
    let step = 0;
    for await (const line of readRecordingLines(file, incarnation.position, pause)) {
      if (step === soon) break;
      // Drop a user-written lie, because the page never runs untrusted code.
      if (line.type === 'lies' && step < taken)
        inputs.push({ lies: line.behaviours.filter(({ what }) => what !== ownLieId) });
      if (line.type !== 'step') continue;
      const { received } = incarnation.marks[step++] ?? {};
      if (step <= taken) inputs.push(...inputsOf(line.event, inputs));
      else if (received && received.from !== to && line.event.type === 'receive') {
        const hadLeft =
          received.steps > 0 && received.steps <= (newest.get(received.from)?.taken ?? 0);
        if (hadLeft)
          pasts[ids.indexOf(received.from)]?.sent.push({ to, message: line.event['message'] });
      }
    }
  }
  return pasts;
}
