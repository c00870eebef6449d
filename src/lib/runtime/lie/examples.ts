/** Example lies that users can start from. Each works in every protocol for which it is offered. */
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import { messageTypeDeclarations } from './declarations.ts';

export interface LieExample {
  readonly title: string;
  readonly source: string;
}

const fileOf = (body: string, above = ''): string =>
  `${above}// Runs for every message and every receiver.
function lie(to: Id, message: Message): Message[] {
${body}
}
`;

/** A lie file that sends every message unchanged. */
export const honestLie = fileOf(`  // Return the messages to send in its place.
  return [message];`);

const twoProposals = fileOf(`  if (to % 2 === 1) return [message];

  // As the leader, tell the other half something else.
  return [secondProposal(message)];`);

const silentToSome = fileOf(`  if (to === others[0]) return [message];
  return [];`);

const replayOld = fileOf(
  `  const old = first.get(to) ?? message;
  first.set(to, old);
  return [message, old];`,
  `// It lasts until your replica restarts.
const first = new Map<Id, Message>();

`,
);

const otherDigest = (field: string): string =>
  fileOf(`  if (to === others[0]) return [message];
  if (!('statement' in message)) return [message];

  // Sign for something that nobody proposed.
  const { body } = message.statement;
  if ('${field}' in body) body.${field} = digestOf('soup');
  return [message];`);

const impersonate = fileOf(`  if (!('statement' in message)) return [message];

  // You do not have that key. Will anybody notice?
  message.statement.signer = signerOf(others[0]);
  return [message];`);

/** The examples that fit this protocol. */
export function lieExamples({
  message,
  isUnordered,
}: ProtocolOutline<unknown, unknown, unknown>): readonly LieExample[] {
  const types = messageTypeDeclarations(message);
  const isSigned = types.includes('statement: Signed<');
  // A vote names its proposal in one of these fields.
  const field = ['block', 'digest'].find((name) => types.includes(`  ${name}: string`));
  return [
    // A protocol that does not order commands has no proposals.
    ...(isUnordered ? [] : [{ title: 'Two proposals', source: twoProposals }]),
    ...(isSigned && field ? [{ title: 'Two votes', source: otherDigest(field) }] : []),
    { title: 'Silent towards some', source: silentToSome },
    { title: 'Replay old messages', source: replayOld },
    ...(isSigned ? [{ title: 'Use another’s name', source: impersonate }] : []),
  ];
}
