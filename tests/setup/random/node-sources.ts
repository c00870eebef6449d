/** Seeds the two functions of `node:crypto` from which the server draws its codes and nonces. */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { fillRandom, randomGeneratorOf } from './sources.ts';

const randomBytes = (size: number): Buffer => fillRandom('randomBytes', Buffer.alloc(size));

function randomInt(first: number, second?: number): number {
  const [min, end] = second === undefined ? [0, first] : [first, second];
  return uniformInt(randomGeneratorOf('randomInt'), min, end - 1);
}

Object.assign(crypto, { randomBytes, randomInt });
syncBuiltinESMExports();
