/** The bus of one process, in memory. */
import { afterEach } from 'vitest';
import { MemoryBusHub } from '#signaling/cluster/bus.ts';
import { busContract } from './bus-suite.ts';

let hub = new MemoryBusHub();
afterEach(() => (hub = new MemoryBusHub()));
busContract(() => hub.bus());
