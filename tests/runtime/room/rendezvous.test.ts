import { describe, expect, test } from 'vitest';
import { parseRendezvous, roomCodeOf } from '#runtime/room/entry/rendezvous.ts';
import { parseFounderId, parsePeerServerParams, roomHash } from '#ui/base/addresses/addresses.ts';
import { parseRoomCode } from '#signaling/rules/messages.ts';
import { newTestKeys } from '../mesh/test-member.ts';

const page = 'http://192.168.1.5:3000/';

describe('where a room meets', () => {
  test.each([
    ['https://peers.example', page, 'https://peers.example/'],
    ['https://peers.example/mine', page, 'https://peers.example/mine/'],
    ['peerjs/', `${page}synod/`, 'http://192.168.1.5:3000/synod/peerjs/'],
  ])('%s, from %s, is %s', (server, from, address) => {
    const outcome = parseRendezvous({ server, ice: '' }, from);
    expect(outcome.ok && outcome.rendezvous.server.href).toBe(address);
  });

  test.each([
    ['ftp://peers.example', page, 'has an address like'],
    ['http://', page, 'has an address like'],
    ['http://peers.example', 'https://synod.example/', 'must have https too'],
  ])('%s, from %s, is refused in words', (server, from, words) => {
    const outcome = parseRendezvous({ server, ice: '' }, from);
    expect(outcome.ok ? '' : outcome.error).toContain(words);
  });

  test('STUN and TURN servers are told apart, with user and secret', () => {
    const ice = 'stun:stun.example:3478, turn:ana:s3cret@turn.example:3478?transport=tcp';
    const outcome = parseRendezvous({ server: 'peerjs/', ice }, page);
    expect(outcome.ok && outcome.rendezvous.iceServers).toEqual([
      { urls: 'stun:stun.example:3478' },
      { urls: 'turn:turn.example:3478?transport=tcp', username: 'ana', credential: 's3cret' },
    ]);
    const refusedByBrowsers = ['turn:a', 'stun:a:99999', 'stun:::', 'stun:a?transport=tcp'];
    for (const wrong of [
      ...refusedByBrowsers,
      'https://stun.example',
      'stun:a b',
      Array(9).fill('stun:a').join(','),
    ]) {
      expect(parseRendezvous({ server: 'peerjs/', ice: wrong }, page).ok).toBe(false);
    }
  });

  test('the link of a room says it, and nothing of it when the page’s own server introduces', () => {
    const place = { server: 'https://peers.example/?a=b&c#d', ice: 'stun:stun.example:3478' };
    expect(
      parsePeerServerParams(roomHash({ code: 'K7PQ2X', founder: newTestKeys().id }, place)),
    ).toEqual(place);
    expect(roomHash({ code: 'K7PQ2X', founder: null }, null)).toBe('#/r/K7PQ2X');
    expect(parsePeerServerParams('#/r/K7PQ2X')).toBeNull();
    expect(parsePeerServerParams(`#/r/K7PQ2X?peers=${'x'.repeat(300)}`)).toBeNull();
  });
});

test('[T2] a link names the founder, also in a sentence; an old or damaged one names none', () => {
  const founder = newTestKeys().id;
  const link = `https://a.example/${roomHash({ code: 'K7PQ2X', founder }, null)}`;
  for (const text of [link, `${link}&by=Ana`, `Are you coming? Open ${link}.`]) {
    expect([parseRoomCode(text), parseFounderId(text)]).toEqual(['K7PQ2X', founder]);
  }
  for (const text of ['K7PQ2X', '#/r/K7PQ2X?by=Ana', link.slice(0, -1)]) {
    expect(parseFounderId(text)).toBeNull();
  }
});

test('a room’s code is one that people can type, and another for another facilitator', () => {
  const codes = Array.from({ length: 50 }, () => roomCodeOf(newTestKeys().id));
  expect(codes.map(parseRoomCode)).toEqual(codes);
  expect(new Set(codes).size).toBe(codes.length);
});
