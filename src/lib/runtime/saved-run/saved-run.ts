/**
 * *Save this run*: writes this tab's chronicle and the replicas' recordings into one file (saved-run-format.ts). Only a
 * facilitator gets the recordings of other tabs.
 */
import { strToU8 } from 'fflate';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { Chronicle } from '#runtime/chronicle/chronicle.ts';
import { freeTextTag } from '#runtime/room/moderation/text-tags.ts';
import { Anonymizer, pseudonymsOf } from './anonymizer.ts';
import { ChronicleExport } from './chronicle-export.ts';
import type { ScreenFilter } from './hidden-texts.ts';
import { RecordingSanitizer, type SanitizedRecording } from './recording-sanitizer.ts';
import {
  describeChronicleGaps,
  type SavedRunHeader,
} from '#runtime/room/recording/saved-run-format.ts';
import type { ReceivedRecordings } from '#runtime/room/recording/recording-exchange.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { concatChunks, encodeJsonLine, toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { gzip } from '#runtime/platform/gzip.ts';

export interface SaveRunProgress {
  readonly step: 'asking' | 'writing' | 'checking';
  /** How many of the `all` tabs are done; while the chronicle is written, its share of 1. */
  readonly done: number;
  readonly all: number;
  /** The names of the members whose answers are still awaited. */
  readonly awaited?: readonly string[];
}

export interface SaveRunOptions {
  /** Whether to leave out the room's code, names, keys and values. */
  readonly anonymous: boolean;
  /** The members who get the first pseudonyms, so that a text beside the run can use the same ones. */
  readonly numberedFirst?: readonly MemberId[];
  /** The keys and values that stay in an anonymous chronicle. */
  readonly keptTexts?: ReadonlySet<string>;
  readonly onProgress: (progress: SaveRunProgress) => void;
  /** Cancels the saving, which then rejects. */
  readonly signal: AbortSignal;
  /** Ends the wait for other tabs. The file then has what has arrived. */
  readonly hurry?: AbortSignal;
}

/** What the screen that saves gives for the file. */
interface RunSource {
  readonly session: ScreenSession;
  readonly chronicle: Chronicle;
  /** A text may be hidden while the saver waits for other tabs. */
  readonly currentFilter: () => ScreenFilter;
}

export interface SavedRun {
  readonly file: Bytes;
  /** The members whose recordings are missing or incomplete, with real names even if the file is anonymous. */
  readonly missing: SavedRunHeader['missing'];
  /** One sentence for each thing that the chronicle lacks. */
  readonly gaps: readonly string[];
}

type Why = SavedRunHeader['missing'][number]['why'];

export async function buildSavedRun(source: RunSource, options: SaveRunOptions): Promise<SavedRun> {
  const { session } = source;
  const { onProgress, signal } = options;
  const seats = session.run?.membership.members ?? [];
  const voters = session.run?.setting.voters ?? [];
  const numbered = pseudonymsOf([...(options.numberedFirst ?? []), ...voters]);
  const nameOf = (id: MemberId): string => session.moderation.names.get(id) ?? numbered(id);

  const [answers] = await Promise.all([
    answersTo(session, nameOf, options),
    session.operations.catchUpWithAll(inputBudgets.saving.operationsMsMax),
  ]);
  const filter = source.currentFilter();
  const chronicle = new ChronicleExport(source.chronicle, session.moderation, filter);
  const anonymizer = options.anonymous ? anonymizerOf(session, filter, numbered, options) : null;
  const events = await packChronicle(chronicle, anonymizer, options);
  const sanitizer = new RecordingSanitizer({
    current: () => session.run?.genesis ?? null,
    anonymizer,
    hides: (line) => chronicle.hides(line),
    signal,
  });
  const chunks: Bytes[] = [];
  const expected = new Set([...seats, ...chronicle.incarnations.keys()]);
  const withoutAnswer = session.trustedFacilitators.includes(session.id) ? 'left' : 'unasked';
  const whys = new Map<MemberId, Why | null>([...expected].map((id) => [id, withoutAnswer]));
  for (const [i, [id, answer]] of answers.entries()) {
    onProgress({ step: 'checking', done: i, all: answers.length });
    const sender = { id, name: nameOf(id), isSelf: id === session.id };
    const sanitized = await sanitizer.file(sender, answer.packed);
    for (const piece of sanitized.packed) chunks.push(piece);
    const why = whyMissing(answer, sanitized, chronicle.incarnations.get(id));
    // Do not report an empty answer from a watcher as missing: only seats are expected to have a recording.
    if (expected.has(id) || answer.packed.byteLength > 0) whys.set(id, why);
  }

  const missing = [...whys].flatMap(([member, why]) =>
    why === null ? [] : { member, name: nameOf(member), why },
  );
  const head: SavedRunHeader = {
    type: 'run',
    version: storedFormats.savedRun.version,
    room: anonymizer ? '' : session.code,
    savedAt: session.clock.wallClock(),
    anonymous: options.anonymous,
    missing: missing
      .slice(0, inputBudgets.run.membersMax)
      .map(({ member, name, why }) =>
        anonymizer
          ? { member: anonymizer.idOf(member), name: numbered(member), why }
          : { member, name, why },
      ),
    names: [...chronicle.members].flatMap((id) => {
      const name = anonymizer ? numbered(id) : chronicle.nameOf(id);
      return name ? [[anonymizer?.idOf(id) ?? id, name] as const] : [];
    }),
    recordBytes: events.reduce((sum, { length }) => sum + length, 0),
    gaps: chronicle.gaps,
    omitted: [...chronicle.omitted],
  };
  const file = await concatChunks([await gzip([encodeJsonLine(head)]), ...events, ...chunks]);
  signal.throwIfAborted();
  return { file, missing, gaps: describeChronicleGaps(head) };
}

function anonymizerOf(
  session: ScreenSession,
  filter: ScreenFilter,
  nameOf: (id: MemberId) => string,
  { keptTexts = new Set() }: SaveRunOptions,
): Anonymizer {
  const samples = [...keptTexts].filter((text) => filter(freeTextTag(text)) === text);
  const messageNames = session.moderation.writers
    .newest()
    .flatMap(({ text, kind, claims }) => (kind === 'words' && claims.size > 1 ? text : []));
  return new Anonymizer(nameOf, { samples, messageNames });
}

async function packChronicle(
  chronicle: ChronicleExport,
  anonymizer: Anonymizer | null,
  { onProgress, signal }: SaveRunOptions,
): Promise<Bytes[]> {
  const packed: Bytes[] = [];
  for await (const { lines, share } of chronicle.lines(anonymizer)) {
    onProgress({ step: 'writing', done: share, all: 1 });
    if (lines.length > 0) packed.push(await gzip([strToU8(lines.map(toJsonLine).join(''))]));
    signal.throwIfAborted();
  }
  return packed;
}

/**
 * Collects the recordings: this tab's own first, then the others from smallest to largest, so that a large one cannot
 * use up the time for checking the small ones.
 */
async function answersTo(
  { recordings, members, id: self, trustedFacilitators }: ScreenSession,
  nameOf: (id: MemberId) => string,
  { onProgress, signal, hurry }: SaveRunOptions,
): Promise<readonly (readonly [MemberId, ReceivedRecordings])[]> {
  const others = trustedFacilitators.includes(self)
    ? members.present().filter(({ id }) => id !== self)
    : [];
  const waiting = new AbortController();
  for (const one of [signal, hurry]) one?.addEventListener('abort', () => waiting.abort());
  if (hurry?.aborted) waiting.abort();
  const pending = new Set([self, ...others.map(({ id }) => id)]);
  const all = pending.size;
  let bytes = 0;
  const reportAnswerOf = (member: MemberId): void => {
    pending.delete(member);
    const awaited = [...pending].filter((id) => id !== self).map(nameOf);
    if (!signal.aborted) onProgress({ step: 'asking', done: all - pending.size, all, awaited });
  };
  const hasSpaceFor = (more: number): boolean => (bytes += more) <= inputBudgets.run.bytesMax;
  const asked = others.map(async ({ id }) => {
    const answer = await recordings.of(id, { signal: waiting.signal, hasSpaceFor });
    reportAnswerOf(id);
    return [id, answer] as const;
  });
  const own = { packed: await recordings.own(), isWhole: true };
  hasSpaceFor(own.packed.byteLength);
  reportAnswerOf(self);
  const answers = await Promise.all(asked);
  signal.throwIfAborted();
  return [[self, own], ...answers.sort(([, a], [, b]) => a.packed.length - b.packed.length)];
}

/** @param seen the member's incarnations that the saver's chronicle has */
function whyMissing(
  { packed, isWhole }: ReceivedRecordings,
  { end, incarnations }: SanitizedRecording,
  seen: ReadonlySet<number> = new Set(),
): Why | null {
  if (!isWhole) return packed.byteLength === 0 ? 'silent' : 'late';
  if (packed.byteLength === 0) return 'unrecorded';
  if (end !== 'whole') return end;
  const ends = new Set(incarnations.values());
  if (ends.has('stopped')) return 'stopped';
  if (ends.has('full')) return 'full';
  if ([...seen].some((incarnation) => !incarnations.has(incarnation))) return 'dropped';
  return ends.has('lost') ? 'lost' : null;
}
