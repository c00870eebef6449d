/** The text of HoneyBadger’s page. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';

export const honeyBadgerGuide: Guide = {
  overview:
    'Nobody leads, and no timeout decides anything. For each slot, every replica encrypts a batch of commands, and sends it to all by a reliable broadcast. For each batch, one agreement with a common coin decides whether it is taken. At least n − f batches are. Only then do the replicas decrypt them together, so an attacker cannot hold back a batch for what it contains. The protocol goes on as fast as messages arrive, however slow that is.',
  paper: {
    title: 'The Honey Badger of BFT Protocols',
    authors: 'Miller, Xia, Croman, Shi and Song',
    year: 2016,
    url: 'https://eprint.iacr.org/2016/199',
  },
  rules: {
    folder: 'honeybadger',
    idPattern: /^HBR\d+$/,
    keyRuleIds: ['HBR2', 'HBR4', 'HBR5', 'HBR7'],
  },
  realWorldUses: [
    {
      system: 'hbbft',
      usage:
        'POA Network wrote this library in Rust, for blockchains. It can also generate the keys without a dealer.',
      sources: [{ title: 'hbbft', url: 'https://github.com/poanetwork/hbbft' }],
    },
  ],
  usesRemark:
    'It is far less used than the protocols with a leader. Its messages grow with the cube of the seats, so keep a cluster of phones small.',
};
