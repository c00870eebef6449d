/** All planted bugs of the printer: those of the lock's rules, and three in how the parts are put together. */
import { lockRules } from '#features/printer/program/rules.ts';
import { lockBugs } from '#features/printer/program/faults/bugs.ts';
import { printerLockKey, lockTokenOf } from '#features/printer/program/lock-encoding.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import {
  simulatedTimeToLiveOf,
  type SimulatedPrintingOptions,
  type SimulatedPrinting,
} from './simulated-printing.ts';

export interface PrintingBug {
  readonly name: string;
  /** The id of the invariant that this bug violates. */
  readonly breaks: string;
  /** A cluster in which the bug shows. Set only if the bug is harmless in most clusters. */
  readonly cluster?: { readonly protocol: ProtocolName; readonly nodes: number };
  /** Returns the options that plant the bug. `printing()` may be called from the first event on. */
  options(
    simulation: Simulation,
    printing: () => SimulatedPrinting,
  ): Partial<SimulatedPrintingOptions>;
}

const readLock = { op: 'get', key: printerLockKey } as const;

/**
 * The bug: instead of checking fencing tokens, the printer reads the lock and then prints. The lock can still change
 * hands between those two steps.
 */
const printerAsks: PrintingBug = {
  name: 'printer-asks',
  breaks: 'LKI3',
  options: ({ clients }, printing) => ({
    rules: { ...lockRules, passesFence: () => true },
    transmit: (_, request, deliver) =>
      clients.call(printing().serverClient, readLock, ({ value }) =>
        deliver({
          ...request,
          lines: request.lines.filter(({ token }) => token === lockTokenOf(value)),
        }),
      ),
  }),
};

/** The bug: the first client polls with `get` instead of watching, so it misses changes without noticing. */
const watchByGet: PrintingBug = {
  name: 'watch-by-get',
  breaks: 'LKI5',
  options({ clients, queue }, printing) {
    let last: string | null = null;
    const read = (): boolean => {
      clients.call(0, readLock, ({ value }) => {
        const index = call?.index ?? 0;
        const change = { type: 'change', index, key: printerLockKey, value } as const;
        printing().onWatch(0, { events: value === last ? [] : [change], index });
        last = value;
        queue.after(printing().ttl / 10, read);
      });
      const call = clients.history.at(-1);
      return true;
    };
    queue.after(1, () => {
      printing().onWatch(0, { events: [{ type: 'gap', index: 0, values: [] }], index: 0 });
      return read();
    });
    return { hasOwnFeeds: true };
  },
};

/** The bug: the time to live depends only on the pace, and ignores how slow the protocol can be. */
const ttlIgnoresProtocol: PrintingBug = {
  name: 'ttl-ignores-protocol',
  breaks: 'LKI7',
  cluster: { protocol: 'hotstuff', nodes: 10 },
  options(simulation) {
    const { short } = simulatedTimeToLiveOf(simulation);
    return { ttl: { short, full: short } };
  },
};

export const printingBugs: readonly PrintingBug[] = [
  ...lockBugs.map(({ name, breaks, rules }) => ({ name, breaks, options: () => ({ rules }) })),
  printerAsks,
  watchByGet,
  ttlIgnoresProtocol,
];
