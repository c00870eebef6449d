/**
 * A stranger at one address, in a process of its own: `flooder.ts <address of the signaling server>`. It sends tiny
 * frames from sixty rooms, as fast as the server takes them, until the process is ended. It tells its parent when it
 * has begun.
 */
import { openFlooder, repeatFrame, type Flooder } from '../signaling/flooder.ts';

const roomsCount = 60;
const framesPerWrite = 2_000;

const flooders: Flooder[] = [];
while (flooders.length < roomsCount) {
  flooders.push(await openFlooder(process.argv[2] ?? '', { localAddress: '127.0.0.2' }));
}
for (const { wire, frame } of flooders) {
  const bytes = repeatFrame(frame, framesPerWrite);
  const write = (error?: Error | null): void => {
    if (!error) wire.write(bytes, (failed) => setImmediate(write, failed));
  };
  write();
}
process.on('disconnect', () => process.exit());
process.send?.('flooding');
