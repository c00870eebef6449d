/**
 * An activity is something that people do in a room, on top of its cluster. This is its data half: its part of the
 * room config, and its messages. The app gives each session the list of activities, so the runtime knows none by name. A
 * room config or a message of an activity that is not on the list is refused as malformed.
 *
 * The other half has the screens: ui/screens/room/activity-controller.svelte.ts.
 */
import * as v from 'valibot';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import type { MessageRule } from './guard/message-rule.ts';

/** `type` has only letters, at most 30, and is unique among all messages of a room (guard/sections.ts). */
export interface TaggedMessage {
  readonly type: string;
}

/** A strict object with a literal `type`. Every text, list and number in it must have a bound. */
export type MessageSchema<M extends TaggedMessage = TaggedMessage> = v.GenericSchema<unknown, M> & {
  readonly entries: { readonly type: { readonly literal: string } };
};

/** One message of an activity: its form, and its row in the guard's table. */
export interface MessageDefinition<M extends TaggedMessage = TaggedMessage> {
  readonly schema: MessageSchema<M>;
  readonly rule: Omit<MessageRule, 'answers' | 'answersMax'>;
}

/** The union of the messages of `Rows`. */
export type ActivityMessage<Rows extends readonly MessageDefinition[]> = DeepReadonly<
  v.InferOutput<Rows[number]['schema']>
>;

export interface Activity<Config = unknown, M extends TaggedMessage = TaggedMessage> {
  /** The activity's key in the room config's `activities`. */
  readonly name: string;
  /** The schema of the activity's part of the room config. Absent if the activity has only messages. */
  readonly config?: v.GenericSchema<unknown, Config & Json>;
  readonly messages: readonly MessageDefinition<M>[];
}

/** By name: the configs of the activities that run. Several can run at once. */
export type ActivityConfigs = Readonly<Record<string, Json>>;

/** Returns the next config; `null`: the activity does not run. It may be called again, so it must have no effects. */
export type ActivityConfigChange<Config> = (before: Config | null) => Config | null;

export const typeTagOf = (schema: MessageSchema): string => schema.entries.type.literal;

/** Accepts only the names of `activities`, each with a valid config. */
export function activityConfigsSchemaOf(
  activities: readonly Activity[],
): v.GenericSchema<unknown, ActivityConfigs> {
  const entries = activities.flatMap(({ name, config }) =>
    config ? [[name, v.exactOptional(config)] as const] : [],
  );
  // A field may be absent, but is never `undefined`. The type of a record cannot say so.
  return v.strictObject(Object.fromEntries(entries)) as v.GenericSchema<unknown, ActivityConfigs>;
}

/** The config of `activity`; `null` if it does not run, and before the first room config. */
export function activityConfigOf<Config>(
  roomConfig: { readonly activities: ActivityConfigs } | null,
  { name }: Activity<Config>,
): Config | null {
  // The room config has passed the schema of this activity.
  return (roomConfig?.activities[name] as Config | undefined) ?? null;
}

/** `configs` with another config of `activity`; `null` removes it. */
export function withActivityConfig<Config>(
  configs: ActivityConfigs,
  { name }: Activity<Config>,
  config: Config | null,
): ActivityConfigs {
  const others = Object.fromEntries(Object.entries(configs).filter(([other]) => other !== name));
  return config === null ? others : { ...others, [name]: config as Json };
}
