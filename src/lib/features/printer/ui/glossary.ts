/** The glossary of the printer. On pages about the printer, these entries override the general glossary. */
import {
  buildGlossaryIndex,
  glossary,
  glossaryEntry,
  type GlossaryEntry,
} from '#ui/base/kit/glossary/glossary.ts';

export const printerGlossary: readonly GlossaryEntry[] = [
  glossaryEntry(
    'lock',
    'who-has-the-printer',
    'A lock is a key in the store that names the one program that may use something now.',
  ),
  glossaryEntry(
    'lease',
    'who-has-the-printer',
    'A lease is the time for which a program holds a lock without renewing it, by its own clock.',
  ),
  glossaryEntry(
    'ticket',
    'who-has-the-printer',
    'A ticket, or fencing token, is a number that rises each time somebody takes the lock.',
  ),
  glossaryEntry(
    'fencing',
    'who-has-the-printer',
    'With fencing, a resource refuses a holder whose ticket is lower than one that it has already seen.',
  ),
  glossaryEntry(
    'session',
    'who-is-here',
    'A session is a key that a device keeps renewing, so that others can tell when it is gone.',
  ),
  glossaryEntry(
    'watch, watches',
    'who-is-here',
    'A watch tells a program each change of some keys, in the order of the log.',
  ),
];

export const printerDictionary = buildGlossaryIndex([...glossary, ...printerGlossary]);
