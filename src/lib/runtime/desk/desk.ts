/**
 * The message desk of one running replica. It stands between the host and the network, so it sees messages as they
 * travel: after signing, and before verification. The core knows nothing of it. A crash loses all that it holds.
 */
import * as v from 'valibot';
import { send } from '#protocols/shared/byzantine/edits.ts';
import { isSend, type Tampering } from '#protocols/shared/byzantine/liar.ts';
import type {
  DeskAct,
  DirectedKind,
  Direction,
  MessageEdit,
} from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { MessageSigner } from '#runtime/host/crypto/message-signer.ts';
import { isPromise, type MaybePromise, type Signer } from '#runtime/host/crypto/signer.ts';
import { envelopePart } from '#runtime/host/wire/envelope-part.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import type { ReplicaHost } from '#runtime/host/host.ts';
import type { MessageReceipt } from '#runtime/host/trace/receipts.ts';
import { prepareLieForSigning } from '#runtime/lie/messages.ts';
import { editMessage, requestForWord, type Editor } from './edit.ts';
import { MessageList, joined, without, type DeskRow, type DeskRows } from './message-list.ts';

/** The desk remembers this many of the messages that a person has sent, counted per receiver. */
export const deliveriesMax = 128;

/** One message that a person has sent to one receiver. */
export interface Delivery {
  /** The number in its envelope, which the receipt repeats. */
  readonly number: number;
  /** The row on which the person acted, and the row of the message that was sent. They differ for an edit. */
  readonly baseId: string;
  readonly sentId: string;
  readonly to: ReplicaId;
  /** `null` until the receiver has said what it did. */
  readonly receipt: MessageReceipt | null;
}

/** What happened to one message at a desk, for everybody's list of events. */
export interface DeskDeed extends DirectedKind {
  readonly act: 'hold' | 'deliver' | 'drop' | 'repeat' | 'edit';
  readonly peers: readonly ReplicaId[];
  /** An unchanged message is a lie too, if it goes to a replica that was not its receiver. */
  readonly isLie: boolean;
}

/** What a person has done with the message in row `id`, so many `times` in a row. */
export interface RowAct {
  readonly act: 'deliver' | 'drop' | 'repeat';
  readonly id: string;
  readonly peers: readonly ReplicaId[];
  readonly times: number;
}

/** A desk at one moment. Nothing in it changes later. */
export interface DeskState extends DeskRows {
  readonly stopAt: readonly DirectedKind[];
  /** The kind of message for which an edit is prepared; `null` if there is none. */
  readonly preparedFor: string | null;
  readonly deliveries: readonly Delivery[];
  /** How many messages were lost because no more could be held. */
  readonly lost: number;
  /** `null` once an edit has followed. */
  readonly lastAct: RowAct | null;
  /** Why the last act did nothing, as a sentence; empty if it worked. */
  readonly problem: string;
}

export interface DeskContext extends Editor {
  readonly signer: Signer | null;
  readonly host: Pick<ReplicaHost<unknown, unknown, unknown>, 'stepEdit' | 'isPaused'>;
  /** Gives an envelope to the network. */
  readonly send: (to: readonly ReplicaId[], envelope: Envelope<unknown>) => void;
  /** Gives an envelope to the replica's verifier. */
  readonly deliver: (from: ReplicaId, envelope: Envelope<unknown>) => void;
  readonly onDeed: (deed: DeskDeed) => void;
  /** Called with each edit, before it leaves. */
  readonly onLie: (lie: Tampering<unknown, unknown>) => void;
  /** Called after each act, and whenever a message becomes held or a receipt arrives. */
  readonly onChange: () => void;
}

/** An edit whose words are signed requests already, so that applying it takes no time. */
interface ReadyEdit extends MessageEdit<ReplicaId> {
  readonly requests: ReadonlyMap<string, ClientRequest>;
}

/** `served` are the receivers that have had their version. A leader may send each its own message. */
interface PreparedEdit extends ReadyEdit {
  readonly kind: string;
  readonly served: readonly ReplicaId[];
}

const among = <T>(all: readonly T[], some: readonly T[]): T[] =>
  all.filter((one) => some.includes(one));

/** Continues at once in the simulator, whose keys need no time. */
function afterSigning<T>(values: readonly MaybePromise<T>[], next: (values: T[]) => void): void {
  if (values.some(isPromise)) void Promise.all(values).then(next);
  else next(values as T[]);
}

export class Desk {
  readonly #context: DeskContext;
  readonly #list: MessageList;
  #stopAt: readonly DirectedKind[] = [];
  #prepared: PreparedEdit | null = null;
  #deliveries: readonly Delivery[] = [];
  #lost = 0;
  #lastAct: RowAct | null = null;
  #problem = '';

  constructor(context: DeskContext) {
    this.#context = context;
    this.#list = new MessageList(context.protocol);
  }

  get state(): DeskState {
    return {
      ...this.#list.rows,
      stopAt: this.#stopAt,
      preparedFor: this.#prepared?.kind ?? null,
      deliveries: this.#deliveries,
      lost: this.#lost,
      lastAct: this.#lastAct,
      problem: this.#problem,
    };
  }

  get heldCount(): number {
    return this.#list.rows.held.length;
  }

  /** Whether it may hold or change a message that comes. */
  get isArmed(): boolean {
    return this.#stopAt.length > 0 || this.#prepared !== null;
  }

  /** Keeps the row `id` in the list while a person looks at it. */
  pin(id: string | null): void {
    this.#list.pinned = id;
  }

  /** Takes what the host sends. */
  outgoing(to: readonly ReplicaId[], envelope: Envelope<unknown>): void {
    const passed = this.#sift('out', to, envelope);
    if (passed) this.#context.send(to, passed);
  }

  /** Takes what the network brings. */
  incoming(from: ReplicaId, envelope: Envelope<unknown>): void {
    const passed = this.#sift('in', [from], envelope);
    if (passed) this.#context.deliver(from, passed);
  }

  /** Call it when the verifier drops an envelope, so that the list does not pass off a forgery as signed. */
  onRefused(from: ReplicaId, envelope: Envelope<unknown>): void {
    for (const place of envelope.messages.keys()) {
      const row = this.#list.get(
        this.#list.rowFor('in', [from], envelopePart(envelope, [place])).id,
      );
      if (row) this.#list.put({ ...row, mark: 'refused' });
    }
  }

  /** Takes the first receipt of each receiver for a message that it was sent. Any other is ignored. */
  onReceipt(from: ReplicaId, receipt: MessageReceipt): void {
    const { protocol, onChange } = this.#context;
    const place = this.#deliveries.findIndex(
      (one) => one.number === receipt.id && one.to === from && !one.receipt,
    );
    const delivery = this.#deliveries[place];
    const notes = v.safeParse(v.array(protocol.events.schema), receipt.notes);
    if (!delivery || !notes.success) return;
    const checked = { ...receipt, notes: notes.output };
    this.#deliveries = this.#deliveries.with(place, { ...delivery, receipt: checked });
    onChange();
  }

  perform(act: DeskAct<ReplicaId>): void {
    this.#problem = '';
    if (this.#context.host.isPaused && ('ids' in act || act.type === 'send'))
      this.#problem = 'A paused replica does nothing with its messages.';
    else this.#perform(act);
    this.#context.onChange();
  }

  #perform(act: DeskAct<ReplicaId>): void {
    switch (act.type) {
      case 'stopAt':
        this.#stopAt = act.kinds;
        return;
      case 'unprepare':
        this.#prepared = null;
        return;
      case 'clear':
        this.#stopAt = [];
        this.#prepared = null;
        for (const row of this.#list.rows.held) this.#handle('deliver', row.id, row.peers);
        return;
      case 'send':
      case 'prepare':
        return this.#withRequests(act, (edit, row) => {
          if (act.type === 'send') return void this.#sendEdit(row, edit);
          const result = this.#edit(row, edit);
          if (result) this.#prepared = { ...edit, kind: row.kind, served: [] };
        });
      default:
        for (const id of new Set(act.ids)) this.#handle(act.type, id, act.to);
    }
  }

  /** Lists each message of `envelope`. Returns the envelope without those that stay here; `null` if none is left. */
  #sift(
    direction: Direction,
    peers: readonly ReplicaId[],
    envelope: Envelope<unknown>,
  ): Envelope<unknown> | null {
    const places = [...envelope.messages.keys()].filter((place) => {
      const row = this.#list.rowFor(direction, peers, envelopePart(envelope, [place]));
      if (this.#usePrepared(row, peers) || this.#hold(row, peers)) return false;
      this.#list.put(row);
      return true;
    });
    if (places.length === envelope.messages.length) return envelope;
    return places.length > 0 ? envelopePart(envelope, places) : null;
  }

  /** Returns whether *Stop at* has chosen the message. */
  #hold(row: DeskRow, peers: readonly ReplicaId[]): boolean {
    const { direction, kind } = row;
    if (!this.#stopAt.some((one) => one.direction === direction && one.kind === kind)) return false;
    if (this.#list.hasRoomToHold(row)) {
      this.#list.put({ ...row, heldFor: joined(row.heldFor, peers) });
      if (row.heldFor.length === 0) this.#report('hold', row, peers);
    } else this.#lost++;
    this.#context.onChange();
    return true;
  }

  /** Returns whether the prepared edit has taken the message. One without the changed fields is left alone. */
  #usePrepared(row: DeskRow, to: readonly ReplicaId[]): boolean {
    const prepared = this.#prepared;
    if (!prepared || row.direction !== 'out' || row.kind !== prepared.kind) return false;
    const fresh = without(to, prepared.served);
    const edit = {
      ...prepared,
      original: among(prepared.original, fresh),
      edited: among(prepared.edited, fresh),
    };
    if (fresh.length < to.length) return false;
    if (!editMessage(row.message, edit.changes, this.#context, requestIn(edit)).ok) return false;
    const served = joined(prepared.served, fresh);
    const isDone = without(joined(prepared.original, prepared.edited), served).length === 0;
    this.#prepared = isDone ? null : { ...prepared, served };
    this.#list.put(row);
    // It has not left yet, so the unchanged version is delivered, and not repeated.
    this.#sendEdit({ ...row, heldFor: to }, edit);
    return true;
  }

  #handle(act: RowAct['act'], id: string, only?: readonly ReplicaId[]): void {
    const row = this.#rowOf(id);
    if (!row) return;
    const possible = act === 'repeat' ? row.peers : row.heldFor;
    const peers = among(possible, only ?? possible);
    if (peers.length === 0) return;
    this.#report(act, row, peers);
    const before = this.#lastAct;
    const times =
      before?.act === act && before.id === id && isSame(before.peers, peers) ? before.times : 0;
    this.#lastAct = { act, id, peers, times: times + 1 };
    this.#list.put({
      ...row,
      heldFor: act === 'repeat' ? row.heldFor : without(row.heldFor, peers),
      droppedFor: (act === 'drop' ? joined : without)(row.droppedFor, peers),
    });
    if (act === 'drop') return;
    if (row.direction === 'out') this.#sendByHand(row.id, row, peers);
    else this.#context.deliver(peers[0] as ReplicaId, row.envelope);
  }

  #rowOf(id: string): DeskRow | undefined {
    const row = this.#list.get(id);
    if (!row) this.#problem = 'That message is no longer in the list.';
    return row;
  }

  /** Signs a request for each word of `edit`, and then calls `next`. */
  #withRequests(edit: MessageEdit<ReplicaId>, next: (edit: ReadyEdit, row: DeskRow) => void): void {
    const { self, signer, onChange } = this.#context;
    const words = edit.changes.flatMap((change) => (change.type === 'word' ? change.value : []));
    const drafts = words.map((word) => requestForWord(self, edit.id, word));
    const signed = drafts.map(
      (draft): MaybePromise<ClientRequest> => signer?.signRequest(draft) ?? draft,
    );
    const others = (peers: readonly ReplicaId[]): ReplicaId[] => without(joined(peers, []), [self]);
    afterSigning(signed, (all) => {
      const requests = new Map(all.map((request, i) => [words[i] as string, request]));
      const row = this.#rowOf(edit.id);
      const receivers = { original: others(edit.original), edited: others(edit.edited) };
      if (row) next({ ...edit, ...receivers, requests }, row);
      onChange();
    });
  }

  #edit(row: DeskRow, edit: ReadyEdit): { readonly value: unknown } | null {
    const result = editMessage(row.message, edit.changes, this.#context, requestIn(edit));
    if (!result.ok) this.#problem = result.error;
    return result.ok ? result : null;
  }

  #sendEdit(row: DeskRow, edit: ReadyEdit): void {
    const { signer, host, onChange } = this.#context;
    const unsigned = this.#edit(row, edit)?.value;
    if (unsigned === undefined) return;
    afterSigning([signer ? new MessageSigner(signer).sign(unsigned) : unsigned], ([message]) => {
      const { original, edited } = edit;
      const sends = [...send(original, row.message), ...send(edited, message)];
      if (sends.length === 0) return;
      const receivers = joined(original, edited);
      const lie = this.#lieOf(row, edit, unsigned);
      if (lie) this.#context.onLie(lie);
      this.#reportSending(row, edit, { isChanged: !isSame(unsigned, row.message), isLie: !!lie });
      const head = lie ? host.stepEdit(sends) : row.envelope;
      // The edit leaves first. Votes for the original could otherwise reach its receiver before it, and make it moot.
      for (const [to, version] of [
        [edited, message],
        [original, row.message],
      ] as const) {
        if (to.length === 0) continue;
        const envelope = { ...head, messages: [version] };
        const isTrue = row.direction === 'out' && isSame(version, row.message);
        const sent = isTrue ? { ...row, envelope } : this.#list.addEdited(to, envelope);
        this.#sendByHand(row.id, sent, to);
      }
      const current = this.#list.get(row.id);
      if (current?.direction === 'out') {
        const heldFor = without(current.heldFor, receivers);
        this.#list.put({ ...current, heldFor, droppedFor: without(current.droppedFor, original) });
      }
      this.#lastAct = null;
      onChange();
    });
  }

  /** How the edit differs from what the replica had sent; `null` if only its true receivers get the true message. */
  #lieOf(row: DeskRow, edit: ReadyEdit, unsigned: unknown): Tampering<unknown, unknown> | null {
    const { original, edited } = edit;
    const honestTo = row.direction === 'out' ? row.peers : [];
    const isChanged = edited.length > 0 && !isSame(unsigned, row.message);
    if (!isChanged && without(joined(original, edited), honestTo).length === 0) return null;
    // Screens take a statement without a signature for the liar's own.
    const first = prepareLieForSigning(row.message, null, this.#context.self);
    return {
      withheldEffects: send(among(honestTo, joined(original, edited)), first).filter(isSend),
      addedEffects: [...send(original, first), ...send(edited, unsigned)].filter(isSend),
      received: [],
      substituted: [],
    };
  }

  /** Sends the message of `row`, and asks each receiver for a receipt. */
  #sendByHand(baseId: string, row: DeskRow, to: readonly ReplicaId[]): void {
    const number = (this.#deliveries.at(-1)?.number ?? 0) + 1;
    const added = to.map((one) => ({ number, baseId, sentId: row.id, to: one, receipt: null }));
    this.#deliveries = [...this.#deliveries, ...added].slice(-deliveriesMax);
    this.#context.send(to, { ...row.envelope, receipt: number });
  }

  /** Reports each version with its own receivers. */
  #reportSending(
    { direction, kind, heldFor }: DeskRow,
    { original, edited }: ReadyEdit,
    { isChanged, isLie }: Readonly<Record<'isChanged' | 'isLie', boolean>>,
  ): void {
    const unchanged = isChanged ? original : joined(original, edited);
    const held = direction === 'out' ? among(unchanged, heldFor) : [];
    const deeds = [
      ['edit', isChanged ? edited : []],
      ['deliver', held],
      ['repeat', without(unchanged, held)],
    ] as const;
    for (const [act, peers] of deeds)
      if (peers.length > 0) this.#context.onDeed({ act, direction: 'out', kind, peers, isLie });
  }

  #report(act: DeskDeed['act'], { direction, kind }: DeskRow, peers: readonly ReplicaId[]): void {
    this.#context.onDeed({ act, direction, kind, peers, isLie: false });
  }
}

const requestIn =
  ({ requests }: ReadyEdit) =>
  (word: string): ClientRequest =>
    requests.get(word) as ClientRequest;
