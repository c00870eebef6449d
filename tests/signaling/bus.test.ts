/** The tests' bus in memory keeps the same contract as Redis. */
import { afterEach } from 'vitest';
import { MemoryBusHub } from './memory-bus.ts';
import { busContract } from './bus-suite.ts';

let hub = new MemoryBusHub();
afterEach(() => (hub = new MemoryBusHub()));
busContract(() => hub.bus());
