/** The freedoms of a HotStuff liar that keeps certificates to itself (G24): the QCs and TCs that it collects. */
import {
  batchFor,
  type Hoarder,
  type HoarderTools,
  hoardingLie,
} from '#protocols/shared/byzantine/hoarding.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { genesisCertificate } from '../certificates.ts';
import type { HotStuffNote } from '../events.ts';
import type { HotStuffMessage, SyncInfo } from '../messages.ts';
import { type HotStuffState, lastEndedView, syncInfoOf } from '../state.ts';
import { isProposal, type Liar, type ProposalMessage, withBlock } from './edits.ts';

const phases = ['PRE-COMMIT', 'COMMIT', 'DECIDE'];
const genesisSync: SyncInfo = { highQC: genesisCertificate, decided: null, highTC: null };

export const hoardCertificates = hoardingLie<HotStuffMessage, HotStuffState, HotStuffNote>(
  (liar, tools) => new HotStuffHoarder(liar, tools),
);

class HotStuffHoarder implements Hoarder<HotStuffMessage> {
  readonly #liar: Liar;
  readonly #tools: HoarderTools<HotStuffMessage>;
  /** Every sync info that the replica has had, the oldest first. */
  readonly #history: SyncInfo[] = [];
  /** The view in which each peer has last timed out. The liar is ahead of it while it hides the end of that view. */
  readonly #timedOutViews = new Map<ReplicaId, number>();

  constructor(liar: Liar, tools: HoarderTools<HotStuffMessage>) {
    this.#liar = liar;
    this.#tools = tools;
  }

  admits(event: Event<HotStuffMessage>): boolean {
    if (event.type !== 'receive' || event.message.type !== 'TIMEOUT') return true;
    const { view } = event.message.statement.body;
    this.#timedOutViews.set(event.from, view);
    return !this.#tools.choices.uses('drop timeouts', view);
  }

  edit(message: HotStuffMessage, receiver: ReplicaId): HotStuffMessage | null {
    const { self, state } = this.#liar;
    const { choices, keep } = this.#tools;
    if (receiver === self) return message;
    const withholds = (view: number) => choices.usesOn('withhold votes', view, receiver);
    if (message.type === 'VOTE') return withholds(message.statement.body.view) ? null : message;
    if (message.type === 'TIMEOUT') {
      const { view } = message.statement.body;
      const vote = message.vote && !withholds(message.vote.body.view) ? message.vote : null;
      const timeout = { ...this.#timeoutFor(receiver, view), vote };
      if (!choices.usesOn('leave a view late', view, receiver)) return timeout;
      keep(view, 'timeout', timeout);
      return null;
    }
    if ('sync' in message) return { ...message, sync: this.#syncFor(receiver) };
    if (isProposal(message, this.#liar)) return this.#proposalFor(receiver, message);
    if (['BLOCKS', 'STABLE', 'DATA'].includes(message.type))
      return choices.usesOn('refuse batches', state.view, receiver) ? null : message;
    if (!('certificate' in message)) return message;
    // The leader of basic HotStuff may stop at any phase of its view.
    const { view } = message.certificate;
    keep(view, message.type, message);
    const hasStopped = phases.indexOf(message.type) >= choices.oneOf(view, phases.length);
    return hasStopped && this.#hides(view, receiver) ? null : message;
  }

  collect(): void {
    const sync = syncInfoOf(this.#liar.state);
    const views = viewsIn(sync).join();
    if (views === viewsIn(this.#history.at(-1) ?? genesisSync).join()) return;
    this.#history.push(sync);
    this.#tools.keep(lastEndedView(sync), `sync ${views}`, { type: 'SYNC', sync, asks: false });
  }

  early(receiver: ReplicaId): HotStuffMessage | null {
    const view = this.#timedOutViews.get(receiver) ?? this.#liar.state.view;
    this.#timedOutViews.delete(receiver);
    const isEarly = this.#tools.choices.usesOn('leave a view early', view, receiver);
    return isEarly ? this.#timeoutFor(receiver, view) : null;
  }

  /** The certificate that ends a view takes the liar into the next one, so its age counts from there. */
  #hides(view: number, receiver: ReplicaId): boolean {
    return this.#tools.choices.hides(view, this.#liar.state.view - 1, receiver);
  }

  #syncFor(receiver: ReplicaId): SyncInfo {
    const isShown = (sync: SyncInfo) => !viewsIn(sync).some((view) => this.#hides(view, receiver));
    return this.#history.findLast(isShown) ?? genesisSync;
  }

  #timeoutFor(receiver: ReplicaId, view: number): TimeoutMessage {
    const sync = this.#syncFor(receiver);
    const body = { kind: 'TIMEOUT', view, highView: sync.highQC.view } as const;
    return { type: 'TIMEOUT', statement: toBeSigned(this.#liar.self, body), sync, vote: null };
  }

  #proposalFor(receiver: ReplicaId, message: ProposalMessage): HotStuffMessage | null {
    const { choices, keep } = this.#tools;
    const { block } = message;
    keep(block.view, 'proposal', message);
    // A proposal shows the certificate that has ended the view before.
    const isSecret = this.#hides(block.view - 1, receiver);
    if (isSecret && choices.uses('withhold proposals', block.view)) return null;
    if (!choices.usesOn('equivocate', block.view, receiver)) return message;
    const batch = batchFor(receiver, block.batch, this.#liar.voters);
    return withBlock(message, { ...block, batch }, this.#liar);
  }
}

type TimeoutMessage = Extract<HotStuffMessage, { type: 'TIMEOUT' }>;

/** The views of the certificates in `sync`. */
function viewsIn({ highQC, decided, highTC }: SyncInfo): number[] {
  return [highQC.view, decided?.view, highTC?.[0]?.body.view].filter((view) => view !== undefined);
}
