/**
 * The messages between a tab that opens others and those tabs. Only pages of this site in this browser can send or read
 * them. A new tab has a *ticket* in its address: a random word that only its opener knows. So neither a room's code nor a
 * link from outside leads to an invitation.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

const ticket = v.string();

const messageSchema = v.variant('type', [
  /** A new tab repeats this request until it gets its invitation. */
  v.object({ type: v.literal('ask'), ticket }),
  /** From the opener, while its room is not open yet. `problem` is a sentence, or empty. */
  v.object({ type: v.literal('wait'), ticket, problem: v.string() }),
  /** From the opener to the new tab. `address` is the part of the room's link from `#` on. */
  v.object({ type: v.literal('invitation'), ticket, address: v.string(), name: v.string() }),
  /** From the opener: WebRTC cannot connect the two tabs, so a bot takes the seat. */
  v.object({ type: v.literal('noPath'), ticket }),
  /** A new tab withdraws its ticket, because the user has navigated to another page. */
  v.object({ type: v.literal('cancel'), ticket }),
  /** A demo's first tab sends this every second until the cluster starts. `awaited` counts the missing tabs. */
  v.object({ type: v.literal('starting'), code: v.string(), awaited: v.number() }),
  /** A demo's first tab announces that it will not start the cluster, so the other tabs show the lobby. */
  v.object({ type: v.literal('notStarting'), code: v.string() }),
  /** From the invited tab, to its opener and to the founder's tab: it enters the room `code` as `member`. */
  v.object({ type: v.literal('entering'), ticket, code: v.string(), member: replicaIdSchema }),
  /** The page *Write code* offers a student's file to every tab that has a seat in a room running students' code. */
  v.object({ type: v.literal('file'), source: v.string() }),
  /** The reply to `file`: the sender's seat in the room `code` has accepted the file. */
  v.object({ type: v.literal('fileTaken'), code: v.string() }),
]);
export type OwnTabMessage = v.InferOutput<typeof messageSchema>;

export interface CheckedChannel<Message> {
  send(message: Message): void;
  close(): void;
}
export type OwnTabChannel = CheckedChannel<OwnTabMessage>;

export const openOwnTabChannel = (
  platform: PagePlatform,
  receive: (message: OwnTabMessage) => void,
): OwnTabChannel => openCheckedChannel(platform, 'synod-tabs', messageSchema, receive);

/**
 * Opens a channel between this browser's tabs, which drops each message that does not fit `schema`. If the browser
 * refuses the channel, nothing is sent or received.
 */
export function openCheckedChannel<Message>(
  platform: PagePlatform,
  name: string,
  schema: v.GenericSchema<unknown, Message>,
  receive: (message: Message) => void,
): CheckedChannel<Message> {
  let channel = platform.openChannel(name);
  if (channel) {
    channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      const checked = v.safeParse(schema, data);
      if (checked.success) receive(checked.output);
    };
  }
  return {
    send: (message) => channel?.postMessage(message),
    close() {
      channel?.close();
      // Drop the reference, because `postMessage` throws on a closed channel.
      channel = null;
    },
  };
}
