/**
 * Models a lie for drawing on the ring: which replica got which version, which replicas compared their versions, and
 * what each has executed in the disputed slot. A liar may lie in every slot, so only its first lie and each new
 * conviction are drawn, one at a time. A picture stays until somebody goes on. The slot of a fork is drawn
 * in the same way, also if nobody has lied.
 */
import type { AnyOutline, RoomProtocolName } from '#protocols/registry.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  type LogPosition,
  shortPositionOf,
  type StatementSubject,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { disagreementsIn } from '#runtime/forks/harm.ts';
import type { NumberedLie } from '#runtime/tab/worker-messages.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import {
  type DisputedSlot,
  equivocatedIndicesOf,
  hasTwoOutcomes,
  withNewOutcomes,
} from '../evidence/disputed-slot.ts';
import {
  groupVersions,
  type LieVersion,
  reportedVersionsOf,
  sentAmong,
  wordsForBatch,
} from './lie-versions.ts';

export interface DrawnLie {
  /** Stays the same while this lie is drawn, also when its proof arrives. */
  readonly id: string;
  /** `null` if the picture shows only the slot of a fork. */
  readonly liar: ReplicaId | null;
  /** The position that the lie is about, such as `slot 7`; empty if there is no single position. */
  readonly about: string;
  /** What the liar sent, in the plural: `proposals`, `votes`, `messages`. */
  readonly what: string;
  /** The versions that the liar sent. A liar has at least one. */
  readonly versions: readonly LieVersion[];
  /** Whether the liar's signature is on each version. */
  readonly isSigned: boolean;
  /** Whether this screen has verified a proof. */
  readonly isProven: boolean;
  /** Whether only the liar's own screen knows of the lie, because neither a proof nor the logs show it. */
  readonly isPrivate: boolean;
  /** What each replica has executed in the disputed slot; `null` if no entry of the log has two versions. */
  readonly outcomes: DisputedSlot['outcomes'] | null;
  /** Names the slot of `outcomes` if it is that of a fork: `slot 7`. Otherwise `about` names it. */
  readonly forkedSlot?: string;
  /**
   * The replicas that report having seen both versions: a pair that exchanged theirs, or one replica that received
   * both. Empty while this is unknown.
   */
  readonly comparisons: readonly (readonly [ReplicaId] | readonly [ReplicaId, ReplicaId])[];
}

/** How long a lie is drawn before the lie of another liar replaces it, in ms. */
export const lieDrawnMsMin = 10_000;
/** How long other screens than the liar's draw a lie, in ms. They do not learn that the liar has gone on. */
export const lieDrawnMsMax = 60_000;

/** A lie that this screen knows of: from the liar's own report, from the replicas' logs, or from a conviction. */
export type KnownLie = {
  /** Identifies the lie: the conviction's id, or a key derived from the report or the index. */
  readonly key: string;
  readonly liar: ReplicaId;
  /** The entry that the lie is about. A report names it only if its messages are signed. */
  readonly position: LogPosition | undefined;
} & (
  | { readonly source: 'report'; readonly report: NumberedLie }
  | { readonly source: 'logs'; readonly about: string }
  | { readonly source: 'proof' }
);

export const reportedLie = (liar: ReplicaId, report: NumberedLie): KnownLie => ({
  key: `${liar} ${report.what} ${report.number}`,
  liar,
  position: report.sent.find(({ subject }) => subject)?.subject?.position,
  source: 'report',
  report,
});

/** @param subjects what the statements of the conviction are about */
export function provenLie(
  { id, accused }: Pick<ConvictionView, 'id' | 'accused'>,
  subjects: readonly (StatementSubject | null)[],
): KnownLie {
  return { key: id, liar: accused, source: 'proof', position: commonSubjectOf(subjects)?.position };
}

export const convictedLie = (conviction: ConvictionView): KnownLie =>
  provenLie(conviction, subjectsOf(conviction));

const subjectsOf = ({ statements }: ConvictionView) => statements.map(({ subject }) => subject);

/** The first subject, if all are about the same position. */
function commonSubjectOf([first, second = first]: readonly (StatementSubject | null)[]) {
  return first && first.place === second?.place ? first : null;
}

/** What a screen knows of its cluster at one moment. */
export interface LieScene {
  readonly now: number;
  readonly protocol: AnyOutline;
  readonly seats: readonly (Pick<
    SeatView,
    'id' | 'summary' | 'condition' | 'faults' | 'clock' | 'disk' | 'hasLied' | 'fork'
  > & { readonly lying: readonly Behaviour[] })[];
  /** Changes when this screen's person writes, or closes the picture. */
  readonly presses: number;
}

/** The lies that the logs show. Any replica can report a false log (T4), so the liar must admit that it has lied. */
function loggedLiesIn({ protocol, seats }: LieScene): readonly LoggedLie[] {
  const liars = protocol.signed ? [] : seats.filter(({ hasLied }) => hasLied);
  return liars.flatMap(({ id: liar }) =>
    equivocatedIndicesOf(liar, seats).map((index): LoggedLie => ({
      key: `${liar} ${index}`,
      liar,
      source: 'logs',
      position: { field: 'index', value: index },
      about: `${protocol.terms.entry} ${index}`,
    })),
  );
}

/** One text for each fault, lie and press. A new one ends the picture; the end of a fault does not. */
function actsIn({ seats, presses }: LieScene): readonly string[] {
  const ofSeats = seats.flatMap(({ id, condition, faults, clock, disk, lying }) => {
    const isUp = ['running', 'frozen', 'starting', 'unknown'].includes(condition);
    const lies = lying.length > 0 ? lying : ['honest'];
    const acts = [isUp ? null : condition, ...faults, clock, disk, ...lies];
    return acts.flatMap((act) => (act ? `${id} ${JSON.stringify(act)}` : []));
  });
  return [...ofSeats, `${presses}`];
}

type LoggedLie = Extract<KnownLie, { source: 'logs' }>;

interface ScheduledLie {
  readonly id: string;
  readonly lie: KnownLie;
  /** When the lie, or its proof, was first drawn. */
  readonly since: number;
  /** The same lie as the logs show it; `null` until they do, and in a protocol with signatures. */
  readonly logged: LoggedLie | null;
  /** The liar's own report of the same position; `null` on other screens. */
  readonly report: NumberedLie | null;
  readonly slot: DisputedSlot | null;
  readonly acts: readonly string[];
}

interface ScheduledFork extends Pick<ScheduledLie, 'since' | 'acts'> {
  readonly about: string;
  readonly slot: DisputedSlot;
}

/** Tracks which lie is being drawn, and which lies are done. */
export interface LieSchedule {
  readonly current: ScheduledLie | null;
  /** The keys of the lies that were already drawn or skipped. */
  readonly seen: readonly string[];
  /** The fork whose slot is drawn. An epoch has only one: `null` before it, and `done` after its picture. */
  readonly fork: ScheduledFork | 'done' | null;
}

export const emptyLieSchedule: LieSchedule = { current: null, seen: [], fork: null };

/**
 * Decides which lie is drawn in `scene`; returns `before` if nothing has changed. While a lie is drawn, further lies of
 * the same liar are skipped unless the logs show them, and those of other liars wait.
 * @param given the convictions, and the reports of this screen's own replicas
 */
export function nextLieSchedule(
  before: LieSchedule,
  given: readonly KnownLie[],
  scene: LieScene,
): LieSchedule {
  const known = [...given, ...loggedLiesIn(scene)];
  const fresh = known.filter(({ key }) => !before.seen.includes(key));
  const fork = nextFork(before.fork, scene);
  if (fresh.length === 0 && !before.current && fork === before.fork) return before;

  const acts = actsIn(scene);
  const running = acts.every((act) => before.current?.acts.includes(act)) ? before.current : null;
  const chosen = chooseLie(running, fresh.filter(isDrawable), scene.now);
  const current = chosen && { ...withSlot(chosen, fresh, scene), acts };
  const waiting = current ? fresh.filter(({ liar }) => liar !== current.lie.liar) : [];
  const seen = known.flatMap((lie) => (waiting.includes(lie) ? [] : lie.key));
  const after = { current, seen, fork };
  return isSame(after, before) ? before : after;
}

/** The picture of a fork ends like that of a lie, and also when the logs agree on its slot again. */
function nextFork(before: LieSchedule['fork'], scene: LieScene): LieSchedule['fork'] {
  const fork = before ?? newForkIn(scene);
  if (fork === null || fork === 'done') return fork;
  const acts = actsIn(scene);
  const slot = withNewOutcomes(fork.slot, scene.seats);
  const goesOn = hasTwoOutcomes(slot) && acts.every((act) => fork.acts.includes(act));
  return goesOn ? { ...fork, slot, acts } : 'done';
}

/** Any replica can report a false log (T4), so only the logs of the fork's own sides say where it is. */
function newForkIn(scene: LieScene): ScheduledFork | null {
  const seats = scene.seats.filter(({ id, fork }) =>
    fork?.sides.some((side) => side.seats.includes(id)),
  );
  const header = { protocol: scene.protocol.name as RoomProtocolName };
  const [first] = disagreementsIn({ header, seats });
  if (!first) return null;
  const slot = { position: { field: 'index', value: first.index }, outcomes: {} } as const;
  return { about: first.place, slot, since: scene.now, acts: actsIn(scene) };
}

const isDrawable = (lie: KnownLie): boolean =>
  lie.source !== 'report' || reportedVersionsOf(lie.report, lie.liar).length > 0;

const isEdit = (lie: KnownLie): boolean => lie.source === 'report' && lie.report.what === deskLieId;

/** A proof replaces an unproven lie at once. The liar's report is preferred to the logs, because it has all receivers. */
function chooseLie(
  running: ScheduledLie | null,
  fresh: readonly KnownLie[],
  now: number,
): ScheduledLie | null {
  const mayFollow = (next: KnownLie): boolean => {
    const { liar, source } = next;
    if (!running || (source === 'proof' && running.lie.source !== 'proof')) return true;
    // An edit replaces an earlier report that has had no result, such as that of a refused forgery.
    if (isEdit(next) && running.lie.source === 'report' && !running.logged) return true;
    // New words for the same victims change no declaration, so only the logs show that the liar has gone on.
    if (liar === running.lie.liar) return source === 'logs' && running.logged !== null;
    return now >= running.since + lieDrawnMsMin;
  };
  const candidates = fresh.filter(mayFollow);
  const lie = candidates.find(({ source }) => source === 'proof') ?? candidates[0];
  if (!lie) return running;
  const id = lie.liar === running?.lie.liar ? running.id : lie.key;
  const report = [...(running ? [running.lie] : []), ...fresh]
    .filter((one) => one.source === 'report')
    .find((one) => one.liar === lie.liar && lie.position && isSame(one.position, lie.position));
  return {
    id,
    lie,
    since: now,
    logged: null,
    report: report?.report ?? null,
    slot: null,
    acts: [],
  };
}

/** Updates what the replicas have executed. An unsigned lie has no slot until the logs show it. */
function withSlot(
  scheduled: ScheduledLie,
  fresh: readonly KnownLie[],
  { seats }: LieScene,
): ScheduledLie {
  const { lie, slot } = scheduled;
  const inLogs = fresh.filter((one) => one.source === 'logs').find(({ liar }) => liar === lie.liar);
  const logged = scheduled.logged ?? inLogs ?? null;
  const position = lie.position ?? logged?.position;
  if (!position) return scheduled;
  return { ...scheduled, logged, slot: withNewOutcomes(slot ?? { position, outcomes: {} }, seats) };
}

/**
 * The picture to draw at `now`. The faces show the slot of a fork, unless the lie has a disputed slot of its own.
 * @param own the replicas that this screen's person controls. Their lies have no time limit
 */
export function drawnLieOf(
  { current, fork }: LieSchedule,
  convictions: readonly ConvictionView[],
  now: number,
  own: readonly ReplicaId[] = [],
): DrawnLie | null {
  const lie = current && lieAt(current, convictions, now, own);
  // With one version, all faces would say "nothing", and hide the copies for no reason.
  if (lie?.outcomes && (current?.logged || sentAmong(lie.versions).length > 1)) return lie;
  if (!fork || fork === 'done' || now >= fork.since + lieDrawnMsMax) {
    return lie && { ...lie, outcomes: null };
  }
  return { ...(lie ?? noLie), outcomes: fork.slot.outcomes, forkedSlot: fork.about };
}

/** What is left of `lie` on a screen that may not show its liar: the slot of a fork, or nothing. */
export function withoutLiar(lie: DrawnLie | null): DrawnLie | null {
  return lie?.forkedSlot ? { ...noLie, outcomes: lie.outcomes, forkedSlot: lie.forkedSlot } : null;
}

/** The drawing of a proof is rebuilt on each call, because traces may arrive late. */
function lieAt(
  current: ScheduledLie,
  convictions: readonly ConvictionView[],
  now: number,
  own: readonly ReplicaId[],
): DrawnLie | null {
  const { id, lie, since, logged, report, slot } = current;
  const { liar } = lie;
  if (now >= since + lieDrawnMsMax && !own.includes(liar)) return null;
  const outcomes = slot?.outcomes ?? null;
  const common = { id, liar, outcomes, isPrivate: lie.source === 'report' && !logged };
  switch (lie.source) {
    case 'report': {
      const drawing = { ...common, ...reportedDrawing(lie.report, liar) };
      if (!logged) return drawing;
      // Each edit has its own report, so only the logs have the versions of several.
      const logs = isEdit(lie) ? loggedVersionsOf(outcomes ?? {}, liar) : [];
      const versions = groupVersions([...drawing.versions, ...logs]);
      return { ...drawing, about: logged.about, versions };
    }
    case 'logs':
      return {
        ...common,
        ...unsigned,
        about: lie.about,
        versions: loggedVersionsOf(outcomes ?? {}, liar),
      };
    case 'proof': {
      const conviction = convictions.find((one) => one.id === lie.key);
      if (!conviction) return null;
      const drawing = provenDrawing(conviction);
      // A checkpoint may discard a proposal before any trace has named its commands. The liar knows what it has sent.
      const isUnnamed = conviction.statements.some(({ value }) => value === null);
      const versions = report && isUnnamed ? reportedVersionsOf(report, liar) : drawing.versions;
      return { ...common, ...drawing, versions };
    }
  }
}

type Drawing = Omit<DrawnLie, 'id' | 'liar' | 'outcomes' | 'isPrivate'>;

const unsigned = { what: 'messages', isSigned: false, isProven: false, comparisons: [] } as const;
const noLie = { ...unsigned, id: 'fork', liar: null, about: '', versions: [], isPrivate: false };

/** Groups the other replicas by the write of `liar` that they have executed in the disputed slot. */
function loggedVersionsOf(outcomes: DisputedSlot['outcomes'], liar: ReplicaId) {
  const told = Object.entries(outcomes).flatMap(([id, outcome]) => {
    if (id === liar || outcome.type !== 'executed' || outcome.entry.writer !== liar) return [];
    return { ...wordsForBatch(outcome.entry.batch), to: [id as ReplicaId] };
  });
  return groupVersions(told);
}

function reportedDrawing(report: NumberedLie, liar: ReplicaId): Drawing {
  const { sent } = report;
  const subject = sent.find((message) => message.subject)?.subject;
  return {
    about: subject?.about ?? '',
    what: `${subject?.act ?? 'message'}s`,
    versions: reportedVersionsOf(report, liar),
    isSigned: sent.length > 0 && sent.every(({ isSigned }) => isSigned),
    isProven: false,
    comparisons: [],
  };
}

function provenDrawing(conviction: ConvictionView): Drawing {
  const subjects = subjectsOf(conviction);
  const [first, second = first] = subjects;
  const common = commonSubjectOf(subjects);
  const { versions } = conviction;
  return {
    about: common ? shortPositionOf(common) : '',
    what: `${first && first.act === second?.act ? first.act : 'message'}s`,
    versions,
    isSigned: true,
    isProven: true,
    comparisons: comparisonsOf(versions, conviction.holders),
  };
}

/**
 * Infers which replicas compared their versions. A replica reports that it has both, but not who sent them. Pairs are
 * known only if exactly one replica got one of the versions: it must have exchanged with the others.
 */
function comparisonsOf(
  versions: readonly LieVersion[],
  holders: readonly ReplicaId[],
): DrawnLie['comparisons'] {
  const [few, many] = versions.map(({ to }) => to).toSorted((a, b) => a.length - b.length);
  if (!few || !many) return [];
  const [single] = few.length === 1 ? few : [];
  if (!single || !holders.includes(single) || many.includes(single)) {
    return holders.map((id) => [id] as const);
  }
  const partners = holders.filter((id) => many.includes(id));
  return partners.length > 0 ? partners.map((id) => [single, id] as const) : [[single]];
}
