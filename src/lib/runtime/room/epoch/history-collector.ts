/**
 * Collects the histories of a room's clients. Each tab is asked for its own, in pages of limited size. The questions
 * travel as room messages, which no declared fault cuts. Each answer also shows the other tab's clock.
 */
import * as v from 'valibot';
import {
  clientIdSchema,
  commandSchema,
  integerSchema,
  resultSchema,
  readModes,
} from '#protocols/shared/contract/service/client.ts';
import { ownerOf, type ClientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { cutIntoBatches } from '#protocols/shared/kit/requests/batches.ts';
import { clusterIdSchema } from '#runtime/host/wire.ts';
import {
  historyOperationsMax,
  historyPageMax,
  type HistoryPage,
  type RecordedOperation,
} from '#runtime/tab/client/client-history.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { isCorroborated, type ClaimSource } from '../corroboration.ts';
import { PeerRequests } from '../peer-requests.ts';
import type { CollectedHistory, ClockSample } from './merge-histories.ts';

/** How long to wait for one page, in ms. */
const pageMsMax = 5_000;
/** The timeout for a whole history, so that a malicious peer cannot prolong the request with tiny pages. */
const wholeMsMax = 30_000;
/** The maximum number of client ids in one history message. Each page load creates a new client. */
const historyClientsMax = 512;

/** Asks for the receiver's own history of an epoch, from operation `first` on. */
export const historyWantedSchema = v.strictObject({
  type: v.literal('historyWanted'),
  cluster: clusterIdSchema,
  first: integerSchema,
});

const operationSchema = v.pipe(
  v.strictObject({
    command: commandSchema,
    served: v.picklist(['log', ...readModes]),
    calledAt: integerSchema,
    answeredAt: v.nullable(integerSchema),
    result: v.nullable(resultSchema),
  }),
  v.check(({ calledAt, answeredAt, result }) => {
    if (answeredAt === null) return result === null;
    return result !== null && answeredAt >= calledAt;
  }, 'answered before the call, or with nothing'),
);

/** A page of the sender's own history, and the clients whose commands its replica has executed. */
export const historyMessageSchema = v.strictObject({
  type: v.literal('history'),
  cluster: clusterIdSchema,
  client: clientIdSchema,
  clients: v.pipe(v.array(clientIdSchema), v.maxLength(historyClientsMax)),
  now: integerSchema,
  even: v.boolean(),
  first: integerSchema,
  total: v.pipe(integerSchema, v.maxValue(historyOperationsMax)),
  endedAt: v.nullable(integerSchema),
  operations: v.pipe(v.array(operationSchema), v.maxLength(historyPageMax)),
});
export type HistoryReport = v.InferOutput<typeof historyMessageSchema>;

/** All histories that could be collected. */
export interface RoomHistory {
  readonly histories: readonly CollectedHistory[];
  /** `silent`: present members that did not answer. `uneven`: members whose clock stood still. */
  readonly silent: readonly MemberId[];
  readonly uneven: readonly MemberId[];
  /** The members that report a truncated history: they ran more operations than a client records. */
  readonly full: readonly MemberId[];
  /** Clients whose commands were executed but whose history is lost: they served a lie, or their tabs were closed or reloaded. */
  readonly lost: readonly ClientId[];
}

export interface HistorySource {
  readonly self: MemberId;
  readonly clock: Clock;
  /** This tab's own report, from operation `first` on. */
  own(first: number): Promise<HistoryReport>;
  ask(member: MemberId, first: number): void;
  /** How many seats must confirm what `member` claims to have executed; `null` if it has no seat. */
  claimSource(member: MemberId): ClaimSource | null;
}

export class HistoryCollector {
  readonly #source: HistorySource;
  readonly #requests: PeerRequests<MemberId, HistoryReport>;

  constructor(source: HistorySource) {
    this.#source = source;
    this.#requests = new PeerRequests(source.clock);
  }

  /** Handles a page that `from` sent. Pages that were not asked for, or name another's client, are ignored (T4). */
  onReport(from: MemberId, report: HistoryReport): void {
    if (ownerOf(report.client) === from) this.#requests.answer(from, report);
  }

  /** @param onProgress called with the number of members that have answered */
  async collect(
    members: readonly MemberId[],
    onProgress: (answered: number) => void,
  ): Promise<RoomHistory> {
    let answered = 0;
    const own = await this.#whole(this.#source.self, (first) => this.#source.own(first));
    const until = this.#source.clock.now() + wholeMsMax;
    const others = await Promise.all(
      members.map(async (member) => {
        const whole = await this.#whole(member, (first) => this.#page(member, first, until));
        onProgress(++answered);
        return whole;
      }),
    );
    const wholes = [own, ...others].flatMap((whole) => whole ?? []);
    const known = new Set(wholes.map(({ client }) => client));
    const executed = new Map<ClientId, readonly ClaimSource[]>();
    for (const { member, clients } of wholes) {
      const source = this.#source.claimSource(member);
      if (!source) continue;
      for (const client of new Set(clients)) {
        executed.set(client, [...(executed.get(client) ?? []), source]);
      }
    }
    return {
      histories: wholes,
      silent: members.filter((_, i) => !others[i]),
      uneven: wholes.flatMap(({ even, member }) => (even ? [] : member)),
      full: wholes.flatMap(({ full, member }) => (full ? member : [])),
      lost: [...executed].flatMap(([client, by]) =>
        isCorroborated(by) && !known.has(client) ? client : [],
      ),
    };
  }

  /** Fetches all pages of a member's history. Resolves to `null` if the member does not answer. */
  async #whole(member: MemberId, page: (first: number) => Promise<HistoryReport | null>) {
    const operations: RecordedOperation[] = [];
    for (;;) {
      const askedAt = (await this.#source.own(historyOperationsMax)).now;
      const report = await page(operations.length);
      if (!report) return null;
      const receivedAt = (await this.#source.own(historyOperationsMax)).now + 1;
      const { client, clients, even, now, total } = report;
      const isOwn = member === this.#source.self;
      const clockSample: ClockSample | null = isOwn ? null : { now, askedAt, receivedAt };
      operations.push(...report.operations);
      if (report.operations.length > 0 && operations.length < total) continue;
      const until = report.endedAt ?? now;
      const full = report.endedAt !== null;
      return { member, client, clients, even, full, until, operations, clockSample };
    }
  }

  #page(member: MemberId, first: number, until: number): Promise<HistoryReport | null> {
    return this.#requests.ask(member, {
      send: () => this.#source.ask(member, first),
      accepts: (report) => report.first === first,
      waitMs: pageMsMax,
      until,
    });
  }
}

/** The report of this tab about its own client. */
export function buildHistoryReport(
  cluster: string,
  client: ClientId,
  clients: readonly ClientId[],
  { operations, ...page }: HistoryPage,
): HistoryReport {
  // With long values, a page may not fit in one message. Send what fits; the requester asks for the rest.
  const bytesOf = (operation: RecordedOperation): number => 4 * JSON.stringify(operation).length;
  const [fitting = []] = cutIntoBatches(operations, bytesOf, historyPageMax);
  return {
    type: 'history',
    cluster,
    client,
    clients: clients.slice(0, historyClientsMax),
    ...page,
    operations: [...fitting],
  };
}
