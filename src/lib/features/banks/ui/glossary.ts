/** The glossary of two banks. Its terms come before the common ones, so that “commit wait” is not read as “commit”. */
import { buildGlossaryIndex, glossary, glossaryEntry } from '#ui/base/kit/glossary/glossary.ts';

const meanings = {
  shard: 'A shard is one part of the data, with its own cluster and its own log.',
  teller: 'A teller is the program on the payer’s phone that coordinates one transfer.',
  'hold, held':
    'A hold reserves an account for one transfer, so that others must wait until that transfer is decided.',
  'two-phase commit':
    'In two-phase commit, a coordinator first gets a promise from every shard, and then tells all of them one decision.',
  record:
    'A record is a key in the payer’s bank that says whether a transfer is open, committed or aborted.',
  helper:
    'A helper is any program that meets an old hold, aborts its transfer if that is still open, and frees the account.',
  timestamp: 'A timestamp is the time from which a transfer counts, by the clock of its teller.',
  'commit wait':
    'With commit wait, a teller answers only when its timestamp has passed on every clock that keeps its promise.',
  audit:
    'An audit adds up what all accounts had at one timestamp, from the older balances that each account keeps.',
};

export const bankDictionary = buildGlossaryIndex([
  ...Object.entries(meanings).map(([forms, text]) => glossaryEntry(forms, null, text)),
  ...glossary,
]);
