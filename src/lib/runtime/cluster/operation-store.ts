/** The operations that clients have reported, over all epochs, with times in ms on the observer's clock. */
import type { ClientId, MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { ReportedOperation } from '#runtime/reports/operations.ts';
import type { OperationsEvent } from './cluster-events.ts';
import { RemoteClock } from './remote-clock.ts';

/** The memory for one member's operations and for those of all, in characters. The oldest make room. */
export const memberCharactersMax = 2_000_000;
const allCharactersMax = 16_000_000;
/** A member has one client for each epoch and page load. */
const clientsPerMemberMax = 64;
const samplesMax = 32;

/** Another clock showed `now` at some time between `askedAt` and `receivedAt`. */
export interface ClockSample {
  readonly now: number;
  readonly askedAt: number;
  readonly receivedAt: number;
}

export interface KnownClient {
  readonly id: ClientId;
  readonly member: MemberId;
  /** The key of its epoch. */
  readonly epoch: string;
  /** Whether it shares the observer's clock. */
  readonly isLocal: boolean;
  /** How many operations it has called, and how many of them are here. */
  total: number;
  kept: number;
  /** Its own clock at its newest report. */
  reportedAt: number;
  /** When it has ended; `null` unless it has said so. */
  endedAt: number | null;
  isUneven: boolean;
  samples: readonly ClockSample[];
  /** The clients whose commands its member's replica has executed, and when it has said so; `null` if it never has. */
  executed: { readonly clients: readonly ClientId[]; readonly at: number } | null;
}

export interface Operation {
  readonly id: string;
  readonly client: KnownClient;
  /** With the times of the client's clock. */
  readonly reported: ReportedOperation;
  /** What turns those into the observer's. The result is late by the least latency. */
  readonly offsetMs: number;
  readonly calledAt: number;
  readonly answeredAt: number | null;
}

export const isAnsweredByLog = ({ reported: { served, answer } }: Operation): boolean =>
  served === 'log' && Boolean(answer?.index);

interface Member {
  readonly clients: BoundedMap<ClientId, { known: KnownClient; clock: RemoteClock }>;
  readonly operations: Map<string, { operation: Operation; characters: number }>;
  characters: number;
}

/** How a report has reached the observer. */
interface Arrival extends Pick<KnownClient, 'epoch' | 'isLocal'> {
  readonly at: number;
}

export class OperationStore {
  readonly #members = new MemberMap<Member>();

  /** Reports may come twice, and in any order. */
  add(event: OperationsEvent, arrival: Arrival): void {
    const { at } = arrival;
    const member = this.#members.getOrCreate(event.from, () => ({
      clients: new BoundedMap(clientsPerMemberMax),
      operations: new Map(),
      characters: 0,
    }));
    const { known, clock } = member.clients.get(event.client) ?? newClient(event, arrival);
    member.clients.set(event.client, { known, clock });
    const { now, roundTripMs, executed } = event;
    clock.learn(now, at);
    known.total = Math.max(known.total, event.total);
    known.isUneven ||= event.isUneven ?? false;
    if (now >= known.reportedAt) known.endedAt = event.isLast ? at : null;
    known.reportedAt = Math.max(known.reportedAt, now);
    if (executed && at >= (known.executed?.at ?? at)) known.executed = { clients: executed, at };
    if (roundTripMs !== undefined) {
      const sample = { now, askedAt: at - roundTripMs, receivedAt: at };
      known.samples = [...known.samples.slice(1 - samplesMax), sample];
    }
    const offsetMs = known.isLocal ? at - now : clock.read(0);
    for (const reported of event.operations) {
      // A false time must not put an operation into the future.
      const latest = reported.answer?.at ?? reported.calledAt;
      if (latest <= now + 1) keep(member, operationOf(known, reported, offsetMs));
    }
    evictOver(member, Math.min(memberCharactersMax, allCharactersMax / this.#members.size));
  }

  clients(): KnownClient[] {
    return [...this.#members.values()].flatMap(({ clients }) =>
      Array.from(clients.values(), ({ known }) => known),
    );
  }

  operations(): Operation[] {
    return [...this.#members.values()].flatMap(({ operations }) =>
      Array.from(operations.values(), ({ operation }) => operation),
    );
  }
}

const newClient = ({ client: id, from: member }: OperationsEvent, { epoch, isLocal }: Arrival) => ({
  known: {
    id,
    member,
    epoch,
    isLocal,
    total: 0,
    kept: 0,
    reportedAt: 0,
    endedAt: null,
    isUneven: false,
    samples: [],
    executed: null,
  } as KnownClient,
  clock: new RemoteClock(),
});

function operationOf(
  client: KnownClient,
  reported: ReportedOperation,
  offsetMs: number,
): Operation {
  const { number, calledAt, answer } = reported;
  return {
    id: `${client.member} ${client.epoch} ${client.id} ${number}`,
    client,
    reported,
    offsetMs,
    calledAt: calledAt + offsetMs,
    answeredAt: answer ? answer.at + offsetMs : null,
  };
}

/** An answer is final, so a client cannot change what it has said. */
function keep(member: Member, operation: Operation): void {
  const before = member.operations.get(operation.id);
  if (before?.operation.reported.answer) return;
  const characters = JSON.stringify(operation.reported).length;
  member.operations.set(operation.id, { operation, characters });
  member.characters += characters - (before?.characters ?? 0);
  if (!before) operation.client.kept++;
}

function evictOver(member: Member, charactersMax: number): void {
  for (const [id, { operation, characters }] of member.operations) {
    if (member.characters <= charactersMax) return;
    member.operations.delete(id);
    member.characters -= characters;
    operation.client.kept--;
  }
}
