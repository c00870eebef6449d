/** The words on the slide of an agenda item. The hall loads this file, so it imports no lesson. */

/** Splits the text of a sentence item. Its first line is the heading of its slide. */
export function splitSentence(text: string): { heading: string; lines: string[] } {
  const [heading = '', ...lines] = text.trim().split(/\n+/);
  return { heading, lines };
}

/** The slide of a groups item says this until the room is split. The instruction comes later. */
export const beforeGroupsHeading = 'Now everybody runs a replica';
