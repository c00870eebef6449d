/** The worker of `WorkerClock`. */
import { createClockWorkerHandler, PlainClock } from './clock.ts';

const wait = createClockWorkerHandler(new PlainClock(), () => self.postMessage(null));
self.onmessage = ({ data }: MessageEvent<number>) => wait(data);
