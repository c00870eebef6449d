/** The operations of this tab's client in one epoch, as the page sees them, and the reports about them. */
import type { ClientId } from '#protocols/shared/contract/ids.ts';
import { commandBytesOf } from '#protocols/shared/contract/service/command-size.ts';
import { isAdminCommand, mapCommandTexts } from '#protocols/shared/contract/service/commands.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import type { OperationEvent } from '#runtime/tab/client/client-machine.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import { truncateText } from '../moderation/writer-index.ts';
import {
  executedClientsMax,
  operationsPerReportMax,
  requestAfterSend,
  type OperationsMessage,
  type ReportedOperation,
} from '#runtime/reports/operations.ts';

/** A client keeps so many operations for tabs that have missed them. */
export const operationsKeptMax = 4_096;
/** A report takes no further operation when it has so many characters. */
const reportCharactersMax = 6_000;
/** If the wall clock and the page's clock drift apart by more than this, in ms, the device has slept or its clock was set. */
const unevenMs = 250;

interface Change {
  readonly revision: number;
  readonly operation: ReportedOperation;
}

export class OwnOperations {
  readonly client: ClientId;
  readonly cluster: string;
  readonly epoch: number;
  revision = 0;
  /** Whether the client has sent anything, also an order. Replicas then know it. */
  hasCalled = false;
  /** The clients whose commands this tab's replica has executed. */
  executed: readonly ClientId[] = [];
  readonly #platform: Pick<Platform, 'clock' | 'commandBytesMax'>;
  readonly #clocksApartMs: number;
  /** By the id of its command, the last change of each operation, oldest first. */
  readonly #changes = new BoundedMap<number, Change>(operationsKeptMax, 'write');
  #total = 0;

  constructor(
    { client, setting, genesis }: Pick<EpochRun, 'client' | 'setting' | 'genesis'>,
    platform: Pick<Platform, 'clock' | 'commandBytesMax'>,
  ) {
    this.client = client;
    this.cluster = setting.cluster;
    this.epoch = genesis.epoch;
    this.#platform = platform;
    this.#clocksApartMs = platform.clock.wallClock() - platform.clock.now();
  }

  add(event: OperationEvent): void {
    this.hasCalled = true;
    const before = this.#changes.get(event.id)?.operation;
    const operation = event.type === 'called' ? this.#called(event) : this.#after(before, event);
    if (operation && operation !== before)
      this.#changes.set(event.id, { revision: ++this.revision, operation });
  }

  /** The changes after revision `since`, as far as they fit into one report. */
  report(since: number, { wantsExecuted = false } = {}): OperationsMessage {
    const { clock } = this.#platform;
    const operations: ReportedOperation[] = [];
    let upTo = this.revision;
    let characters = 0;
    for (const { revision, operation } of since < upTo ? this.#changes.values() : []) {
      if (revision <= since) continue;
      if (operations.length === operationsPerReportMax || characters >= reportCharactersMax) {
        upTo = revision - 1;
        break;
      }
      operations.push(operation);
      characters += JSON.stringify(operation).length;
    }
    const now = clock.now();
    const isUneven = Math.abs(clock.wallClock() - now - this.#clocksApartMs) >= unevenMs;
    const executed = wantsExecuted && this.executed.slice(0, executedClientsMax);
    return {
      type: 'operations',
      cluster: this.cluster,
      since,
      upTo,
      ...(upTo < this.revision && { hasMore: true }),
      client: this.client,
      now: Math.floor(now),
      total: this.#total,
      ...(isUneven && { isUneven }),
      ...(executed && { executed }),
      operations,
    };
  }

  /** An order is no operation on the store, and a command that is too long never leaves the tab. */
  #called({ command, served }: OperationEvent & { type: 'called' }): ReportedOperation | null {
    const { clock, commandBytesMax } = this.#platform;
    if (isAdminCommand(command) || commandBytesOf(command) > commandBytesMax) return null;
    const calledAt = Math.floor(clock.now());
    const number = this.#total++;
    return { number, command: mapCommandTexts(command, truncateText), served, calledAt };
  }

  #after(
    operation: ReportedOperation | undefined,
    event: Exclude<OperationEvent, { type: 'called' }>,
  ): ReportedOperation | undefined {
    if (!operation) return;
    const at = Math.ceil(this.#platform.clock.now());
    if (event.type === 'requested') {
      const request = requestAfterSend(operation.request, { ...event, at });
      return request === operation.request ? operation : { ...operation, request };
    }
    const { served, index, tentative } = event;
    const { value } = event.result;
    const result = { ...event.result, value: value && truncateText(value) };
    return { ...operation, served, answer: { at, result, index, ...(tentative && { tentative }) } };
  }
}
