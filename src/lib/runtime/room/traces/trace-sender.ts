/**
 * Sends this replica's trace to the other screens. In a large cluster, each screen gets the detail that it has asked
 * for, as a delta (delta.ts). The text of a delta has two lines: the batch, and the report of the machine. A member
 * without a screen gets only the replica's progress (progress.ts).
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { TraceBatch, TraceDetail } from '#runtime/host/trace/trace-wire.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import { encodeSection, sectionOfBody } from '../guard/sections.ts';
import type { RoomSession } from '../session.ts';
import { briefBatchOf } from './brief-trace.ts';
import { encodeDelta } from './delta.ts';
import { progressOf, type ProgressReport } from './progress.ts';

/**
 * If no batch comes for this long, in ms, the page sends the machine report on its own. A running replica publishes a
 * batch every 2 s. The delay that it has reported adds to both, and screens allow for it.
 */
const overdueMs = 2_500;
/** Unchanged progress is repeated with the first batch after this long, in ms: a search for a fork retries by it. */
const progressRepeatMs = 900;

/** The text that was last sent for one level of detail. */
interface Sent {
  readonly text: Uint8Array;
  readonly receivers: Set<MemberId>;
  /** The text as a keyframe, encoded when a screen first needs it; `null` if it is too long. */
  keyframe?: Uint8Array | null;
  /** The receivers that were sent the keyframe. */
  readonly withKeyframe: Set<MemberId>;
}

export class TraceSender {
  /** The screens that get the regular report of the machine with the trace. */
  readonly served = new Set<MemberId>();
  readonly #session: RoomSession;
  readonly #wanted = new MemberMap<TraceDetail>();
  readonly #sent = new Map<TraceDetail, Sent>();
  #progress: { readonly report: ProgressReport; readonly at: number } | null = null;
  #overdue: TimerHandle | null = null;

  constructor(session: RoomSession) {
    this.#session = session;
  }

  /** Records the level of detail that `from` wants. It applies from the next batch on. */
  onDetailWanted(from: MemberId, detail: TraceDetail): void {
    const { roomConfig, traces } = this.#session;
    const hasOpened = !this.hasScreen(from) && detail !== 'none';
    this.#wanted.set(from, detail);
    // Only a bot's screen opens late. A guest must not get a large answer for each small message (T5).
    if (hasOpened && roomConfig?.bots.some(({ id }) => id === from))
      traces.reporter.sendSnapshot(from);
  }

  hasScreen(member: MemberId): boolean {
    return this.#wanted.get(member) !== 'none';
  }

  /** The most detail that a screen wants, this tab's own included. Watchers in a relay tree cannot ask, and get all. */
  get mostDetailWanted(): TraceDetail {
    const { network, traces } = this.#session;
    const { messenger } = network.relays;
    if (messenger.clusterMembers) return 'full';
    const isWanted = messenger.screens().some((id) => this.#wanted.get(id) === 'full');
    return isWanted ? 'full' : traces.receiver.detail;
  }

  /** Resends the last text as a keyframe: only to a screen that was among its receivers, and only once. */
  onKeyframeWanted(from: MemberId): void {
    for (const sent of this.#sent.values()) {
      if (sent.receivers.has(from) && !sent.withKeyframe.has(from)) this.#sendKeyframe(from, sent);
    }
  }

  /**
   * Sends one batch of this replica's trace to all screens; in a large cluster, as deltas.
   * @param batch the decoded `bytes`; `null` if decoding failed
   */
  send(run: EpochRun, bytes: Uint8Array, batch: TraceBatch<unknown> | null): void {
    this.served.clear();
    if (batch && run.membership.isLarge) {
      this.#sendDeltas('full', batch);
      this.#sendDeltas('brief', briefBatchOf(batch, protocolNamed(run.setting.protocol)));
      this.#expectNextBatch();
    }
    this.#session.network.relays.messenger.sendToScreens(
      sectionOfBody('steps', bytes),
      this.served,
    );
    if (batch) this.#sendProgress(progressOf(batch));
  }

  #sendProgress(report: ProgressReport): void {
    const { network, clock } = this.#session;
    const { messenger } = network.relays;
    const receivers = messenger.observers().filter((id) => !this.hasScreen(id));
    if (receivers.length === 0) return;
    const last = this.#progress;
    const at = clock.now();
    if (last && at - last.at < progressRepeatMs && isSame(report, last.report)) return;
    this.#progress = { report, at };
    const section = encodeSection(report);
    for (const id of receivers) messenger.send(id, [section]);
  }

  #sendDeltas(detail: TraceDetail, batch: TraceBatch<unknown>): void {
    const { network, traces } = this.#session;
    const { messenger } = network.relays;
    const screens = messenger
      .screens()
      .filter((id) => (this.#wanted.get(id) ?? 'brief') === detail);
    const before = this.#sent.get(detail);
    this.#sent.delete(detail);
    if (screens.length === 0) return;
    const lines = [batch, traces.reporter.publicReport()].flatMap((one) =>
      one ? JSON.stringify(one) : [],
    );
    const text = utf8ToBytes(lines.join('\n'));
    const sent: Sent = { text, receivers: new Set(screens), withKeyframe: new Set() };
    this.#sent.set(detail, sent);
    const delta = before && encodeDelta(text, before.text);
    for (const id of screens) {
      const hasBase = delta && before.receivers.has(id);
      if (hasBase) messenger.send(id, [sectionOfBody('traceDelta', delta)]);
      if (hasBase || this.#sendKeyframe(id, sent)) this.served.add(id);
    }
  }

  /**
   * Sends a keyframe, and then the current machine report, because the one inside may be old. Returns `false` if the
   * text is too long.
   */
  #sendKeyframe(to: MemberId, sent: Sent): boolean {
    const { network, traces } = this.#session;
    if (sent.keyframe === undefined) sent.keyframe = encodeDelta(sent.text);
    if (sent.keyframe === null) {
      sent.receivers.delete(to);
      return false;
    }
    sent.withKeyframe.add(to);
    const report = traces.reporter.publicReport();
    network.relays.messenger.send(to, [
      sectionOfBody('traceDelta', sent.keyframe),
      ...(report ? [encodeSection(report)] : []),
    ]);
    return true;
  }

  #expectNextBatch(): void {
    const { clock, traces, stretcher } = this.#session;
    this.cancelTimer();
    this.#overdue = clock.setTimeout(
      () => {
        this.served.clear();
        traces.reporter.report();
      },
      overdueMs + (stretcher.report?.ms ?? 0),
    );
  }

  cancelTimer(): void {
    if (this.#overdue !== null) this.#session.clock.clear(this.#overdue);
  }
}
