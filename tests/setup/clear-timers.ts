import { afterAll } from 'vitest';

function recording<Start extends (...args: never[]) => unknown>(
  start: Start,
  timers: NodeJS.Timeout[],
): Start {
  return new Proxy(start, {
    apply(_start, _this, args: never[]) {
      const timer = start(...args) as NodeJS.Timeout;
      timers.push(timer);
      return timer;
    },
  });
}

/**
 * Clears the timers that a test file leaves behind. The files share a process, so a timer that sets itself again would
 * run on in later files, and never let their fake timers come to an end.
 */
export function clearTimersAfterFile(): void {
  const timers: NodeJS.Timeout[] = [];
  const real = { setTimeout, setInterval };
  Object.assign(globalThis, {
    setTimeout: recording(setTimeout, timers),
    setInterval: recording(setInterval, timers),
  });
  afterAll(() => {
    Object.assign(globalThis, real);
    for (const timer of timers) clearTimeout(timer);
  });
}
