/** Counts the messages of a cluster, beside what theory predicts. */
import {
  leaderChangeTypes,
  type MessageCountSpec,
} from '#protocols/shared/contract/display/counts.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { titleWithSwitches } from '#protocols/shared/contract/switches.ts';
import {
  defaultProtocol,
  protocolNamed,
  protocolNames,
  type RoomProtocolName,
} from '#protocols/registry.ts';
import { highestCorroboratedNumber } from '#runtime/membership/corroboration.ts';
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
import type { MessageTotals } from '#runtime/host/trace/message-tally.ts';

/** How many earlier epochs the picture of leader's changes shows. */
const earlierEpochsMax = 3;

export class RoomMeasurements {
  #protocol: RoomProtocolName = defaultProtocol;
  #decided: MessageCountSpec<unknown>['decisionCount'] = () => 0;
  #meter: MessageMeter | null = null;
  #switches: readonly string[] = [];
  #lastChange: LeaderChangeCost | null = null;
  #earlierChanges: readonly LeaderChangeCost[] = [];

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
