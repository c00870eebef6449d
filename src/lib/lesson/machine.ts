/** What a lesson needs of a replica. */
import type { Behaviour } from '#protocols/checking/behaviour.ts';
import type { Result } from '#protocols/contract/client.ts';
import type { MemberId } from '#protocols/contract/ids.ts';
import type { Operation } from '#protocols/contract/replica.ts';
import type { ReplicaSummary } from '#protocols/contract/summary.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import type { LessonCommand, Lever } from './lesson.ts';
import { listMax, type ReplicaReport } from './messages.ts';

export const noFaults = { delayMs: 0, jitterMs: 0, loss: 0, duplicate: 0, reorder: 0 };

export interface MachineState {
  readonly epoch: number;
  readonly condition: ReplicaReport['condition'];
  readonly summary: ReplicaSummary;
  readonly store: readonly (readonly [string, string])[];
  /** Its messages, by kind. */
  readonly sent: Readonly<Record<string, number>>;
  /** Whether its owner has set a fault on a link, or a lie. */
  readonly hasFaults: boolean;
  readonly isLying: boolean;
}

/** The controls of one replica and its client, in a tab or in a simulated cluster. */
export interface Machine {
  /** `null` until the replica has started. */
  state(): MachineState | null;
  pull(lever: Lever): void;
  setFault(fault: typeof noFaults & { peer: MemberId; cut: 'both' | 'in' | 'out' | null }): void;
  send(command: LessonCommand, answered: (result: Result, ms: number) => void): void;
  /** Adds a lie; `null` ends all. */
  lie(behaviour: Behaviour | null): void;
  operate(operation: Operation): void;
  play?(after: number, until: number): void;
}

/** People can write long values with the other controls. */
export const short = (text: string): string => text.slice(0, 40);

/** The part of a report that is the state of the replica. */
export function reportOn({ condition, summary, store }: MachineState, protocol: ProtocolName) {
  const { role, leader, term, commitIndex, log, configuration, instances } = summary;
  const values = protocolNamed(protocol).instances?.values;
  const begun = instances ? [...instances.past, instances.open] : [];
  return {
    ...{ condition, leads: role === 'leader', follows: leader, term, committed: commitIndex },
    voters: configuration.voters,
    log: log.map(({ text }) => text),
    store: Object.fromEntries(store.slice(0, listMax).map(([key, value]) => [key, short(value)])),
    decisions: begun.flatMap(({ decision }) =>
      decision === null ? [] : (values?.[decision] ?? []),
    ),
  };
}
