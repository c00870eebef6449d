/**
 * Checks whether this epoch was linearizable so far: collects the histories of all clients, and has a worker look for
 * one order that explains all answers.
 */
import type { ClientId, MemberId } from '#protocols/shared/contract/ids.ts';
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import type {
  HistoryOperation,
  HistoryVerdict,
} from '#protocols/shared/checking/linearizability/index.ts';
import { historyOperationsMax } from '#runtime/tab/client/client-history.ts';
import { checkHistoryInWorker } from '#runtime/tab/client/history-worker-client.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { EpochRun } from './epoch-run.ts';
import type { RoomSession } from '../session.ts';
import {
  HistoryCollector,
  buildHistoryReport,
  type HistoryReport,
  type RoomHistory,
} from './history-collector.ts';
import { mergeHistories } from './merge-histories.ts';
import type { HistoryMessage } from '../messages.ts';

export type LinearizabilityProgress =
  | { readonly step: 'gathering'; readonly answered: number; readonly members: number }
  | { readonly step: 'checking'; readonly checked: number; readonly keys: number };

export interface LinearizabilityResult extends Omit<RoomHistory, 'histories'> {
  readonly verdict: HistoryVerdict;
  /** The members that were asked for their histories. This tab cannot know whether those are true and complete. */
  readonly asked: readonly MemberId[];
  /** Number of clients, and of operations that were checked. */
  readonly clients: number;
  readonly operations: number;
  readonly keys: number;
  /** The greatest uncertainty about the clock of another tab, in ms. */
  readonly errorMs: number;
}

/** How long to wait for the next chunk of the epoch's initial state. */
const pieceMsMax = 10_000;
const why = 'nobody here has the state that this epoch began with';
const nobodyKnows = { verdict: { verdict: 'unknown', key: '', why }, keys: 0 } as const;

type LinearizabilityCheckParts = Pick<RoomSession, 'router' | 'members' | 'baseStates'>;

export class LinearizabilityCheck {
  /** The clients whose commands this tab's replica has executed. */
  executed: readonly ClientId[] = [];
  readonly #platform: MemberPlatform;
  readonly #self: MemberId;
  readonly #room: LinearizabilityCheckParts;
  readonly #run: EpochRun;
  readonly #histories: HistoryCollector;

  constructor(
    self: MemberId,
    room: LinearizabilityCheckParts,
    run: EpochRun,
    { platform, clock }: { readonly platform: MemberPlatform; readonly clock: Clock },
  ) {
    this.#platform = platform;
    this.#self = self;
    this.#room = room;
    this.#run = run;
    const { cluster } = run.setting;
    this.#histories = new HistoryCollector({
      self,
      clock,
      own: (first) => this.#own(first),
      ask: (member, first) => room.router.send(member, { type: 'historyWanted', cluster, first }),
      claimSource: (member) =>
        run.membership.members.includes(member) ? run.claimSource(member) : null,
    });
  }

  /** Answers another member's request for this tab's history, or takes in a page of that member's history. */
  async onMessage(from: MemberId, message: HistoryMessage): Promise<void> {
    if (message.cluster !== this.#run.setting.cluster) return;
    if (message.type === 'history') this.#histories.onReport(from, message);
    else this.#room.router.send(from, await this.#own(message.first));
  }

  /**
   * Collects the histories of all present members and checks them for linearizability.
   * @param judged the read modes that should be linearizable
   */
  async ask(
    judged: ReadonlySet<ServedReadMode>,
    onProgress: (progress: LinearizabilityProgress) => void,
  ): Promise<LinearizabilityResult> {
    const members = this.#room.members.present().flatMap(({ id }) => (id === this.#self ? [] : id));
    const gathering = (answered: number) =>
      onProgress({ step: 'gathering', answered, members: members.length });
    gathering(0);
    const { histories, ...gathered } = await this.#histories.collect(members, gathering);
    const operations = await this.#onPageClock(mergeHistories(histories, judged));
    const initial = await this.#initial();
    const { verdict, keys } = initial
      ? await checkHistoryInWorker(this.#platform, { operations, initial }, (checked, keys) => {
          onProgress({ step: 'checking', checked, keys });
        })
      : nobodyKnows;
    const errors = histories.map(({ clockSample }) =>
      clockSample ? clockSample.receivedAt - clockSample.askedAt : 0,
    );
    const size = { clients: histories.length, operations: operations.length, keys };
    return { ...gathered, ...size, verdict, asked: members, errorMs: Math.max(...errors) };
  }

  /** Converts times from the client worker's clock to the page's, which started earlier and which the time bar shows. */
  async #onPageClock(operations: readonly HistoryOperation[]): Promise<HistoryOperation[]> {
    const { now } = await this.#run.history(historyOperationsMax);
    const laterMs = Math.round(this.#platform.clock.now() - now);
    return operations.map((operation) => ({
      ...operation,
      calledAt: operation.calledAt + laterMs,
      answeredAt: operation.answeredAt === null ? null : operation.answeredAt + laterMs,
    }));
  }

  /** The initial state of the epoch; `null` if nobody here has it. */
  async #initial(): Promise<ReadonlyMap<string, string> | null> {
    const { carried } = this.#run.genesis;
    if (!carried) return new Map();
    const state = await this.#room.baseStates.obtain(carried.state, { waitMs: pieceMsMax });
    return state && new Map(state.store);
  }

  async #own(first: number): Promise<HistoryReport> {
    const { setting, client } = this.#run;
    return buildHistoryReport(
      setting.cluster,
      client,
      this.executed,
      await this.#run.history(first),
    );
  }
}
