/** The invariants of PBFT, checked from outside the replicas. */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import { wasExecuted } from '#protocols/shared/contract/service/client.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { Violations, Incarnations } from '#protocols/shared/kit/incarnations.ts';
import type { Event, Json } from '#protocols/shared/contract/replica.ts';
import { SlotInvariants } from '#protocols/shared/slots/faults.ts';
import { notYetSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { zeroPadded } from '#protocols/shared/slots/durable.ts';
import type { PbftNote } from '../events.ts';
import type {
  NewView,
  PbftMessage,
  PbftStatement,
  PreparedCertificate,
  PrePrepare,
  ViewChange,
} from '../messages.ts';
import type { Checkpoint } from '#protocols/shared/slots/messages.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { isInWindow, isNear, reasonToRefuseViewChange, stableProof } from '../rules.ts';
import type { PbftEffect, PbftState, Slot } from '../state.ts';
import { primaryOf, type Setting } from '../setting.ts';
import { quorumOf } from '#protocols/shared/slots/setting.ts';

// Invariants of a whole cluster over its history. The checker sees every replica. Feed it the state of each honest
// replica after each step, and the effects of the step.

interface Incarnation {
  readonly state: Readonly<PbftState>;
  readonly localInvariants: ReplicaInvariants;
  /** The last values seen, so that nothing is checked twice. */
  view: number;
  newView: NewView | null;
  readonly decidedSlots: Set<number>;
  readonly preparedViewBySlot: Map<number, number>;
}

interface DecidedSlot {
  readonly digest: string;
  /** The lowest view in which the batch was committed-local at any replica. */
  view: number;
}

interface AcceptedNewView {
  readonly newView: NewView;
  /** The highest checkpoint for which the view changes in `newView` have a valid proof. */
  readonly provenStableSlot: number;
}

export class ClusterInvariants implements Checker<PbftMessage, PbftState, PbftNote> {
  readonly #incarnations = new Incarnations<PbftState, Incarnation>(newIncarnation);
  /** The committed digest of each sequence number. */
  readonly #decidedSlots = new Map<number, DecidedSlot>();
  /** The prepared digest of each view and sequence number. */
  readonly #preparedDigests = new Map<string, string>();
  /** Every NEW-VIEW that an honest replica accepted, by view. */
  readonly #newViews = new Map<number, AcceptedNewView[]>();
  /** The highest view that an honest replica was in, or asked for, also by a complaint. */
  #highestView = 0;
  readonly #slotInvariants = new SlotInvariants({
    execution: 'PI4',
    bounds: 'PI6',
    checkpoints: 'PI8',
  });
  readonly #signingInvariants: SigningInvariants;
  readonly #violations = new Violations();

  constructor(diskOf: DiskLookup) {
    this.#signingInvariants = new SigningInvariants(diskOf);
  }

  check(
    state: Readonly<PbftState>,
    effects: readonly PbftEffect[],
    event: Event<PbftMessage>,
  ): readonly Violation[] {
    const incarnation = this.#incarnations.getOrCreate(state);
    this.#checkNoViewLeap(incarnation);
    if (state.overdueWait !== null) this.#highestView = Math.max(this.#highestView, state.view + 1);
    for (const slot of state.slots.values()) this.#checkSlot(incarnation, slot);
    this.#checkNewView(incarnation);
    checkTentative(state, effects, this.#violations.list);
    this.#slotInvariants.check(state, effects, this.#violations.list);
    this.#signingInvariants.checkSigned(state.self, effects, this.#violations.list);
    incarnation.localInvariants.check(state, effects, this.#violations.list);
    incarnation.localInvariants.checkVoteKept(state, event, this.#violations.list);
    checkMessageSizes(state, effects, this.#violations.list);
    return this.#violations.drain();
  }

  checkSent(self: ReplicaId, effect: PbftEffect): readonly Violation[] {
    this.#signingInvariants.checkSent(self, effect, this.#violations.list);
    return this.#violations.drain();
  }

  markCrashed(self: ReplicaId): void {
    this.#incarnations.end(self);
    this.#signingInvariants.markCrashed(self);
  }

  markByzantine(self: ReplicaId): void {
    this.markCrashed(self);
  }

  /** Checks that a replica advances one view at a time, unless it joins a view that an honest one has requested (P21). */
  #checkNoViewLeap(incarnation: Incarnation): void {
    const { self, view } = incarnation.state;
    if (view === incarnation.view) return;
    if (view > this.#highestView && view > incarnation.view + 1) {
      this.#violations.fail('P21', `${self} leaps from view ${incarnation.view} to view ${view}`);
    }
    incarnation.view = view;
    this.#highestView = Math.max(this.#highestView, view);
  }

  #checkSlot(incarnation: Incarnation, slot: Slot): void {
    const { n, preparedCertificate, decision } = slot;
    if (
      preparedCertificate &&
      incarnation.preparedViewBySlot.get(n) !== preparedCertificate.prePrepare.body.view
    ) {
      const { view, digest } = preparedCertificate.prePrepare.body;
      incarnation.preparedViewBySlot.set(n, view);
      this.#checkPrepared(view, n, digest);
    }
    if (!decision || incarnation.decidedSlots.has(n)) return;
    incarnation.decidedSlots.add(n);
    checkDecision(slot, incarnation.state, this.#violations.list);
    const view = decision.commits[0]?.body.view ?? 0;
    this.#checkDecided(n, decision.digest, view);
  }

  /** In one view at most one batch is prepared at a number (PI2). */
  #checkPrepared(view: number, n: number, digest: string): void {
    const key = `${view} ${n}`;
    const known = this.#preparedDigests.get(key) ?? digest;
    this.#preparedDigests.set(key, known);
    if (known !== digest)
      this.#violations.fail('PI2', `two batches prepared at ${n} in view ${view}`);
  }

  /** One batch is committed at each number, across all views (PI1). */
  #checkDecided(n: number, digest: string, view: number): void {
    const known = this.#decidedSlots.get(n);
    if (known && known.digest !== digest)
      this.#violations.fail('PI1', `two batches committed at ${n}`);
    if (known && known.view <= view) return;
    this.#decidedSlots.set(n, { digest, view });
    for (const [later, newViews] of this.#newViews) {
      if (later <= view) continue;
      for (const newView of newViews) this.#checkReproposed(newView, n, digest);
    }
  }

  /** Every later NEW-VIEW proposes a committed batch again, or proves a checkpoint that covers it (PI3). */
  #checkNewView(incarnation: Incarnation): void {
    const { newView, setting } = incarnation.state;
    if (!newView || incarnation.newView === newView.body) return;
    const { body } = newView;
    incarnation.newView = body;
    const known = this.#newViews.get(body.view) ?? [];
    this.#newViews.set(body.view, known);
    const accepted = { newView: body, provenStableSlot: provenStable(body, setting) };
    known.push(accepted);
    for (const [n, { digest, view }] of this.#decidedSlots) {
      if (view < body.view) this.#checkReproposed(accepted, n, digest);
    }
  }

  #checkReproposed(
    { newView, provenStableSlot }: AcceptedNewView,
    n: number,
    digest: string,
  ): void {
    if (n <= provenStableSlot) return;
    const { view, prePrepares } = newView;
    const proposed = prePrepares.find(({ body }) => body.n === n)?.body.digest;
    if (proposed !== digest)
      this.#violations.fail('PI3', `view ${view} lost what was committed at ${n}`);
  }
}

function provenStable({ viewChanges }: NewView, setting: Setting): number {
  const proven = viewChanges.map(({ body }) => stableProof(body.checkpoints, setting)?.n ?? 0);
  return Math.max(0, ...proven);
}

function newIncarnation(state: Readonly<PbftState>): Incarnation {
  return {
    state,
    localInvariants: new ReplicaInvariants(),
    view: state.view,
    newView: null,
    decidedSlots: new Set(),
    preparedViewBySlot: new Map(),
  };
}

// Invariants of one replica between two restarts, checked after each step. They ignore the other replicas.

class ReplicaInvariants {
  #lastView = 0;
  #wasActive = true;
  readonly #checkedViewChanges = new Map<ReplicaId, Signed<ViewChange>>();
  /** The requests for which the replica has sent a final reply. */
  readonly #executedRequests = new Set<string>();

  /** Checks one replica after a step, and appends to `violations`. */
  check(state: Readonly<PbftState>, effects: readonly PbftEffect[], violations: Violation[]): void {
    this.#checkViewMonotone(state, violations);
    this.#checkMemoryBounds(state, violations);
    this.#checkAwaitedRequest(state, effects, violations);
    this.#checkViewChanges(state, violations);
    checkNewViewKept(state, violations);
    for (const slot of state.slots.values()) checkSlot(slot, state, violations);
  }

  /** Checks that the replica keeps a vote of its view or a later one, even if the proposal is missing (P9). */
  checkVoteKept(
    state: Readonly<PbftState>,
    event: Event<PbftMessage>,
    violations: Violation[],
  ): void {
    if (event.type !== 'receive' || state.stopReason !== null) return;
    const { message } = event;
    if (message.type !== 'PREPARE' && message.type !== 'COMMIT') return;
    const { body, signer } = message.statement;
    const { self, view, setting, slots } = state;
    if (body.view < view || !isNear(body.n, state)) return;
    if (!setting.voters.includes(signer)) return;
    if (body.kind === 'PREPARE' && signer === primaryOf(body.view, setting)) return;
    const slot = slots.get(body.n);
    const existing = (body.kind === 'PREPARE' ? slot?.prepares : slot?.commits)?.get(signer);
    if (existing && existing.body.view >= body.view) return;
    violations.push({
      id: 'P9',
      text: `${self} dropped a ${body.kind} of ${signer} for ${body.n}`,
    });
  }

  /** Checks that the request timer never waits for a request that has already executed (P14). */
  #checkAwaitedRequest(
    { self, awaitedRequest, executedCount, stopReason }: Readonly<PbftState>,
    effects: readonly PbftEffect[],
    violations: Violation[],
  ): void {
    for (const effect of effects) {
      if (effect.type !== 'reply' || effect.reply.type !== 'done') continue;
      const { to: client, reply } = effect;
      if (reply.index <= executedCount && wasExecuted(reply.result))
        this.#executedRequests.add(requestKey({ client, seq: reply.seq }));
    }
    const key = awaitedRequest && requestKey(awaitedRequest);
    if (key === null || stopReason !== null || !this.#executedRequests.has(key)) return;
    violations.push({ id: 'P14', text: `${self} waits for ${key}, which it has executed` });
  }

  /** Checks that every VIEW-CHANGE that the replica holds is valid (P16). */
  #checkViewChanges(
    { self, viewChanges, setting }: Readonly<PbftState>,
    violations: Violation[],
  ): void {
    for (const [signer, viewChange] of viewChanges) {
      if (this.#checkedViewChanges.get(signer) === viewChange) continue;
      this.#checkedViewChanges.set(signer, viewChange);
      const reason = reasonToRefuseViewChange(viewChange, setting);
      if (reason !== null)
        violations.push({ id: 'P16', text: `${self} keeps a VIEW-CHANGE: ${reason}` });
    }
  }

  /** The view never decreases; a replica never enters an earlier view again (PI7). */
  #checkViewMonotone(state: Readonly<PbftState>, violations: Violation[]): void {
    const { view, isViewActive } = state;
    const fail = (id: string, text: string) =>
      violations.push({ id, text: `${state.self}: ${text}` });
    if (view < this.#lastView) fail('PI7', `view ${view} after view ${this.#lastView}`);
    if (
      view === this.#lastView &&
      isViewActive &&
      !this.#wasActive &&
      state.newView?.body.view !== view
    ) {
      fail('PI7', `view ${view} is active again without a NEW-VIEW`);
    }
    this.#lastView = view;
    this.#wasActive = isViewActive;
  }

  /** Memory is bounded, whatever others send (PI6, K11). */
  #checkMemoryBounds(state: Readonly<PbftState>, violations: Violation[]): void {
    const { self, setting, slots, earlyPrePrepares, viewChanges, complaints } = state;
    const slotsMax = setting.window + limits.slotsInWindowMax;
    const bounds: readonly (readonly [number, number, string])[] = [
      [slots.size, slotsMax, 'slots'],
      [earlyPrePrepares.size, setting.voters.length * slotsMax, 'early pre-prepares'],
      [viewChanges.size, setting.voters.length, 'view changes'],
      [complaints.size, setting.voters.length, 'complaints'],
    ];
    for (const [count, max, label] of bounds) {
      if (count > max) violations.push({ id: 'PI6', text: `${self} keeps ${count} ${label}` });
    }
  }
}

/**
 * A replica is bound by the NEW-VIEW of its view (PI11). It votes only for a slot's pre-prepare, so each slot of the
 * window must hold the one from the NEW-VIEW, and no slot up to min-s may hold any. Only a liar would use a slot that
 * was left empty, but honest runs show it too.
 */
function checkNewViewKept(state: Readonly<PbftState>, violations: Violation[]): void {
  const { self, newView, isViewActive, stopReason, slots } = state;
  if (!newView || !isViewActive || stopReason !== null) return;
  const { view, viewChanges, prePrepares } = newView.body;
  const fail = (n: number) =>
    violations.push({ id: 'PI11', text: `${self}, slot ${n}: not as in NEW-VIEW ${view}` });
  for (const { body } of prePrepares) {
    const accepted = slots.get(body.n)?.prePrepare?.body.digest;
    if (isInWindow(body.n, state) && accepted !== body.digest) fail(body.n);
  }
  const minS = Math.max(...viewChanges.map(({ body }) => body.stable));
  for (const { n, prePrepare } of slots.values()) if (prePrepare && n <= minS) fail(n);
}

/** Checks a slot's bounds, and recounts its prepared certificate: distinct backups, one view and one digest (P7). */
function checkSlot(slot: Slot, state: Readonly<PbftState>, violations: Violation[]): void {
  const { n, prepares, commits, preparedCertificate, batches } = slot;
  const { self, stable, setting, view } = state;
  const fail = (id: string, text: string) =>
    violations.push({ id, text: `${self}, slot ${n}: ${text}` });
  if (!isNear(n, state)) fail('PI6', 'far outside the window');
  const isAccepted = slot.prePrepare ?? preparedCertificate ?? slot.decision;
  if (isAccepted && n > stable.n + setting.window) fail('PI6', 'accepted beyond the window');
  if (prepares.size > setting.voters.length || commits.size > setting.voters.length) {
    fail('PI6', 'more votes than voters');
  }
  if (batches.size > 4 + setting.voters.length) fail('PI6', `${batches.size} batches`);
  if (slot.prePrepare && slot.prePrepare.body.view !== view && state.isViewActive) {
    fail('P5', 'a pre-prepare of another view');
  }
  if (slot.prePrepare && slot.prePrepare.signer !== primaryOf(slot.prePrepare.body.view, setting)) {
    fail('P5', 'a pre-prepare of another than the primary');
  }
  if (!preparedCertificate) return;
  const { body, signer: primary } = preparedCertificate.prePrepare;
  const backups = new Set(preparedCertificate.prepares.map(({ signer }) => signer));
  if (backups.has(primary)) fail('P6', 'prepared with a prepare of the primary');
  if (backups.size < quorumOf(setting) - 1) fail('P7', `prepared with ${backups.size} prepares`);
  const matching = preparedCertificate.prepares.every(
    (prepare) => prepare.body.view === body.view && prepare.body.digest === body.digest,
  );
  if (!matching) fail('P7', 'prepared with prepares of something else');
}

/** A decision has COMMITs of a quorum of distinct voters, for the same digest in one view (P9). */
function checkDecision(
  { n, decision }: Slot,
  { self, setting }: Readonly<PbftState>,
  violations: Violation[],
): void {
  const view = decision?.commits[0]?.body.view;
  const matching = (decision?.commits ?? []).filter(({ body, signer }) => {
    const isVoter = setting.voters.includes(signer);
    return isVoter && body.view === view && body.n === n && body.digest === decision?.digest;
  });
  const count = new Set(matching.map(({ signer }) => signer)).size;
  if (count >= quorumOf(setting)) return;
  violations.push({ id: 'P9', text: `${self}, slot ${n}: decided with ${count} equal commits` });
}

// A replica signs one statement of each kind, nothing in views it left, and nothing that is not on its disk (PI7, K2).

class SigningInvariants {
  /** The statements that replicas have sent. Unsent ones do not count, because a crash can undo them unseen. */
  readonly #sentStatements = new Map<string, string>();
  /** The highest view of each replica's VIEW-CHANGEs: among those sent, and among those signed since its restart. */
  readonly #highestSentViews = new Map<ReplicaId, number>();
  readonly #highestSignedViews = new Map<ReplicaId, number>();
  readonly #diskOf: DiskLookup;

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  markCrashed(self: ReplicaId): void {
    this.#highestSignedViews.delete(self);
  }

  /** Checks new statements after a step: none may be in a view that the replica left. Appends to `violations`. */
  checkSigned(self: ReplicaId, effects: readonly PbftEffect[], violations: Violation[]): void {
    for (const effect of effects) {
      for (const { body, signer, signature } of statementsOf(effect)) {
        if (signer !== self || signature !== notYetSigned || body.kind === 'CHECKPOINT') continue;
        const minView = Math.max(
          this.#highestSentViews.get(self) ?? 0,
          this.#highestSignedViews.get(self) ?? 0,
        );
        if (body.kind === 'VIEW-CHANGE')
          this.#highestSignedViews.set(self, Math.max(minView, body.view));
        else if (body.view < minView) {
          const text = `${self} said ${body.kind} ${viewAndSlotText(body)} in a view it left`;
          violations.push({ id: 'PI7', text });
        }
      }
    }
  }

  /** Checks outgoing statements: the replica never equivocates, and each is on disk unless a later record supersedes it. */
  checkSent(self: ReplicaId, effect: PbftEffect, violations: Violation[]): void {
    for (const { body, signer } of statementsOf(effect)) {
      if (signer !== self) continue;
      const position = viewAndSlotText(body);
      const key = `${self} ${body.kind} ${position}`;
      const text = canonicalText(body);
      const firstText = this.#sentStatements.get(key) ?? text;
      this.#sentStatements.set(key, firstText);
      if (firstText !== text)
        violations.push({ id: 'PI7', text: `${self} said two ${body.kind} ${position}` });
      if (body.kind === 'VIEW-CHANGE') {
        this.#highestSentViews.set(
          self,
          Math.max(this.#highestSentViews.get(self) ?? 0, body.view),
        );
      }
      if (this.#isDurable(self, body)) continue;
      violations.push({
        id: 'K2',
        text: `${self} sent a ${body.kind} ${position} that its disk does not hold`,
      });
    }
  }

  #isDurable(self: ReplicaId, body: PbftStatement): boolean {
    const disk = this.#diskOf(self) as ReadonlyMap<string, unknown>;
    if ('n' in body) {
      const stable = disk.get('stable') as { readonly n: number } | undefined;
      if (stable && stable.n >= body.n) return true;
    }
    if ('view' in body && ((disk.get('view') ?? 0) as number) > body.view) return true;
    switch (body.kind) {
      case 'PRE-PREPARE':
      case 'PREPARE': {
        const stored = disk.get(`pre/${zeroPadded(body.n)}`) as Signed<PrePrepare> | undefined;
        const ownNewView = disk.get('newViewSaid') as Pick<NewView, 'view'> | undefined;
        if (ownNewView?.view === body.view && body.kind === 'PRE-PREPARE') return true;
        return stored?.body.view === body.view && stored.body.digest === body.digest;
      }
      case 'COMMIT': {
        const stored = disk.get(`prepared/${zeroPadded(body.n)}`) as
          | PreparedCertificate
          | undefined;
        const prepared = stored?.prePrepare.body;
        return prepared?.view === body.view && prepared.digest === body.digest;
      }
      case 'CHECKPOINT':
        return matchesRecord(
          disk.get(`checkpoint/${zeroPadded(body.n)}`) as Checkpoint | undefined,
          body,
        );
      // A complaint need not be durable, because it promises nothing that a restart could break.
      case 'COMPLAINT':
        return true;
      case 'VIEW-CHANGE':
        return matchesRecord(disk.get('viewChange') as ViewChange | undefined, body);
      case 'NEW-VIEW':
        return (disk.get('newViewSaid') as Pick<NewView, 'view'> | undefined)?.view === body.view;
    }
  }
}

/** The statement in a message, and the pre-prepares of a NEW-VIEW. Older statements that it contains are left out. */
function statementsOf(effect: PbftEffect): readonly Signed<PbftStatement>[] {
  if (effect.type !== 'send' || !('statement' in effect.message)) return [];
  const { statement } = effect.message;
  const { body } = statement;
  return body.kind === 'NEW-VIEW' ? [statement, ...body.prePrepares] : [statement];
}

function matchesRecord(record: PbftStatement | undefined, body: PbftStatement): boolean {
  return record !== undefined && canonicalText(record) === canonicalText(body);
}

/** Ignores signatures in a NEW-VIEW: its pre-prepares are signed only when it is first sent. */
function withoutSignatures(body: PbftStatement): unknown {
  if (body.kind !== 'NEW-VIEW') return body;
  return { ...body, prePrepares: body.prePrepares.map((prePrepare) => prePrepare.body) };
}

/** Caches the canonical text of statements, since a view change is large and sent to many. */
const canonicalTextCache = new WeakMap<PbftStatement, string>();

function canonicalText(body: PbftStatement): string {
  // For a given view and slot, the digest identifies the statement.
  if ('digest' in body) return body.digest;
  const text =
    canonicalTextCache.get(body) ?? canonicalJson(withoutSignatures(body) as unknown as Json);
  canonicalTextCache.set(body, text);
  return text;
}

/** The view and slot of a statement, as text. A replica may sign only one statement of each kind there. */
function viewAndSlotText(body: PbftStatement): string {
  switch (body.kind) {
    case 'CHECKPOINT':
      return `of ${body.n}`;
    case 'COMPLAINT':
    case 'VIEW-CHANGE':
    case 'NEW-VIEW':
      return `to ${body.view}`;
    default:
      return `of ${body.n} in ${body.view}`;
  }
}

// View changes and new views must fit one message, however long the history is (PI6, K11).

/** Checks this replica's own VIEW-CHANGEs and NEW-VIEWs in `effects`. Appends to `violations`. */
function checkMessageSizes(
  { self, setting }: Readonly<PbftState>,
  effects: readonly PbftEffect[],
  violations: Violation[],
): void {
  for (const effect of effects) {
    if (effect.type !== 'send' || !('statement' in effect.message)) continue;
    const { body, signer } = effect.message.statement;
    if (signer !== self || !('viewChanges' in body || 'prepared' in body)) continue;
    const problem =
      body.kind === 'NEW-VIEW'
        ? newViewSizeProblem(body, setting)
        : viewChangeSizeProblem(body, setting);
    if (problem !== null)
      violations.push({ id: 'PI6', text: `${self} says ${body.kind} ${problem}` });
  }
}

/** At most one certificate for each slot of the window, with no more prepares than needed (P15, P16). */
function viewChangeSizeProblem(
  { stable, checkpoints, prepared }: ViewChange,
  setting: Setting,
): string | null {
  if (checkpoints.length > setting.voters.length) return `with ${checkpoints.length} checkpoints`;
  const slots = prepared.map(({ prePrepare }) => prePrepare.body.n);
  const outsideSlot = slots.find((n) => n <= stable || n > stable + setting.window);
  if (outsideSlot !== undefined)
    return `with slot ${outsideSlot}, outside of the window above ${stable}`;
  if (new Set(slots).size < slots.length) return 'with two certificates of one slot';
  const mostPrepares = Math.max(0, ...prepared.map(({ prepares }) => prepares.length));
  return mostPrepares < quorumOf(setting)
    ? null
    : `with ${mostPrepares} prepares where fewer prove it`;
}

function newViewSizeProblem(
  { viewChanges, prePrepares }: NewView,
  setting: Setting,
): string | null {
  if (viewChanges.length > quorumOf(setting)) return `with ${viewChanges.length} view changes`;
  return prePrepares.length > setting.window ? `with ${prePrepares.length} pre-prepares` : null;
}

/** Invariants of tentative execution, checked after each step. Appends to `violations`. */
function checkTentative(
  state: Readonly<PbftState>,
  effects: readonly PbftEffect[],
  violations: Violation[],
): void {
  const { self, executedCount, executed, tentativeSlot, slots, view, isViewActive } = state;
  const fail = (id: string, text: string) => violations.push({ id, text: `${self}: ${text}` });
  for (const effect of effects) {
    if (effect.type !== 'reply' || effect.reply.type !== 'done') continue;
    const { reply } = effect;
    // Clients accept f + 1 final answers (PI9). So an honest final answer must reflect only committed commands.
    if (reply.tentative === undefined && reply.index > executedCount) {
      fail('PI9', `a final answer from ${reply.index}, and only ${executedCount} are committed`);
    }
  }
  if (!tentativeSlot) return;
  const { n, digest } = tentativeSlot;
  const prepared = slots.get(n)?.preparedCertificate?.prePrepare.body;
  if (n !== executed + 1) fail('PI4', `slot ${n} is executed after slot ${executed}`);
  if (!isViewActive || prepared?.view !== view || prepared.digest !== digest) {
    fail('PI9', `slot ${n} is executed, and not prepared in view ${view}`);
  }
}
