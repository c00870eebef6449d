/** Builds the view of a desk from its state. */
import * as v from 'valibot';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { DeskState } from '#runtime/desk/desk.ts';
import { digestedContentOf, type Editor } from '#runtime/desk/edit.ts';
import { classifyMessage, type DeskRow } from '#runtime/desk/message-list.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';
import { safeMessageSummary } from '#runtime/host/message-summary.ts';
import type { DeskView, KnownDigest, RowView } from './desk-view.ts';
import { describeMessage, describeRequests, payloadSummaryOf } from './message-description.ts';

/** Input that a freeze keeps from the replica. The driver knows what `id` stands for, and which `acts` it has. */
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

/** The digests that `sent` name, each with its commands if one of them has those. `sent` has the newest first. */
function knownDigestsIn(
  sent: readonly { readonly from: ReplicaId; readonly message: unknown }[],
  editor: Editor,
): KnownDigest[] {
  const known = new Map<string, KnownDigest>();
  for (const { from, message } of sent) {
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
  const listed = [...held, ...recent.toReversed(), ...routine.toReversed()];
  const sent = [
    ...waiting.flatMap(({ id, from, arrival }) =>
      'envelope' in arrival ? { id, from, message: arrival.envelope.messages[0] } : [],
    ),
    ...listed.map(({ id, direction, peers, message }) => {
      return { id, from: direction === 'in' ? (peers[0] as ReplicaId) : editor.self, message };
    }),
  ];
  const digests = knownDigestsIn(sent, editor);
  const describe = (message: unknown): Pick<RowView, 'summary' | 'description' | 'carries'> => {
    const { summary, description, carries, digest } = factsOf(message, editor);
    const named = digests.find((one) => one.digest === digest)?.batch ?? null;
    return { summary, description, carries: carries ?? named };
  };
  const open = sent.find(({ id }) => id === scene.opened);
  return {
    ...rest,
    deliveries: rest.deliveries as DeskView['deliveries'],
    rows: [
      ...waiting.map((input) => waitingRow(input, editor, describe)),
      ...listed.map((row) => ({
        ...listedRow(row, scene.mayEdit && factsOf(row.message, editor).isValid),
        ...describe(row.message),
      })),
    ],
    opened:
      open && factsOf(open.message, editor).isValid
        ? { id: open.id, message: open.message as object }
        : null,
    digests,
    timers,
    waitingOmitted,
  };
}

type Described = Pick<RowView, 'summary' | 'description' | 'carries'>;

function listedRow(row: DeskRow, mayEdit: boolean): Omit<RowView, keyof Described> {
  const { id, direction, kind, isRoutine, peers, heldFor, count, mark } = row;
  const isHeld = heldFor.length > 0;
  const acts: RowView['acts'] = [
    ...(isHeld ? (['deliver', 'drop'] as const) : []),
    'repeat',
    ...(mayEdit ? (['edit'] as const) : []),
  ];
  const state = isHeld ? 'held' : (mark ?? 'passed');
  return { id, direction, kind, isRoutine, peers, heldFor, count, state, acts };
}

function waitingRow(
  { id, acts, state, from, arrival }: WaitingInput,
  { protocol }: Editor,
  describe: (message: unknown) => Described,
): RowView {
  const common = {
    id,
    acts,
    state,
    direction: 'in',
    peers: [from],
    heldFor: [],
    count: 1,
  } as const;
  if ('envelope' in arrival) {
    const [message] = arrival.envelope.messages;
    return { ...common, ...classifyMessage(protocol, message), ...describe(message) };
  }
  const isRequests = arrival.type === 'requests';
  return {
    ...common,
    kind: isRequests ? 'requests' : 'operation',
    isRoutine: false,
    summary: null,
    description: isRequests ? describeRequests(arrival.requests) : describeMessage(null),
    carries: null,
  };
}
