/**
 * Sanitizes a member's recording: it stays that member's own, whatever it contains (T4). No byte of an answer is copied
 * into a saved run: each line is checked and written again, so that an answer cannot damage or continue another's
 * recording.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { timeBudgetMsFor, createEventLoopYielder, Stopwatch } from '#runtime/budget/time-budget.ts';
import { genesisDigest, type Genesis } from '#runtime/membership/genesis.ts';
import type { Anonymizer } from './anonymizer.ts';
import {
  parseSavedRunLine,
  type IncarnationHeader,
  type RecordingEndReason,
  type SavedRunLine,
} from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readGzipLines, toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { gzip } from '#runtime/platform/gzip.ts';

/** How many characters of text are compressed into one chunk. */
const pieceCharacters = 262_144;
/** How many lines a recording may have regardless of its compressed size: its quota of the whole file's allowance. */
const freeLines = inputBudgets.run.lines.count / inputBudgets.run.membersMax;

const encoder = new TextEncoder();

export interface SanitizedRecording {
  /** The valid lines, up to the first invalid one. Each incarnation begins a new gzip file. */
  readonly packed: readonly Bytes[];
  /**
   * Why sanitizing ended. `invalid`: a line was malformed, not the sender's own, or over its budget. `late`: the time
   * for saving the run ran out. `hidden`: all was read, but some incarnations are left out.
   */
  readonly end: 'whole' | 'invalid' | 'late' | 'hidden';
  /** The number of each incarnation that was read, and why its recording ends; `null` if it goes on. */
  readonly incarnations: ReadonlyMap<number, RecordingEndReason | null>;
}

export interface RecordingSanitizerOptions {
  /** The genesis of the epoch that runs now. */
  readonly current: () => Genesis | null;
  /** Anonymizes each line; `null` if the saved file keeps names and values. */
  readonly anonymizer: Anonymizer | null;
  /** Whether a line has something that the facilitator has hidden. Its whole incarnation is then left out. */
  readonly hides: (line: SavedRunLine) => boolean;
  readonly signal: AbortSignal;
}

/** The member who sent a recording, as known to the tab that saves the run. */
export interface RecordingSender {
  readonly id: MemberId;
  readonly name: string;
  /** Whether the sender is the tab that saves the run. Its recording comes first, and defines the earlier epochs. */
  readonly isSelf: boolean;
}

export class RecordingSanitizer {
  readonly #options: RecordingSanitizerOptions;
  /** The digest of each genesis in the saver's own recording, by epoch. */
  readonly #known = new Map<number, string>();
  readonly #spent = new Stopwatch();

  constructor(options: RecordingSanitizerOptions) {
    this.#options = options;
  }

  /** Validates and re-encodes the recording that `sender` sent. Rejects only if the signal is aborted. */
  async file(sender: RecordingSender, answer: Bytes): Promise<SanitizedRecording> {
    const { anonymizer, hides, signal } = this.#options;
    const pause = createEventLoopYielder(signal);
    const writer = new Writer();
    this.#spent.resume();
    const begunMs = this.#spent.read();
    let end: SanitizedRecording['end'] = 'whole';
    const ends = new Map<number, RecordingEndReason | null>();
    try {
      let incarnations = 0;
      let current = 0;
      let isHidden = false;
      for (const text of textsIn(answer)) {
        const spentMs = this.#spent.read();
        if (spentMs > inputBudgets.saving.checkingMsMax) {
          end = 'late';
          break;
        }
        const isSlow =
          spentMs - begunMs > timeBudgetMsFor(answer.byteLength, inputBudgets.recording.work);
        if (isSlow && !sender.isSelf) throw new Error('it takes too long');
        if (await pause()) this.#spent.resume();
        if (text === null) continue;
        const line = this.#ownLine(sender, parseSavedRunLine(text));
        if (line.type === 'life') incarnations++;
        if (incarnations === 0) throw new Error('a line has no head');
        if (incarnations > inputBudgets.recording.incarnationsMax)
          throw new Error('too many incarnations');
        if (line.type === 'life') {
          await writer.begin();
          isHidden = false;
          current = line.incarnation;
          ends.set(current, null);
        }
        if (line.type === 'end') ends.set(current, line.why);
        isHidden ||= !anonymizer && hides(line);
        if (isHidden) {
          writer.dropIncarnation();
          end = 'hidden';
          continue;
        }
        const output = anonymizer ? await anonymizer.line(line) : line;
        if (output) await writer.add(output);
      }
    } catch {
      signal.throwIfAborted();
      end = 'invalid';
    }
    await writer.flush().catch(() => (end = 'invalid'));
    return { packed: writer.packed, end, incarnations: ends };
  }

  /** Returns `line` with the sender's real name. Throws if the line is about the whole room or another member. */
  #ownLine(sender: RecordingSender, line: SavedRunLine): Exclude<SavedRunLine, { type: 'run' }> {
    if (line.type === 'run') throw new Error('a line about the room');
    if (line.type !== 'life') return line;
    if (line.member !== sender.id) throw new Error('the incarnation of another member');
    if (sender.isSelf) this.#known.set(line.genesis.epoch, genesisDigest(line.genesis));
    else if (!this.#isOfRoom(line)) throw new Error('a false genesis');
    return { ...line, name: sender.name };
  }

  /** Whether the genesis belongs to this room. Past epochs that this tab has not seen pass; a replay checks them. */
  #isOfRoom({ genesis }: IncarnationHeader): boolean {
    const current = this.#options.current();
    if (!current || genesis.room !== current.room || genesis.epoch < 1) return false;
    const known =
      genesis.epoch < current.epoch ? this.#known.get(genesis.epoch) : genesisDigest(current);
    return known === undefined || known === genesisDigest(genesis);
  }
}

/** The lines of `answer`, and `null` after each slice of it, even one without lines. */
function* textsIn(answer: Bytes): Generator<string | null> {
  for (const { lines } of readGzipLines(answer)) {
    yield* lines;
    yield null;
  }
}

/** Compresses the lines of one recording. Throws instead of keeping a chunk that would exceed a reader's limits. */
class Writer {
  readonly packed: Bytes[] = [];
  #text = '';
  #lines = 0;
  #characters = 0;
  #bytes = 0;
  /** The index in `packed` at which the present incarnation begins. */
  #start = 0;

  async begin(): Promise<void> {
    await this.flush();
    this.#start = this.packed.length;
  }

  dropIncarnation(): void {
    this.#text = '';
    this.packed.length = this.#start;
  }

  async add(line: SavedRunLine): Promise<void> {
    const text = toJsonLine(line);
    // Check the length again, because serializing can make a line longer: 1e20 becomes 21 digits.
    if (text.length > inputBudgets.json.charactersMax) throw new Error('a line is too long');
    if (this.#text.length >= pieceCharacters) await this.flush();
    this.#text += text;
    this.#lines++;
  }

  async flush(): Promise<void> {
    const text = this.#text;
    this.#text = '';
    if (text === '') return;
    const piece = await gzip([encoder.encode(text)]);
    this.#bytes += piece.byteLength;
    this.#characters += text.length;
    const { bytesMax, charactersMax } = inputBudgets.recording;
    // Allow twice the limits, because an honest tab stops recording only after it has passed them.
    const isLarge = this.#bytes > 2 * bytesMax || this.#characters > 2 * charactersMax;
    const isRepeated = this.#lines > freeLines + inputBudgets.run.lines.perByte * this.#bytes;
    if (isLarge || isRepeated) throw new Error('over its budget');
    this.packed.push(piece);
  }
}
