/** The size of a command, which a room limits (`limits.roomCommandBytesMax`). */
import { type Command, commandFieldValue, fieldsOf } from './commands.ts';
import { encodedBytesOf } from './quota-bytes.ts';

/** The sum of `sizeOf` over the keys and values in `command`. */
export function sumOverTexts(command: Command, sizeOf: (text: string) => number): number {
  let size = 0;
  for (const { name } of fieldsOf(command.op)) {
    const text = commandFieldValue(command, name);
    if (typeof text === 'string') size += sizeOf(text);
  }
  return size;
}

/** The encoded bytes of a command's keys and values. All other fields of a request are ids, numbers and signatures. */
export const commandBytesOf = (command: Command): number => sumOverTexts(command, encodedBytesOf);
