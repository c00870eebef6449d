/** Positions the spans of a timeline and their labels, in percent of its axis. */
import type { SceneCell, SceneTimeline } from '#runtime/hall/cluster-scene.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
import { cellSizeOf, smallType } from '../sizes.ts';
import { trackWidth } from './panel-sizes.ts';

export interface PlacedSpan {
  readonly cell: SceneCell;
  readonly left: number;
  readonly width: number;
  /** Where the span's label goes; `null` if it fits nowhere. */
  readonly words: 'inside' | 'after' | 'before' | null;
  /** The label of the arrow that marks an ongoing span; `null` if the span has ended. */
  readonly sequel: string | null;
}

const sequelText = 'still';

const percentOf = (em: number): number => (100 * em) / trackWidth;

export function placeSpans(
  { spans }: SceneTimeline['lanes'][number],
  lengthMs: number,
): readonly PlacedSpan[] {
  const at = (ms: number): number => Math.min(100, Math.round((1_000 * ms) / lengthMs) / 10);
  let takenTo = 0;
  return spans.map(({ fromMs, toMs, cell, isOngoing }, i) => {
    const left = at(fromMs);
    const right = Math.max(left, at(toMs));
    const needed = percentOf(smallType * textWidthOf(cell.text) + 0.5);
    const fits = {
      inside: right - left >= percentOf(smallType * cellSizeOf(cell).width),
      after: at(spans[i + 1]?.fromMs ?? lengthMs) - right >= needed,
      before: left - takenTo >= needed,
    };
    const words = (['inside', 'after', 'before'] as const).find((where) => fits[where]) ?? null;
    takenTo = right + (words === 'after' ? needed : 0);
    const hasRoom = 100 - takenTo >= percentOf(smallType * textWidthOf(sequelText));
    const sequel = hasRoom && cell.state !== 'done' ? sequelText : '';
    return { cell, left, width: right - left, words, sequel: isOngoing ? sequel : null };
  });
}

/** The tick marks of the time axis: at most five round numbers of seconds, starting at 0. */
export function axisSeconds(lengthMs: number): readonly number[] {
  const length = lengthMs / 1_000;
  const step = [0.1, 0.5, 1, 2, 5, 10, 30, 60].find((one) => length / one < 5) ?? length / 4;
  return Array.from(
    { length: Math.floor(length / step) + 1 },
    (_, i) => Math.round(10 * i * step) / 10,
  );
}
