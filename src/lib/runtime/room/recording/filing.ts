/**
 * Sanitizes a member's recording: it stays that member's own, whatever it contains (T4). No byte of an answer is copied
 * into a saved run: each line is checked and written again, so that an answer cannot damage or continue another's
 * recording.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { budgets } from '#runtime/budget/limits.ts';
import { msFor, pauses, Stopwatch } from '#runtime/budget/time.ts';
import { genesisDigest, type Genesis } from '../epoch/genesis.ts';
import type { Anonymizer } from './anonymous.ts';
import { parseLine, type LifeLine, type SavedLine } from './lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, readLines, textOf } from './text.ts';

/** Text that is compressed at once, in characters. */
const pieceCharacters = 262_144;
/** Lines of one recording that need no packed bytes: its share of what a reader allows the whole file. */
const freeLines = budgets.run.lines.count / budgets.run.membersMax;

const encoder = new TextEncoder();

export interface Filed {
  /** The valid lines, up to the first invalid one. Each incarnation begins a new gzip file. */
  readonly packed: readonly Bytes[];
  /** `invalid`: a line was not valid, not the sender's own, or over its budget. `late`: the saver had no more time. */
  readonly end: 'whole' | 'invalid' | 'late';
}

export interface FilingOptions {
  /** The genesis of the epoch that runs now. */
  readonly current: () => Genesis | null;
  /** `null`: the file keeps names and values. */
  readonly anonymizer: Anonymizer | null;
  readonly signal: AbortSignal;
}

/** Who has answered, as the saver knows it. */
export interface Sender {
  readonly id: MemberId;
  readonly name: string;
  /** Whether it is the saver itself. Its recording comes first, and says what the earlier epochs were. */
  readonly isSelf: boolean;
}

export class Filing {
  readonly #options: FilingOptions;
  /** The digest of each genesis in the saver's own recording, by epoch. */
  readonly #known = new Map<number, string>();
  readonly #spent = new Stopwatch();

  constructor(options: FilingOptions) {
    this.#options = options;
  }

  /** Rejects only if the signal is aborted. */
  async file(sender: Sender, answer: Bytes): Promise<Filed> {
    const { anonymizer, signal } = this.#options;
    const pause = pauses(signal);
    const writer = new Writer();
    this.#spent.resume();
    const begunMs = this.#spent.read();
    let end: Filed['end'] = 'whole';
    try {
      let lives = 0;
      for (const text of textsIn(answer)) {
        const spentMs = this.#spent.read();
        if (spentMs > budgets.saving.checkingMsMax) {
          end = 'late';
          break;
        }
        const isSlow = spentMs - begunMs > msFor(answer.byteLength, budgets.recording.work);
        if (isSlow && !sender.isSelf) throw new Error('it takes too long');
        if (await pause()) this.#spent.resume();
        if (text === null) continue;
        const line = this.#ownLine(sender, parseLine(text));
        if (line.type === 'life') lives++;
        if (lives === 0) throw new Error('a line has no head');
        if (lives > budgets.recording.livesMax) throw new Error('too many lives');
        const kept = anonymizer ? await anonymizer.line(line) : line;
        if (kept) await writer.add(kept);
      }
    } catch {
      signal.throwIfAborted();
      end = 'invalid';
    }
    await writer.flush().catch(() => (end = 'invalid'));
    return { packed: writer.packed, end };
  }

  /** `line` under the sender's true name. Throws if it speaks for the room or for somebody else. */
  #ownLine(sender: Sender, line: SavedLine): Exclude<SavedLine, { type: 'run' }> {
    if (line.type === 'run') throw new Error('a line about the room');
    if (line.type !== 'life') return line;
    if (line.member !== sender.id) throw new Error('the life of another member');
    if (sender.isSelf) this.#known.set(line.genesis.epoch, genesisDigest(line.genesis));
    else if (!this.#isOfRoom(line)) throw new Error('a false genesis');
    return { ...line, name: sender.name };
  }

  /** An epoch that the saver has not seen cannot be checked here. A replay compares the recordings of it. */
  #isOfRoom({ genesis }: LifeLine): boolean {
    const current = this.#options.current();
    if (!current || genesis.room !== current.room || genesis.epoch < 1) return false;
    const known =
      genesis.epoch < current.epoch ? this.#known.get(genesis.epoch) : genesisDigest(current);
    return known === undefined || known === genesisDigest(genesis);
  }
}

/** The lines of `answer`, and `null` after each slice of it, even one without lines. */
function* textsIn(answer: Bytes): Generator<string | null> {
  for (const { lines } of readLines(answer)) {
    yield* lines;
    yield null;
  }
}

/** Packs the lines of one recording. It throws before it keeps a piece for which a reader would refuse the file. */
class Writer {
  readonly packed: Bytes[] = [];
  #text = '';
  #lines = 0;
  #characters = 0;
  #bytes = 0;

  async add(line: SavedLine): Promise<void> {
    const text = textOf(line);
    // A number such as 1e20 grows when it is written again.
    if (text.length > budgets.json.charactersMax) throw new Error('a line is too long');
    if (line.type === 'life' || this.#text.length >= pieceCharacters) await this.flush();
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
    const { bytesMax, charactersMax } = budgets.recording;
    // A tab stops recording just after it has passed its limits.
    const isLarge = this.#bytes > 2 * bytesMax || this.#characters > 2 * charactersMax;
    const isRepeated = this.#lines > freeLines + budgets.run.lines.perByte * this.#bytes;
    if (isLarge || isRepeated) throw new Error('over its budget');
    this.packed.push(piece);
  }
}
