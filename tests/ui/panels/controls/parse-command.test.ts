import { describe, expect, it } from 'vitest';
import {
  validateCommand,
  parseCommand,
  sampleCommandsFor,
} from '#ui/panels/controls/commands/parse-command.ts';
import { radioGroupStep, clickerAction, keyAction, timeBarAction } from '#ui/base/kit/shortcuts.ts';
import { readModes, type ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { nonEmpty } from '../../../setup/present.ts';

const every: readonly ServedReadMode[] = ['log', ...readModes];

const command = (line: string, readModes = every) => {
  const parsed = parseCommand(line, readModes);
  return parsed.ok ? parsed.command : parsed.error;
};

describe('the command line', () => {
  it.each([
    ['lunch = soup', 'put lunch = soup'],
    [' lunch=pea soup', 'put lunch = pea soup'],
    ['cas lunch: soup → rice', 'cas lunch = soup -> rice'],
  ])('reads “%s”, as the log shows it', (shown, typed) => {
    expect(parseCommand(shown, every)).toEqual({ ok: true, command: command(typed) });
  });

  it.each([
    'Döner',
    'ice cream',
    'crème brûlée 🍮',
    '"pea soup"',
    'Ana’s fish & chips',
    '=)',
    'pizza + beer = love',
    'pot roast',
  ])('writes %j to lunch', (value) => {
    expect(command(` ${value} `)).toEqual({ op: 'put', key: 'lunch', value });
  });

  it('writes neither a misspelt command to lunch, nor a part of one', () => {
    expect(command('apend lunch = soup')).toMatch(/^Did you mean “append”\?/);
    expect(command('gte lunch')).toMatch(/^Did you mean “get”\?/);
    expect(command('get')).toBe('Enter a key.');
    expect(command('put')).toBe('Write it as: put key = value');
    expect(command('x'.repeat(2_000))).toMatch(/^Too long/);
  });

  it('reads the four operations', () => {
    expect(command('put colour = teal')).toEqual({ op: 'put', key: 'colour', value: 'teal' });
    expect(command('  GET colour ')).toEqual({ op: 'get', key: 'colour', read: 'log' });
    expect(command('delete colour')).toEqual({ op: 'delete', key: 'colour' });
    expect(command('cas colour = teal -> plum')).toEqual({
      op: 'cas',
      key: 'colour',
      expected: 'teal',
      value: 'plum',
    });
  });

  it('reads in the requested mode', () => {
    expect(command('get colour by Index')).toEqual({ op: 'get', key: 'colour', read: 'index' });
    expect(command('get stand by me by local')).toMatchObject({ read: 'local' });
    expect(command('get colour by heart')).toBe(
      'This room can read by log, index, lease, local or quorum.',
    );
  });

  it('reads only in modes that the room’s protocol supports', () => {
    const bft = ['log'] as const;
    expect(command('get colour', bft)).toMatchObject({ read: 'log' });
    expect(command('get colour by index', bft)).toBe('This room can read by log.');
    expect(command('get colour by lease', ['log', 'index'])).toBe(
      'This room can read by log or index.',
    );
    expect(sampleCommandsFor(bft)).not.toContain('get colour by index');
    expect(sampleCommandsFor(every)).toContain('get colour by index');
    for (const line of nonEmpty(sampleCommandsFor(bft)))
      expect(parseCommand(line, bft).ok).toBe(true);
  });

  it('keeps spaces and signs inside a value', () => {
    expect(command('put sum=1 + 1 = 2')).toEqual({ op: 'put', key: 'sum', value: '1 + 1 = 2' });
  });

  it('takes an empty old value for an absent key', () => {
    expect(command('cas colour = -> plum')).toMatchObject({ expected: null, value: 'plum' });
  });

  it('explains how to write a command that it cannot parse', () => {
    expect(command('')).toMatch(/^Type a word, or start with put, get, cas.* or \w+\.$/);
    expect(command('put colour')).toBe('Write it as: put key = value');
    expect(command('cas colour = teal')).toBe('Write it as: cas key = old -> new');
    expect(command('put = teal')).toBe('Enter a key.');
  });

  it.each([
    ['put k = ', 'x', 1_599, 1_601],
    ['k = ', '語', 533, 1_603],
    ['append k = ', '\u0001', 266, 1_603],
    [`cas k = ${'y'.repeat(99)} -> `, '"', 750, 1_602],
  ])('counts encoded bytes against the limit of a room (%#)', (start, character, count, bytes) => {
    const longest = start + character.repeat(count);
    expect(parseCommand(longest, []).ok).toBe(true);
    expect(command(longest + character)).toBe(`Too long: ${bytes} bytes. A room allows 1600.`);
    expect(parseCommand(longest + character, [], Infinity).ok).toBe(true);
  });

  it('refuses what the replicas would refuse', () => {
    const long = 'x'.repeat(limits.keyCharactersMax + 1);
    expect(validateCommand({ op: 'get', key: long, read: 'log' }).ok).toBe(false);
    const big = 'x'.repeat(limits.valueCharactersMax + 1);
    expect(validateCommand({ op: 'put', key: 'k', value: big }, Infinity).ok).toBe(false);
    expect(validateCommand({ op: 'put', key: 'k', value: '\ud800' }).ok).toBe(false);
    expect(validateCommand({ op: 'put', key: 'k', value: '🙂' }).ok).toBe(true);
  });
});

describe('keys', () => {
  it('of a clicker work in a field too, but its arrows only on a wall and outside fields', () => {
    const plain = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false, repeat: false };
    const field = { tagName: 'INPUT' };
    expect(clickerAction({ ...plain, key: 'PageDown' }, field, false)).toBe('next');
    expect(clickerAction({ ...plain, key: 'PageDown', ctrlKey: true }, {}, true)).toBeNull();
    expect(clickerAction({ ...plain, key: 'ArrowLeft' }, {}, true)).toBe('back');
    expect(clickerAction({ ...plain, key: 'ArrowLeft' }, {}, false)).toBeNull();
    expect(clickerAction({ ...plain, key: 'b' }, field, true)).toBeNull();
    expect(clickerAction({ ...plain, key: 'F5' }, field, true)).toBe('ignore');
  });

  it('leave the arrow keys to a radio group that has the focus', () => {
    const arrow = { key: 'ArrowUp', ctrlKey: false, metaKey: false, altKey: false, repeat: false };
    const radio = { matches: (selectors: string) => selectors.includes('[role=radio]') };
    expect(clickerAction({ ...arrow, shiftKey: false }, radio, true)).toBeNull();
    expect(radioGroupStep(arrow)).toBe(-1);
    expect(radioGroupStep({ ...arrow, altKey: true })).toBeNull();
  });

  const press = { key: 'f', ctrlKey: false, metaKey: false, altKey: false, repeat: false };

  it('act on the page', () => {
    expect(keyAction(press, { tagName: 'BODY' })).toBe('freeze');
    expect(keyAction({ ...press, key: '?' }, { tagName: 'BUTTON' })).toBe('legend');
    expect(keyAction({ ...press, key: 'x' }, null)).toBeNull();
  });

  it('do nothing while somebody types', () => {
    for (const tagName of ['INPUT', 'TEXTAREA', 'SELECT']) {
      expect(keyAction(press, { tagName })).toBeNull();
    }
    expect(keyAction(press, { tagName: 'DIV', isContentEditable: true })).toBeNull();
  });

  it('leave the browser its own shortcuts, and count a key held down once', () => {
    expect(keyAction({ ...press, ctrlKey: true }, null)).toBeNull();
    expect(keyAction({ ...press, metaKey: true }, null)).toBeNull();
    expect(keyAction({ ...press, repeat: true }, null)).toBeNull();
  });

  it('play and step through the past, unless the focused element needs them', () => {
    const matching = (selector: string) => ({
      matches: (all: string) => all.split(', ').includes(selector),
    });
    const at = (key: string, target: object = {}) => timeBarAction({ ...press, key }, target);
    expect([' ', 'ArrowLeft', 'End', 'x'].map((key) => at(key))).toEqual([
      'play',
      'earlier',
      'live',
      null,
    ]);
    expect([' ', 'ArrowLeft'].map((key) => at(key, matching('button')))).toEqual([null, 'earlier']);
    expect(['End', 'Escape'].map((key) => at(key, matching('[role=log]')))).toEqual([null, 'live']);
    expect(at('Escape', matching('dialog *'))).toBeNull();
    expect(at(' ', { tagName: 'INPUT' })).toBeNull();
    expect(at('Escape', { tagName: 'INPUT', ...matching('[readonly]') })).toBe('live');
    const slider = { tagName: 'INPUT', ...matching('[type=range]') };
    expect([' ', 'ArrowLeft', 'Home'].map((key) => at(key, slider))).toEqual(['play', null, null]);
  });
});
