/** The sample words for `lunch`, and the rules of automatic writes that the simulator and a room share. */
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';

/** The words on the buttons. Automatic writes never use them, so a press always differs from the last automatic write. */
export const offeredWords = ['soup', 'rice', 'tacos'] as const;
const automaticWords = ['pizza', 'salad', 'pasta', 'curry', 'sushi'] as const;
export const sampleWords: readonly string[] = [...automaticWords, ...offeredWords];

/** The index of `text` in {@link offeredWords}; -1 for any other text. */
export const offeredWordIndexOf = (text: string | null | undefined): number =>
  offeredWords.findIndex((word) => word === text);

/** Whether `text` is `lunch` or a sample word. Such a text is safe to show, even if a user wrote it. */
export const isSampleText = (text: string): boolean =>
  text === lunchKey || sampleWords.includes(text);

export const putLunch = (value: string) => ({ op: 'put', key: lunchKey, value }) as const;

/** The automatic write with this number, from 0. It skips the word that the copies have, so that it changes them. */
export function automaticWrite(number: number, present: string | null) {
  const wordAt = (i: number) => automaticWords[i % automaticWords.length] as string;
  return putLunch(wordAt(number) === present ? wordAt(number + 1) : wordAt(number));
}

/** A person's write, or a lie with two words. Automatic writes rest after it, so that people can see its result. */
export type RestCause = 'write' | 'lie';

/** The length of such a rest in ms. It adds the time for the messages of one commit, if those are slowed down. */
export const restMsAfter = (cause: RestCause, { flightTicks }: Timing): number =>
  (cause === 'write' ? 10_000 : 20_000) + 6 * flightTicks;
