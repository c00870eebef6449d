/**
 * Builds the picture shown with a question: the cluster before the step, and the planned actions. It uses no report
 * from the step itself, so it cannot reveal the effect, and every screen can draw it at once.
 */
import { protocolNamed } from '#protocols/registry.ts';
import {
  emptyScene,
  sceneLimits,
  type ClusterScene,
  type SceneSeat,
} from '#runtime/hall/cluster-scene.ts';
import { openingBanksPanel } from '../applications/bank-helpers.ts';
import {
  electsFirstLeader,
  lessonClusterOf,
  lessonPlayersOf,
  lessonStepOf,
  memberMentionOf,
  playerActOf,
  substituteRoles,
} from '../lesson-run.ts';
import type { Lesson, LessonCluster } from '../lesson.ts';
import type { LessonPlayer, LessonRole, LessonRun } from '../messages.ts';
import { areRolesSecret } from '../roles/secret-roles.ts';
import { textCell } from './step-picture.ts';

/** A text for each role. The key `all` is the default for roles without their own text. */
type TextByRole = Readonly<Partial<Record<LessonRole | 'all', string>>>;

/** Extra details for a question's picture that cannot be derived from its step. They must say no more than `given`. */
export interface QuestionSituation {
  /** What the roles will do: `write pizza`. It replaces the labels of all acts, so `{}` shows no plan. */
  readonly will?: TextByRole;
  /** A label for each role, in a word or two: `commander`. */
  readonly remarks?: TextByRole;
  /** `false` hides the previous step's panels and speech bubbles, and keeps only its ring. Use it if they would mislead. */
  readonly hasPanels?: false;
  /** The roles that will be cut off from the others, or be at the far end of `distance`. Only for a new cluster. */
  readonly apart?: readonly LessonRole[];
  readonly distance?: ClusterScene['distance'];
}

/** The picture of the current question; `null` for a question without a cluster. */
export function questionSceneOf(lesson: Lesson, run: LessonRun): ClusterScene | null {
  if (run.item) return null;
  const before = sceneBeforeQuestion(lesson, run);
  const isDrawn = before && (before.seats.length > 0 || before.panels.length > 0);
  if (!isDrawn) return startingScene(lesson, run);
  const { ask, acts = [] } = lessonStepOf(lesson, run);
  const scene = withoutMarks(ask?.situation?.hasPanels === false ? ringOnly(before) : before);
  if (acts.length === 0) return scene;
  const seats = scene.seats.map((seat) => {
    const player = run.cast.find(({ id }) => id === seat.id);
    return player ? withPlan(seat, player, lesson, run) : seat;
  });
  // Plans appear as speech bubbles, which need a ring or a table. So show the ring if there is no table.
  const hasTable = scene.panels.some(({ type }) => type === 'table');
  const hasPlan = seats.some(({ facts }) => facts.some(({ state }) => state === 'planned'));
  return { ...scene, seats, arrows: [], hasRing: scene.hasRing || (hasPlan && !hasTable) };
}

/** The last scene of the previous step; `undefined` if the current step starts a new cluster. */
export function sceneBeforeQuestion(lesson: Lesson, run: LessonRun): ClusterScene | undefined {
  if (lessonStepOf(lesson, run).cluster) return undefined;
  const ends = [...run.results, ...(run.endScenes ?? [])];
  return ends.find(({ step }) => step === run.step - 1)?.scene;
}

/** Saves `scene` for the next step's question, if it has one. Called when a step ends without a result. */
export function withEndScene(lesson: Lesson, run: LessonRun, scene: ClusterScene): LessonRun {
  if (!lesson.steps[run.step + 1]?.ask) return run;
  const earlier = run.endScenes?.filter(({ step }) => step < run.step) ?? [];
  return { ...run, endScenes: [...earlier, { step: run.step, scene }] };
}

const ringOnly = (scene: ClusterScene): ClusterScene => ({
  ...scene,
  seats: scene.seats.map((seat) => ({ ...seat, facts: [] })),
  hasRing: true,
  panels: [],
});

const withoutMarks = (scene: ClusterScene): ClusterScene =>
  JSON.parse(JSON.stringify(scene), (key, value: unknown) =>
    key === 'isMarked' ? false : value,
  ) as ClusterScene;

/** The picture of a cluster at its start. While roles are secret, seats are anonymous: their order would reveal roles. */
function startingScene(lesson: Lesson, run: LessonRun): ClusterScene {
  const cluster = lessonClusterOf(lesson, run);
  const { ask, cluster: newCluster } = lessonStepOf(lesson, run);
  const { apart = [], distance = null } = ask?.situation ?? {};
  const isSecret = areRolesSecret(lesson, run);
  const suspects = ask && 'suspects' in ask ? lessonPlayersOf(lesson, run, ask.suspects) : [];
  const newcomers = cluster.hasNewcomer ? lessonPlayersOf(lesson, run, 'Z') : [];
  const seats = [...lessonPlayersOf(lesson, run, 'all'), ...newcomers].map((player) => {
    const { id, role } = player;
    const seat: SceneSeat = {
      id: isSecret ? '' : id,
      name: isSecret ? '?' : memberMentionOf(id),
      condition: suspects.includes(player) ? 'unknown' : 'running',
      lead: role === 'L' && newCluster && startsWithLeader(cluster) ? 'leads' : null,
      follows: null,
      era: null,
      liar: null,
      links: null,
      remarks: role === 'Z' ? ['no seat'] : [],
      side: Number(apart.includes(role)),
      isMarked: false,
      facts: [],
    };
    return withPlan(seat, player, lesson, run);
  });
  if (cluster.banks)
    return { ...emptyScene, seats, hasRing: false, panels: [openingBanksPanel(seats)] };
  return { ...emptyScene, seats, distance, areSidesPlanned: apart.length > 0 };
}

/** Whether L leads when the cluster starts. A protocol with views has its first leader without an election. */
function startsWithLeader(cluster: LessonCluster): boolean {
  const { staleLeaderText, era } = protocolNamed(cluster.protocol).terms;
  return electsFirstLeader(cluster) || (staleLeaderText !== null && era === 'view');
}

function withPlan(
  seat: SceneSeat,
  { id, role }: LessonPlayer,
  lesson: Lesson,
  run: LessonRun,
): SceneSeat {
  const { will, remarks } = lessonStepOf(lesson, run).ask?.situation ?? {};
  const act = playerActOf(lesson, run, id);
  const plan = will ? (will[role] ?? will.all) : act && !act.card && planOfOrder(act.label);
  const remark = remarks?.[role] ?? remarks?.all;
  const planned = plan ? [textCell(substituteRoles(run, `will ${plan}`), 'planned')] : [];
  return {
    ...seat,
    remarks: remark ? [remark, ...seat.remarks].slice(0, sceneLimits.remarksMax) : seat.remarks,
    facts: [...seat.facts, ...planned].slice(-sceneLimits.factsMax),
  };
}

/** Turns a button's label into a plan: `Write lunch = pizza` → `write pizza`, `Give your share` → `give its share`. */
export const planOfOrder = (label: string): string =>
  (label.charAt(0).toLowerCase() + label.slice(1))
    .replace('lunch = ', '')
    .replaceAll(/\byour\b/g, 'its')
    .replaceAll('yourself', 'itself');
