/**
 * Sends the messages of kind `room`, and gives each one that arrives to its handler. It knows no message itself:
 * message-routes.ts has the handlers of the built-in ones, and each activity has a channel.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { MaybePromise } from '#runtime/host/crypto/signer.ts';
import { decodeJson } from '#runtime/host/wire/wire.ts';
import { typeTagOf, type Activity, type TaggedMessage } from './activity.ts';
import { refusalForDecodeError, type GuardRefusal } from './guard/member-budgets.ts';
import { encodeSection, type ClassifiedSection } from './guard/sections.ts';
import type { MessageTable, MessageType } from './guard/message-table.ts';
import type { RoomMessage } from './messages.ts';
import type { RoomMessenger } from './relays/messenger.ts';

/** A handler rejects a message by returning an error text, which is charged to the sender's budget. */
type Handler<M> = (from: MemberId, message: M) => MaybePromise<string | null> | MaybePromise<void>;

/** One handler for each built-in message. */
export type MessageRoutes = {
  readonly [Type in RoomMessage['type']]: Handler<Extract<RoomMessage, { type: Type }>>;
};

type Transport = Pick<RoomMessenger, 'send' | 'broadcast'>;

export interface RouterOptions {
  readonly messenger: Transport;
  readonly table: MessageTable;
  readonly routes: MessageRoutes;
  readonly activities: readonly Activity[];
}

export class RoomRouter {
  readonly #transport: Transport;
  readonly #table: MessageTable;
  readonly #handlers: Map<MessageType, Handler<never>>;
  readonly #channels = new Map<Activity, ActivityChannel<TaggedMessage>>();

  constructor({ messenger, table, routes, activities }: RouterOptions) {
    this.#transport = messenger;
    this.#table = table;
    this.#handlers = new Map<MessageType, Handler<never>>(Object.entries(routes));
    for (const activity of activities) {
      const channel = new ActivityChannel(messenger);
      this.#channels.set(activity, channel);
      for (const { schema } of activity.messages) {
        this.#handlers.set(typeTagOf(schema), (from, message) => channel.deliver(from, message));
      }
    }
  }

  /** Sends to one member: in one frame over a link if there is one, otherwise by relay. */
  send(to: MemberId, ...messages: readonly RoomMessage[]): void {
    this.#transport.send(to, messages.map(encodeSection));
  }

  /** Like {@link send} to each of these members, but encodes the message only once. */
  multicast(members: readonly MemberId[], message: RoomMessage): void {
    const section = encodeSection(message);
    for (const to of members) this.#transport.send(to, [section]);
  }

  /** Sends to all other members, or only to directly linked ones if the message's rule forbids relaying. */
  broadcast(message: RoomMessage): void {
    this.#transport.broadcast(encodeSection(message));
  }

  /** Returns the message channel of `activity`. Throws if the room does not have that activity. */
  channel<M extends TaggedMessage>(activity: Activity<unknown, M>): ActivityChannel<M> {
    const channel = this.#channels.get(activity);
    if (!channel) throw new Error(`this room has no activity ${activity.name}`);
    // The cast is safe: the channel gets only messages that have passed this activity's schemas.
    return channel as unknown as ActivityChannel<M>;
  }

  /** Decodes and handles a message that the guard let pass. Resolves to why it is refused; `null` if it is not. */
  async dispatch(
    from: MemberId,
    { type, rule, body }: ClassifiedSection,
  ): Promise<GuardRefusal | null> {
    const schema = this.#table.roomSchemas.get(type);
    const handler = this.#handlers.get(type);
    if (!schema || !handler) return 'invalid';
    const decoded = decodeJson(schema, body, rule.kB * 1_000);
    if (!decoded.ok) return refusalForDecodeError(decoded.error);
    // The cast is safe: the schema and the handler were looked up by the same message type.
    return (await handler(from, decoded.value as never)) ? 'invalid' : null;
  }
}

/** The messages of one activity. One that arrives while nobody listens is dropped. */
export class ActivityChannel<M extends TaggedMessage> {
  readonly #transport: Transport;
  readonly #listeners = new Set<(from: MemberId, message: M) => void>();

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  /** See {@link RoomRouter.send}. */
  send(to: MemberId, message: M): void {
    this.#transport.send(to, [encodeSection(message)]);
  }

  /** See {@link RoomRouter.broadcast}. */
  broadcast(message: M): void {
    this.#transport.broadcast(encodeSection(message));
  }

  /** Calls `listener` with each message that has passed its rule and its schema. Returns a function that stops this. */
  listen(listener: (from: MemberId, message: M) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Passes a received message to all listeners. Only the router calls this. */
  deliver(from: MemberId, message: M): void {
    for (const listener of this.#listeners) listener(from, message);
  }
}
