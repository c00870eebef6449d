/** Tactics that direct the liars. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { drawLie } from '../liar-plan.ts';
import type { TacticContext } from './tactic-context.ts';

/** Keeps changing the liars' behaviours, so that each of the many lies gets to run in a state where it matters. */
export function changingLiesTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  const { harness } = simulation.options;
  context.repeat(random.pick([timeout / 4, timeout, 2 * timeout]), (at) => {
    const liars = machines.filter((machine) => simulation.liars.has(simulation.idOf(machine)));
    for (const machine of liars) {
      const accomplices = liars.filter((other) => other !== machine);
      planner.add({ type: 'turn', at, machine, behaviour: null });
      for (let lies = random.between(1, 3); lies > 0; lies--) {
        const to = random.chance(400) ? machines.filter(() => random.chance(500)) : null;
        const behaviour = { what: drawLie(harness, random), to, with: accomplices, when: null };
        planner.add({ type: 'turn', at, machine, behaviour });
      }
    }
    return at;
  });
}

/** Cuts off the victims of the liars that keep certificates to themselves, each time for a few view changes. */
export function isolateVictimsTactic(context: TacticContext): void {
  const { random, timeout, machines, simulation } = context;
  context.repeat(timeout / 2, (at) => {
    const lies = machines.flatMap((machine) => simulation.liars.of(simulation.idOf(machine)));
    const end = at + random.between(2 * timeout, 8 * timeout);
    for (const victim of lies.find(({ what }) => what === genericLie.hoard)?.to ?? [])
      context.separate(victim, context.othersThan(victim), at, end);
    return end + timeout;
  });
}
