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

/** A message with a `type` tag: at most 30 letters, and unique among a room's messages (guard/sections.ts). */
export interface TaggedMessage {
  readonly type: string;
}

/** A strict object with a literal `type`. Every text, list and number in it must have a bound. */
export type MessageSchema<M extends TaggedMessage = TaggedMessage> = v.GenericSchema<unknown, M> & {
  readonly entries: { readonly type: { readonly literal: string } };
};

/** Defines one message of an activity: its schema, and the rule that the room's message guard applies to it. */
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

/** Computes an activity's next config; `null` means not running. It may be retried, so it must be pure. */
export type ActivityConfigChange<Config> = (before: Config | null) => Config | null;

export const typeTagOf = (schema: MessageSchema): string => schema.entries.type.literal;

/** Accepts only the names of `activities`, each with a valid config. */
export function activityConfigsSchemaOf(
  activities: readonly Activity[],
): v.GenericSchema<unknown, ActivityConfigs> {
  const entries = activities.flatMap(({ name, config }) =>
    config ? [[name, v.exactOptional(config)] as const] : [],
  );
  // The cast is safe: optional fields may be absent, but their value is never `undefined`.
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
