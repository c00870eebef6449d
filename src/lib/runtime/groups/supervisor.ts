/** The coordinator's part that watches the running groups, and forms those anew that cannot go on. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { GroupPicture } from './messages.ts';
import {
  firstMemberProblem,
  groupFindingsOf,
  groupPictureOf,
  isBrokenGroup,
  type GroupPictureContext,
} from './picture.ts';
import { groupLiarsTolerated } from './rules.ts';
import type { BreakoutGroup, GroupTableEditor } from './table.ts';

/**
 * How long each problem with a group's founder (its first member) may last before the group is re-formed. A slow phone
 * needs 10 s to reload.
 */
const patienceMs = { 'never came': 8_000, 'is gone': 20_000, 'gives no seats': 20_000 } as const;
/** For this long after a healing, one member's report can have its group re-formed, once. */
const healingMs = 30_000;
/** A new coordinator has heard from all tabs after this time. Until then, a healthy group may seem to lack its quorum. */
const firstReportsMs = 6_000;

export interface SupervisorContext extends GroupPictureContext {
  readonly now: number;
  /** The order's count of healings. */
  readonly heals: number;
  readonly isAdmitted: (id: MemberId) => boolean;
}

/** What the last review found in the room of one group. */
interface Review {
  readonly isBroken: boolean;
  readonly isHealthy: boolean;
  /** When the problem of the first member began; `null` if there is none. */
  readonly problemSince: number | null;
}

export class GroupSupervisor {
  /** By the code of the group's room. */
  #reviews = new Map<string, Review>();
  /** The newest healing, and when the first review saw it. */
  #healing = { heals: -1, since: 0 };
  #firstReviewAt: number | null = null;

  isBroken({ code, forkedCluster }: BreakoutGroup): boolean {
    return forkedCluster !== null || (this.#reviews.get(code)?.isBroken ?? false);
  }

  /** Whether the group commits or starts, and no lie is about to break it. */
  isHealthy(group: BreakoutGroup): boolean {
    return !this.isBroken(group) && (this.#reviews.get(group.code)?.isHealthy ?? true);
  }

  /** Records what has happened in each group, and re-forms those that need it. Returns their pictures. */
  review(editor: GroupTableEditor, context: SupervisorContext): GroupPicture[] {
    const { now, heals } = context;
    if (heals !== this.#healing.heals) this.#healing = { heals, since: now };
    this.#firstReviewAt ??= now;
    const lacksReports = now - this.#firstReviewAt < firstReportsMs;
    const before = this.#reviews;
    this.#reviews = new Map();
    return editor.occupied.map((group) => {
      const picture = groupPictureOf(group, context);
      const findings = groupFindingsOf(group, picture, context);
      if (findings) editor.record(group, findings);

      // A broken group stays broken until a healing, because that is the lesson.
      const isBroken = isBrokenGroup(picture);
      const problem = isBroken ? null : firstMemberProblem(group, picture, context);
      const since = before.get(group.code)?.problemSince ?? now;
      const isHealthy = lacksReports || isHealthyGroup(picture, context);
      this.#reviews.set(group.code, { isBroken, isHealthy, problemSince: problem && since });

      const isHealing = group.healed !== heals;
      if (problem && now - since >= patienceMs[problem]) editor.replaceFirst(group);
      else if (isHealing && this.#hasHealingFailed(group, context)) editor.replaceFirst(group);
      else if (isHealing && now - this.#healing.since >= healingMs) editor.endHealing(group);
      return picture;
    });
  }

  #hasHealingFailed(group: BreakoutGroup, context: SupervisorContext): boolean {
    const { now, heals, statusOf, isAdmitted } = context;
    // Nobody knows what a removed person has left in the store.
    if (now === this.#healing.since && (this.isBroken(group) || !group.former.every(isAdmitted)))
      return true;
    return group.members.some(({ id }) => {
      const report = statusOf(id)?.report;
      return report?.code === group.code && report.failedHealing === heals;
    });
  }
}

function isHealthyGroup(
  { state, seats }: GroupPicture,
  { protocol }: GroupPictureContext,
): boolean {
  const liars = seats.filter(({ liar }) => liar !== null).length;
  return (
    (state === 'commits' || state === 'starting') &&
    liars <= groupLiarsTolerated(protocol, seats.length)
  );
}
