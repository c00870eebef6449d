/** The coordinator's part that leads each group through the running try of an experiment. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ExperimentName } from '#runtime/hall/experiment-messages.ts';
import type { GroupPicture } from '#runtime/hall/group-messages.ts';
import type { BreakoutGroup } from '#runtime/room/split/table-schema.ts';
import { isOrWasMember, witnessesOf } from '../picture.ts';
import type { SupervisorContext } from '../supervisor.ts';
import type { GroupTableEditor } from '../table.ts';
import { advanceTrial } from './trial.ts';

/** After this time no group is waited for any more, in ms. It is enough for four crashes without a press. */
const tryMsMax = 180_000;
/** A group is not waited for if none of its members has reported for this long, in ms. */
const silentMsMax = 10_000;
/** The same for a group that this coordinator has not heard yet. After a reload, its phones must first link again. */
const unheardMsMax = 60_000;

export class ExperimentSupervisor {
  /** Since when each state has lasted, by a key that names the state and its try or room. */
  #since = new Map<string, number>();
  #before = new Map<string, number>();
  /** The numbers of the groups that have been silent in every review. */
  #unheard: readonly number[] | null = null;

  /**
   * Advances the trial of each group, and re-forms those that are stuck.
   * @param pictures of all groups that have members
   * @returns the same pictures, with a mark on each group that is done
   */
  review(
    editor: GroupTableEditor,
    pictures: readonly GroupPicture[],
    context: SupervisorContext,
  ): readonly GroupPicture[] {
    const { experiment, split, tries, groups } = editor.table;
    this.#before = this.#since;
    this.#since = new Map();
    const silent = pictures.flatMap(({ number, state }) => (state === 'silent' ? number : []));
    const unheard = silent.filter((number) => this.#unheard?.includes(number) ?? true);
    this.#unheard = unheard;
    if (!experiment) return pictures;
    const isLate = this.#lasted(`try ${split} ${tries}`, context.now) >= tryMsMax;
    let isUnderWay = false;
    const marked = pictures.map((picture): GroupPicture => {
      const group = groups[picture.number - 1] as BreakoutGroup;
      const trial = this.#advance(group, { experiment, picture }, context);
      if (trial === 'stuck') editor.form(group);
      else editor.recordTrial(group, trial);
      if (group.trial.outcome) return { ...picture, isDone: true };
      const silentMs = picture.state === 'silent' ? this.#lasted(group.code, context.now) : 0;
      isUnderWay ||= silentMs < (unheard.includes(picture.number) ? unheardMsMax : silentMsMax);
      return picture;
    });
    editor.setUnderWay(isUnderWay && !isLate);
    return marked;
  }

  #advance(
    group: BreakoutGroup,
    shown: { readonly experiment: ExperimentName; readonly picture: GroupPicture },
    context: SupervisorContext,
  ): ReturnType<typeof advanceTrial> {
    const witnesses = witnessesOf(group, context);
    if (!witnesses) return group.trial;
    const waitIn = (state: string) =>
      this.#lasted(`${witnesses.cluster.id} ${group.code} ${state}`, context.now);
    const isMember = (id: MemberId) => isOrWasMember(group, id);
    return advanceTrial(group.trial, { ...shown, witnesses, isMember, waitIn });
  }

  /** For how long each review has asked for `key`, in ms. */
  #lasted(key: string, now: number): number {
    const since = this.#before.get(key) ?? now;
    this.#since.set(key, since);
    return now - since;
  }
}
