/** Liars give, pass on and invent any number of orders. Each is decided by all loyal lieutenants, or by none. */
import { expect, test } from 'vitest';
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { stepsAt, type ScriptAction, type Script } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { GeneralsNote } from '#protocols/generals/events.ts';
import type { OrderMessage } from '#protocols/generals/messages.ts';
import { instancesKept, type Order } from '#protocols/generals/rules.ts';
import type { GeneralsState } from '#protocols/generals/state.ts';
import { ana, attackWith, ben, ida, lie } from '#protocols/generals/faults/schedules.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { harnessOf } from '../fixtures/harnesses.ts';

type Kind = BehaviourKind<OrderMessage, GeneralsState, GeneralsNote>;
type Effects = Effect<OrderMessage, GeneralsNote>[];
type Liar = Parameters<Kind['begin']>[1];

const honest = harnessOf('generals');
const nothing: OrderMessage = { type: 'ORDER', instance: 1, order: 1, path: [], chain: [] };

/** `message`, passed on by the liar. */
function passedOn({ self, state }: Liar, message: OrderMessage): OrderMessage {
  const { instance, order, path: before } = message;
  const own = toBeSigned(self, { kind: 'ORDER', instance, order, before } as const);
  const chain = state.isSigned ? [...message.chain, own] : [];
  return { ...message, path: [...before, state.general.self], chain };
}

/** Plays `script` with the lie X1. Returns what each machine decided, as `instance:order`. */
function play(script: Script, begin: Kind['begin'], harness: AnyHarness = honest) {
  const decided = Array.from({ length: script.world.nodes }, (): string[] => []);
  const behaviours = [{ id: 'X1', begin }] as unknown as AnyHarness['behaviours'];
  const playback = playbackOf(
    script,
    { ...harness, behaviours },
    {
      trace({ replica, effects }) {
        for (const effect of effects) {
          const note = effect.type === 'note' ? (effect.note as GeneralsNote) : null;
          if (note?.note !== 'instanceDecided') continue;
          decided[parseInt(replica, 16)]?.push(`${note.instance}:${note.value}`);
        }
      },
    },
  );
  const { simulation } = playback;
  simulation.start();
  while (playback.next < Infinity) playback.runNext();
  return { decided: decided.map((all) => all.sort()), violation: simulation.monitor.violation };
}

/** Before its first order, the commander gives Ida `count` later ones. */
const further =
  (count: number): Kind['begin'] =>
  (_, liar) =>
  (event, step) => {
    const to = [liar.voters[ida] as ReplicaId];
    const noise = Array.from({ length: event.type === 'operate' ? count : 0 }, (_, i) => {
      const message = passedOn(liar, { ...nothing, instance: 2 + i });
      return { type: 'send', to, message } as const;
    });
    return [...noise, ...step(event)];
  };

test.each([
  [4, [], 16],
  [4, [], 1_000],
  [7, ['two-liars'], 300],
  [4, ['signed'], 300],
  [4, ['signed', 'two-liars'], 300],
])('[BG9] %i generals with %j all obey, after %i later orders to one', (n, switches, count) => {
  const { decided, violation } = play(
    attackWith('', n, switches, [lie(ana, 'X1')]),
    further(count),
  );
  expect(violation).toBeNull();
  expect(decided[ida]).toContain('1:1');
  expect(decided.slice(1)).toEqual(Array(n - 1).fill(decided[ida]));
});

test('[BGI6] the checker notices a lieutenant that forgets an order which the others carry out', () => {
  const script = { ...attackWith('', 4, [], [lie(ana, 'X1')]), bug: 'begins-every-order' };
  const { decided, violation } = play(script, further(16));
  expect(decided.slice(1)).toEqual([['1:1'], ['1:1'], []]);
  expect(violation?.id).toBe('BGI6');
});

test('[BGI6] the checker notices that nobody carries out the order of a loyal commander', () => {
  const create: AnyHarness['create'] = (...createArgs) => {
    const { state, step } = honest.create(...createArgs);
    const isLieutenant = createArgs[0].self !== createArgs[0].voters[0];
    return {
      state,
      step: (event) => step(event).filter(({ type }) => !isLieutenant || type !== 'setTimer'),
    };
  };
  const { violation } = play(attackWith('', 4, [], []), further(0), { ...honest, create });
  expect(violation?.id).toBe('BGI6');
});

test('[BGI6] the checker does not blame a lieutenant that sleeps', () => {
  const script = attackWith('', 4, [], []);
  const steps = [...script.steps, ...stepsAt(250, { type: 'pause', machine: ida })];
  const { decided, violation } = play({ ...script, steps }, further(0));
  expect([decided[ben], decided[ida], violation]).toEqual([['1:1'], [], null]);
});

/**
 * Every 0.4 s a liar speaks of `atOnce` instances, each to a few lieutenants. The numbers rise, but some are old. A lying
 * lieutenant passes on signed orders to a few, and invents oral ones.
 */
const randomLiar =
  (seed: number, bursts: number, atOnce: number): Kind['begin'] =>
  (_, liar) => {
    const { self, voters, state } = liar;
    const random = new SeededRandom(seed, self);
    const isCommander = state.general.self === ana;
    const again = { type: 'setTimer', timer: 'storm', ticksMin: 1, ticksMax: 800 } as const;
    const toSome = (message: OrderMessage): Effects => {
      const perMille = random.pick([300, 800]);
      const to = voters.slice(1).filter((id) => id !== self && random.chance(perMille));
      return [{ type: 'send', to, message: passedOn(liar, message) }];
    };
    let burst = 0;
    return (event) => {
      if (event.type === 'receive' && state.isSigned) {
        return event.from === voters[ana] ? toSome(event.message) : [];
      }
      const isDue = burst === 0 ? event.type !== 'start' : event.type === 'timeout';
      if (!isDue || burst++ >= bursts || (state.isSigned && !isCommander)) return [];
      const said = Array.from({ length: atOnce }, () => {
        const newest = burst * atOnce;
        const instance = Math.max(1, newest - random.between(0, random.pick([atOnce, newest])));
        const order = random.between(0, 1) as Order;
        return toSome({ ...nothing, instance, order, path: isCommander ? [] : [ana] });
      });
      return [...said.flat(), again];
    };
  };

test.each([
  { n: 4, switches: [], liars: [ana], bursts: 260, least: instancesKept(4) },
  { n: 4, switches: ['signed'], liars: [ana], bursts: 120, least: instancesKept(4) },
  { n: 5, switches: ['signed', 'two-liars'], liars: [ana, ben], bursts: 60, least: 100 },
  { n: 7, switches: ['two-liars'], liars: [ana, ben], bursts: 20, least: 15 },
])(
  '[BG9] [BG10] $n generals with $switches decide the same orders of a random liar',
  ({ n, switches, liars, bursts, least }) => {
    const random = new SeededRandom(n, 'links');
    const all = Array.from({ length: n }, (_, i) => i);
    // Every link takes 100 ms, or 490 of the 500 that are assumed.
    const faults = { delay: 390, jitter: 0, loss: 0, duplicate: 0, reorder: 0 };
    const links = all.map((machine): ScriptAction => {
      const peers = all.filter(() => random.chance(400));
      return { type: 'link', machine, peers, cut: null, faults };
    });
    const script = attackWith('', n, switches, [...liars.map((one) => lie(one, 'X1')), ...links]);
    const { decided, violation } = play(script, randomLiar(n, bursts, 8));
    const loyal = decided.slice(liars.length);
    expect(violation).toBeNull();
    expect(loyal).toEqual(loyal.map(() => loyal[0]));
    expect(loyal[0]?.length).toBeGreaterThan(least);
  },
);

test('[BG7] [BG10] a lieutenant that invents orders cannot disturb a loyal commander', () => {
  const script = attackWith('', 4, [], [lie(ben, 'X1')]);
  const next = stepsAt(4_000, { type: 'propose', machine: ana, value: 0 });
  const { decided, violation } = play(
    { ...script, steps: [...script.steps, ...next] },
    randomLiar(1, 12, 100),
  );
  expect(violation).toBeNull();
  expect(decided.slice(2)).toEqual(Array(2).fill(['1:1', '2:0']));
});
