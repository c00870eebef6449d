/** Lies of this tab's own replica. Loaded only when its owner chooses a lie. */
import { byzantine, type LieTold } from '#protocols/shared/byzantine/liar.ts';
import {
  ownLieId,
  type Behaviour,
  type LiarContext,
} from '#protocols/shared/checking/behaviour.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import {
  isBuiltIn,
  protocolNamed,
  type AnyProtocol,
  type RoomProtocolName,
} from '#protocols/registry.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import type { LieObserver } from '#runtime/lie/own-lie.ts';
import { shownMessage } from '#runtime/host/shown-message.ts';
import type { AnyReplica } from './switchable-replica.ts';
import { carriedBy, describeMessage, describeReply, describeRequests } from '../message-words.ts';
import { liesShownMax, type LieShown, type ToldMessage } from '../worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export type LiarsTools = Omit<LiarContext<unknown, unknown, unknown>, 'state'>;

export interface LieOrder {
  readonly protocol: RoomProtocolName;
  readonly behaviours: readonly Behaviour[];
  readonly tools: LiarsTools;
  readonly tell: (lie: LieShown) => void;
  /** Only for a lie that a person has written. This module also runs in pages, so it loads no sandbox itself. */
  readonly sandbox: () => Promise<Sandbox>;
  readonly observer?: LieObserver;
  /** Loads other code; a plain `import()` if absent. */
  readonly load?: Platform['load'];
}

type Told = LieTold<unknown, unknown>;

/** Makes `honest` lie in all the chosen ways. Lies that are not on the protocol's menu have no effect. */
export async function makeLiar(
  honest: AnyReplica,
  {
    protocol: name,
    behaviours,
    tools,
    tell,
    sandbox,
    observer,
    load = (importing) => importing(),
  }: LieOrder,
): Promise<AnyReplica> {
  if (!isBuiltIn(name)) return honest;
  const protocol = protocolNamed(name);
  const harness = await load(() => protocol.harness());
  const menu = [...harness.behaviours];
  if (behaviours.some(({ what }) => what === ownLieId)) {
    const [{ ownLieKind }, loaded] = await Promise.all([
      load(() => import('#runtime/lie/own-lie.ts')),
      sandbox(),
    ]);
    menu.push(ownLieKind(harness, loaded, observer));
  }
  return behaviours.reduce((replica, behaviour) => {
    const kind = menu.find(({ id }) => id === behaviour.what);
    if (!kind) return replica;
    return byzantine(replica, {
      kind,
      behaviour,
      context: tools,
      viewOf: (state) => protocol.summarize(state).term,
      tell: (told) => tell(shownLie(protocol, kind.id, told)),
    });
  }, honest);
}

/** A lie of the kind `what`, for the liar's own screen. */
export function shownLie(protocol: AnyProtocol, what: string, told: Told): LieShown {
  return {
    what,
    instead: told.instead.slice(0, liesShownMax).map((said) => saidWords(protocol, said)),
    sent: told.sent.slice(0, liesShownMax).map((said) => saidWords(protocol, said)),
    heard: told.heard.map((heard) => heardWords(protocol, heard)),
    taken: told.taken.slice(0, liesShownMax).map((taken) => heardWords(protocol, taken)),
  };
}

function saidWords(protocol: AnyProtocol, said: Told['sent'][number]): ToldMessage {
  if (said.type === 'reply') {
    const { to, reply } = said;
    return { with: [ownerOf(to)], name: 'answer', description: describeReply(reply) };
  }
  return messageWords(protocol, said.message, said.to);
}

function heardWords(protocol: AnyProtocol, heard: Told['heard'][number]): ToldMessage {
  if (heard.type === 'receive') return messageWords(protocol, heard.message, [heard.from]);
  const { requests } = heard;
  const members = requests.map(({ client }) => ownerOf(client));
  return { with: [...new Set(members)], name: 'requests', description: describeRequests(requests) };
}

function messageWords(
  protocol: AnyProtocol,
  message: unknown,
  members: readonly MemberId[],
): ToldMessage {
  const carries = carriedBy(message, protocol.instances);
  return {
    with: members,
    name: shownMessage(protocol, message).name,
    description: describeMessage(message, protocol.instances),
    ...(carries && { carries }),
  };
}
