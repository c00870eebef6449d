/** The effects on a tab's links after each event. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  linksSurviveSleepMs,
  stepTabLifecycle,
  type TabEffect,
  type TabState,
} from '#runtime/tab/lifecycle.ts';
import type { TabEvent } from '#runtime/platform/platform.ts';

const born: TabState = { presence: 'visible', network: 'online' };
const kept: TabEvent = { type: 'pageshow', kept: true };

/** The state and all effects after these events. */
function run(events: readonly TabEvent[]): { state: TabState; effects: TabEffect[] } {
  let state = born;
  const effects: TabEffect[] = [];
  for (const event of events) {
    const step = stepTabLifecycle(state, event);
    state = step.state;
    effects.push(...step.effects);
  }
  return { state, effects };
}

const plain = (...types: ('visible' | 'hidden' | 'freeze' | 'resume' | 'pagehide')[]) =>
  types.map((type): TabEvent => ({ type }));

describe('a tab', () => {
  test('that is hidden keeps its links, and broadcasts that its page is slowed', () => {
    expect(run(plain('hidden'))).toEqual({
      state: { presence: 'hidden', network: 'online' },
      effects: ['broadcast'],
    });
  });

  test('that is visible again requests the screen lock again, because browsers release it', () => {
    expect(run(plain('hidden', 'visible')).effects).toContain('hold the screen');
  });

  test('that is frozen broadcasts this in time, and keeps its links', () => {
    const { state, effects } = run(plain('hidden', 'freeze'));
    expect(state.presence).toBe('frozen');
    expect(effects).toEqual(['broadcast', 'broadcast']);
  });

  test('that resumes probes its links and broadcasts that it is back', () => {
    expect(run(plain('hidden', 'freeze', 'resume')).effects.slice(2)).toEqual([
      'probe links',
      'broadcast',
    ]);
  });

  test('that slept without an event also probes its links', () => {
    expect(run([{ type: 'slept', ms: 60_000 }]).effects).toEqual(['probe links', 'broadcast']);
  });

  test('that stopped for a moment on a busy machine trusts its links', () => {
    expect(run([{ type: 'slept', ms: linksSurviveSleepMs - 1 }]).effects).toEqual(['broadcast']);
  });

  test('that is left says goodbye, and then does nothing', () => {
    const { state, effects } = run([
      ...plain('pagehide', 'hidden', 'freeze', 'resume', 'visible'),
      { type: 'online' },
      { type: 'slept', ms: 9_000 },
    ]);
    expect(state.presence).toBe('away');
    expect(effects).toEqual(['goodbye']);
  });

  test('that is restored from the cache enters again, as after a reload', () => {
    expect(run([...plain('pagehide'), kept]).effects).toEqual([
      'goodbye',
      'enter again',
      'hold the screen',
    ]);
  });

  test('that is shown for the first time does not enter twice', () => {
    expect(run([{ type: 'pageshow', kept: false }, kept]).effects).toEqual([]);
  });

  test('whose network returns restarts its links at once, and not before', () => {
    expect(run([{ type: 'offline' }])).toEqual({
      state: { presence: 'visible', network: 'offline' },
      effects: [],
    });
    expect(run([{ type: 'offline' }, { type: 'online' }]).effects).toEqual(['restart links']);
  });

  test('whose network changes restarts its links at once', () => {
    expect(run([{ type: 'network' }]).effects).toEqual(['restart links']);
  });
});

describe('whatever happens to a tab', () => {
  const event = fc.oneof(
    fc.constantFrom(
      ...plain('visible', 'hidden', 'freeze', 'resume', 'pagehide'),
      { type: 'online' } as const,
      { type: 'offline' } as const,
      { type: 'network' } as const,
    ),
    fc.record({ type: fc.constant('pageshow' as const), kept: fc.boolean() }),
    fc.record({ type: fc.constant('slept' as const), ms: fc.nat() }),
  );

  test('its links say goodbye only when the page is left, and it enters again once for each return', async () => {
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 40 }), (events) => {
        const { effects, state } = run(events);
        const passages = effects.filter((order) => order === 'goodbye' || order === 'enter again');
        passages.forEach((order, i) => expect(order).toBe(i % 2 ? 'enter again' : 'goodbye'));
        expect(state.presence === 'away').toBe(passages.length % 2 === 1);
      }),
    );
  });
});
