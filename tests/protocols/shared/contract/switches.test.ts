import { expect, test } from 'vitest';
import { switchesProblem, withSwitch, type Switch } from '#protocols/shared/contract/switches.ts';
import { protocolNames, protocols } from '#protocols/registry.ts';
import { nonEmpty } from '../../../setup/present.ts';

const offer = (name: string, excludes: readonly string[] = []): Switch => ({
  name,
  title: name.toUpperCase(),
  benefit: '',
  costs: '',
  excludes,
});
const offered = [offer('a', ['b']), offer('b', ['a']), offer('c')];

test('turning a switch on turns off those it excludes; turning it off turns nothing on', () => {
  expect(withSwitch(['a', 'c'], 'b', true, offered)).toEqual(['c', 'b']);
  expect(withSwitch(['c', 'b'], 'b', false, offered)).toEqual(['c']);
  expect(withSwitch(['a'], 'c', true, offered)).toEqual(['a', 'c']);
});

test('two switches that exclude each other are refused by name; unknown names are ignored', () => {
  expect(switchesProblem(['a', 'b'], offered)).toBe('“A” and “B” exclude each other.');
  expect(switchesProblem(['b', 'c', 'unheard-of'], offered)).toBeNull();
});

const exclusions = protocolNames.flatMap((name) => {
  const { switches } = protocols[name] as { switches: readonly Switch[] };
  return switches.flatMap(({ name: one, excludes = [] }) =>
    excludes.map((other) => ({ name, one, other })),
  );
});

test('exclusions between the switches of a protocol are mutual', () => {
  for (const { name, one, other } of nonEmpty(exclusions)) {
    expect(exclusions).toContainEqual({ name, one: other, other: one });
  }
});
