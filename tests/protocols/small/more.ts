/** Replaces `protocols/more.ts` in test builds. */
import { small } from './protocol.ts';

export const more = { small };
