/** A second device of the founder, in a hall that has read the code from the projector. */
import { beforeEach, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { DevicePairing, pairingMsMax, pairingNumber } from '#runtime/room/config/device-pairing.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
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

/** The number on the screen of `id`; `null` if it shows none. */
function numberOn(id: MemberId): string | null {
  const { state } = tab(id);
  if (state.step === 'confirming') return pairingNumber(state.nonce, state.device);
  return state.step === 'comparing' ? pairingNumber(state.nonce, id) : null;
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

test('[T1] both devices show one number, and only the confirmation makes a deputy', async () => {
  tab(phone).ask(offer());
  expect(numberOn(phone)).toMatch(/^\d{3} \d{3}$/);
  expect(numberOn(ana)).toBe(numberOn(phone));
  expect(deputies).toEqual([]);
  await tab(ana).confirm();
  expect(deputies).toEqual([phone]);
  tab(phone).tick();
  expect(tab(phone).state.step).toBe('idle');
});

test('[T1] a code works once: after a faster guest, the own device shows no number', () => {
  const code = offer();
  tab(eve).ask(code);
  tab(phone).ask(code);
  expect(tab(phone).state.step).toBe('refused');
  tab(ana).end();
  expect(tab(eve).state.step).toBe('refused');
  tab(eve).ask(code);
  expect(numberOn(ana)).toBeNull();
});

test('[T1] a slower guest cannot replace the device that the founder is about to confirm', async () => {
  const code = offer();
  tab(phone).ask(code);
  tab(eve).ask(code);
  await tab(ana).confirm();
  expect(deputies).toEqual([phone]);
});

test("[T1] a faster guest cannot make the own device show the guest's number", () => {
  const code = offer();
  tab(eve).ask(code);
  const { state } = tab(eve);
  const nonce = state.step === 'comparing' ? state.nonce : '';
  // The answer of the founder is delayed, and Eve sends her own.
  tabs.set(ana, { onMessage: () => undefined } as unknown as DevicePairing);
  tab(phone).ask(code);
  tab(phone).onMessage(eve, { type: 'pairAnswer', nonce });
  expect(numberOn(phone)).toBeNull();
  expect(pairingNumber('0'.repeat(32), phone)).not.toBe(pairingNumber('0'.repeat(32), eve));
});

test('[T1] without a request of the founder there is no code, and a wrong one uses nothing up', () => {
  tab(eve).offer();
  expect(tab(eve).state.step).toBe('idle');
  tab(eve).ask('ABCDEF');
  expect(tab(eve).state.step).toBe('refused');
  const code = offer();
  tab(eve).ask(code === 'ABCDEF' ? 'GHJKMN' : 'ABCDEF');
  expect(tab(ana).state).toEqual({ step: 'offering', code });
});

test('[T1] a code expires, and so does a request that nobody has confirmed', async () => {
  const code = offer();
  clock.advance(pairingMsMax);
  tab(phone).ask(code);
  expect([tab(ana).state.step, tab(phone).state.step]).toEqual(['expired', 'refused']);
  tab(phone).ask(offer());
  clock.advance(pairingMsMax);
  await tab(ana).confirm();
  expect(deputies).toEqual([]);
});
