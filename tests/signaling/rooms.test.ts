/** Rooms in one process. */
import { describe } from 'vitest';
import { doorSuite } from './door-suite.ts';
import { hallSuite } from './hall-suite.ts';
import { roomsSuite } from './rooms-suite.ts';

describe('one process without a bus', () => {
  roomsSuite(() => null);
  doorSuite(() => null);
  hallSuite(() => null);
});
