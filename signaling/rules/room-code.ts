import { roomCodeAlphabet, roomCodeLength } from './messages.ts';

/** An unpredictable room code: one of 30^6, about 29 bits. It begins with one of `first`. */
export function randomRoomCode(
  randomBelow: (n: number) => number,
  first = roomCodeAlphabet,
): string {
  const letters = Array.from({ length: roomCodeLength }, (_, i) => {
    const alphabet = i === 0 ? first : roomCodeAlphabet;
    return alphabet[randomBelow(alphabet.length)];
  });
  return letters.join('');
}

/** Parses ROOM_LETTERS, the first characters by which a proxy routes rooms here. Empty means all; `null` if invalid. */
export function parseRoomCodeFirstLetters(text: string | undefined): string | null {
  const letters = (text ?? '').toUpperCase();
  if (letters === '') return roomCodeAlphabet;
  return [...letters].every((letter) => roomCodeAlphabet.includes(letter)) ? letters : null;
}
