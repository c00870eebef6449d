/** Finds the room code in what people type and paste. */
import { expect, test } from 'vitest';
import { parseRoomCode } from '#signaling/rules/messages.ts';

test.each([
  'PKCXJW',
  ' pkc xjw ',
  'PKC–XJW',
  'Room code: PKC XJW',
  'Room code P K C X J W',
  'Code für den Raum: „PKC XJW“.',
  'ＰＫＣ ＸＪＷ',
  'PKC\u200bXJW',
  'http://192.0.2.2:3000/#/r/PKCXJW',
  'Come in! https://you.example/synod/#/r/pkcxjw?peers=https%3A%2F%2F0.peerjs.com%2F&ice=stun:a:1 Ana',
  'http://localhost/#/watch/PKCXJW',
])('%s', (typed) => {
  expect(parseRoomCode(typed)).toBe('PKCXJW');
});

test.each([
  '',
  'O0I1LU',
  'PKCXJ',
  'PKCXJWW',
  'http://192.0.2.2:3000/',
  'http://localhost/#/r/room',
])('%j has none', (typed) => {
  expect(parseRoomCode(typed)).toBeNull();
});

test('even a whole book is searched in linear time', () => {
  expect(parseRoomCode('A'.repeat(1_000_000))).toBeNull();
});
