/** Builds the view of a desk from its state. */
import * as v from 'valibot';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { DeskState } from '#runtime/desk/desk.ts';
import { digestedContentOf, type Editor } from '#runtime/desk/edit.ts';
import { classifyMessage, type DeskRow } from '#runtime/desk/message-list.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
import type { DeskView, KnownDigest, RowView } from './desk-view.ts';
import { describeMessage, describeRequests, payloadSummaryOf } from './message-description.ts';

/** A row before its message is described. A client's commands and an operation have no message. */
type PlainRow = Omit<RowView, 'summary' | 'description' | 'carries'> & {
  readonly message: unknown;
  readonly requests?: readonly ClientMessage[];
};

/** Input that has not arrived. The driver keeps it, and knows which `acts` it has. */
export interface WaitingInput extends Pick<RowView, 'id' | 'acts'> {
  readonly state: 'waiting' | 'held';
  readonly from: ReplicaId;
  /** If it is an envelope, its row shows the first message. */
  readonly arrival: ReplicaInput<unknown>;
}

export interface DeskScene extends Pick<DeskView, 'timers' | 'waitingOmitted'> {
  readonly waiting: readonly WaitingInput[];
  /** The id of the open row. */
  readonly opened: string | null;
  /** Whether the protocol has lies. A student's file has none. */
  readonly mayEdit: boolean;
}

interface MessageFacts extends Pick<RowView, 'summary' | 'description' | 'carries'> {
  /** Whether it fits the protocol's schema. A lie from the menu may send one that does not. */
  readonly isValid: boolean;
  readonly content: ReturnType<typeof digestedContentOf>;
  /** The digest in its outermost statement. */
  readonly digest: string | undefined;
}

/** A view is built several times a second, and most messages were in the one before. */
const factsByMessage = new WeakMap<object, MessageFacts>();

function factsOf(message: unknown, editor: Editor): MessageFacts {
  const known = factsByMessage.get(message as object);
  if (known) return known;
  const { protocol } = editor;
  const isValid = v.is(protocol.message, message);
  const valid = isValid ? message : null;
  const body = signatureClaimsIn(valid).statements[0]?.body ?? {};
  const facts = {
    isValid,
    summary: safeMessageSummary(protocol, message),
    description: describeMessage(valid, protocol.instances),
    carries: payloadSummaryOf(valid, protocol.instances),
    content: isValid ? digestedContentOf(message, editor) : null,
    digest: Object.values(body).find((value): value is string => v.is(digestSchema, value)),
  };
  factsByMessage.set(message as object, facts);
  return facts;
}

/** The digests that `rows` name, each with its commands if one of them has those. `rows` has the newest first. */
function knownDigestsIn(rows: readonly PlainRow[], editor: Editor): KnownDigest[] {
  const known = new Map<string, KnownDigest>();
  for (const { direction, peers, message } of rows) {
    const from = direction === 'in' ? (peers[0] as ReplicaId) : editor.self;
    const { content, digest: named, summary } = factsOf(message, editor);
    for (const digest of [content?.digest, named]) {
      if (digest === undefined) continue;
      const entry = known.get(digest) ?? { digest, batch: null, kind: summary?.name ?? '', from };
      const batch = digest === content?.digest ? summarizeBatch(content.requests) : entry.batch;
      known.set(digest, { ...entry, batch });
    }
  }
  return [...known.values()];
}

export function describeDesk(state: DeskState, scene: DeskScene, editor: Editor): DeskView {
  const { held, recent, routine, ...rest } = state;
  const { waiting, timers, waitingOmitted } = scene;
  const rows = [
    ...waiting.map((input) => waitingRow(input, editor)),
    ...[...held, ...recent.toReversed(), ...routine.toReversed()].map((row) =>
      listedRow(row, scene.mayEdit && factsOf(row.message, editor).isValid),
    ),
  ];
  const withMessage = rows.filter(({ message }) => message !== null);
  const digests = knownDigestsIn(withMessage, editor);
  const open = withMessage.find(({ id }) => id === scene.opened);
  return {
    ...rest,
    deliveries: rest.deliveries as DeskView['deliveries'],
    rows: rows.map((row) => describeRow(row, digests, editor)),
    opened:
      open && factsOf(open.message, editor).isValid
        ? { id: open.id, message: open.message as object }
        : null,
    digests,
    timers,
    waitingOmitted,
  };
}

function describeRow(
  { message, requests, ...row }: PlainRow,
  digests: readonly KnownDigest[],
  editor: Editor,
): RowView {
  if (message === null) {
    const description = requests ? describeRequests(requests) : describeMessage(null);
    return { ...row, summary: null, description, carries: null };
  }
  const { summary, description, carries, digest } = factsOf(message, editor);
  const named = digests.find((one) => one.digest === digest)?.batch ?? null;
  return { ...row, summary, description, carries: carries ?? named };
}

function listedRow(listed: DeskRow, mayEdit: boolean): PlainRow {
  const { id, direction, kind, isRoutine, message, peers, heldFor, droppedFor, count, mark } =
    listed;
  const row = { id, direction, kind, isRoutine, message, peers, heldFor, droppedFor, count };
  const isHeld = row.heldFor.length > 0;
  const acts: RowView['acts'] = [
    ...(isHeld ? (['deliver', 'drop'] as const) : []),
    'repeat',
    ...(mayEdit ? (['edit'] as const) : []),
  ];
  const past = row.droppedFor.length > 0 ? 'dropped' : (mark ?? 'passed');
  return { ...row, state: isHeld ? 'held' : past, acts };
}

function waitingRow({ from, arrival, ...input }: WaitingInput, { protocol }: Editor): PlainRow {
  const row = {
    ...input,
    direction: 'in',
    peers: [from],
    heldFor: [],
    droppedFor: [],
    count: 1,
  } as const;
  if ('envelope' in arrival) {
    const [message] = arrival.envelope.messages;
    return { ...row, ...classifyMessage(protocol, message), message };
  }
  const other = { ...row, isRoutine: false, message: null };
  return arrival.type === 'requests'
    ? { ...other, kind: 'requests', requests: arrival.requests }
    : { ...other, kind: 'operation' };
}
