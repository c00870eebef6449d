/** The main README's table of protocols agrees with the registry. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { more } from '#more-protocols';
import { protocolNamed, protocolNames, seatsForOneFault } from '#protocols/registry.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';

const shipped = protocolNames.filter((name) => !(name in more));
const lines = readFileSync('README.md', 'utf8').matchAll(
  /^\| \[(.+?)\]\(protocols\/.+?\) \| (.+) \|$/gm,
);
/** By the protocol's title. After a semicolon, a cell describes a variant. */
const rows = new Map([...lines].map(([, title, cells = '']) => [title, cells.split(' | ')]));

/** By the number of replicas that tolerate one fault. */
const resilience: Readonly<Record<number, readonly string[]>> = {
  2: ['crash', 'f + 1'],
  3: ['crash', '2f + 1'],
  4: ['Byzantine', '3f + 1'],
};

test('it has one row for each protocol', () => {
  expect(new Set(rows.keys())).toEqual(new Set(shipped.map((name) => protocolNamed(name).title)));
});

test.each(shipped)('the row of %s follows from its quorums and its timing model', (name) => {
  const protocol = protocolNamed(name);
  const withoutLog = protocol.instances ? 'one value' : 'nothing';
  expect(rows.get(protocol.title)?.map((cell) => cell.split(/[;,]/)[0])).toEqual([
    hasLog(protocol) ? 'a log' : withoutLog,
    ...(resilience[seatsForOneFault(name)] ?? []),
    protocol.timing ?? 'partially synchronous',
  ]);
});
