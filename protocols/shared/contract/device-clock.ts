/**
 * The clock of a device, as a person can set it (CK1). Hosts and clients run their timers by it. A core never sees it:
 * it asks for a timeout of so many ticks, and cannot tell how long they took (CK4).
 */
import * as v from 'valibot';
import type { Ticks } from './replica.ts';

export const clockRates = [0.01, 0.5, 1, 10] as const;
export const clockOffsetsMs = [-10_000, 0, 10_000] as const;

export const clockSchema = v.strictObject({
  /** The clock's speed: how many ticks it counts during one tick of real time. */
  rate: v.picklist(clockRates),
  /** How far the device's time of day is set ahead, or back if negative. No timer reads the time of day (CK2). */
  offsetMs: v.picklist(clockOffsetsMs),
});
export type ClockSetting = Readonly<v.InferOutput<typeof clockSchema>>;
export type ClockRate = ClockSetting['rate'];

export const accurateClock: ClockSetting = { rate: 1, offsetMs: 0 };

export const isAccurateClock = ({ rate, offsetMs }: ClockSetting): boolean =>
  rate === 1 && offsetMs === 0;

/** The true time that a timer of `ticks` takes on a clock of this rate. */
export const realTimeTicks = (ticks: Ticks, rate: ClockRate): Ticks => Math.ceil(ticks / rate);

/** The true time that a running timer still takes after a change of rate, if it had `leftTicks` to go before (CK2). */
export const rescaleTicks = (leftTicks: Ticks, before: ClockRate, after: ClockRate): Ticks =>
  Math.round((leftTicks * before) / after);
