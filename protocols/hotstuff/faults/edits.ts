/** What HotStuff's lies share: their types, and changes to the liar's own messages. */
import { send } from '#protocols/shared/byzantine/edits.ts';
import { isOwnStatement } from '#protocols/shared/byzantine/mutator.ts';
import { toBeSignedWithShare } from '#protocols/shared/kit/signatures/aggregate.ts';
import type { BehaviourKind, LiarContext, Lie } from '#protocols/shared/checking/behaviour.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { digestOf } from '../certificates.ts';
import type { HotStuffNote } from '../events.ts';
import {
  type Block,
  type HotStuffMessage,
  type HotStuffStatement,
  proposalFor,
} from '../messages.ts';
import type { HotStuffState } from '../state.ts';

export type LieKind = BehaviourKind<HotStuffMessage, HotStuffState, HotStuffNote>;
export type HotStuffLie = Lie<HotStuffMessage, HotStuffNote>;
export type Liar = LiarContext<HotStuffMessage, HotStuffState, HotStuffNote>;
export type ProposalMessage = Extract<HotStuffMessage, { type: 'PROPOSAL' }>;

export const sendTo = send<HotStuffMessage, HotStuffNote>;

/** `message` with another body, not signed yet: the host signs it with the liar's key only. */
export function withBody(message: HotStuffMessage, body: HotStuffStatement): HotStuffMessage {
  if (!('statement' in message)) return message;
  const { signer, share } = message.statement;
  const statement =
    share === undefined ? toBeSigned(signer, body) : toBeSignedWithShare(signer, body);
  return { ...message, statement } as HotStuffMessage;
}

export function isProposal(message: HotStuffMessage, { self }: Liar): message is ProposalMessage {
  return message.type === 'PROPOSAL' && isOwnStatement(message, self);
}

/** A copy of the proposal that proposes `block` instead. */
export function withBlock(
  message: ProposalMessage,
  block: Block,
  { state }: Pick<Liar, 'state'>,
): ProposalMessage {
  const { signer, body } = message.statement;
  const changed = proposalFor(block, digestOf(block, state.setting), message.tc);
  return { ...message, statement: toBeSigned(signer, { ...body, ...changed }), block };
}
