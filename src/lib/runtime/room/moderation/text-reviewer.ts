/**
 * After a removal, a facilitator's tab decides which keys and values of the store screens show, and signs that list, its
 * *review*, into the room config. A snapshot and a new epoch name no writers, so each tab knows different ones. With the
 * review they all show the same store, whenever they came. Its size does not grow with the number of removed identities.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { Facilitator } from '../config/facilitator.ts';
import type { RoomSession } from '../session.ts';
import type { SessionEvent } from '../session-events.ts';
import { reviewedTextsMax, setReview, textFingerprintOf } from './moderation-config.ts';
import { removalsOf } from './moderation.ts';
import type { ProxyLog } from './proxy-log.ts';
import { truncateText, type TextAuthorship } from './writer-index.ts';

/** The pause between two reviews, in ms. Meanwhile screens show a new text if they know its writer themselves. */
const reviewMs = 2_000;
/** Each further facilitator waits this much longer, in ms. It then seldom has anything to add. */
const turnMs = 1_000;
/** How many texts survive a reload with their writers: those of the store, and then the newest. */
const storedTextsMax = 1_000;
/** How many reporters of one claim are stored. The claims of a removed reporter count no more. */
const storedReportersMax = 3;

const storedClaimSchema = v.strictObject({
  writer: v.nullable(replicaIdSchema),
  reporter: replicaIdSchema,
  extension: v.exactOptional(v.strictObject({ from: integerSchema, by: v.array(replicaIdSchema) })),
});
type StoredClaim = v.InferOutput<typeof storedClaimSchema>;
const storedSchema = v.array(
  v.strictTuple([v.string(), v.picklist(['key', 'value']), v.array(storedClaimSchema)]),
);

type Entries = Extract<SessionEvent, { type: 'store' }>['entries'];

const writersIn = ({ writer, extension }: StoredClaim): readonly MemberId[] => [
  ...(writer ? [writer] : []),
  ...(extension?.by ?? []),
];

function claimsOf({ claims, extensions }: TextAuthorship): StoredClaim[] {
  const written = [...claims].flatMap(([writer, reporters]) =>
    writer ? reporters.slice(0, storedReportersMax).map((reporter) => ({ writer, reporter })) : [],
  );
  const grown = [...extensions].slice(0, storedReportersMax).map(([reporter, { from, by }]) => ({
    writer: null,
    reporter,
    extension: { from, by: [...by] },
  }));
  return [...written, ...grown];
}

export class TextReviewer {
  readonly #session: RoomSession;
  readonly #facilitator: Facilitator;
  readonly #proxyLog: ProxyLog;
  /** The entries that each seat has reported last. The newest report comes last. */
  readonly #stores = new Map<MemberId, Entries>();
  #due: { readonly at: number; readonly timer: TimerHandle } | null = null;
  #removals = '';
  #storedVersion = 0;

  constructor(session: RoomSession, facilitator: Facilitator, proxyLog: ProxyLog) {
    this.#session = session;
    this.#facilitator = facilitator;
    this.#proxyLog = proxyLog;
  }

  /** Loads the stored writers and starts listening. Call it before the session begins. */
  async begin(): Promise<void> {
    const session = this.#session;
    const { moderation } = session;
    const kept = await session.seat.get(this.#key);
    const stored = v.safeParse(storedSchema, kept.ok ? kept.value : undefined);
    const texts = stored.success ? stored.output : [];
    for (const [text, kind, claims] of texts.toReversed())
      for (const claim of claims) moderation.writers.note(text, kind, claim);
    moderation.metWriters = new Set(texts.flatMap(([, , claims]) => claims.flatMap(writersIn)));
    // No other tab knows who wrote for the hall, so those texts are hidden until the review has them.
    this.#proxyLog.onWrites = () => this.#schedule(moderation.rules.hasRemoved ? 0 : reviewMs);
    session.listen((event) => this.#onEvent(event));
  }

  #onEvent(event: SessionEvent): void {
    const session = this.#session;
    if (event.type === 'epoch') this.#stores.clear();
    if (event.type === 'store') this.#onStore(event.from, event.entries);
    if (!session.isFacilitator) return;
    if (event.type === 'otherStore') {
      session.moderation.writers.noteStore(event.report, event.from);
      this.#onStore(event.from, event.report.entries);
    }
    if (event.type !== 'roomConfig') return;
    const before = this.#removals;
    this.#removals = removalsOf(session);
    this.#schedule((before === this.#removals ? reviewMs : 0) + this.#turn * turnMs);
  }

  #onStore(from: MemberId, entries: Entries): void {
    this.#stores.delete(from);
    this.#stores.set(from, entries);
    if (this.#session.isFacilitator) this.#schedule(reviewMs + this.#turn * turnMs);
  }

  /** How many facilitators are ahead of this one, and present. */
  get #turn(): number {
    const { id, facilitators, presence } = this.#session;
    const ahead = facilitators.slice(0, facilitators.indexOf(id));
    return ahead.filter((one) => presence.facilitators.isHere(one)).length;
  }

  #schedule(delayMs: number): void {
    const { clock } = this.#session;
    const at = clock.now() + delayMs;
    if (this.#due && this.#due.at <= at) return;
    if (this.#due) clock.clear(this.#due.timer);
    this.#due = { at, timer: clock.setTimeout(() => this.#run(), delayMs) };
  }

  #run(): void {
    const { isFacilitator, moderation } = this.#session;
    this.#due = null;
    if (!isFacilitator) return;
    const entries = [...this.#stores]
      .reverse()
      .flatMap(([from, all]) => (moderation.isRemoved(from) ? [] : all));
    const inStore = new Set(entries.flat().map(truncateText));
    this.#storeWriters(inStore);
    if (moderation.rules.hasRemoved)
      this.#review([...inStore].filter((text) => text !== '' && !isSampleText(text)));
  }

  /** Signs a new review if the room config lacks a verdict on the store or on the hall's writes. */
  #review(inStore: readonly string[]): void {
    const { id, moderation } = this.#session;
    const { reviews } = moderation.rules;
    const ofOthers = new Set(reviews.flatMap((one) => (one.id === id ? [] : one.shown)));
    const proxied = this.#proxyLog.admittedTexts();
    const isShown = (text: string): boolean =>
      moderation.hasWriter(text, (one) => {
        const fingerprint = textFingerprintOf(one);
        return proxied.has(fingerprint) || ofOthers.has(fingerprint) || undefined;
      });
    const verdicts = new Map<string, boolean>();
    const add = (fingerprint: string, verdictOf: () => boolean): void => {
      if (verdicts.size >= reviewedTextsMax || ofOthers.has(fingerprint)) return;
      verdicts.set(fingerprint, verdictOf());
    };
    for (const text of inStore) add(textFingerprintOf(text), () => isShown(text));
    for (const fingerprint of proxied) add(fingerprint, () => true);
    const isListed = ([one, verdict]: readonly [string, boolean]): boolean =>
      moderation.verdicts.get(one) === verdict;
    if (reviews.length > 0 && [...verdicts].every(isListed)) return;
    // Other screens show more of the store than a watcher does, and they show logs.
    for (const { text } of this.#written().slice(0, storedTextsMax))
      if (isShown(text)) add(textFingerprintOf(text), () => true);
    const having = (verdict: boolean): string[] =>
      [...verdicts.keys()].filter((one) => verdicts.get(one) === verdict);
    const review = {
      id,
      removals: removalsOf(this.#session),
      shown: having(true),
      withheld: having(false),
    };
    void this.#facilitator.moderate(setReview(review));
  }

  #storeWriters(inStore: ReadonlySet<string>): void {
    const { moderation, seat } = this.#session;
    if (moderation.writers.version === this.#storedVersion) return;
    this.#storedVersion = moderation.writers.version;
    const all = this.#written();
    const current = all.filter(({ text }) => inStore.has(text));
    const bases = new Set(
      current.flatMap(({ text, extensions }) =>
        [...extensions.values()].map(({ from }) => text.slice(0, from)),
      ),
    );
    const texts = [...new Set([...current, ...all.filter(({ text }) => bases.has(text)), ...all])];
    const stored = texts.slice(0, storedTextsMax).map((one) => {
      const claims = claimsOf(one).filter((claim) =>
        writersIn(claim).every((id) => moderation.hasEntered(id)),
      );
      return [one.text, one.kind, claims] as const;
    });
    moderation.metWriters = new Set(stored.flatMap(([, , claims]) => claims.flatMap(writersIn)));
    void seat.put(this.#key, stored);
  }

  /** The keys and values that this tab knows, the newest first. */
  #written(): readonly TextAuthorship[] {
    return this.#session.moderation.writers.newest().filter(({ kind }) => kind !== 'words');
  }

  get #key(): string {
    return `writers/${this.#session.code}`;
  }
}
