/** A second device of the founder, in a hall that has read the code from the projector. */
import { beforeEach, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { DevicePairing, pairingMsMax } from '#runtime/room/config/device-pairing.ts';
import { pairingRepeatMs, pairingSilenceMsMax } from '#runtime/hall/pairing-request.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { present } from '../../setup/present.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

const [ana, phone, eve] = ['a', 'b', 'e'].map((digit) => digit.repeat(32)) as [
  MemberId,
  MemberId,
  MemberId,
];
let clock: ManualClock;
let deputies: readonly MemberId[];
let tabs: Map<MemberId, DevicePairing>;

const tab = (id: MemberId): DevicePairing => tabs.get(id) as DevicePairing;

function offer(): string {
  tab(ana).offer();
  const { state } = tab(ana);
  return state.step === 'offering' ? state.code : '';
}

/** The number on the screen of a device; empty if it shows none. */
function numberOn(id: MemberId): string {
  const { state } = tab(id);
  return state.step === 'comparing' ? state.number : '';
}

/** The devices that the founder's tab knows. */
function devices(): readonly MemberId[] {
  const { state } = tab(ana);
  return state.step === 'offering' ? state.devices.map(({ id }) => id) : [];
}

/** Only the tabs of `running` go on. */
function pass(ms: number, running = [ana, phone, eve]): void {
  for (let passed = 0; passed < ms; passed += pairingRepeatMs) {
    clock.advance(pairingRepeatMs);
    for (const id of running) tab(id).tick();
  }
}

beforeEach(() => {
  clock = new ManualClock();
  deputies = [];
  const configStore = {
    get facilitators() {
      return [ana, ...deputies];
    },
    delegate: async (change: (before: readonly MemberId[]) => readonly MemberId[]) => {
      deputies = change(deputies);
    },
  };
  const pairingOf = (self: MemberId): DevicePairing =>
    new DevicePairing({
      platform: browserThreadPlatform,
      self,
      founder: ana,
      clock,
      configStore,
      send: (to, message) => tab(to).onMessage(self, message),
      changed: () => undefined,
    });
  tabs = new Map([ana, phone, eve].map((id) => [id, pairingOf(id)]));
});

test('[T1] only the confirmation of its number makes a device a deputy', async () => {
  tab(phone).ask(offer());
  const number = numberOn(phone);
  expect(number).toMatch(/^\d{3} \d{3}$/);
  expect(tab(ana).state).toMatchObject({ devices: [{ id: phone, number }] });
  expect([await tab(ana).confirm(''), deputies]).toEqual([false, []]);
  expect([await tab(ana).confirm(number.replace(' ', '')), deputies]).toEqual([true, [phone]]);
  expect([tab(ana).state.step, tab(phone).state.step]).toEqual(['idle', 'idle']);
});

test.each([
  ['faster', [eve, phone]],
  ['slower', [phone, eve]],
])('[T1] a %s guest neither uses up the code nor is confirmed', async (_, order) => {
  const code = offer();
  for (const id of order) tab(id).ask(code);
  await tab(ana).confirm(numberOn(phone));
  pass(pairingRepeatMs);
  expect([deputies, tab(eve).state.step]).toEqual([[phone], 'refused']);
});

test('[T1] a number that two devices show confirms neither', async () => {
  const code = offer();
  // Of 8,000 numbers with six digits, two are the same in all but one of 10^13 runs.
  for (let i = 0; i < 8_000; i++) tab(ana).answer(String(i).padStart(32, '0') as MemberId, code);
  const { state } = tab(ana);
  const numbers = (state.step === 'offering' ? state.devices : [])
    .map(({ number }) => number)
    .sort();
  const double = present(numbers.find((number, i) => number === numbers[i + 1]));
  expect([await tab(ana).confirm(double), deputies]).toEqual([false, []]);
});

test("[T1] a guest cannot answer in the founder's place", () => {
  const code = offer();
  // The answer of the founder is delayed, and Eve sends her own.
  tabs.set(ana, { onMessage: () => undefined } as unknown as DevicePairing);
  tab(phone).ask(code);
  tab(phone).onMessage(eve, { type: 'pairAnswer', code, nonce: '0'.repeat(32) });
  expect(tab(phone).state.step).toBe('asking');
  pass(pairingSilenceMsMax, [phone]);
  expect(tab(phone).state.step).toBe('unanswered');
});

test('[T1] without a request of the founder there is no code, and a wrong one counts for nothing', () => {
  tab(eve).offer();
  expect(tab(eve).state.step).toBe('idle');
  tab(eve).ask('ABCDEF');
  expect(tab(eve).state.step).toBe('refused');
  const code = offer();
  tab(eve).ask(code === 'ABCDEF' ? 'GHJKMN' : 'ABCDEF');
  expect(tab(ana).state).toEqual({ step: 'offering', code, devices: [] });
});

test('[T1] a device that has left is forgotten, and one that stays keeps its number', () => {
  const code = offer();
  for (const id of [eve, phone]) tab(id).ask(code);
  const number = numberOn(phone);
  pass(pairingSilenceMsMax, [ana, phone]);
  expect([devices(), numberOn(phone)]).toEqual([[phone], number]);
});

test.each([
  ['expires', () => pass(pairingMsMax), 'expired'],
  ['is cancelled', () => tab(ana).end(), 'idle'],
])('[T1] when a code %s, its numbers end', async (_, end, step) => {
  tab(phone).ask(offer());
  const number = numberOn(phone);
  end();
  pass(pairingRepeatMs);
  expect([tab(ana).state.step, tab(phone).state.step]).toEqual([step, 'refused']);
  expect([await tab(ana).confirm(number), deputies]).toEqual([false, []]);
});
