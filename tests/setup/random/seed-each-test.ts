import { beforeEach, inject } from 'vitest';
import { reseed } from './sources.ts';

declare module 'vitest' {
  interface ProvidedContext {
    seed: number;
  }
}

/** Call it before each test file. The seed comes from vitest.config.ts. */
export function seedEachTest(): void {
  // For what a file draws outside its tests.
  reseed(inject('seed'), '');
  beforeEach(({ task }) => reseed(inject('seed'), task.fullName));
}
