/**
 * Tracks Byzantine behaviour in the running epoch: what people declare about their own replicas, what evidence proves,
 * and the lies that this tab's replica is set to tell. Only evidence convicts a replica, whatever was declared.
 */
import * as v from 'valibot';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { declaredLies, ownLieId, type Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { deskLie, deskLieId } from '#protocols/shared/checking/desk-act.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { hungWorkerFailure, type FileFailure } from '#protocols/shared/contract/sandbox.ts';
import { transcriptLines } from '#protocols/shared/kit/evidence/transcript.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { MaybePromise } from '#runtime/host/crypto/signer.ts';
import {
  lieReportsMax,
  type NumberedLie,
  type OwnLieReport,
} from '#runtime/tab/worker-messages.ts';
import { FutureEpochMessages } from './future-epoch-messages.ts';
import { EvidenceArchive, certificatesPerReplicaMax } from './evidence-archive.ts';
import type { SignedRoomConfig } from '../config/room-config.ts';
import type { EpochEvent, EpochRun } from '../epoch/epoch-run.ts';
import type { GossipItem } from '../gossip/gossip.ts';
import type { GossipSummaryOf } from '../gossip/messages.ts';
import { DivergenceDetector, type DigestQuestion } from './divergence-detector.ts';
import {
  saveLostDisk,
  loadLostDisks,
  signDiskLost,
  verifiedDiskOwner,
  type DiskLostMessage,
} from '../seats/lost-disk.ts';
import type { ForensicsMessage, RoomMessage } from '../messages.ts';
import {
  emptyFaultDeclaration,
  type FaultDeclaration,
} from '#runtime/reports/fault-declaration.ts';
import type { DiskValue } from '../seats/member-storage.ts';
import type { RoomSession } from '../session.ts';
import type { ProgressReport } from '../traces/progress.ts';
import { storedFormats } from '#runtime/version/formats.ts';

/** How many of its replica's recent lies a tab keeps for the screen. */
const liesMax = 60;

/** After this many requests for votes (about 15 s), the screen warns that a replica claims an unproved decision. */
const doubtfulAfter = 4;

/** The lie that runs two replicas with the same key. */
const twin: Behaviour = { what: genericLie.twin, to: null, with: [], when: null };

const sourceIn = (behaviours: readonly Behaviour[]): string | undefined =>
  behaviours.find(({ what }) => what === ownLieId)?.source;

/** The lies that wrap the core. An edit at the desk needs none. */
const withoutEdits = (behaviours: readonly Behaviour[]): readonly Behaviour[] =>
  behaviours.filter(({ what }) => what !== deskLieId);

type ForensicsEvent = Extract<
  EpochEvent,
  {
    type:
      | 'evidence'
      | 'content'
      | 'executed'
      | 'lies'
      | 'ownLie'
      | 'lostWrites'
      | 'hung'
      | 'liesMissing';
  }
>;

export class RoomForensics {
  /** The epoch's evidence; `null` before the first epoch, and in protocols without signed statements. */
  archive: EvidenceArchive | null = null;
  /** Lies of this tab's replica, the newest last. */
  lies: readonly NumberedLie[] = [];
  /** The lies that this tab's replica is set to tell. Other members see only what `declaredLies` reveals. */
  lying: readonly Behaviour[] = [];
  /** The last custom lie that this tab's user has written in this epoch, even if it is no longer active. */
  ownLie: OwnLieReport | null = null;
  readonly #session: RoomSession;
  /** The last cluster in which this replica has lied. The harm of a lie outlasts a closed tab, so the record does too. */
  readonly #liedIn: DiskValue<string>;
  readonly #declared = new Map<MemberId, FaultDeclaration>();
  #lostDisks: readonly DiskLostMessage[] = [];
  #divergence = new DivergenceDetector();
  #run: EpochRun | null = null;
  readonly #early = new FutureEpochMessages();

  constructor(session: RoomSession) {
    this.#session = session;
    this.#liedIn = session.storage.onDisk('lied-in', v.string());
  }

  /** Starts a new epoch: everybody counts as honest until a declaration or evidence says otherwise. */
  begin(run: EpochRun): void {
    this.#run = run;
    this.#declared.clear();
    this.#lostDisks = [];
    this.lies = [];
    this.lying = [];
    this.ownLie = null;
    this.#divergence = new DivergenceDetector();
    const { network, emit } = this.#session;
    const { accountability: rules } = protocolNamed(run.setting.protocol);
    this.archive =
      rules &&
      new EvidenceArchive({
        genesis: run.genesis,
        cluster: run.setting.cluster,
        rules,
        broadcast: ({ summary }) => {
          if (!this.#session.isSecret) network.gossip.announce(summary);
        },
        testify: () => run.machine?.testify(null) ?? Promise.resolve(null),
        wantContents: (digests) => run.machine?.wantContents(digests),
        convicted: (evidence) => emit({ type: 'convicted', evidence }),
        forked: (fork) => emit({ type: 'forked', fork }),
      });
    this.#declare({});
    void this.#liedIn.load().then((cluster) => {
      if (cluster === this.#run?.setting.cluster) this.#declare({ hasLied: true });
    });
    for (const lost of loadLostDisks(this.#session.platform.browserStorage)) {
      if (lost.cluster === run.setting.cluster) void this.#onLostDisk(lost);
    }
    for (const { from, message } of this.#early.drain()) void this.receive(from, message);
  }

  /** Handles what the worker of this tab's replica reports. */
  onReplicaEvent(event: ForensicsEvent): void {
    switch (event.type) {
      case 'evidence':
        this.archive?.held(this.#session.id, event.evidence);
        return this.#session.changed();
      case 'content':
        return this.#offerContents([event.content]);
      case 'executed':
        return this.#sendQuestions(this.#divergence.executed(event.slots));
      case 'lostWrites':
        return this.#declare({ lostWrites: true });
      case 'ownLie':
        return this.#onOwnLie(event);
      case 'hung':
        // If the replica hung while it ran a custom lie, blame the lie: disable it and restart.
        if (this.#endOwnLie(hungWorkerFailure)) void this.#run?.restart();
        return;
      case 'liesMissing':
        // The worker cannot run the lies, so withdraw the declaration: no screen may show an honest replica as a liar.
        return this.behave([]);
      case 'lies': {
        const total = (this.lies.at(-1)?.number ?? 0) + event.count;
        const first = total - event.lies.length + 1;
        const numbered = event.lies.map((lie, i) => ({ ...lie, number: first + i }));
        this.lies = [...this.lies, ...numbered].slice(-liesMax);
        this.#declareFirstLie();
        return this.#session.changed();
      }
    }
  }

  declarationOf(member: MemberId): FaultDeclaration {
    return this.#declared.get(member) ?? emptyFaultDeclaration;
  }

  get isLying(): boolean {
    return this.lying.length > 0;
  }

  /** Makes this tab's replica lie in these ways, and broadcasts that. With none it is honest again. */
  behave(behaviours: readonly Behaviour[]): void {
    const machine = this.#run?.machine;
    if (!machine) return;
    const wrapping = withoutEdits(behaviours);
    // New wrappers would forget what the old ones have done, and tell two words again.
    const isOnlyEdits =
      behaviours.length !== this.lying.length && isSame(wrapping, withoutEdits(this.lying));
    if (!isOnlyEdits || behaviours.length === 0) machine.behave(wrapping);
    const source = sourceIn(behaviours);
    if (source !== undefined && source !== sourceIn(this.lying)) {
      this.ownLie = { source, sent: [], failure: null };
    }
    this.lying = behaviours;
    this.#declareLies();
  }

  /** Declares that this tab's person has edited a message. The declaration lasts until the next {@link behave} without it. */
  declareEdit(): void {
    if (!this.lying.some(({ what }) => what === deskLieId)) this.behave([...this.lying, deskLie]);
    this.#declareFirstLie();
  }

  /** Disables a custom lie that has failed, so that a restart does not run it again. Returns whether one was active. */
  #endOwnLie(failure: FileFailure): boolean {
    const others = this.lying.filter(({ what }) => what !== ownLieId);
    if (!this.ownLie || others.length === this.lying.length) return false;
    this.ownLie = { ...this.ownLie, failure };
    this.behave(others);
    return true;
  }

  #onOwnLie({ source, sent, failure }: OwnLieReport): void {
    const before = this.ownLie;
    if (before?.source !== source) return;
    const kept = [...before.sent, ...sent].slice(-lieReportsMax);
    this.ownLie = { ...before, sent: kept };
    if (before.sent.length === 0 && kept.length > 0) this.#declareLies();
    if (failure) this.#endOwnLie(failure);
    this.#session.changed();
  }

  #declareFirstLie(): void {
    if (!this.#run || this.declarationOf(this.#session.id).hasLied) return;
    void this.#liedIn.save(this.#run.setting.cluster);
    this.#declare({ hasLied: true });
  }

  #declareLies(): void {
    const hasLied = (this.ownLie?.sent.length ?? 0) > 0;
    this.#declare({ behaviours: declaredLies(this.lying, { hasLied }) });
    this.#session.changed();
  }

  /**
   * Acts as twins after this tab was duplicated: two replicas with the same key and state, each of which reaches half
   * of the others.
   */
  beTwins(): void {
    const others = this.lying;
    if (others.some(({ what }) => what === twin.what)) return;
    this.behave([...others, twin]);
  }

  /** Announces that this tab's disk is about to be deleted. Resolves once the message is sent on every link. */
  async loseDisk(): Promise<void> {
    const { seat, platform } = this.#session;
    if (!this.#run) return;
    const lost = await signDiskLost(this.#run.setting.cluster, seat.signer);
    saveLostDisk(platform.browserStorage, lost);
    await this.#onLostDisk(lost);
  }

  /** Handles a member's message about faults or evidence. Returns why it was rejected, or `null`. */
  receive(from: MemberId, message: ForensicsMessage): MaybePromise<string | null> {
    const run = this.#run;
    if (!run || message.cluster !== run.setting.cluster) {
      this.#early.add(from, message);
      return null;
    }
    const { router } = this.#session.network;
    switch (message.type) {
      case 'declared': {
        const { behaviours, lostWrites, hasLied } = message;
        this.#note(from, {
          behaviours,
          ...(hasLied && { hasLied }),
          ...(lostWrites && { lostWrites }),
        });
        return null;
      }
      case 'diskLost':
        return this.#onLostDisk(message);
      case 'evidence':
      case 'fork':
        return this.#onProof(from, message);
      case 'certificate':
        return this.archive?.offerDecision(from, message) ?? null;
      case 'slotsWanted': {
        const slots = [...this.#divergence.from(message.first, message.count)];
        router.send(from, { type: 'slots', cluster: message.cluster, slots });
        return null;
      }
      case 'slots':
        this.#sendQuestions(this.#divergence.onAnswer(from, message.slots));
        return null;
      case 'certificateWanted':
        void this.#sendCertificates(message.slot, (answer) => router.send(from, answer));
        return null;
    }
  }

  #onProof(
    from: MemberId,
    proof: Extract<ForensicsMessage, { type: 'evidence' | 'fork' }>,
  ): string | null {
    const problem =
      proof.type === 'fork'
        ? this.archive?.offerFork(from, proof)
        : this.archive?.offer(from, proof.evidence, proof);
    if (!problem) this.#offerContents(proof.contents ?? []);
    return problem ?? null;
  }

  #offerContents(contents: readonly unknown[]): void {
    if (this.archive?.offerContents(contents)) this.#session.changed();
  }

  /** Compares what `from` says it has executed with what this tab's replica executed. */
  compare(from: ReplicaId, { executed }: ProgressReport): void {
    const others = this.#run?.setting.voters.filter((id) => id !== this.#session.id) ?? [];
    if (!executed || !others.includes(from)) return;
    this.#sendQuestions(this.#divergence.compare(from, executed));
  }

  #sendQuestions(questions: readonly DigestQuestion[]): void {
    const run = this.#run;
    if (!run || !this.archive || this.archive.fork) return;
    const { cluster } = run.setting;
    const { id: self, network } = this.#session;
    for (const question of questions) {
      const { replica } = question;
      if (question.about === 'slots') {
        const { first, count } = question;
        network.router.send(replica, { type: 'slotsWanted', cluster, first, count });
        continue;
      }
      const { slot, times } = question;
      if (times === doubtfulAfter) this.#session.emit({ type: 'doubt', replica, slot });
      this.archive.suspectSlot(slot);
      network.router.send(replica, { type: 'certificateWanted', cluster, slot });
      void this.#sendCertificates(slot, (answer) => void this.receive(self, answer));
    }
  }

  /** The small messages that a latecomer needs. */
  catchUpMessages(): readonly RoomMessage[] {
    const run = this.#run;
    if (!run || this.#session.isSecret) return [];
    const own = run.seated ? [this.#ownDeclaration(run)] : [];
    return [...own, ...this.#lostDisks];
  }

  gossipItems(): readonly GossipItem[] {
    return this.#session.isSecret ? [] : (this.archive?.gossipItems() ?? []);
  }

  /** Broadcasts what this tab has kept back while roles were secret. */
  reveal(): void {
    for (const message of this.catchUpMessages()) this.#broadcast(message);
    for (const { summary } of this.gossipItems()) this.#session.network.gossip.announce(summary);
  }

  #broadcast(message: RoomMessage): void {
    if (!this.#session.isSecret) this.#session.network.router.broadcast(message);
  }

  /** Handles an announced proof, and returns whether this tab lacks it. Another epoch may be about to begin here. */
  onSummary(from: MemberId, summary: GossipSummaryOf<'evidence' | 'fork'>): boolean {
    if (summary.cluster !== this.#run?.setting.cluster) return true;
    return this.archive?.onSummary(from, summary) ?? false;
  }

  /**
   * A transcript of the epoch: lines of JSON for `npm run synod -- verify`. `null` in protocols without signed
   * statements.
   */
  async transcript(signed: SignedRoomConfig): Promise<string | null> {
    const run = this.#run;
    const { archive } = this;
    const { roomConfig } = signed;
    if (!run || !archive || !roomConfig.genesis) return null;
    const testimony = (await run.machine?.testify(null)) ?? null;
    const { id: replica, moderation } = this.#session;
    const names = roomConfig.genesis.genesis.roster.map(({ id }) => ({
      id,
      name: moderation.nameOf(id),
    }));
    const own = (testimony?.certificates ?? []).map((votes) => ({ replica, votes }));
    const lines = transcriptLines({
      genesis: { version: storedFormats.transcript.version, ...roomConfig.genesis, names },
      statements: [...(testimony?.statements ?? []), ...archive.grounds],
      certificates: [...own, ...(archive.fork?.sides ?? [])],
      evidence: archive.convictions,
    });
    return `${[...lines].join('\n')}\n`;
  }

  async #sendCertificates(
    slot: number,
    answer: (message: ForensicsMessage) => void,
  ): Promise<void> {
    const run = this.#run;
    const decided = this.#divergence.at(slot);
    const testimony = decided && (await run?.machine?.testify(decided));
    if (!run || !testimony) return;
    const { cluster } = run.setting;
    for (const votes of testimony.certificates.slice(0, certificatesPerReplicaMax)) {
      answer({ type: 'certificate', cluster, slot, votes });
    }
  }

  #declare(change: Partial<FaultDeclaration>): void {
    const run = this.#run;
    if (!run) return;
    this.#note(this.#session.id, change);
    if (run.seated) this.#broadcast(this.#ownDeclaration(run));
  }

  #ownDeclaration({ setting: { cluster } }: EpochRun): RoomMessage {
    const { behaviours, lostWrites, hasLied } = this.declarationOf(this.#session.id);
    return { type: 'declared', cluster, behaviours, lostWrites, hasLied };
  }

  /** Verifies, records and forwards a member's notice that its disk is lost. Resolves to an error message or `null`. */
  async #onLostDisk(lost: DiskLostMessage): Promise<string | null> {
    if (this.#lostDisks.some(({ publicKey }) => publicKey === lost.publicKey)) return null;
    const from = await verifiedDiskOwner(lost, this.#session.platform.crypto.verify);
    if (from === null) return 'a lost disk with a false signature';
    // During verification, another epoch may have begun, or the same message may have come from another peer.
    const isOurs = lost.cluster === this.#run?.setting.cluster;
    const isMember = this.#run?.membership.members.includes(from) ?? false;
    if (!isOurs || !isMember || this.declarationOf(from).lostDisk) return null;
    this.#lostDisks = [...this.#lostDisks, lost];
    this.#note(from, { lostDisk: true });
    this.#broadcast(lost);
    return null;
  }

  #note(from: MemberId, change: Partial<FaultDeclaration>): void {
    const before = this.declarationOf(from);
    const declaration = { ...before, ...change };
    this.#declared.set(from, declaration);
    if (JSON.stringify(before) === JSON.stringify(declaration)) return;
    this.#session.emit({ type: 'declared', from, before, declaration });
  }
}
