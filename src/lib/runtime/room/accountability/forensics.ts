/**
 * Who follows the protocol in the running epoch: what people declare about their own replicas, what evidence proves,
 * and the lies that this tab's replica is set to tell. A declaration convicts nobody, and evidence needs no
 * declaration.
 */
import { declaredLies, ownLieId, type Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { FileFailure } from '#protocols/shared/contract/sandbox.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { transcriptLines } from '#protocols/shared/kit/evidence/transcript.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Eventually } from '#runtime/host/crypto/signer.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { liesShownMax, type LieShown, type OwnLieReport } from '#runtime/tab/worker-messages.ts';
import { EarlyMessages } from './early-messages.ts';
import { EvidenceArchive, sidesPerReplicaMax } from './evidence-archive.ts';
import type { SignedRoomConfig } from '../config/room-config.ts';
import type { EpochEvent, EpochRun } from '../epoch/epoch-run.ts';
import { DivergenceDetector, type DigestQuestion } from './divergence.ts';
import {
  keepLostDisk,
  keptLostDisks,
  signDiskLost,
  whoseDisk,
  type DiskLost,
} from '../seats/lost-disk.ts';
import {
  nothingDeclared,
  type ForensicsMessage,
  type Declaration,
  type RoomMessage,
} from '../messages.ts';
import type { SessionEvent } from '../session-events.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { formats } from '#runtime/version/formats.ts';

/** Lies that the screen of a lying replica remembers. */
const liesMax = 60;

/** Questions for votes, some 15 s in all, before people are told that a replica claims a decision without votes. */
const doubtfulAfter = 4;

/** Two replicas with one key. */
const twin: Behaviour = { what: 'G9', to: null, with: [], when: null };

const sourceIn = (behaviours: readonly Behaviour[]): string | undefined =>
  behaviours.find(({ what }) => what === ownLieId)?.source;

export interface ForensicsOptions {
  readonly self: MemberId;
  readonly signer: HelloSigner;
  readonly platform: Pick<PagePlatform, 'crypto' | 'browserStorage'>;
  readonly say: (to: MemberId, message: RoomMessage) => void;
  readonly broadcast: (message: RoomMessage) => void;
  readonly tell: (news: SessionEvent) => void;
}

/** One lie of this tab's replica; `number` counts from 1. */
export interface NumberedLie extends LieShown {
  readonly number: number;
}

export class RoomForensics {
  /** `null` before the first epoch, and in protocols without signed statements. */
  cases: EvidenceArchive | null = null;
  /** Lies of this tab's replica, the newest last. */
  lies: readonly NumberedLie[] = [];
  /** How this tab's replica is set to lie. Others may know less: see `declaredLies`. */
  lying: readonly Behaviour[] = [];
  /** The last lie that this tab's person has written in this epoch, also if it has ended. */
  ownLie: OwnLieReport | null = null;
  readonly #options: ForensicsOptions;
  readonly #declared = new Map<MemberId, Declaration>();
  #lostDisks: readonly DiskLost[] = [];
  #ledgers = new DivergenceDetector();
  #run: EpochRun | null = null;
  readonly #early = new EarlyMessages();

  constructor(options: ForensicsOptions) {
    this.#options = options;
  }

  /** Starts a new epoch: everybody counts as honest until a declaration or evidence says otherwise. */
  begin(run: EpochRun): void {
    this.#run = run;
    this.#declared.clear();
    this.#lostDisks = [];
    this.lies = [];
    this.lying = [];
    this.ownLie = null;
    this.#ledgers = new DivergenceDetector();
    const { broadcast, tell } = this.#options;
    const { accountability: rules } = protocolNamed(run.setting.protocol);
    this.cases =
      rules &&
      new EvidenceArchive({
        genesis: run.genesis,
        cluster: run.setting.cluster,
        rules,
        broadcast: (message) => {
          run.recordProof(message);
          broadcast(message);
        },
        testify: () => run.machine?.testify(null) ?? Promise.resolve(null),
        convicted: (evidence) => tell({ type: 'convicted', evidence }),
        forked: (fork) => tell({ type: 'forked', fork }),
      });
    this.#declare({});
    for (const lost of keptLostDisks(this.#options.platform.browserStorage)) {
      if (lost.cluster === run.setting.cluster) void this.#onLostDisk(lost);
    }
    for (const { from, message } of this.#early.drain()) void this.receive(from, message);
  }

  /** Handles what the worker of this tab's replica reports. */
  onReplicaNews(
    news: Extract<EpochEvent, { type: 'evidence' | 'executed' | 'lies' | 'ownLie' | 'lostWrites' }>,
  ): void {
    switch (news.type) {
      case 'evidence':
        return this.cases?.found(news.evidence);
      case 'executed':
        return this.#pursue(this.#ledgers.executed(news.slots));
      case 'lostWrites':
        return this.#declare({ lostWrites: true });
      case 'ownLie':
        return this.#onOwnLie(news);
      case 'lies': {
        const first = news.total - news.lies.length + 1;
        const numbered = news.lies.map((lie, i) => ({ ...lie, number: first + i }));
        this.lies = [...this.lies, ...numbered].slice(-liesMax);
        return this.#options.tell({ type: 'changed' });
      }
    }
  }

  declarationOf(member: MemberId): Declaration {
    return this.#declared.get(member) ?? nothingDeclared;
  }

  get isLying(): boolean {
    return this.lying.length > 0;
  }

  /** Makes this tab's replica lie in these ways, and broadcasts that. With none it is honest again. */
  behave(behaviours: readonly Behaviour[]): void {
    const machine = this.#run?.machine;
    if (!machine) return;
    machine.behave(behaviours);
    const source = sourceIn(behaviours);
    if (source !== undefined && source !== sourceIn(this.lying)) {
      this.ownLie = { source, sent: [], failure: null };
    }
    this.lying = behaviours;
    this.#declareLies();
  }

  /** Takes back a written lie that has failed, so that no restart begins it again. Returns whether there was one. */
  endOwnLie(failure: FileFailure): boolean {
    const others = this.lying.filter(({ what }) => what !== ownLieId);
    if (!this.ownLie || others.length === this.lying.length) return false;
    this.ownLie = { ...this.ownLie, failure };
    this.behave(others);
    return true;
  }

  #onOwnLie({ source, sent, failure }: OwnLieReport): void {
    const before = this.ownLie;
    if (before?.source !== source) return;
    const kept = [...before.sent, ...sent].slice(-liesShownMax);
    this.ownLie = { ...before, sent: kept };
    if (before.sent.length === 0 && kept.length > 0) this.#declareLies();
    if (failure) this.endOwnLie(failure);
    this.#options.tell({ type: 'changed' });
  }

  #declareLies(): void {
    const hasLied = (this.ownLie?.sent.length ?? 0) > 0;
    this.#declare({ behaviours: declaredLies(this.lying, { hasLied }) });
    this.#options.tell({ type: 'changed' });
  }

  /** A copy of this tab was opened: two replicas with one key and one memory, each heard by half of the others. */
  beTwins(): void {
    const others = this.lying;
    if (others.some(({ what }) => what === twin.what)) return;
    this.behave([...others, twin]);
  }

  /** This tab's disk is about to be deleted. Resolves when that is sent to everybody who has a link. */
  async loseDisk(): Promise<void> {
    const { signer, platform } = this.#options;
    if (!this.#run) return;
    const lost = await signDiskLost(this.#run.setting.cluster, signer);
    keepLostDisk(platform.browserStorage, lost);
    await this.#onLostDisk(lost);
  }

  /** Handles what a member says. Returns what is wrong with it, `null` if nothing is. */
  receive(from: MemberId, message: ForensicsMessage): Eventually<string | null> {
    const run = this.#run;
    if (!run || message.cluster !== run.setting.cluster) {
      this.#early.add(from, message);
      return null;
    }
    switch (message.type) {
      case 'declared': {
        const { behaviours, lostWrites } = message;
        this.#note(from, { behaviours, ...(lostWrites && { lostWrites }) });
        return null;
      }
      case 'diskLost':
        return this.#onLostDisk(message);
      case 'evidence':
        return this.cases?.offer(from, message.evidence) ?? null;
      case 'certificate':
        return this.cases?.offerDecision(from, message) ?? null;
      case 'fork':
        return this.cases?.offerFork(from, message) ?? null;
      case 'slotsWanted': {
        const slots = [...this.#ledgers.from(message.first)];
        this.#options.say(from, { type: 'slots', cluster: message.cluster, slots });
        return null;
      }
      case 'slots':
        this.#pursue(this.#ledgers.answered(from, message.slots));
        return null;
      case 'certificateWanted':
        void this.#show(message.slot, (answer) => this.#options.say(from, answer));
        return null;
    }
  }

  /** Compares what `from` says it has executed with what this tab's replica executed. */
  compare(from: ReplicaId, { executed }: ReplicaSummary): void {
    const others = this.#run?.setting.voters.filter((id) => id !== this.#options.self) ?? [];
    if (!executed || !others.includes(from)) return;
    this.#pursue(this.#ledgers.compare(from, executed));
  }

  #pursue(questions: readonly DigestQuestion[]): void {
    const run = this.#run;
    if (!run || !this.cases || this.cases.fork) return;
    const { cluster } = run.setting;
    const { self, say } = this.#options;
    for (const question of questions) {
      const { replica } = question;
      if (question.about === 'slots') {
        say(replica, { type: 'slotsWanted', cluster, first: question.first });
        continue;
      }
      const { slot, times } = question;
      if (times === doubtfulAfter) this.#options.tell({ type: 'doubt', replica, slot });
      this.cases.startLinearizabilityCheck(slot);
      say(replica, { type: 'certificateWanted', cluster, slot });
      void this.#show(slot, (answer) => void this.receive(self, answer));
    }
  }

  /** The messages that a latecomer needs. */
  known(): readonly RoomMessage[] {
    const run = this.#run;
    if (!run) return [];
    const own = run.seated ? [this.#ownDeclaration(run)] : [];
    return [...own, ...this.#lostDisks, ...(this.cases?.known() ?? [])];
  }

  /**
   * A transcript of the epoch: lines of JSON for `npm run synod -- verify`. `null` in protocols without signed
   * statements.
   */
  async transcript(signed: SignedRoomConfig): Promise<string | null> {
    const run = this.#run;
    const { cases } = this;
    const { roomConfig } = signed;
    if (!run || !cases || !roomConfig.genesis) return null;
    const testimony = (await run.machine?.testify(null)) ?? null;
    const { self: replica } = this.#options;
    const own = (testimony?.certificates ?? []).map((votes) => ({ replica, votes }));
    const lines = transcriptLines({
      genesis: { version: formats.transcript.version, ...roomConfig.genesis },
      statements: [...(testimony?.statements ?? []), ...cases.grounds],
      certificates: [...own, ...(cases.fork?.sides ?? [])],
      evidence: cases.convictions,
    });
    return `${[...lines].join('\n')}\n`;
  }

  async #show(slot: number, answer: (message: ForensicsMessage) => void): Promise<void> {
    const run = this.#run;
    const decided = this.#ledgers.at(slot);
    const testimony = decided && (await run?.machine?.testify(decided));
    if (!run || !testimony) return;
    const { cluster } = run.setting;
    for (const votes of testimony.certificates.slice(0, sidesPerReplicaMax)) {
      answer({ type: 'certificate', cluster, slot, votes });
    }
  }

  #declare(change: Partial<Declaration>): void {
    const { self, broadcast } = this.#options;
    const run = this.#run;
    if (!run) return;
    this.#note(self, change);
    if (run.seated) broadcast(this.#ownDeclaration(run));
  }

  #ownDeclaration({ setting: { cluster } }: EpochRun): RoomMessage {
    const { behaviours, lostWrites } = this.declarationOf(this.#options.self);
    return { type: 'declared', cluster, behaviours, lostWrites };
  }

  /**
   * Everybody who learns of a lost disk forwards the message. Resolves to what is wrong with it, `null` if nothing is.
   */
  async #onLostDisk(lost: DiskLost): Promise<string | null> {
    if (this.#lostDisks.some(({ publicKey }) => publicKey === lost.publicKey)) return null;
    const from = await whoseDisk(lost, this.#options.platform.crypto.verify);
    if (from === null) return 'a lost disk with a false signature';
    // Another epoch may have begun, or somebody else sent it meanwhile.
    const isOurs = lost.cluster === this.#run?.setting.cluster;
    const isMember = this.#run?.membership.members.includes(from) ?? false;
    if (!isOurs || !isMember || this.declarationOf(from).lostDisk) return null;
    this.#lostDisks = [...this.#lostDisks, lost];
    this.#note(from, { lostDisk: true });
    this.#options.broadcast(lost);
    return null;
  }

  #note(from: MemberId, change: Partial<Declaration>): void {
    const before = this.declarationOf(from);
    const declaration = { ...before, ...change };
    this.#declared.set(from, declaration);
    if (JSON.stringify(before) === JSON.stringify(declaration)) return;
    this.#options.tell({ type: 'declared', from, before, declaration });
  }
}
