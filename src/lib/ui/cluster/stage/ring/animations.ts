/**
 * Animations. Messages in flight use the browser's own animations. Timers, which always run, move in a few steps a
 * second, because a change in every frame would heat up a phone. With reduced motion, the picture stands still.
 */
import type { Attachment } from 'svelte/attachments';
import { msUntilNextRedraw } from '#ui/base/kit/redraw-scheduler.ts';
import { liveStageClock, readStageClock, type StageClock } from '#ui/cluster/time/stage-clock.ts';
import { interpolatePoint, type Point } from './geometry.ts';

const preference =
  typeof matchMedia === 'function' ? matchMedia('(prefers-reduced-motion: reduce)') : null;
const reduced = () => preference?.matches ?? false;
const translate = (to: Point) => `translate(${to.x.toFixed(1)}px, ${to.y.toFixed(1)}px)`;

/** The start time (on the stage's clock) and the duration of an animation. */
export interface TimeSpan {
  readonly startedAt: number;
  readonly durationMs: number;
}

/** A live dot that is drawn late still arrives on time, but flies for at least this long, in ms, to be visible. */
const flightMsMin = 200;

/**
 * All dots move in the same frames, at this interval in ms. Without a GPU, any movement costs as much as drawing the
 * whole ring, while a frame without movement is almost free.
 */
const frameMs = 1_000 / 30;
/** Caps the steps of an animation. A message that waits for delivery by hand has a duration of years. */
const framesMax = 1e6;

/** Animates a message's dot along its link, and hides it before and after. A lost message fades out half way. */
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
    const spanMs = isLive ? Math.max(flightMsMin, durationMs - goneMs) : durationMs;
    const doneMs = isLive ? 0 : goneMs;
    const flight =
      clock.rate === 0
        ? holdAt(node.animate(keyframes, spanMs), doneMs)
        : playInFrames(node, keyframes, {
            spanMs: spanMs / clock.rate,
            doneMs: doneMs / clock.rate,
          });
    return () => flight.cancel();
  };
}

function holdAt(animation: Animation, ms: number): Animation {
  animation.pause();
  animation.currentTime = ms;
  return animation;
}

/** Plays an animation of `spanMs`, of which `doneMs` are over, so that it changes only at multiples of {@link frameMs}. */
function playInFrames(
  node: Element,
  keyframes: Keyframe[],
  { spanMs, doneMs }: { readonly spanMs: number; readonly doneMs: number },
): Animation {
  const frames = Math.max(1, Math.round(spanMs / frameMs));
  const easing = `steps(${Math.min(frames, framesMax)})`;
  const animation = node.animate(keyframes, { duration: frames * frameMs, easing });
  animation.startTime = frameMs * Math.round((performance.now() - doneMs) / frameMs);
  return animation;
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
      // Skip the write if the value is unchanged, because any write makes the browser render a frame.
      if (Number(node.style.strokeDashoffset) !== share) node.style.strokeDashoffset = `${share}`;
      if (share === 1 || clock.rate === 0) return;
      timer = setTimeout(draw, msUntilNextRedraw(performance.now(), restMs - gone / clock.rate));
    };
    draw();
    return () => clearTimeout(timer);
  };
}
