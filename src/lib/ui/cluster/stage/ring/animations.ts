/**
 * Animations. Messages in flight use the browser's own animations. Timers, which always run, move in steps, because
 * a change in every frame would heat up a phone. With reduced motion, the picture stands still.
 */
import type { Attachment } from 'svelte/attachments';
import { msUntilNextRedraw } from '#ui/base/kit/redraw-scheduler.ts';
import { liveStageClock, readStageClock, type StageClock } from '#ui/cluster/time/stage-clock.ts';
import { interpolatePoint, type Point } from './geometry.ts';

const preference =
  typeof matchMedia === 'function' ? matchMedia('(prefers-reduced-motion: reduce)') : null;
const reduced = () => preference?.matches ?? false;
const translate = (to: Point) => `translate(${to.x.toFixed(1)}px, ${to.y.toFixed(1)}px)`;

/** When something began, on the clock of its stage, and how long it takes. */
export interface TimeSpan {
  readonly startedAt: number;
  readonly durationMs: number;
}

/** A live dot that is drawn late still arrives on time, but flies for at least this long, in ms, to be visible. */
const flightMsMin = 200;

/** Moves a dot along its link, and shows it only meanwhile. A lost message stops half way and fades out. */
export function animateMessage(
  path: readonly [Point, Point],
  { startedAt, durationMs }: TimeSpan,
  { lost, clock }: { readonly lost: boolean; readonly clock: StageClock },
): Attachment<SVGElement> {
  return (node) => {
    const [from, to] = path;
    const end = lost ? interpolatePoint(from, to, 0.5) : to;
    if (reduced()) {
      node.style.transform = translate(interpolatePoint(from, end, lost ? 1 : 0.7));
      node.style.opacity = '1';
      return;
    }
    const keyframes: Keyframe[] = lost
      ? [
          { transform: translate(from), opacity: 1 },
          { transform: translate(end), opacity: 1, offset: 0.5 },
          { transform: translate(end), opacity: 0 },
        ]
      : [
          { transform: translate(from), opacity: 1 },
          { transform: translate(end), opacity: 1 },
        ];
    const goneMs = readStageClock(clock) - startedAt;
    const isLive = clock === liveStageClock;
    const duration = isLive ? Math.max(flightMsMin, durationMs - goneMs) : durationMs;
    const flight = node.animate(keyframes, { duration });
    if (!isLive) {
      flight.currentTime = goneMs;
      flight.playbackRate = clock.rate;
    }
    return () => flight.cancel();
  };
}

/** Heartbeats reset a timer again and again, so its arc only starts to move after this time, in ms. */
const restMs = 500;

/** Shortens the arc of an election timer as it runs. The circle must have `pathLength="1"` and a dash of 1. */
export function animateTimerArc(
  { startedAt, durationMs }: TimeSpan,
  clock: StageClock,
): Attachment<SVGElement> {
  return (node) => {
    if (reduced()) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const draw = (): void => {
      const gone = readStageClock(clock) - startedAt;
      const share = gone < restMs * clock.rate ? 0 : Math.min(1, gone / durationMs);
      // Setting the same value again would still cost a frame.
      if (Number(node.style.strokeDashoffset) !== share) node.style.strokeDashoffset = `${share}`;
      if (share === 1 || clock.rate === 0) return;
      timer = setTimeout(draw, msUntilNextRedraw(performance.now(), restMs - gone / clock.rate));
    };
    draw();
    return () => clearTimeout(timer);
  };
}
