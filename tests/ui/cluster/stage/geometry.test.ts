import { describe, expect, it } from 'vitest';
import {
  interpolatePoint,
  trimSegment,
  headingDegrees,
  offsetSegment,
} from '#ui/cluster/stage/ring/geometry.ts';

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
