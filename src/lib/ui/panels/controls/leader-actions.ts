/** The membership actions for the user whose replica leads, each with a forecast of its effect. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { protocolNamed, type AnyOutline } from '#protocols/registry.ts';
import { seatTransferRequest, botToReplace } from '#ui/panels/bots/bot-seats.ts';
import { describeBot } from '#ui/cluster/model/members.ts';
import type { Membership } from '#runtime/membership/membership.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { SeatView, SeatMembership } from '#runtime/cluster/seat-view.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';

/** A button for the user whose replica is the leader. A disabled button stays visible and shows the reason. */
export interface LeaderAction {
  readonly label: string;
  /** A sentence that predicts the effect of the action on the room. */
  readonly forecast: string;
  readonly operation: OperatorRequest;
  readonly disabledBecause: string | null;
}

/** Somebody whom the leader's user can admit, remove or make the new leader. */
export interface LeaderActionRow {
  readonly id: MemberId;
  readonly name: string;
  /** The member's role in the cluster; `outside` if its replica is ready but not in the cluster. */
  readonly standing: SeatMembership | 'outside';
  readonly actions: readonly LeaderAction[];
}

/** Somebody in the room with a ready replica that is not a member of the cluster. */
type Newcomer = Pick<SeatView, 'id' | 'name' | 'bot'>;

interface LeadershipOptions {
  readonly seats: readonly SeatView[];
  readonly newcomers: readonly Newcomer[];
  readonly membership: Membership;
  readonly protocol: AnyOutline;
}

/**
 * Builds the leader's actions ({@link leaderActionsOf}) for a live room. In a group, the leader can only transfer
 * leadership, because the coordinator assigns the seats.
 */
export function leaderActionsInRoom(
  { session, group }: Pick<JoinedRoom, 'session' | 'group'>,
  seats: readonly SeatView[],
): readonly LeaderActionRow[] | null {
  const { run, members } = session;
  if (!run) return null;
  const { membership, setting } = run;
  const newcomers = members
    .present()
    .filter(
      ({ id, wantsSeat }) => wantsSeat && id !== session.id && !membership.members.includes(id),
    )
    .map(({ id }) => ({ id, name: memberNameTag(id), bot: describeBot(session, id) }));
  const rows = leaderActionsOf({
    seats,
    newcomers,
    membership,
    protocol: protocolNamed(setting.protocol),
  });
  if (!rows || !group) return rows;
  return rows.flatMap((row) => {
    const actions = row.actions.filter(({ operation }) => operation.type !== 'changeMembership');
    return actions.length > 0 ? { ...row, actions } : [];
  });
}

/** The leader's actions for each member; `null` if this tab's replica does not lead, or the protocol has none. */
export function leaderActionsOf(options: LeadershipOptions): readonly LeaderActionRow[] | null {
  const { seats, newcomers, membership, protocol } = options;
  if (protocol.operations.length === 0 || protocol.instances) return null;
  const own = seats.find(({ mine }) => mine);
  if (own?.condition !== 'running' || own.summary?.role !== 'leader') return null;
  const changing = membership.votersOld.length > 0 ? 'A change is under way.' : null;
  const members = seats
    .filter(({ mine }) => !mine)
    .map(({ id, name, membership: standing }) => ({
      id,
      name,
      standing,
      actions: actionsFor(id, name, options).map((action) => ({
        ...action,
        disabledBecause: changing,
      })),
    }));
  const outside = newcomers.map(({ id, name, bot }) => ({
    id,
    name,
    standing: 'outside' as const,
    actions: [admit(id, name, options), ...(bot === '' ? takeOver(id, name, options) : [])].map(
      (action) => ({
        ...action,
        disabledBecause: changing,
      }),
    ),
  }));
  return [...outside, ...members];
}

type ActionDraft = Omit<LeaderAction, 'disabledBecause'>;

function actionsFor(
  id: MemberId,
  name: string,
  options: LeadershipOptions,
): readonly ActionDraft[] {
  const { voters, learners } = options.membership;
  const handOver: ActionDraft = {
    label: 'Hand over',
    forecast: `${name} gets the rest of the log, stands for election at once, and you follow.`,
    operation: { type: 'transferLeadership', to: id },
  };
  const remove: ActionDraft = {
    label: 'Remove',
    forecast: `${name} no longer counts. ${needed(voters.filter((v) => v !== id).length, options)}`,
    operation: change(
      voters.filter((v) => v !== id),
      learners.filter((l) => l !== id),
    ),
  };
  return learners.includes(id) ? [admit(id, name, options), remove] : [handOver, remove];
}

function admit(id: MemberId, name: string, options: LeadershipOptions): ActionDraft {
  const { voters, learners } = options.membership;
  return {
    label: learners.includes(id) ? 'Promote' : 'Admit',
    forecast: `${name} gets the log first, then votes. ${needed(voters.length + 1, options)}`,
    operation: change(
      [...voters, id],
      learners.filter((l) => l !== id),
    ),
  };
}

/** Gives the seat of a bot to a latecomer. */
function takeOver(
  id: MemberId,
  name: string,
  { seats, membership }: LeadershipOptions,
): readonly ActionDraft[] {
  const bot = botToReplace(seats.filter(({ mine }) => !mine));
  if (!bot) return [];
  const forecast = `${name} gets the log first, then votes in place of ${bot.name}, which leaves.`;
  const operation = seatTransferRequest(membership, { person: id, bot: bot.id });
  return [{ label: `Give ${bot.name}’s seat to`, forecast, operation }];
}

const change = (voters: readonly MemberId[], learners: readonly MemberId[]): OperatorRequest => ({
  type: 'changeMembership',
  voters,
  learners,
});

const needed = (voters: number, { protocol }: LeadershipOptions): string =>
  `Then a decision needs ${protocol.quorum(voters)} of ${voters}.`;
