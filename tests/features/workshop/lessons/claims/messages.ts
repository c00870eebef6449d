/** Claims of walk-throughs: who sent which message, who counted how many, and what that has changed. */
import type { ClusterScene, SceneSeat } from '#runtime/hall/cluster-scene.ts';
import { hasCell, panelsOf, type Claim } from './claim.ts';

const newPhasesOf = (scene: ClusterScene) =>
  panelsOf(scene, 'flow').flatMap(({ phases }) => phases.filter(({ isNew }) => isNew));

const arrowsFrom = (scene: ClusterScene, seat: SceneSeat, name: string | undefined) =>
  newPhasesOf(scene)
    .filter((phase) => phase.name.toLowerCase() === name)
    .flatMap(({ arrows }) => arrows.filter(({ from }) => from === scene.seats.indexOf(seat)));

/** Its cells at the end of its lane, in the rows whose labels begin with `label`. */
const stateOf = (scene: ClusterScene, seat: SceneSeat, label = '') =>
  panelsOf(scene, 'flow')
    .flatMap(({ rows }) => rows.filter((row) => row.label.toLowerCase().startsWith(label)))
    .flatMap(({ cells }) => cells[scene.seats.indexOf(seat)] ?? []);

export const messageClaims: readonly Claim[] = [
  [
    /WHO sent (?:a )?(heartbeat|RequestVote|AppendEntries|(?:PRE-)?(?:PREPARE|COMMIT)|REPLY|VIEW-CHANGE|NEW-VIEW|PROPOSAL|DECIDE)\b/,
    ({ who, scene, words: [name] }) =>
      who.every((seat) => arrowsFrom(scene, seat, name).length > 0),
  ],
  [
    /WHO counted (\d) (votes|copies|COMMITs)/,
    ({ who, scene, words: [count, what] }) =>
      who.every((seat) => hasCell(stateOf(scene, seat, what), `${count} of `)),
  ],
  [
    /no such entry, so WHO refused/,
    ({ who, scene }) =>
      who.every((seat) => arrowsFrom(scene, seat, 'response').some(({ isRefusal }) => isRefusal)),
  ],
  [
    /the (?:replicas|followers) (locked|committed) pizza/,
    ({ scene, words: [stage] }) =>
      2 * scene.seats.filter((seat) => hasCell(stateOf(scene, seat), stage)).length >
      scene.seats.length,
  ],
  [
    /pizza is now (prepared|locked|committed)/,
    ({ scene, words: [stage] }) =>
      panelsOf(scene, 'chain').some(({ blocks }) =>
        blocks.some(({ cell }) => cell.text === 'pizza' && cell.note === stage),
      ),
  ],
];
