/** What a room measures about itself: its messages, and whether its clients' histories are linearizable. */
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import { isClientId, ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { witnessRows, formatViolation } from '#protocols/shared/checking/linearizability/text.ts';
import type { HistoryVerdict } from '#protocols/shared/checking/linearizability/index.ts';
import {
  leaderChangeTypes,
  type MessageCountSpec,
} from '#protocols/shared/contract/display/counts.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { titleWithSwitches } from '#protocols/shared/contract/switches.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import {
  defaultProtocol,
  protocolNamed,
  protocolNames,
  type RoomProtocolName,
} from '#protocols/registry.ts';
import type {
  LinearizabilityResult,
  LinearizabilityCheck,
  LinearizabilityProgress,
} from '#runtime/room/epoch/linearizability-check.ts';
import { highestCorroboratedNumber } from '#runtime/room/corroboration.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { MessageMeter, type LeaderChangeCost, type MessageCountsView } from './message-meter.ts';
import {
  claimSourceIn,
  messagesSentIn,
  seatIn,
  type ClusterState,
} from '#runtime/cluster/cluster-model.ts';
import { lastLeaderChange, type LeaderChangeReport } from '#runtime/cluster/leader-changes.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { MessageTotals } from '#runtime/host/message-tally.ts';

/** One client operation in a linearizability violation. Times are in ms since the first of these operations began. */
export interface ViolationOperationView {
  readonly id: number;
  readonly who: string;
  /** The operation's position on the time bar: the time of its answer, or of its call if it has no answer. */
  readonly moment: number;
  readonly from: number;
  /** The time of the answer; `null` if there is none yet. */
  readonly to: number | null;
  readonly command: string;
  readonly answer: string;
  /** Says how many operations this row stands for: `the last of 968 that wrote "teal"`. Empty for a single one. */
  readonly count: string;
  readonly isUnexplained: boolean;
}

/** The state of the linearizability check: idle, running, or finished with a verdict. */
export type LinearizabilityView =
  | { readonly state: 'idle' }
  /** The check is running. `share` is the completed fraction, from 0 to 1. */
  | { readonly state: 'working'; readonly text: string; readonly share: number }
  | {
      readonly state: 'done';
      readonly verdict: 'ok' | 'violation' | 'unknown';
      readonly title: string;
      /** What was checked, and what the verdict is based on, sentence by sentence. */
      readonly notes: readonly string[];
      /** The smallest set of operations that shows a violation. */
      readonly witness: readonly ViolationOperationView[];
    };

/** The read modes that claim to be linearizable. */
const promised: readonly ServedReadMode[] = ['log', 'index', 'lease', 'quorum'];

export interface LinearizabilityCheckOptions {
  /** Replaces the verdict's keys and values with tags for the filter of untrusted text. */
  readonly tagged: (verdict: HistoryVerdict) => HistoryVerdict;
  /** Whether `local` reads are checked too, although that read mode does not promise linearizability. */
  readonly local: boolean;
  /** Called when the view changed. */
  readonly onProgress: () => void;
  readonly name: (id: MemberId) => string;
}

/** How many earlier epochs the picture of leader's changes shows. */
const earlierEpochsMax = 3;

export class RoomMeasurements {
  linearizability: LinearizabilityView = { state: 'idle' };
  #protocol: RoomProtocolName = defaultProtocol;
  #decided: MessageCountSpec<unknown>['decisionCount'] = () => 0;
  #meter: MessageMeter | null = null;
  #switches: readonly string[] = [];
  #lastChange: LeaderChangeCost | null = null;
  #earlierChanges: readonly LeaderChangeCost[] = [];
  #checkNumber = 0;

  /** Starts again for a new epoch. */
  begin({
    protocol,
    timing,
    switches,
  }: Pick<EpochConfig, 'protocol' | 'timing' | 'switches'>): void {
    const last = this.#lastChange;
    if (last) {
      const others = this.#earlierChanges.filter(({ title }) => title !== last.title);
      this.#earlierChanges = [last, ...others].slice(0, earlierEpochsMax);
    }
    this.#lastChange = null;
    this.#switches = switches;
    const { messageCounts } = protocolNamed(protocol);
    this.#protocol = protocol;
    this.#decided = messageCounts?.decisionCount ?? (() => 0);
    this.#meter = messageCounts ? new MessageMeter(messageCounts, timing.flightTicks) : null;
    this.#checkNumber++;
    this.linearizability = { state: 'idle' };
  }

  /** Like {@link counts}, for the members of `cluster`. */
  countsIn(cluster: ClusterState, now: number): MessageCountsView | null {
    const seats = cluster.membership.inRosterOrder.map((id) => ({
      ...seatIn(cluster, id),
      ...claimSourceIn(cluster, id),
    }));
    return this.counts(seats, messagesSentIn(cluster), now);
  }

  /** Takes a sample, and returns the message counts; `null` if the protocol defines none. */
  counts(
    seats: readonly (Pick<SeatView, 'summary'> & LeaderChangeReport)[],
    sent: MessageTotals,
    now: number,
  ): MessageCountsView | null {
    if (!this.#meter) return null;
    const n = seats.length;
    const decided = highestCorroboratedNumber(seats, ({ summary }) =>
      summary ? this.#decided(summary) : undefined,
    );
    this.#meter.addSample(now, decided ?? 0, sent);
    const measured = this.#meter.view(n);
    const last = (this.#lastChange = this.#costOfLastChange(seats, measured));
    const earlier = this.#earlierChanges.filter(({ title }) => title !== last?.title);
    const hasLeader = protocolNamed(this.#protocol).messageCounts?.leaderChange !== undefined;
    return {
      ...measured,
      elsewhere: elsewhere(this.#protocol, n),
      leaderChanges: hasLeader ? { last, earlier } : null,
    };
  }

  #costOfLastChange(
    seats: readonly LeaderChangeReport[],
    { all, decisions }: Pick<MessageCountsView, 'all' | 'decisions'>,
  ): LeaderChangeCost | null {
    const change = lastLeaderChange(seats);
    if (!change) return null;
    const protocol = protocolNamed(this.#protocol);
    const { terms, messageCounts } = protocol;
    const kinds = leaderChangeTypes(messageCounts)
      .map((title) => ({ title, count: change.sent[title] ?? 0 }))
      .filter(({ count }) => count > 0);
    return {
      title: `${titleWithSwitches(protocol, this.#switches)}, n = ${seats.length}`,
      era: `${terms.era} ${change.era}`,
      all: kinds.reduce((sum, { count }) => sum + count, 0),
      kinds,
      doubtedSeats: change.doubtedSeats,
      decision: decisions > 0 ? { title: `one ${terms.entry}`, count: all / decisions } : null,
      caveat: messageCounts?.leaderChange?.caveat ?? null,
    };
  }

  /**
   * Checks the clients' histories, unless a check is already running.
   * @param linearizability the checker, which must time its operations by the clock of the time bar
   */
  async startLinearizabilityCheck(
    linearizability: Pick<LinearizabilityCheck, 'ask'> | null,
    { local, onProgress, name, tagged }: LinearizabilityCheckOptions,
  ): Promise<void> {
    if (!linearizability || this.linearizability.state === 'working') return;
    const mine = ++this.#checkNumber;
    const show = (view: LinearizabilityView): void => {
      if (mine !== this.#checkNumber) return;
      this.linearizability = view;
      onProgress();
    };
    show({ state: 'working', text: 'Asking', share: 0 });
    try {
      const judged = new Set<ServedReadMode>(local ? [...promised, 'local'] : promised);
      const result = await linearizability.ask(judged, (progress) =>
        show(progressViewOf(progress)),
      );
      show(resultViewOf({ ...result, verdict: tagged(result.verdict) }, { local, name }));
    } catch {
      const title = 'The checker could not start.';
      show({ state: 'done', verdict: 'unknown', title, notes: [], witness: [] });
    }
  }
}

/** The predicted messages per decision (first formula) of each other log-based protocol that allows `n` members. */
function elsewhere(own: RoomProtocolName, n: number): MessageCountsView['elsewhere'] {
  return protocolNames.flatMap((name) => {
    const protocol = protocolNamed(name);
    const { title, messageCounts, votersMin } = protocol;
    const [formula] = messageCounts?.formulas ?? [];
    if (name === own || !formula || !hasLog(protocol) || n < votersMin) return [];
    const all = Object.values(formula.perDecision(n)).reduce((sum, count) => sum + count, 0);
    return [{ title, text: formula.text, all }];
  });
}

/** Converts the check's progress for display. Collecting the histories fills the first half of the progress bar. */
function progressViewOf(progress: LinearizabilityProgress): LinearizabilityView {
  if (progress.step === 'gathering') {
    const { answered, members } = progress;
    const text = `Collecting everybody’s answers: ${answered} of ${members}`;
    return { state: 'working', text, share: (0.5 * answered) / Math.max(1, members) };
  }
  const { checked, keys } = progress;
  const text = `Looking for an order that explains them: ${checked} of ${keys} keys`;
  return { state: 'working', text, share: 0.5 + (0.5 * checked) / keys };
}

function resultViewOf(
  result: LinearizabilityResult,
  { local, name }: Pick<LinearizabilityCheckOptions, 'local' | 'name'>,
): LinearizabilityView {
  const { verdict } = result;
  const doubts = describeMissingHistories(result, name);
  const others = verdict.verdict === 'violation' ? verdict.others : 0;
  const more =
    others > 0 ? [`The violation involves ${others} more operations, not shown here.`] : [];
  const notes = [...more, ...doubts, ...describeCheckScope(result, local, name)];
  const nameOf = (client: string) => (isClientId(client) ? name(ownerOf(client)) : client);
  const witness = witnessOf(verdict, nameOf);
  if (verdict.verdict === 'ok') {
    const title = 'One order explains every answer that clients were given.';
    return { state: 'done', verdict: 'ok', title, notes, witness };
  }
  if (verdict.verdict === 'unknown') {
    const title = verdict.key === '' ? verdict.why : `Key “${verdict.key}”: ${verdict.why}`;
    return { state: 'done', verdict: 'unknown', title: `Undecided. ${title}.`, notes, witness };
  }
  const certain = doubts.length === 0;
  const title = certain
    ? `${formatViolation(verdict)}.${describeTrustedHistories(result, name)}`
    : `Undecided. ${formatViolation(verdict)}, but somebody’s answers are missing.`;
  return { state: 'done', verdict: certain ? 'violation' : 'unknown', title, notes, witness };
}

function witnessOf(
  verdict: HistoryVerdict,
  nameOf: (client: string) => string,
): readonly ViolationOperationView[] {
  if (verdict.verdict !== 'violation') return [];
  const operations = witnessRows(verdict);
  const first = Math.min(...operations.map(({ calledAt }) => calledAt));
  return operations.map(({ client, calledAt, answeredAt, ...operation }, id) => ({
    ...operation,
    id,
    who: nameOf(client),
    moment: answeredAt ?? calledAt,
    from: calledAt - first,
    to: answeredAt === null ? null : answeredAt - first,
  }));
}

const listed = (ids: readonly MemberId[], name: (id: MemberId) => string) =>
  [...new Set(ids.map(name))].join(', ');

/** Lists the gaps in the data that could cause a false violation; empty if no data is missing. */
function describeMissingHistories(
  { lost, silent, uneven }: Pick<LinearizabilityResult, 'lost' | 'silent' | 'uneven'>,
  name: (id: MemberId) => string,
): string[] {
  const doubts: string[] = [];
  if (silent.length > 0) doubts.push(`No answer came from ${listed(silent, name)}.`);
  if (lost.length > 0) {
    doubts.push(
      `${listed(lost.map(ownerOf), name)} sent commands from a tab that was closed or reloaded, or in a lie. Nobody has a record of them.`,
    );
  }
  if (uneven.length > 0) {
    doubts.push(`The clock of ${listed(uneven, name)} was changed, or the device slept.`);
  }
  return doubts;
}

/**
 * Warns that a violation relies on histories that other tabs reported, and names their users (T4). Empty if no other
 * tab was asked.
 */
export function describeTrustedHistories(
  { verdict, asked }: Pick<LinearizabilityResult, 'verdict' | 'asked'>,
  name: (id: MemberId) => string,
): string {
  if (verdict.verdict !== 'violation' || asked.length === 0) return '';
  const owners = verdict.witness.flatMap(({ client }) =>
    isClientId(client) ? ownerOf(client) : [],
  );
  const others = [...new Set(owners)].filter((id) => asked.includes(id));
  const word =
    others.length === 0 ? '' : ` This rests on the word of ${joinNames(others.map(name))}.`;
  return `${word} A tab that invents or hides operations can cause this too.`;
}

/** Describes the scope of the check: how many operations it judged, and under which assumptions. */
function describeCheckScope(
  { clients, operations, keys, full, errorMs }: Omit<LinearizabilityResult, 'verdict'>,
  local: boolean,
  name: (id: MemberId) => string,
): string[] {
  const reads = local ? ' Reads by “local” were judged as if they promised the newest value.' : '';
  const counted = (n: number, noun: string) => `${n} ${noun}${n === 1 ? '' : 's'}`;
  const what = `${counted(operations, 'operation')} on ${counted(keys, 'key')}`;
  const scope = [`Judged: ${what} by ${counted(clients, 'client')} in this epoch.${reads}`];
  if (errorMs > 0) {
    scope.push(
      `The tabs’ clocks were compared just now, to within ${Math.ceil(errorMs)} ms. Before that they are assumed to run evenly, to 0.02 %. Every operation was given that much extra time: this can hide a violation, but never create one.`,
    );
  }
  if (full.length > 0) {
    const who = listed(full, name);
    scope.push(`${who} sent more commands than are recorded: later ones were not judged.`);
  }
  return scope;
}
