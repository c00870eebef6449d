/** The rules that every protocol must keep, whether rooms use it or only the simulator. */
import { runInThisContext } from 'node:vm';
import * as fc from 'fast-check';
import * as v from 'valibot';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { clientReplySchema } from '#protocols/shared/contract/service/client.ts';
import { instancesSummarySchema } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { votersMinOf, withSwitch } from '#protocols/shared/contract/switches.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { harnessOf } from './fixtures/harnesses.ts';
import { sampleProtocols } from './fixtures/protocol-rows.ts';
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { everyFieldIsBounded } from './conformance/bounds.ts';
import { writesComeFirst } from './conformance/durability.ts';
import { conformanceRules, switchVariantsOf } from './conformance/rules.ts';
import { r, roster } from './fixtures/ids.ts';
import {
  firstDivergenceIn,
  recordIncarnations,
  type RecordedIncarnation,
} from './fixtures/recordings.ts';
import { arbitraryInputsOf, type ArbitraryInputs } from './fixtures/arbitrary-inputs.ts';
import { signAll } from './pbft/statements.ts';
import { nonEmpty } from '../setup/present.ts';
import { bySuiteSize } from '../setup/suite-size.ts';
import { testService } from './fixtures/service.ts';

function eventsOf({ message, request, timers }: ArbitraryInputs): fc.Arbitrary<Event<unknown>[]> {
  const event: fc.Arbitrary<Event<unknown>> = fc.oneof(
    {
      weight: 6,
      // Replica 0 is the one under test, replica 9 a stranger.
      arbitrary: fc.record({
        type: fc.constant('receive' as const),
        from: fc.constantFrom(0, 1, 1, 1, 2, 2, 9).map(r),
        message,
      }),
    },
    fc.record({
      type: fc.constant('unverified' as const),
      from: fc.constantFrom(1, 2, 9).map(r),
      message,
    }),
    {
      weight: 2,
      arbitrary: fc.record({
        type: fc.constant('timeout' as const),
        timer: fc.constantFrom(...timers, '', '__proto__'),
      }),
    },
    fc.record({
      type: fc.constant('operate' as const),
      operation: fc.record({
        type: fc.constant('changeMembership' as const),
        voters: fc.array(fc.nat(5).map(r), { maxLength: 5 }),
        learners: fc.array(fc.nat(5).map(r), { maxLength: 2 }),
      }),
    }),
    fc.record({
      type: fc.constant('operate' as const),
      operation: fc.oneof(
        fc.record({
          type: fc.constant('propose' as const),
          instance: fc.constantFrom(0, 1, 1, 1, 2, limits.integerMax),
          value: fc.constantFrom(0 as const, 1 as const),
        }),
        fc.constant({ type: 'toss' as const }),
      ),
    }),
    fc.record({ type: fc.constant('wake' as const), elapsedTicks: fc.nat(2_000) }),
    fc.record({
      type: fc.constant('request' as const),
      requests: fc.array(request, { maxLength: 3 }),
    }),
    fc.record({
      type: fc.constant('operate' as const),
      operation: fc.record({
        type: fc.constant('transferLeadership' as const),
        to: fc.nat(3).map(r),
      }),
    }),
  );
  return fc.array(event, { maxLength: 60, size: 'max' });
}

/** Runs of one seed. Together they take less than a second. */
const numRuns = bySuiteSize({ quick: 15, full: 100 });
const messagesDrawn = bySuiteSize({ quick: 50, full: 500 });
/** Each gives a run of four replicas, whose messages the other tests draw from. */
const incarnationSeeds = bySuiteSize({ quick: [1], full: [1, 2, 3] });
const eventsMax = bySuiteSize({ quick: 1_000, full: 3_000 });
const runMsMax = 120_000;

/** Checks a property with each seed. If a step does not return, stops it and reports the seed and the events. */
async function holds(
  events: fc.Arbitrary<Event<unknown>[]>,
  seeds: readonly number[],
  check: (events: Event<unknown>[]) => void,
): Promise<void> {
  let wasStopped = false;
  const property = fc.property(events, (sequence) => {
    // Shrinking would wait for the time limit again and again.
    if (wasStopped) return;
    Object.assign(globalThis, { conformanceRun: () => check(sequence) });
    try {
      runInThisContext('conformanceRun()', { timeout: runMsMax });
    } catch (error) {
      wasStopped = (error as { readonly code?: string }).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
      throw error;
    }
  });
  for (const seed of seeds) await fc.assert(property, { numRuns, seed });
}

/**
 * Steps a new replica through `events`, in every other run with many switches on. Messages to itself and flips return at once.
 */
function play(name: ProtocolName, events: readonly Event<unknown>[]) {
  const protocol = harnessOf(name).protocol;
  const service = testService();
  const offered = protocol.switches;
  const all = offered.reduce<string[]>((on, one) => withSwitch(on, one.name, true, offered), []);
  const switches = events.length % 2 === 0 ? [] : all;
  const voters = roster(Math.max(3, votersMinOf(protocol, switches)));
  const context = { self: r(0), voters, timing: profiles.fast, service, switches };
  const replica = protocol.create(context);
  const effects: Effect<unknown, unknown>[] = [];
  const inbox: Event<unknown>[] = [{ type: 'start', durable: new Map(), incarnation: 1 }];
  for (const event of [...inbox, ...events]) {
    const due: Event<unknown>[] = [event];
    for (let next = due.shift(); next; next = due.shift()) {
      for (const effect of replica.step(next)) {
        const sent = effect.type === 'send' ? signAll(r(0), effect.message) : null;
        effects.push(effect.type === 'send' ? { ...effect, message: sent } : effect);
        if (effect.type === 'ask' && effect.job.type === 'flip') {
          const value = effects.length % effect.job.below;
          due.push({ type: 'answer', answer: { type: 'flipped', value } });
        }
        if (effect.type !== 'send' || !effect.to.includes(r(0))) continue;
        due.push({ type: 'receive', from: r(0), message: sent });
      }
    }
  }
  return { effects, summary: protocol.summarize(replica.state), service };
}

describe.each(protocolNames)('%s', (name) => {
  const harness = harnessOf(name);
  const { protocol } = harness;
  let incarnations: readonly RecordedIncarnation[];
  let inputs: ArbitraryInputs;
  let events: fc.Arbitrary<Event<unknown>[]>;

  beforeAll(() => {
    incarnations = incarnationSeeds.flatMap((seed) =>
      recordIncarnations(harness, seed, { eventsMax }),
    );
    inputs = arbitraryInputsOf(harness, incarnations);
    events = eventsOf(inputs);
  });

  test('[K12] no input makes a step throw, and all effects are well-formed', async () => {
    await holds(events, bySuiteSize({ quick: [1], full: [1, 2] }), (sequence) => {
      const { effects, summary } = play(name, sequence);
      for (const effect of effects) {
        if (effect.type === 'send') v.parse(protocol.message, effect.message);
        if (effect.type === 'note') v.parse(protocol.events.schema, effect.note);
        if (effect.type === 'reply') v.parse(clientReplySchema, effect.reply);
        if (effect.type === 'setTimer') {
          expect(effect.ticksMin).toBeGreaterThan(0);
          expect(effect.ticksMax).toBeGreaterThanOrEqual(effect.ticksMin);
        }
      }
      expect(() => JSON.stringify(summary)).not.toThrow();
      if (protocol.instances) v.parse(instancesSummarySchema, summary.instances);
      else expect(summary.instances).toBeUndefined();
    });
  });

  test('[K1] the same events give the same effects', async () => {
    await holds(events, [6], (sequence) => {
      const [one, other] = [play(name, sequence), play(name, sequence)].map(
        ({ effects, summary, service }) => JSON.stringify([effects, summary, service.digest()]),
      );
      expect(one).toBe(other);
    });
  });

  test('[K1] recorded events give the same effects again', () => {
    expect(incarnations.length).toBeGreaterThan(4 * incarnationSeeds.length);
    for (const incarnation of nonEmpty(incarnations))
      expect(firstDivergenceIn(harness, incarnation)).toBeNull();
  });

  test('a message crosses the wire unchanged', async () => {
    await fc.assert(
      fc.property(inputs.message, (message) => {
        const crossed = v.parse(protocol.message, JSON.parse(JSON.stringify(message)));
        expect(crossed).toEqual(message);
        expect(protocol.summarizeMessage(crossed).name).not.toBe('');
      }),
      { numRuns: messagesDrawn },
    );
  });

  test('[K7] a message with one bad number, or one field too many or too few, is refused', async () => {
    await fc.assert(
      fc.property(inputs.message, fc.nat(), (message, choice) => {
        const object = message as Record<string, unknown>;
        const fields = Object.keys(object);
        const field = fields[choice % fields.length] as string;
        const fewer = Object.fromEntries(
          fields.filter((f) => f !== field).map((f) => [f, object[f]]),
        );
        // These fields exist only with a switch, or during a view change. Written lies that do not know them must stay valid.
        const isOptional =
          name === 'pbft' && ['complains', 'complaints', 'viewChanges'].includes(field);
        expect(v.is(protocol.message, fewer)).toBe(isOptional);
        expect(v.is(protocol.message, { ...object, extra: 1 })).toBe(false);
        if (typeof object[field] !== 'number') return;
        for (const bad of [NaN, -0, -1, 0.5, 2 ** 53, Infinity, limits.integerMax + 1, '1', null]) {
          expect(v.is(protocol.message, { ...object, [field]: bad })).toBe(false);
        }
      }),
      { numRuns: messagesDrawn },
    );
  });

  // At the quick size, the switches stay off, and a protocol outside the sample gets two cheap rules.
  const subjects = switchVariantsOf(name);
  const ownRules = sampleProtocols(protocolNames).includes(name)
    ? conformanceRules
    : conformanceRules.filter(
        ({ check }) => check === writesComeFirst || check === everyFieldIsBounded,
      );
  for (const subject of bySuiteSize({ quick: subjects.slice(0, 1), full: subjects })) {
    const on = subject.switches.length > 0 ? `, with ${subject.switches.join(', ')}` : '';
    for (const { title, check, appliesTo } of ownRules) {
      if (appliesTo?.(subject) === false) continue;
      test(`${title}${on}`, () => expect(check(subject)).toEqual([]));
    }
  }

  test('[K1] timeouts of unknown timers have no effect', () => {
    const { effects } = play(name, []);
    expect(play(name, [{ type: 'timeout', timer: 'no such timer' }]).effects).toEqual(effects);
  });
});
