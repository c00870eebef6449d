/** The layer without a protocol: a follower whose effects are collected. */
import * as v from 'valibot';
import { eventTable } from '#protocols/shared/contract/display/events.ts';
import type { Effect, Json, Write } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { logEvents, type LogNote } from '#protocols/shared/log/events.ts';
import { applyCommitted } from '#protocols/shared/log/execution.ts';
import { replaceLogFrom } from '#protocols/shared/log/durable.ts';
import type { TransferSource } from '#protocols/shared/log/transfers.ts';
import { lastIndexOf, type LogEntry } from '#protocols/shared/log/log.ts';
import type { ProxyMessage } from '#protocols/shared/log/messages.ts';
import * as rules from '#protocols/shared/log/rules.ts';
import { compact } from '#protocols/shared/log/snapshots.ts';
import { initialLogState, type LeaderHooks } from '#protocols/shared/log/state.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { r, roster } from '../../fixtures/ids.ts';
import { entriesAfter } from '../../fixtures/log-test-bench.ts';
import { testService } from '../../fixtures/service.ts';

const { schema } = eventTable(logEvents('leader'));

export class TestFollower implements TransferSource {
  readonly context = {
    self: r(0),
    voters: roster(3),
    timing: profiles.fast,
    service: testService(),
  };
  readonly state: TransferSource['state'] = {
    role: { name: 'follower' },
    receivers: new Map(),
    ...initialLogState(this.context),
  };
  readonly leaderHooks = {} as LeaderHooks;
  readonly disk = new Map<string, Json>();
  rules: rules.LogRules = rules;
  effects: Effect<ProxyMessage, LogNote>[] = [];

  /** @param terms the term of each entry of its log */
  constructor(terms: readonly number[] = []) {
    this.append(entriesAfter(0, terms));
  }

  get terms(): number[] {
    return this.state.log.entries.map(({ term }) => term);
  }

  /** The notes since the last call. */
  notes(): LogNote[] {
    return this.effects
      .splice(0)
      .flatMap((effect) => (effect.type === 'note' ? [v.parse(schema, effect.note)] : []));
  }

  write(writes: readonly Write[] | null): void {
    applyWrites(this.disk, structuredClone(writes ?? []));
  }

  append(entries: readonly LogEntry[]): this {
    this.write(replaceLogFrom(this, r(1), lastIndexOf(this.state.log) + 1, entries));
    return this;
  }

  commit(index: number): this {
    this.state.commitIndex = index;
    applyCommitted(this);
    return this;
  }

  /** Commits up to `index`, and takes a snapshot there. */
  snapshot(index: number, base = index): this {
    compact(this.commit(index), base);
    const written = this.effects.findLast((effect) => effect.type === 'persist');
    this.write(written?.writes ?? null);
    return this;
  }
}
