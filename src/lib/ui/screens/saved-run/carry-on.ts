/** Turns a moment of a saved run into a script, so that a simulated cluster can carry on from there. */
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import {
  stepsAt,
  type ScriptAction,
  type PastLife,
  type Script,
} from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn } from '#protocols/registry.ts';
import { pauses } from '#runtime/budget/time.ts';
import type { ReplayedLife } from '#runtime/replay/life.ts';
import { inCausalOrder } from '#runtime/replay/order.ts';
import type { Replayed } from '#runtime/replay/replay.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { alone, scenarioOf } from '#ui/screens/alone/scenarios.ts';
import type { Opening } from '#ui/screens/alone/world.svelte.ts';
import { formats } from '#runtime/version/formats.ts';
import { linesOf } from './saved-run.ts';

/** A message that arrives later than this, in ms, is not looked for. */
const flightMsMax = 5_000;

/** How many steps an incarnation had taken at the moment, and how many when the messages of that moment had arrived. */
interface Progress {
  readonly life: ReplayedLife;
  taken: number;
  soon: number;
}

/**
 * @param moment in ms since 1970, on the clock of {@link inCausalOrder}
 * @throws an error that says why the replicas cannot be brought to that moment
 */
export async function carriedOn(file: Bytes, replayed: Replayed, moment: number): Promise<Opening> {
  const lives = replayed.lives.filter(({ isRefused }) => !isRefused);
  const begun = (await progressAt(lives, moment)).filter(({ taken }) => taken > 0);
  const epoch = Math.max(...begun.map(({ life }) => life.head.genesis.epoch));
  const current = begun.filter(({ life }) => life.head.genesis.epoch === epoch);
  const newest = new Map(current.map((one) => [one.life.head.member, one]));
  const { genesis, base } = current[0]?.life.head ?? {};
  if (!genesis) throw new Error('No replica has started at this moment.');
  if (!isBuiltIn(genesis.protocol)) {
    throw new Error('This epoch ran students’ files. A simulated cluster cannot carry them on.');
  }
  for (const { life, taken } of newest.values()) {
    if (life.problem !== null) throw new Error(life.problem);
    if ((life.difference?.step ?? Infinity) <= taken) {
      throw new Error(
        `With this version, ${life.head.name}’s replica does not reach the recorded state.`,
      );
    }
  }
  const names = new Map(genesis.roster.map(({ id, name }) => [id, name]));
  for (const [id, { life }] of newest) if (!names.has(id)) names.set(id, life.head.name);
  const ids = [...names.keys()];
  const down = ids.flatMap((id, machine): ScriptAction | [] => {
    const first = lives.find(({ head }) => head.member === id && head.genesis.epoch === epoch);
    const known = newest.get(id);
    // Without its recording, nobody knows what a replica has promised.
    if (!known) return first && !first.isLater ? [] : { type: 'lose', machine };
    const end = known.taken === known.life.steps ? known.life.end : null;
    if (end === 'full') return { type: 'lose', machine };
    return end === 'crashed' ? { type: 'crash', machine, write: 'kept' } : [];
  });
  const { script: plain } = alone(genesis.protocol, { ...genesis, nodes: ids.length }).scenario;
  const past = {
    version: formats.savedRun.version,
    base: base ?? null,
    lives: await pastsOf(file, ids, newest),
  };
  const newcomers = ids.length - genesis.roster.length;
  const world = { ...plain.world, names: [...names.values()], newcomers, past };
  const script: Script = {
    ...plain,
    title: `Room ${replayed.run.room}, carried on`,
    world,
    steps: stepsAt(0, ...down),
  };
  const warning =
    'Each replica has its recorded state. All links work, and timers begin again. No checker watches this run.';
  return {
    scenario: { ...scenarioOf(script), versions: [{ title: '', bug: script.bug, stops: [] }] },
    at: 'end',
    warning,
  };
}

async function progressAt(lives: readonly ReplayedLife[], moment: number): Promise<Progress[]> {
  const pause = pauses();
  const all = lives.map((life) => ({ life, taken: 0, soon: 0 }));
  for (const { life, at } of inCausalOrder(lives)) {
    const one = all[life] as Progress;
    // A replica that starts again counts its steps anew, so its messages would look like earlier ones.
    const isRestart = one.soon === 0 && one.life.isLater;
    if (at > moment + flightMsMax || (at > moment && isRestart)) break;
    one.soon++;
    if (at <= moment) one.taken++;
    await pause();
  }
  return all;
}

async function pastsOf(
  file: Bytes,
  ids: readonly ReplicaId[],
  newest: ReadonlyMap<ReplicaId, Progress>,
): Promise<PastLife[]> {
  const pause = pauses();
  const pasts = ids.map((id): PastLife => {
    return { id, incarnation: newest.get(id)?.life.head.incarnation ?? 1, inputs: [], sent: [] };
  });
  for (const [to, { life, taken, soon }] of newest) {
    const { inputs } = pasts[ids.indexOf(to)] as PastLife;
    let step = 0;
    for await (const line of linesOf(file, life.place, pause)) {
      if (step === soon) break;
      // The page runs no stranger's code, so a written lie ends here.
      if (line.type === 'lies' && step < taken)
        inputs.push({ lies: line.behaviours.filter(({ what }) => what !== ownLieId) });
      if (line.type !== 'step') continue;
      const { heard } = life.marks[step++] ?? {};
      if (step <= taken) inputs.push({ event: line.event });
      else if (heard && heard.from !== to && line.event.type === 'receive') {
        const hadLeft = heard.steps > 0 && heard.steps <= (newest.get(heard.from)?.taken ?? 0);
        if (hadLeft)
          pasts[ids.indexOf(heard.from)]?.sent.push({ to, message: line.event['message'] });
      }
    }
  }
  return pasts;
}
