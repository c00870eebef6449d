/** Vitest runs this before each file. The seed comes from vitest.config.ts. */
import { beforeEach, inject } from 'vitest';
import { reseed } from './sources.ts';

declare module 'vitest' {
  interface ProvidedContext {
    seed: number;
  }
}

// For what a file draws outside its tests.
reseed(inject('seed'), '');
beforeEach(({ task }) => reseed(inject('seed'), task.fullName));
