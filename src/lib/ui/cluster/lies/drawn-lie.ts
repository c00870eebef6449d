/**
 * Models a lie for drawing on the ring: which replica got which version, which replicas compared their versions, and
 * whether there is a proof. A liar lies in every slot, so only its first lie and each new conviction are drawn, one at
 * a time.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { shortPositionOf } from '#protocols/shared/kit/evidence/evidence.ts';
import type { NumberedLie } from '#runtime/tab/worker-messages.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import { type LieVersion, provenVersionsOf, reportedVersionsOf } from './lie-versions.ts';

export type { LieVersion };

export interface DrawnLie {
  /** Stays the same while this lie is drawn, also when its proof arrives. */
  readonly id: string;
  readonly liar: ReplicaId;
  /** The position that the lie is about, such as `slot 7`; empty if there is no single position. */
  readonly about: string;
  /** What the liar sent, in the plural: `proposals`, `votes`, `messages`. */
  readonly what: string;
  /** The versions that the liar sent. There is at least one. */
  readonly versions: readonly LieVersion[];
  /** Whether the liar's signature is on each version. */
  readonly isSigned: boolean;
  /** Whether this screen has verified a proof. Until then, only the liar's own screen knows of the lie. */
  readonly isProven: boolean;
  /**
   * The replicas that report having seen both versions: a pair that exchanged theirs, or one replica that received
   * both. Empty while this is unknown.
   */
  readonly comparisons: readonly (readonly [ReplicaId] | readonly [ReplicaId, ReplicaId])[];
}

/** How long a lie is drawn after it was told, and again after its proof, in ms. */
export const lieDrawnMs = 10_000;

/** A lie that this screen knows of, from a conviction or from the liar's own report. */
export interface KnownLie {
  /** Identifies the lie: the conviction's id, or a key derived from the report. */
  readonly key: string;
  readonly liar: ReplicaId;
  /** What the liar's own replica reports; `null` for a conviction. */
  readonly report: NumberedLie | null;
}

export const reportedLie = (liar: ReplicaId, report: NumberedLie): KnownLie => ({
  key: `${liar} ${report.what} ${report.number}`,
  liar,
  report,
});

export const provenLie = ({ id, accused }: Pick<ConvictionView, 'id' | 'accused'>): KnownLie => ({
  key: id,
  liar: accused,
  report: null,
});

/** Tracks which lie is being drawn, and which lies are done. */
export interface LieSchedule {
  readonly current: (KnownLie & { readonly id: string; readonly until: number }) | null;
  /** The keys of the lies that were already drawn or skipped. */
  readonly seen: readonly string[];
}

export const emptyLieSchedule: LieSchedule = { current: null, seen: [] };

/**
 * Decides which lie is drawn at `now`; returns `before` if nothing has changed. A proven lie replaces an unproven one.
 * While a lie is drawn, further lies of the same liar are skipped, and those of other liars wait.
 */
export function nextLieSchedule(
  before: LieSchedule,
  known: readonly KnownLie[],
  now: number,
): LieSchedule {
  const running = before.current && now < before.current.until ? before.current : null;
  const fresh = known.filter(({ key }) => !before.seen.includes(key));
  if (fresh.length === 0 && running === before.current) return before;

  const proof = fresh.find(({ report }) => report === null);
  const told = fresh.find(({ liar, report }) => report && reportedVersionsOf(report, liar).length);
  const next = running ? running.report && proof : (proof ?? told);
  const id = next?.liar === running?.liar ? running?.id : undefined;
  const current = next ? { ...next, id: id ?? next.key, until: now + lieDrawnMs } : running;
  const waiting = current ? fresh.filter(({ liar }) => liar !== current.liar) : [];
  return { current, seen: known.flatMap((lie) => (waiting.includes(lie) ? [] : lie.key)) };
}

/** The lie to draw at `now`. The drawing of a proof is rebuilt on each call, because traces may arrive late. */
export function drawnLieOf(
  { current }: LieSchedule,
  convictions: readonly ConvictionView[],
  now: number,
): DrawnLie | null {
  if (!current || now >= current.until) return null;
  const { id, key, liar, report } = current;
  if (report) return { id, liar, ...reportedDrawing(report, liar) };
  const conviction = convictions.find((one) => one.id === key);
  return conviction ? { id, liar, ...provenDrawing(conviction) } : null;
}

type Drawing = Omit<DrawnLie, 'id' | 'liar'>;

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
  const [first, second = first] = conviction.statements.map(({ subject }) => subject);
  const isOnePlace = first && first.place === second?.place;
  const versions = provenVersionsOf(conviction);
  return {
    about: isOnePlace ? shortPositionOf(first) : '',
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
