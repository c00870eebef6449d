/** Plays one incarnation of a replica again: steps a new core through its events, and compares every effect. */
import * as v from 'valibot';
import { declaredLies, type Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { deskLie, deskLieId } from '#protocols/shared/checking/desk-act.ts';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MessageSummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import {
  type DurableState,
  type Event,
  lieCheckTimer,
} from '#protocols/shared/contract/replica.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { faultlessDevice } from '#runtime/controls/actions.ts';
import { epochSettingOf } from '#runtime/membership/genesis.ts';
import type {
  RecordingEndReason,
  IncarnationHeader,
  SavedRunLine,
} from '#runtime/room/recording/saved-run-format.ts';
import {
  loadCoreFactory,
  loadEpochProtocol,
  type CoreFactory,
} from '#runtime/tab/replica/core-factory.ts';
import { makeLiar } from '#runtime/tab/replica/make-liar.ts';
import {
  eventFromRecording,
  matchesRecordedEffect,
  durableStateFromRecords,
} from '#runtime/tab/replica/recorder.ts';
import type { AnyReplica } from '#runtime/tab/replica/switchable-replica.ts';
import { checksumOfValue } from '#runtime/tab/storage/checksum.ts';
import { summarizeReplica } from '#runtime/host/trace/replica-summary.ts';
import { anonymousRunProblem } from './anonymous-run.ts';
import type { StepPosition, IncarnationSteps } from './causal-order.ts';
import { isReordered, withOriginalKeyOrder } from './key-order.ts';
import { summarizeStoredMessage } from './recorded-messages.ts';

type Step = Extract<SavedRunLine, { type: 'step' }>;

/** A step with other effects than recorded. */
export interface ReplayDifference {
  /** The number of the step, from 1. */
  readonly step: number;
  readonly recorded: Step;
  /** The effects of the new core, or the message of its exception. */
  readonly now: { readonly effects: readonly unknown[] } | { readonly failure: string };
}

/**
 * The position of an incarnation in a saved run, which consists of concatenated gzip files. `start` is the byte offset
 * of its gzip file, and `incarnations` counts the earlier incarnations in that gzip file.
 */
export interface IncarnationPosition {
  readonly start: number;
  readonly incarnations: number;
}

/**
 * Loads the sandbox for one incarnation's untrusted code. A thread that can be killed gets a real sandbox; a page gets
 * one that replays a log.
 */
export type LoadSandbox = () => Promise<Sandbox>;

export interface ReplayedIncarnationOptions {
  /** Whether names and values were left out of the file that contains this incarnation. */
  readonly anonymous: boolean;
  readonly position?: IncarnationPosition;
  /** Without this loader, untrusted code does not run, and an incarnation with such code is not replayed. */
  readonly loadSandbox?: LoadSandbox | undefined;
}

/** Thrown if the recording contains untrusted code that the user has not allowed to run. */
class NotAllowed extends Error {}

export class ReplayedIncarnation implements IncarnationSteps {
  readonly head: IncarnationHeader;
  readonly position: IncarnationPosition;
  /** The time and the cause of each step replayed so far. */
  readonly marks: StepPosition[] = [];
  /** The evidence and forks that the member's page recorded, unverified. The key is the number of steps before them. */
  readonly proofs = new Map<number, unknown[]>();
  /** The effects of the last step. An effect recorded as a checksum appears only if the new core reproduces it. */
  effects: readonly unknown[] = [];
  /** Why the recording ended; `null` if the replica was still running when the run was saved. */
  end: RecordingEndReason | null = null;
  /** The settings of the replica's device at the current step. */
  device = faultlessDevice;
  /** The replica's current lies, as declared to the other members. A change replaces the array. */
  declared: readonly Behaviour[] = [];
  /** Whether a lie has changed a message in this incarnation. */
  hasLied = false;
  /** Whether this is a restart: the disk was not empty at the start. */
  isLater = false;
  difference: ReplayDifference | null = null;
  /** Why this incarnation cannot be replayed, as a sentence; `null` if it can. */
  problem: string | null = null;
  /** Whether the recording is invalid or too slow to replay. The stage must not show a refused recording. */
  isRefused = false;
  /** Whether the recording contains untrusted code. */
  hasCode = false;
  /** The replica's replicated state; empty if the replica has not started. */
  service = new Service();
  readonly #options: ReplayedIncarnationOptions;
  #create: CoreFactory | null = null;
  #honest: AnyReplica | null = null;
  #current: AnyReplica | null = null;
  #sandbox: Promise<Sandbox> | null = null;
  #proofCount = 0;
  #lies: readonly Behaviour[] = [];
  /** The last received message of each name. Equal ones share it, because `marks` stays in memory. */
  readonly #lastMessages = new Map<string, MessageSummary>();
  /** The content of the disk, for the next lie that reads it. */
  #disk: DurableState = new Map();

  private constructor(head: IncarnationHeader, options: ReplayedIncarnationOptions) {
    this.head = head;
    this.position = options.position ?? first;
    this.#options = options;
  }

  static async begin(
    head: IncarnationHeader,
    options: ReplayedIncarnationOptions,
  ): Promise<ReplayedIncarnation> {
    const incarnation = new ReplayedIncarnation(head, options);
    if (options.anonymous) incarnation.problem = anonymousRunProblem;
    else await incarnation.#start();
    return incarnation;
  }

  static refused(head: IncarnationHeader, why: string): ReplayedIncarnation {
    const incarnation = new ReplayedIncarnation(head, { anonymous: false });
    incarnation.refuse(why);
    return incarnation;
  }

  /** Stops the core and frees its sandbox for the next incarnation. The core's state stays readable. */
  close(): void {
    this.#honest?.close?.();
    this.#current = null;
  }

  /** Returns a new replay of the same incarnation, positioned before its first step. */
  again(): Promise<ReplayedIncarnation> {
    return ReplayedIncarnation.begin(this.head, this.#options);
  }

  async #start(): Promise<void> {
    const { member: self, genesis, base, source = null } = this.head;
    const epoch = epochSettingOf(genesis);
    const origin = { self, protocol: await loadEpochProtocol(epoch), epoch, base, source };
    try {
      this.#create = await loadCoreFactory(origin, { sandbox: () => this.#loadSandbox() });
    } catch (error) {
      if (!(error instanceof NotAllowed)) throw error;
      return this.#leaveUnplayed(notAllowed);
    }
    if (!this.#create) {
      return this.#leaveUnplayed(
        `It has the bug “${genesis.bug}”, which this version does not know.`,
      );
    }
    try {
      const { core, service } = this.#create();
      this.service = service;
      this.#honest = core;
      this.#current = core;
    } catch {
      this.#leaveUnplayed('No replica can start from its head.');
    }
  }

  /**
   * Loads the sandbox once.
   * @throws NotAllowed if untrusted code may not run
   */
  async #loadSandbox(): Promise<Sandbox> {
    const { loadSandbox } = this.#options;
    this.hasCode = true;
    if (!loadSandbox) throw new NotAllowed();
    this.#sandbox ??= loadSandbox();
    return this.#sandbox;
  }

  /**
   * Stops the replay, and bars this incarnation from the stage.
   * @param why the reason, as a sentence
   */
  refuse(why: string): void {
    this.#leaveUnplayed(why);
    this.isRefused = true;
    this.difference = null;
  }

  /** Drops the core. Later steps are counted, but not replayed. */
  #leaveUnplayed(why: string): void {
    this.problem = why;
    this.#honest = null;
    this.#current = null;
  }

  get member(): IncarnationSteps['member'] {
    return this.head.member;
  }

  get epoch(): number {
    return this.head.genesis.epoch;
  }

  get steps(): number {
    return this.marks.length;
  }

  /** Whether today's core has given the recorded effects in all steps so far, whichever version recorded them. */
  get isReproduced(): boolean {
    return this.problem === null && this.difference === null;
  }

  /** A summary of the replica's current state; `null` unless the recording {@link isReproduced}. */
  get summary(): ReplicaSummary | null {
    if (!this.isReproduced) return null;
    const { protocol } = this.head.genesis;
    try {
      return (
        this.#honest && summarizeReplica(protocolNamed(protocol), this.#honest.state, this.service)
      );
    } catch {
      // `summarize` may throw, because a forged disk in the recording can put the core into an impossible state.
      return null;
    }
  }

  /** Replays one line of the recording. Never rejects: an invalid line fails only this incarnation. */
  async playLine(line: Exclude<SavedRunLine, { type: 'run' | 'life' }>): Promise<void> {
    try {
      if (line.type === 'step') this.#step(line);
      else if (line.type === 'lies') await this.#setLies(line.behaviours);
      else if (line.type === 'disk') this.#disk = durableStateFromRecords(line.records);
      else if (line.type === 'device') this.device = line.device;
      else if (line.type === 'end') this.end = line.why;
      else if (++this.#proofCount <= inputBudgets.recording.proofsMax) {
        this.proofs.set(this.steps, [...(this.proofs.get(this.steps) ?? []), line.message]);
      }
    } catch {
      this.refuse(`It is damaged after step ${this.steps}.`);
    }
  }

  #step(recorded: Step): void {
    if (recorded.event.type === 'edit') return this.#edit(recorded);
    const protocol = protocolNamed(this.head.genesis.protocol);
    const event = eventFromRecording(withOriginalKeyOrder(recorded.event, protocol));
    this.marks.push({ at: recorded.at, received: this.#receiptIn(event, recorded) });
    if (event.type === 'start') this.isLater = event.durable.size > 0;
    const now = this.#stepCore(event, recorded);
    this.effects = this.isReproduced ? now : resolveChecksums(recorded.effects, now);
    // Only a core can tell whether a lie has changed a message. Without one, assume that it has.
    if (!this.isReproduced && this.#lies.length > 0) this.#noteLie();
  }

  /** A person has sent the effects at the message desk, so the core takes no step. */
  #edit({ at, effects }: Step): void {
    this.marks.push({ at, received: null });
    this.effects = resolveChecksums(effects, []);
    this.hasLied = true;
    if (this.#lies.some(({ what }) => what === deskLieId)) return;
    this.#lies = [...this.#lies, deskLie];
    this.declared = [...this.declared, deskLie];
  }

  #receiptIn(event: Event<unknown>, { clock, sentIn }: Step): StepPosition['received'] {
    if (!('from' in event) || !v.is(replicaIdSchema, event.from)) return null;
    const { protocol, roster } = this.head.genesis;
    const { from } = event;
    const steps = clock?.[roster.findIndex(({ id }) => id === from)] ?? 0;
    const summary = summarizeStoredMessage(protocolNamed(protocol), event.message);
    const last = this.#lastMessages.get(summary.name);
    const message = last && isSame(last, summary) ? last : summary;
    this.#lastMessages.set(message.name, message);
    return { from, steps, sentIn, message };
  }

  /**
   * Returns the core's effects, and notes the first difference. The core goes on after that, because its effects may
   * still match the checksums of a busy replica.
   */
  #stepCore(event: Event<unknown>, recorded: Step): readonly unknown[] {
    if (!this.#current) return [];
    const { steps: step } = this;
    try {
      const effects = this.#current.step(event);
      const matches = (some: readonly unknown[]): boolean =>
        some.length === recorded.effects.length &&
        some.every((one, i) => matchesRecordedEffect(one, recorded.effects[i]));
      const isEqual = (): boolean =>
        matches(effects) ||
        matches(effects.filter((one) => one.type !== 'setTimer' || one.timer !== lieCheckTimer));
      if (this.difference || isEqual()) return effects;
      const hasChecksums = recorded.effects.some((effect) => typeof effect === 'number');
      if (hasChecksums && isReordered(recorded.event)) this.#leaveUnplayed(withSortedKeys);
      else this.difference = { step, recorded, now: { effects } };
      return effects;
    } catch (error) {
      this.difference ??= { step, recorded, now: { failure: String(error).slice(0, failureMax) } };
      this.#current = null;
      return [];
    }
  }

  #noteLie(): void {
    this.hasLied = true;
    this.declared = declaredLies(this.#lies, { hasLied: true });
  }

  async #setLies(behaviours: readonly Behaviour[]): Promise<void> {
    this.#lies = behaviours;
    this.declared = declaredLies(behaviours, { hasLied: false });
    const create = this.#create;
    const honest = this.#honest;
    if (!create || !honest || !this.#current) return;
    const { member: self, genesis } = this.head;
    const epoch = epochSettingOf(genesis);
    const { voters, timing } = epoch;
    const createTwin = (): AnyReplica => create().core;
    const protocol = await loadEpochProtocol(epoch);
    try {
      this.#current = await makeLiar(honest, {
        protocol,
        behaviours,
        tools: { self, voters, timing, createTwin, readDisk: () => this.#disk },
        tell: () => (this.hasLied = true),
        sandbox: () => this.#loadSandbox(),
        observer: { changed: () => this.#noteLie() },
      });
    } catch (error) {
      const failure = `Its lie cannot begin after step ${this.steps}.`;
      this.#leaveUnplayed(error instanceof NotAllowed ? notAllowed : failure);
    }
  }
}

/** The recorded effects. One that is only a checksum is taken from `candidates`, or else left out. */
function resolveChecksums(recorded: Step['effects'], candidates: readonly unknown[]): unknown[] {
  if (recorded.every((effect) => typeof effect !== 'number')) return recorded;
  const known = new Map(candidates.map((effect) => [checksumOfValue(effect), effect]));
  return recorded.flatMap((effect) =>
    typeof effect === 'number' ? (known.get(effect) ?? []) : effect,
  );
}

/** Characters of a core's exception that are kept. */
const failureMax = 1_000;
const first: IncarnationPosition = { start: 0, incarnations: 0 };

const notAllowed = 'It has code that a person wrote, and that code has not run yet.';
const withSortedKeys =
  'A tool has sorted the keys of this file. The replica was busy, and recorded only checksums, which depend on their order. Use the file as Synod saved it.';
