/** Lies of this tab's own replica. Loaded only when its owner chooses a lie. */
import { withLie, affectedMembers, type Tampering } from '#protocols/shared/byzantine/liar.ts';
import {
  ownLieId,
  type Behaviour,
  type LiarContext,
} from '#protocols/shared/checking/behaviour.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { AnyProtocol } from '#protocols/registry.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { shortPositionOf } from '#protocols/shared/kit/evidence/evidence.ts';
import { notYetSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import type { LieObserver } from '#runtime/lie/own-lie.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
import type { AnyReplica } from './switchable-replica.ts';
import {
  payloadSummaryOf,
  describeMessage,
  describeReply,
  describeRequests,
} from '../message-description.ts';
import { lieReportsMax, type LieReport, type LieReportMessage } from '../worker-messages.ts';
import type { EpochProtocol } from './core-factory.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export type LiarTools = Omit<LiarContext<unknown, unknown, unknown>, 'state'>;

export interface LiarOptions {
  readonly protocol: EpochProtocol;
  readonly behaviours: readonly Behaviour[];
  readonly tools: LiarTools;
  readonly tell: (lie: LieReport) => void;
  /** Loads the sandbox for a user-written lie. The caller supplies it, because this module also runs in pages. */
  readonly sandbox: () => Promise<Sandbox>;
  readonly observer?: LieObserver;
  /** Loads other code; a plain `import()` if absent. */
  readonly load?: Platform['load'];
}

type AnyTampering = Tampering<unknown, unknown>;

/** Makes `honest` lie in all the chosen ways. Lies that are not on the protocol's menu have no effect. */
export async function makeLiar(
  honest: AnyReplica,
  {
    protocol,
    behaviours,
    tools,
    tell,
    sandbox,
    observer,
    load = (importing) => importing(),
  }: LiarOptions,
): Promise<AnyReplica> {
  if (!('harness' in protocol)) return honest;
  const harness = await load(() => protocol.harness());
  const menu = [...harness.behaviours];
  if (behaviours.some(({ what }) => what === ownLieId)) {
    const [{ ownLieKind }, loaded] = await Promise.all([
      load(() => import('#runtime/lie/own-lie.ts')),
      sandbox(),
    ]);
    menu.push(ownLieKind(harness, loaded, observer, limits.roomCommandBytesMax));
  }
  return behaviours.reduce((replica, behaviour) => {
    const kind = menu.find(({ id }) => id === behaviour.what);
    if (!kind) return replica;
    return withLie(replica, {
      kind,
      behaviour,
      context: tools,
      viewOf: (state) => protocol.summarize(state).term,
      onTamper: (lie) => {
        const report = describeLie(protocol, kind.id, lie);
        if (report) tell(report);
      },
    });
  }, honest);
}

/** A lie of the kind `what`, for the liar's own screen; `null` if it has changed nothing. */
export function describeLie(
  protocol: AnyProtocol,
  what: string,
  lie: AnyTampering,
): LieReport | null {
  const victims = affectedMembers(lie);
  if (victims.length === 0) return null;
  return {
    what,
    victims,
    instead: lie.withheldEffects
      .slice(0, lieReportsMax)
      .map((effect) => describeSent(protocol, effect)),
    sent: lie.addedEffects.slice(0, lieReportsMax).map((effect) => describeSent(protocol, effect)),
    heard: lie.received.map((received) => describeReceived(protocol, received)),
    taken: lie.substituted
      .slice(0, lieReportsMax)
      .map((taken) => describeReceived(protocol, taken)),
  };
}

function describeSent(
  protocol: AnyProtocol,
  effect: AnyTampering['addedEffects'][number],
): LieReportMessage {
  if (effect.type === 'reply') {
    const { to, reply } = effect;
    return { with: [ownerOf(to)], name: 'answer', description: describeReply(reply) };
  }
  return describeLieMessage(protocol, effect.message, effect.to);
}

function describeReceived(
  protocol: AnyProtocol,
  received: AnyTampering['received'][number],
): LieReportMessage {
  if (received.type === 'receive')
    return describeLieMessage(protocol, received.message, [received.from]);
  const { requests } = received;
  const members = requests.map(({ client }) => ownerOf(client));
  return { with: [...new Set(members)], name: 'requests', description: describeRequests(requests) };
}

function describeLieMessage(
  protocol: AnyProtocol,
  message: unknown,
  members: readonly MemberId[],
): LieReportMessage {
  const carries = payloadSummaryOf(message, protocol.instances);
  return {
    with: members,
    name: safeMessageSummary(protocol, message).name,
    description: describeMessage(message, protocol.instances),
    ...(carries && { carries }),
    ...signedPartOf(protocol, message),
  };
}

/** Whether the liar signs something in `message`, and what that is about. */
function signedPartOf(
  { accountability }: AnyProtocol,
  message: unknown,
): Pick<LieReportMessage, 'isSigned' | 'subject'> {
  const { statements } = signatureClaimsIn(message);
  const own = statements.find(({ signature }) => signature === notYetSigned);
  if (!own) return {};
  try {
    const subject = accountability?.subjectOf(own.body);
    if (!subject) return { isSigned: true };
    const { act, position } = subject;
    const about = shortPositionOf(subject);
    return { isSigned: true, subject: { act, about, ...(position && { position }) } };
  } catch {
    // Omit the subject: a liar's statement may not match the schema, and then the protocol cannot describe it.
    return { isSigned: true };
  }
}
