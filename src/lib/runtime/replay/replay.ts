/**
 * Plays a saved run again. New cores are stepped through every event of every recorded incarnation. All their effects, with
 * every write to the disk, must equal the recorded ones. Whatever is wrong in a recording counts only against the
 * member that it belongs to (T4).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { budgets, grouped, OverBudget } from '#runtime/budget/limits.ts';
import { msFor, Stopwatch, type Now } from '#runtime/budget/time.ts';
import { genesisDigest } from '#runtime/room/epoch/genesis.ts';
import { isHead, parseLine, type LifeLine, type RunLine } from '#runtime/room/recording/lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readLines } from '#runtime/room/recording/text.ts';
import { FormatVersionError } from '#runtime/version/formats.ts';
import { ReplayedLife, type LifePosition } from './life.ts';

export interface Replayed {
  readonly run: RunLine;
  readonly lives: readonly ReplayedLife[];
  /** The members whose recordings were too much work, and were skipped. */
  readonly skipped: readonly MemberId[];
}

export type ReplayOutcome =
  | ({ readonly ok: true } & Replayed)
  /** `error` says why this is no saved run of this version, where it is damaged, or which budget it exceeds. */
  | { readonly ok: false; readonly error: string };

/** Called before each line, with the share of the file that is done, from 0 to 1, and the member that is played. */
export type Done = (share: number, member: MemberId | null) => unknown;

export interface ReplayOptions {
  /** Members whose recordings to skip. */
  readonly skipped?: readonly MemberId[];
  /**
   * The clock for the budgets of time. Without it there are none: the file has already played under supervision
   * (`trial.ts`).
   */
  readonly now?: Now;
  /** The sandbox for an incarnation, by its number in the file, from 0. Without it, strangers' code does not run. */
  readonly sandboxFor?: ((life: number, member: MemberId) => Promise<Sandbox>) | undefined;
}

export async function replay(
  file: Bytes,
  done: Done,
  options: ReplayOptions = {},
): Promise<ReplayOutcome> {
  const reader = new Reader(options, (member) => done(share, member));
  let share = 0;
  try {
    for (const { lines, read, start } of readLines(file)) {
      reader.reach(read, start);
      for (const text of lines) await reader.readLine(text);
      share = read / file.byteLength;
      await done(share, null);
    }
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    const { run, number } = reader;
    if (error instanceof OverBudget) return failure(`The file is too much to play: ${why}.`);
    if (!run && error instanceof FormatVersionError) return failure(why);
    if (!run) return failure(`${noRun} (${why})`);
    return failure(`The file is damaged at or after line ${number}: ${why}.`);
  }
  const { run, lives, skipped } = reader;
  if (!run) return failure(noRun);
  refuseOtherGeneses(lives);
  return { ok: true, run, lives, skipped: [...skipped] };
}

const failure = (error: string): ReplayOutcome => ({ ok: false, error });
const noRun = 'This is no saved run of Synod, or it is damaged.';
const tooMuchWork = 'Its steps take too long, or one of them does not end.';

/** What the recordings of one member have used. */
interface Account {
  ms: number;
  bytes: number;
  proofCharacters: number;
}

class Reader {
  run: RunLine | null = null;
  readonly lives: ReplayedLife[] = [];
  readonly skipped: Set<MemberId>;
  /** Of the last line, from 1. */
  number = 0;
  readonly #announce: (member: MemberId) => ReturnType<Done>;
  readonly #spent: Stopwatch | null;
  readonly #sandboxFor: ReplayOptions['sandboxFor'];
  readonly #accounts = new Map<MemberId, Account>();
  /** Packed bytes so far, and those of the present slice. */
  #read = 0;
  #sliceBytes = 0;
  /** Where the next incarnation would begin. */
  #place: LifePosition = { start: -1, lives: 0 };

  constructor(
    { skipped, now, sandboxFor }: ReplayOptions,
    announce: (member: MemberId) => ReturnType<Done>,
  ) {
    this.skipped = new Set(skipped);
    this.#spent = now ? new Stopwatch(now) : null;
    this.#announce = announce;
    this.#sandboxFor = sandboxFor;
  }

  /** The next lines end before byte `read`, in the gzip file that begins at `start`. */
  reach(read: number, start: number): void {
    if (start !== this.#place.start) this.#place = { start, lives: 0 };
    if (read > this.#read) {
      this.#sliceBytes = read - this.#read;
      this.#read = read;
      const life = this.lives.at(-1);
      if (life) this.#accountOf(life.member).bytes += this.#sliceBytes;
    }
    this.#readTime();
  }

  async readLine(text: string): Promise<void> {
    this.number++;
    const life = this.lives.at(-1);
    if (life && this.skipped.has(life.member) && !isHead(text)) return;
    const beforeMs = this.#readTime();
    const line = parseLine(text);
    if (line.type === 'run' && this.number === 1) this.run = line;
    else if (line.type === 'life' && this.run) await this.#begin(line, this.run);
    else if (line.type === 'run' || line.type === 'life' || !life) {
      throw new Error('lines are in the wrong order');
    } else {
      const account = this.#accountOf(life.member);
      if (line.type === 'proof') account.proofCharacters += text.length;
      if (line.type === 'proof' && account.proofCharacters > proofCharactersMax) return;
      await this.#announce(life.member);
      await life.playLine(line);
      // A stage also needs its summaries, so the supervised replay makes some.
      if (this.#spent && life.steps % summaryEvery === 1) void life.summary;
    }
    this.#charge(this.#readTime() - beforeMs);
  }

  async #begin(head: LifeLine, { anonymous }: RunLine): Promise<void> {
    const { membersMax, livesMax } = budgets.run;
    this.#accountOf(head.member);
    if (this.#accounts.size > membersMax || this.lives.length >= livesMax) {
      throw new OverBudget(`it has more than ${membersMax} tabs or ${grouped(livesMax)} starts`);
    }
    await this.#announce(head.member);
    this.lives.at(-1)?.close();
    const place = this.#place;
    this.#place = { ...place, lives: place.lives + 1 };
    const loadSandbox = this.#sandboxFor?.bind(null, this.lives.length, head.member);
    this.lives.push(
      this.skipped.has(head.member)
        ? ReplayedLife.refused(head, tooMuchWork)
        : await ReplayedLife.begin(head, { anonymous, place, loadSandbox }),
    );
  }

  #charge(ms: number): void {
    const member = this.lives.at(-1)?.member;
    if (member === undefined) return;
    const account = this.#accountOf(member);
    account.ms += ms;
    if (account.ms <= msFor(account.bytes, budgets.recording.work)) return;
    this.skipped.add(member);
    for (const life of this.lives) if (life.member === member) life.refuse(tooMuchWork);
  }

  /** The time so far, in ms. @throws OverBudget */
  #readTime(): number {
    const ms = this.#spent?.read() ?? 0;
    if (ms <= msFor(this.#read, budgets.run.work)) return ms;
    throw new OverBudget('it takes much longer than a run of its size');
  }

  #accountOf(member: MemberId): Account {
    const account = this.#accounts.get(member) ?? {
      ms: 0,
      bytes: this.#sliceBytes,
      proofCharacters: 0,
    };
    this.#accounts.set(member, account);
    return account;
  }
}

const { proofCharactersMax } = budgets.recording;
const summaryEvery = 32;

/** An epoch has the genesis that most members recorded; in a tie, the first in the file, which is the saver's. */
function refuseOtherGeneses(lives: readonly ReplayedLife[]): void {
  const digests = lives.map(({ head }) => genesisDigest(head.genesis));
  const members = new Map<string, Set<MemberId>>();
  for (const [i, digest] of digests.entries()) {
    members.set(digest, (members.get(digest) ?? new Set()).add((lives[i] as ReplayedLife).member));
  }
  const votesFor = (digest = ''): number => members.get(digest)?.size ?? 0;
  const chosen = new Map<number, string | undefined>();
  for (const [i, { epoch }] of lives.entries()) {
    if (votesFor(digests[i]) > votesFor(chosen.get(epoch))) chosen.set(epoch, digests[i]);
  }
  for (const [i, life] of lives.entries()) {
    if (digests[i] === chosen.get(life.epoch)) continue;
    life.refuse('It describes its epoch differently from the other recordings.');
  }
}
