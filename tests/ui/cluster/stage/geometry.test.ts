import { describe, expect, it } from 'vitest';
import {
  interpolatePoint,
  trimSegment,
  headingDegrees,
  offsetSegment,
} from '#ui/cluster/stage/ring/geometry.ts';
import { timelineWindowEnd } from '#ui/cluster/time/timeline-layout.ts';

describe('lines', () => {
  const left = { x: 0, y: 0 };
  const right = { x: 100, y: 0 };

  it('stop at the edge of their nodes', () => {
    expect(trimSegment(left, right, 10)).toEqual([
      { x: 10, y: 0 },
      { x: 90, y: 0 },
    ]);
  });

  it('stay whole between nodes that touch', () => {
    expect(trimSegment(left, { x: 15, y: 0 }, 10)).toEqual([left, { x: 15, y: 0 }]);
  });

  it('have a middle and a heading', () => {
    expect(interpolatePoint(left, right, 0.5)).toEqual({ x: 50, y: 0 });
    expect(headingDegrees(left, { x: 0, y: 5 })).toBe(90);
  });
});

it('two messages that meet on one link pass side by side', () => {
  const a = { x: 0, y: 0 };
  const b = { x: 100, y: 0 };
  expect(offsetSegment([a, b], 9).map(({ y }) => y)).toEqual([9, 9]);
  expect(offsetSegment([a, b], 9)[1].x).toBe(100);
  expect(offsetSegment([b, a], 9)[0].y).toBe(-9);
  expect(offsetSegment([a, a], 9)).toEqual([a, a]);
});

it('the time bar shows no time outside the run, and stands still while the position is in sight', () => {
  const run = { first: 1_000, end: 171_000, spanMs: 90_000 };
  expect(timelineWindowEnd(Infinity, 1_000, run)).toBe(91_000);
  expect(timelineWindowEnd(91_000, 91_000, run)).toBe(91_000);
  expect(timelineWindowEnd(91_000, 92_000, run)).toBe(137_000);
  expect(timelineWindowEnd(91_000, 170_000, run)).toBe(171_000);
  expect(timelineWindowEnd(171_000, 81_000, run)).toBe(171_000);
});
