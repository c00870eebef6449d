/**
 * Manages students' source files in a room: this seat's file and its printed output, the other members' claims about
 * their files, and the file that a facilitator offers.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { printedLinesMax } from '#runtime/tab/worker-messages.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import type { GossipItem } from '../gossip/gossip.ts';
import { gossipDigestOf, type GossipSummaryOf } from '../gossip/messages.ts';
import type { FileClaim, FileMessage } from './messages.ts';
import {
  SeatFile,
  type ChosenFile,
  type SeatFileOptions,
  type SetAsideFile,
  type StudentDraft,
} from './seat-file.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export interface RoomFilesOptions extends SeatFileOptions {
  readonly platform: Pick<Platform, 'load'>;
  readonly self: MemberId;
  /** The running epoch; `null` in the lobby. */
  readonly run: () => Pick<EpochRun, 'setting' | 'machine' | 'restart'> | null;
  readonly facilitators: () => readonly MemberId[];
  readonly send: (to: MemberId, message: FileMessage) => void;
  readonly broadcast: (message: FileMessage) => void;
  readonly changed: () => void;
}

export interface OfferedFile {
  readonly from: MemberId;
  readonly source: string;
}

/** All that a screen shows of the files. */
export interface RoomFilesState {
  /** What this seat runs, or will run. */
  readonly file: ChosenFile;
  /** This seat's own file while the sample runs in its place; otherwise `null`. */
  readonly setAside: SetAsideFile | null;
  readonly draft: StudentDraft | null;
  /** The latest lines that this seat's file has printed, oldest first. They never leave this tab. */
  readonly prints: readonly string[];
  /** The newest offer of a facilitator. */
  readonly offer: OfferedFile | null;
  readonly claims: ReadonlyMap<MemberId, FileClaim>;
}

export class RoomFiles {
  readonly #options: RoomFilesOptions;
  readonly #own: SeatFile;
  readonly #claims = new MemberMap<FileClaim>();
  /** Each facilitator's current offer, the newest last. */
  readonly #offers = new MemberMap<OfferedFile>();
  #prints: readonly string[] = [];

  constructor(options: RoomFilesOptions) {
    this.#options = options;
    this.#own = new SeatFile(options);
  }

  load(): Promise<void> {
    return this.#own.load();
  }

  get state(): RoomFilesState {
    const facilitators = this.#options.facilitators();
    return {
      file: this.#own.in(this.#cluster),
      setAside: this.#own.setAsideIn(this.#cluster),
      draft: this.#own.draft,
      prints: this.#prints,
      offer: [...this.#offers.values()].findLast(({ from }) => facilitators.includes(from)) ?? null,
      claims: this.#claims,
    };
  }

  /** The source code for a replica that starts now in `cluster`. Rejects if a module fails to load. */
  async sourceIn(cluster: string): Promise<string> {
    const sample = await this.#options.platform.load(() => import('#protocols/own/sample.ts'));
    await this.#own.readDraft();
    const { source } = this.#own.settle(cluster);
    this.#claim();
    return source ?? sample.sampleSource;
  }

  /** Reads the draft again, because it may have changed. A running replica keeps its file. */
  async readDraft(): Promise<void> {
    // If a module fails to load, the page reports that, and the previous draft stays.
    await this.#own.readDraft().catch(() => undefined);
    this.#claim();
  }

  /** Makes `file` the file of this seat. A replica that runs another one crashes, and starts again on the same disk. */
  choose(file: ChosenFile): void {
    this.#own.choose(file, this.#cluster);
    this.#restart();
  }

  /** Lets these seats run the sample in the present cluster. They keep their files. Other seats obey only a facilitator. */
  giveSample(seats: readonly MemberId[]): void {
    const { self, run, send } = this.#options;
    const cluster = run()?.setting.cluster;
    if (cluster === undefined) return;
    for (const seat of seats) {
      if (seat === self) this.#takeSample(cluster, 'self');
      else send(seat, { type: 'sampleOrder', cluster });
    }
  }

  /** Facilitators only: offers a file to everybody. `null` withdraws the offer. */
  offer(source: string | null): void {
    this.#publish({ type: 'fileOffer', source });
  }

  addPrints(lines: readonly string[]): void {
    this.#prints = [...this.#prints, ...lines].slice(-printedLinesMax);
    this.#options.changed();
  }

  /** Handles a message about files. The guard has already checked that offers and orders come from a facilitator. */
  onMessage(from: MemberId, message: FileMessage): void {
    if (message.type === 'sampleOrder') return this.#takeSample(message.cluster, 'facilitator');
    if (message.type === 'fileClaim') this.#claims.set(from, message);
    else if (message.source === null) this.#offers.delete(from);
    else this.#offers.set(from, { from, source: message.source });
    this.#options.changed();
  }

  /**
   * This tab's file claim, for a member who connects later. A facilitator without an offer sends `null`,
   * because the member may have missed a withdrawal.
   */
  catchUpMessages(): readonly FileMessage[] {
    const { self, facilitators } = this.#options;
    const claim = this.#claims.get(self);
    if (!claim) return [];
    const withdraws = facilitators().includes(self) && !this.#offers.has(self);
    return withdraws ? [claim, { type: 'fileOffer', source: null }] : [claim];
  }

  /** This facilitator's offer, for a member who lacks it. */
  gossipItems(): readonly GossipItem[] {
    const { self, facilitators } = this.#options;
    const source = this.#offers.get(self)?.source;
    if (source === undefined || !facilitators().includes(self)) return [];
    const type = 'fileOffer';
    return [{ summary: { type, source: gossipDigestOf(source) }, message: { type, source } }];
  }

  lacksOffer(from: MemberId, { source }: GossipSummaryOf<'fileOffer'>): boolean {
    const known = this.#options.facilitators().includes(from) && this.#offers.get(from);
    return !known || gossipDigestOf(known.source) !== source;
  }

  #takeSample(cluster: string, by: SetAsideFile['by']): void {
    if (cluster !== this.#cluster || this.#own.in(cluster).origin === 'sample') return;
    this.#own.setAside(cluster, by);
    this.#restart();
  }

  #restart(): void {
    this.#prints = [];
    void this.readDraft();
    const run = this.#cluster === null ? null : this.#options.run();
    run?.machine?.crash();
    void run?.restart();
  }

  #claim(): void {
    const { file, draft } = this.state;
    const given = draft?.given ?? 0;
    const passed = draft?.passed.filter((stage) => stage > given) ?? null;
    const claim = { type: 'fileClaim', runs: file.origin, passed, given } as const;
    if (isSame(claim, this.#claims.get(this.#options.self))) this.#options.changed();
    else this.#publish(claim);
  }

  #publish(message: FileMessage): void {
    this.#options.broadcast(message);
    this.onMessage(this.#options.self, message);
  }

  /** The id of the running cluster; `null` unless this tab has a replica that runs a file. */
  get #cluster(): string | null {
    const run = this.#options.run();
    return run?.machine && run.setting.protocol === 'own' ? run.setting.cluster : null;
  }
}
