/** The worker of `WorkerClock`. */
import { clockProgram, PlainClock } from './clock.ts';

const wait = clockProgram(new PlainClock(), () => self.postMessage(null));
self.onmessage = ({ data }: MessageEvent<number>) => wait(data);
