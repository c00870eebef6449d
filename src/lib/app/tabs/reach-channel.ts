/**
 * The messages with which one tab of a demo acts on the replica of another. Only pages of this site in this browser can
 * send or read them. They use no link between members, so no partition or cut stops them.
 */
import * as v from 'valibot';
import { rowIdSchema } from '#protocols/shared/checking/desk-act.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { faultActionSchema } from '#runtime/controls/actions.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { deskViewSchema, type DeskView } from '#runtime/tab/desk-view.ts';
import { buildVersion } from '#runtime/version/version.ts';
import type { ReplicaCard } from '#ui/panels/controls/docked-replica.ts';
import { openCheckedChannel, type CheckedChannel } from './tab-channel.ts';

const list = v.array(v.unknown());

/** A card is only drawn, and the same build has made it. So its outline is checked, and not each of its fields. */
const cardOutlineSchema = v.strictObject({
  seats: list,
  faults: list,
  replica: v.object({ buttons: list, moreButtons: list, line: v.object({ main: v.string() }) }),
  forensics: v.object({ liar: v.object({ lying: list, others: list }) }),
  toldLies: list,
});

const messageSchema = v.variant('type', [
  /** A visible screen repeats this. The member `docked` answers with its card, and all others with `here`. */
  v.strictObject({ type: v.literal('ask'), docked: v.nullable(replicaIdSchema) }),
  v.strictObject({ type: v.literal('here'), member: replicaIdSchema }),
  v.strictObject({
    type: v.literal('card'),
    member: replicaIdSchema,
    card: v.custom<ReplicaCard>((card) => v.is(cardOutlineSchema, card)),
  }),
  /** The screen of `watcher` shows the desk of `docked`, and all others must list their messages. `null`: it has closed. */
  v.strictObject({
    type: v.literal('watchDesk'),
    watcher: replicaIdSchema,
    shown: v.nullable(v.strictObject({ docked: replicaIdSchema, opened: v.nullable(rowIdSchema) })),
  }),
  v.strictObject({
    type: v.literal('desk'),
    member: replicaIdSchema,
    view: v.nullable(v.custom<DeskView>((view) => v.is(deskViewSchema, view))),
    isUnanswered: v.boolean(),
  }),
  /** The tab of `member` closes, or no longer runs it. */
  v.strictObject({ type: v.literal('gone'), member: replicaIdSchema }),
  /** Asks the tab of `member` to perform `action`. `sentAt` is the time of day, which the tabs of one device share. */
  v.strictObject({
    type: v.literal('perform'),
    member: replicaIdSchema,
    action: faultActionSchema,
    sentAt: integerSchema,
  }),
]);
export type ReachMessage = v.InferOutput<typeof messageSchema>;
export type ReachChannel = CheckedChannel<ReachMessage>;

/** Each cluster has its own channel, because a lie names its victims by their places in one roster. */
export const reachChannelName = (code: string, cluster: string): string =>
  `synod-reach/${buildVersion}/${code}/${cluster}`;

export const openReachChannel = (
  platform: PagePlatform,
  name: string,
  receive: (message: ReachMessage) => void,
): ReachChannel => openCheckedChannel(platform, name, messageSchema, receive);
