/**
 * Plays a saved run again. New cores are stepped through every event of every recorded incarnation. All their effects, with
 * every write to the disk, must equal the recorded ones. Whatever is wrong in a recording counts only against the
 * member that it belongs to (T4).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { inputBudgets, formatThousands, OverBudgetError } from '#runtime/budget/limits.ts';
import { timeBudgetMsFor, Stopwatch, type TimeSource } from '#runtime/budget/time-budget.ts';
import { genesisDigest } from '#runtime/membership/genesis.ts';
import {
  isIncarnationHeader,
  isChronicleLine,
  parseSavedRunLine,
  type IncarnationHeader,
  type SavedRunHeader,
} from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readGzipLines } from '#runtime/room/recording/gzip-lines.ts';
import { ReplayedIncarnation, type IncarnationPosition } from './replayed-incarnation.ts';
import { describeRunProblem } from './read-run.ts';

export interface ReplayedRun {
  readonly run: SavedRunHeader;
  readonly incarnations: readonly ReplayedIncarnation[];
  /** The members whose recordings were skipped because they took too long to replay. */
  readonly skipped: readonly MemberId[];
}

export type ReplayOutcome =
  | ({ readonly ok: true } & ReplayedRun)
  /** `error` says why this is no saved run of this version, where it is damaged, or which budget it exceeds. */
  | { readonly ok: false; readonly error: string };

/** Called before each line, with the fraction of the file that is done (0 to 1) and the member being replayed. */
export type ReplayProgressCallback = (share: number, member: MemberId | null) => unknown;

export interface ReplayOptions {
  /** Members whose recordings to skip. */
  readonly skipped?: readonly MemberId[];
  /**
   * The clock for the time limits. Omit it to replay without limits a file that has already passed the supervised
   * replay (`supervised-replay.ts`).
   */
  readonly now?: TimeSource;
  /** Returns the sandbox for the incarnation with this index in the file. Without it, untrusted code does not run. */
  readonly sandboxFor?: ((incarnation: number, member: MemberId) => Promise<Sandbox>) | undefined;
}

export async function replaySavedRun(
  file: Bytes,
  onProgress: ReplayProgressCallback,
  options: ReplayOptions = {},
): Promise<ReplayOutcome> {
  const reader = new Reader(options, (member) => onProgress(share, member));
  let share = 0;
  try {
    for (const { lines, read, start } of readGzipLines(file)) {
      reader.reach(read, start);
      for (const text of lines) await reader.readLine(text);
      share = read / file.byteLength;
      await onProgress(share, null);
    }
  } catch (error) {
    return failure(describeRunProblem(error, reader.run ? reader.number : 0));
  }
  const { run, incarnations, skipped } = reader;
  if (!run) return failure(noRun);
  refuseOtherGeneses(incarnations);
  return { ok: true, run, incarnations, skipped: [...skipped] };
}

const failure = (error: string): ReplayOutcome => ({ ok: false, error });
const noRun = 'This is no saved run of Synod, or it is damaged.';
const tooMuchWork = 'Its steps take too long, or one of them does not end.';

/** The resources that the replay of one member's recordings has used. */
interface MemberUsage {
  ms: number;
  bytes: number;
  proofCharacters: number;
}

class Reader {
  run: SavedRunHeader | null = null;
  readonly incarnations: ReplayedIncarnation[] = [];
  readonly skipped: Set<MemberId>;
  /** The number of the line that was read last, from 1. */
  number = 0;
  readonly #announce: (member: MemberId) => ReturnType<ReplayProgressCallback>;
  readonly #spent: Stopwatch | null;
  readonly #sandboxFor: ReplayOptions['sandboxFor'];
  readonly #usages = new Map<MemberId, MemberUsage>();
  /** The compressed bytes that have been read: in total, and in the current chunk. */
  #read = 0;
  #sliceBytes = 0;
  /** Where the next incarnation would begin. */
  #position: IncarnationPosition = { start: -1, incarnations: 0 };

  constructor(
    { skipped, now, sandboxFor }: ReplayOptions,
    announce: (member: MemberId) => ReturnType<ReplayProgressCallback>,
  ) {
    this.skipped = new Set(skipped);
    this.#spent = now ? new Stopwatch(now) : null;
    this.#announce = announce;
    this.#sandboxFor = sandboxFor;
  }

  /** Advances the read position: the next lines end before byte `read`, in the gzip file that begins at `start`. */
  reach(read: number, start: number): void {
    if (start !== this.#position.start) this.#position = { start, incarnations: 0 };
    if (read > this.#read) {
      this.#sliceBytes = read - this.#read;
      this.#read = read;
      const incarnation = this.incarnations.at(-1);
      if (incarnation) this.#usageOf(incarnation.member).bytes += this.#sliceBytes;
    }
    this.#readTime();
  }

  async readLine(text: string): Promise<void> {
    this.number++;
    const incarnation = this.incarnations.at(-1);
    if (this.run && !incarnation && isChronicleLine(text)) return;
    if (incarnation && this.skipped.has(incarnation.member) && !isIncarnationHeader(text)) return;
    const beforeMs = this.#readTime();
    const line = parseSavedRunLine(text);
    if (line.type === 'run' && this.number === 1) this.run = line;
    else if (line.type === 'life' && this.run) await this.#begin(line, this.run);
    else if (line.type === 'run' || line.type === 'life' || !incarnation) {
      throw new Error('lines are in the wrong order');
    } else {
      const usage = this.#usageOf(incarnation.member);
      if (line.type === 'proof') usage.proofCharacters += text.length;
      if (line.type === 'proof' && usage.proofCharacters > proofCharactersMax) return;
      await this.#announce(incarnation.member);
      await incarnation.playLine(line);
      // The page will compute summaries for the stage, so the supervised replay tries some within its time limit.
      if (this.#spent && incarnation.steps % summaryEvery === 1) void incarnation.summary;
    }
    this.#charge(this.#readTime() - beforeMs);
  }

  async #begin(head: IncarnationHeader, { anonymous }: SavedRunHeader): Promise<void> {
    const { membersMax, incarnationsMax } = inputBudgets.run;
    this.#usageOf(head.member);
    if (this.#usages.size > membersMax || this.incarnations.length >= incarnationsMax) {
      throw new OverBudgetError(
        `it has more than ${membersMax} tabs or ${formatThousands(incarnationsMax)} starts`,
      );
    }
    await this.#announce(head.member);
    this.incarnations.at(-1)?.close();
    const position = this.#position;
    this.#position = { ...position, incarnations: position.incarnations + 1 };
    const loadSandbox = this.#sandboxFor?.bind(null, this.incarnations.length, head.member);
    this.incarnations.push(
      this.skipped.has(head.member)
        ? ReplayedIncarnation.refused(head, tooMuchWork)
        : await ReplayedIncarnation.begin(head, { anonymous, position, loadSandbox }),
    );
  }

  #charge(ms: number): void {
    const member = this.incarnations.at(-1)?.member;
    if (member === undefined) return;
    const usage = this.#usageOf(member);
    usage.ms += ms;
    if (usage.ms <= timeBudgetMsFor(usage.bytes, inputBudgets.recording.work)) return;
    this.skipped.add(member);
    for (const incarnation of this.incarnations)
      if (incarnation.member === member) incarnation.refuse(tooMuchWork);
  }

  /**
   * Returns the elapsed time in ms.
   * @throws OverBudgetError if it exceeds the limit for the bytes read so far
   */
  #readTime(): number {
    const ms = this.#spent?.read() ?? 0;
    if (ms <= timeBudgetMsFor(this.#read, inputBudgets.run.work)) return ms;
    throw new OverBudgetError('it takes much longer than a run of its size');
  }

  #usageOf(member: MemberId): MemberUsage {
    const usage = this.#usages.get(member) ?? {
      ms: 0,
      bytes: this.#sliceBytes,
      proofCharacters: 0,
    };
    this.#usages.set(member, usage);
    return usage;
  }
}

const { proofCharactersMax } = inputBudgets.recording;
const summaryEvery = 32;

/**
 * Refuses each incarnation whose genesis differs from the one that most members recorded for that epoch. In a tie, the
 * first genesis in the file wins, which comes from the member that saved the file.
 */
function refuseOtherGeneses(incarnations: readonly ReplayedIncarnation[]): void {
  const digests = incarnations.map(({ head }) => genesisDigest(head.genesis));
  const members = new Map<string, Set<MemberId>>();
  for (const [i, digest] of digests.entries()) {
    members.set(
      digest,
      (members.get(digest) ?? new Set()).add((incarnations[i] as ReplayedIncarnation).member),
    );
  }
  const votesFor = (digest = ''): number => members.get(digest)?.size ?? 0;
  const chosen = new Map<number, string | undefined>();
  for (const [i, { epoch }] of incarnations.entries()) {
    if (votesFor(digests[i]) > votesFor(chosen.get(epoch))) chosen.set(epoch, digests[i]);
  }
  for (const [i, incarnation] of incarnations.entries()) {
    if (digests[i] === chosen.get(incarnation.epoch)) continue;
    incarnation.refuse('It describes its epoch differently from the other recordings.');
  }
}
