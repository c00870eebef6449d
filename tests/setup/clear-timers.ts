/**
 * Clears the timers that a test file leaves behind. The files share a process, so a timer that sets itself again would
 * run on in later files, and never let their fake timers come to an end.
 */
import { afterAll } from 'vitest';

const timers: NodeJS.Timeout[] = [];
const real = { setTimeout, setInterval };

function recording<Start extends (...args: never[]) => unknown>(start: Start): Start {
  return new Proxy(start, {
    apply(_start, _this, args: never[]) {
      const timer = start(...args) as NodeJS.Timeout;
      timers.push(timer);
      return timer;
    },
  });
}

Object.assign(globalThis, {
  setTimeout: recording(setTimeout),
  setInterval: recording(setInterval),
});

afterAll(() => {
  Object.assign(globalThis, real);
  for (const timer of timers.splice(0)) clearTimeout(timer);
});
