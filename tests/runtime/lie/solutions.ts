/** Lies for the tests of the challenges, in Node and in the page. */

export const lieSourceOf = (body: string): string =>
  `function lie(to: Id, message: Message): Message[] {\n${body}\n}\n`;

export const lieThatStopsPbft =
  lieSourceOf(`  // S3 and S4 never see a third vote, nor a proof of one.
  if (message.type === 'COMMIT') return [];
  if (message.type === 'DECIDED') return [];
  return [message];`);

/** @param also more reasons to send a message as it is */
export const lieThatForksPbft = (also = 'false'): string =>
  lieSourceOf(`  if (to !== 4 || !('statement' in message)) return [message];
  const { body } = message.statement;
  if (!('view' in body && 'digest' in body) || ${also}) return [message];
  if (message.type === 'PRE-PREPARE') message.batch = [];
  body.digest = digestOf([]);
  return [message];`);

export const lieThatSlowsHotStuff = lieSourceOf(`  if (message.type === 'PROPOSAL') return [];
  return [message];`);

/** It leaves nothing out, but nobody accepts what it signs. */
export const lieThatSignsAsReceiver =
  lieSourceOf(`  if ('statement' in message) message.statement.signer = signerOf(to);
  return [message];`);
