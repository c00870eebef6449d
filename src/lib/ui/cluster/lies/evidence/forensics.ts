/**
 * Lies on the screen: which replicas keep to the protocol, the evidence against the others, forks, and the lies of this
 * tab's replica. Declared lies and proved lies are kept apart. lie-and-bug-menus.ts has the menu of lies and of planted bugs.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn, protocolNamed } from '#protocols/registry.ts';
import { descriptionText } from '#runtime/tab/message-description.ts';
import type { LieReportMessage, NumberedLie, OwnLieReport } from '#runtime/tab/worker-messages.ts';
import type { FaultDeclaration } from '#runtime/reports/fault-declaration.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { ProposalReports } from '#ui/cluster/model/events/proposal-index.ts';
import {
  forkViewOf,
  type ConvictionView,
  type ForkView,
  describeFaultDeclaration,
} from '#ui/cluster/model/events/evidence-views.ts';
import { type Behaviour, ownLieId } from '#protocols/shared/checking/behaviour.ts';
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import { isDeclaredFaulty, liarsTolerated } from '#runtime/forks/tolerance.ts';
import { partitionSideWith } from '#ui/cluster/model/partition.ts';
import { isLeading, isVotingNow, isVotingSeat, type SeatView } from '#runtime/cluster/seat-view.ts';
import {
  type LieDescription,
  lieInPresentTense,
  liePressText,
  lieWaitText,
  outOfTurnText,
} from '../lie-text.ts';
import { type LieVersion, reportedVersionsOf } from '../told/lie-versions.ts';
import { toldLiesOf, unreachedFrom } from '../told/told-lies.ts';
import { seatIn, type ClusterState } from '#runtime/cluster/cluster-model.ts';
import type { Viewer } from '#runtime/cluster/seat-views.ts';
import { convictionViewsOf } from '#ui/cluster/model/stage-picture.ts';

/** How many replicas may lie, how many may be away, and which have declared a fault. */
export interface FaultBudgetView {
  /** The number of liars tolerated; 0 if the protocol tolerates only crashes. */
  readonly f: number;
  /** The number of replicas, including liars, that may be down while the others still decide. It is at least `f`. */
  readonly crashes: number;
  /** Declared faults. Where only crashes are tolerated, a lost disk is not listed: it counts as a crash. */
  readonly declared: readonly {
    readonly id: MemberId;
    readonly name: string;
    /** The fault in words: `lies (PB1)`, `lost its disk`. */
    readonly what: string;
  }[];
}

export interface LieMessageView {
  /** The names of the message's receivers, or of its sender if it is an incoming message. */
  readonly with: string;
  readonly message: string;
}

/** One lie of this tab's replica. */
export interface LieView {
  readonly number: number;
  readonly what: string;
  /** The messages and replies that an honest replica would have sent. */
  readonly instead: readonly LieMessageView[];
  readonly sent: readonly LieMessageView[];
  /** The incoming messages that the lie changed or ignored. */
  readonly heard: readonly LieMessageView[];
  readonly taken: readonly LieMessageView[];
}

/** The view model for the lie controls of this tab's replica: whether it may lie, its active lies and its past lies. */
export interface LiarView {
  /** The reason why the replica cannot lie, as display text; `null` if it can. */
  readonly refusedBecause: string | null;
  readonly name: string;
  readonly lying: readonly Behaviour[];
  /** Whether the others are told that this replica lies. A custom lie is declared only once it changes a message. */
  readonly isDeclared: boolean;
  /** The last custom lie that the replica's owner wrote, even if it has ended. */
  readonly own: OwnLieReport | null;
  /** Whether the newest lie is not active yet, because its code is still loading. */
  readonly isLoading: boolean;
  /** The titles of the lies in `lying`. A title is empty while the menu of lies is loading. */
  readonly titles: readonly string[];
  /** Describes the newest active lie: `You sign two different votes.` Empty if there is none, or the menu is loading. */
  readonly doing: string;
  /** Whether the newest lie has reached a victim at least once. */
  readonly isTold: boolean;
  /**
   * Completes "It waits for …" for the newest lie: `the next command`, `your turn to lead`. `null` if the lie has been
   * told and can go on, or the replica is honest.
   */
  readonly waitsFor: string | null;
  /** The press that ends this wait: `Write a word to trigger it.` Absent or empty if there is none. */
  readonly press?: string;
  /** What the replica does or did if its turn to lead does not come, as a sentence. Absent or empty for other lies. */
  readonly outOfTurn?: string;
  /** The versions of a recent lie, each with the names of its receivers. */
  readonly receivers: readonly (LieVersion & { readonly names: string })[];
  /** The lies told so far, newest first. */
  readonly lies: readonly LieView[];
  /** The other replicas, each with its index in the roster. */
  readonly others: readonly {
    readonly place: number;
    readonly name: string;
    /** Whether this other replica has also declared that it lies. */
    readonly lies: boolean;
    readonly leads: boolean;
    /** Whether this other replica is down, or this screen has no recent report from it. */
    readonly isAway: boolean;
  }[];
  /** The values that the replicas' faces show now. */
  readonly presentWords: readonly string[];
  readonly n: number;
  readonly f: number;
  /** How many of the others lie, have lied in this epoch, or have lost writes. */
  readonly otherLiars: number;
}

export interface ForensicsView {
  readonly budget: FaultBudgetView;
  readonly convictions: readonly ConvictionView[];
  readonly fork: ForkView | null;
  /** The lies of this tab's replica; `null` for a watcher. */
  readonly liar: LiarView | null;
  /** Whether there is anything signed to export. */
  readonly exports: boolean;
}

/** The replica that has the dock in place of the person's own, with its lies. */
export interface DockedLies extends Pick<ForensicsView, 'liar'> {
  readonly seat: SeatView;
}

/** The declared faults and the evidence of one epoch. */
export interface ForensicsInput extends Viewer {
  readonly cluster: ClusterState;
  readonly reports: ProposalReports;
  /** The lies that this tab's replica told, oldest first; `null` for an observer. */
  readonly lies: readonly NumberedLie[] | null;
  /** The first report of each active lie that has been told at least once. */
  readonly firstLies: readonly NumberedLie[];
  /** The lies of the protocol; empty while they are being loaded. */
  readonly menu: readonly LieDescription[];
  readonly seats: readonly SeatView[];
  /** The private details of this tab's own lies, which it does not tell other tabs. Set only in a live room. */
  readonly secrets?: Pick<LiarView, 'lying' | 'own'>;
  readonly isRunning: boolean;
  readonly isLoadingLies: boolean;
  readonly mayLie: boolean;
}

type EvidenceInput = Pick<ForensicsInput, 'cluster' | 'reports' | keyof Viewer>;

export const forensicsOf = (input: ForensicsInput): ForensicsView => ({
  ...watcherForensicsOf(input),
  liar: liarOf(input),
});

/** The view of somebody who has no replica. */
export function watcherForensicsOf(input: EvidenceInput): ForensicsView {
  const { cluster, reports, self, name } = input;
  const { genesis, fork } = cluster;
  return {
    budget: budgetOf(input),
    convictions: convictionViewsOf(cluster, { self, name }, reports),
    fork: fork && forkViewOf(fork, { genesis, self, name }, reports),
    liar: null,
    exports: protocolNamed(genesis.protocol).accountability !== null,
  };
}

function budgetOf({ cluster, name }: EvidenceInput): FaultBudgetView {
  const { genesis } = cluster;
  const { voters } = cluster.membership;
  const f = liarsTolerated(genesis, voters.length);
  const { quorum } = protocolNamed(genesis.protocol);
  const declared = voters.flatMap((id) => {
    const { declaration } = seatIn(cluster, id);
    const what = describeFaultDeclaration(
      f > 0 ? declaration : { ...declaration, lostDisk: false },
    );
    return what === '' ? [] : [{ id, name: name(id), what }];
  });
  const crashes = voters.length - quorum(voters.length, genesis.switches);
  return { f, crashes, declared };
}

function liarOf(input: ForensicsInput): LiarView | null {
  const { cluster, self, name } = input;
  const { genesis, membership } = cluster;
  const declarationOf = (id: MemberId): FaultDeclaration => seatIn(cluster, id).declaration;
  if (self === null || input.lies === null) return null;
  const voters = genesis.roster.map(({ id }) => id);
  const lies = (id: MemberId): boolean => declarationOf(id).behaviours.length > 0;
  const others = voters.map((id, place) => ({ id, place })).filter(({ id }) => id !== self);
  const messageViews = (sends: readonly LieReportMessage[]): readonly LieMessageView[] =>
    sends.map(({ with: members, name: kind, description }) => {
      const text = descriptionText(description);
      return {
        with: joinNames(members.map(name)),
        message: text === '' ? kind : `${kind}: ${text}`,
      };
    });
  const ownSide = partitionSideWith(self, input.seats) ?? input.seats;
  const lying = input.secrets?.lying ?? declarationOf(self).behaviours;
  const told =
    input.lies.length > 0 ? toldLiesOf(input.lies, unreachedFrom(self, input.seats)) : [];
  return {
    refusedBecause: whyNotLie(input),
    name: name(self),
    lying,
    ...describeLying(lying, self, input),
    isDeclared: lies(self),
    own: input.secrets?.own ?? null,
    isLoading: input.isLoadingLies,
    receivers: recentVersionsOf(told, self).map((version) => ({
      ...version,
      names: formatShortList(version.to.map(name), receiversNamedMax),
    })),
    lies: input.lies
      .map(({ number, what, ...lie }) => {
        const outgoing = { instead: messageViews(lie.instead), sent: messageViews(lie.sent) };
        return {
          number,
          what,
          ...outgoing,
          heard: messageViews(lie.heard),
          taken: messageViews(lie.taken),
        };
      })
      .reverse(),
    others: others.map(({ id, place }) => ({
      place,
      name: name(id),
      lies: lies(id),
      leads: input.seats.some((seat) => seat.id === id && isLeading(seat)),
      isAway: !ownSide.some((seat) => seat.id === id && isVotingNow(seat)),
    })),
    presentWords: input.seats.flatMap(({ summary }) => summary?.lastWrite?.value ?? []),
    n: voters.length,
    f: liarsTolerated(genesis, membership.voters.length),
    otherLiars: others.filter(({ id }) => isDeclaredFaulty(declarationOf(id))).length,
  };
}

const receiversNamedMax = 4;

/**
 * Returns who got which version of a recent lie. Prefers the newest lie that sent a command or value; falls back to the
 * newest that changed any outgoing message.
 */
function recentVersionsOf(lies: readonly NumberedLie[], liar: MemberId): readonly LieVersion[] {
  const lie =
    lies.findLast(({ sent }) => sent.some(({ carries }) => carries)) ??
    lies.findLast(({ sent, instead }) => sent.length + instead.length > 0);
  return lie ? reportedVersionsOf(lie, liar) : [];
}

const ownLie: LieDescription = { id: ownLieId, title: 'Tell your own lie', waitsFor: 'message' };
const editing: LieDescription = {
  id: deskLieId,
  title: 'Edit messages by hand',
  waitsFor: 'nothing',
};

function describeLying(
  lying: readonly Behaviour[],
  self: MemberId,
  { menu, firstLies, seats, cluster: { genesis } }: ForensicsInput,
): Pick<LiarView, 'titles' | 'doing' | 'isTold' | 'waitsFor' | 'press' | 'outOfTurn'> {
  const kinds = lying.map(({ what }) => [...menu, ownLie, editing].find(({ id }) => id === what));
  const titles = kinds.map((kind) => kind?.title ?? '');
  const newest = kinds.at(-1);
  if (!newest) return { titles, doing: '', isTold: false, waitsFor: null };
  const doing = lieInPresentTense(newest.title);
  const seat = seats.find(({ id }) => id === self);
  const protocol = protocolNamed(genesis.protocol);
  const told = firstLies.find(({ what }) => what === newest.id);
  const isTold = told !== undefined;
  if (!seat) return { titles, doing, isTold, waitsFor: 'a seat in the cluster' };
  const places = lying.at(-1)?.to;
  const aimedAt = genesis.roster.filter((_, place) => places?.includes(place) ?? true);
  const victims = seats.filter((one) => one !== seat && aimedAt.some(({ id }) => id === one.id));
  const { switches } = genesis;
  const quorum = protocol.quorum(seats.filter(isVotingSeat).length, switches);
  const situation = { seat, seats, victims, protocol, switches, quorum, isTold };
  const waitsFor = lieWaitText(newest, situation);
  const press = liePressText(newest, situation);
  return { titles, doing, isTold, waitsFor, press, outOfTurn: outOfTurnText(newest, told) };
}

function whyNotLie({ cluster: { genesis }, mayLie, isRunning }: ForensicsInput): string | null {
  if (!isBuiltIn(genesis.protocol)) return 'Your replica does what its file says. Edit the file.';
  if (!mayLie) return 'The facilitator does not allow lies.';
  return isRunning ? null : 'Your replica is not running.';
}
