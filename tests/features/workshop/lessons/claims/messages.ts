/** Claims of walk-throughs: who sent which message, who counted how many, and what that has changed. */
import type { ClusterScene, SceneSeat } from '#runtime/hall/cluster-scene.ts';
import { cellsIn, hasCell, panelsOf, type Claim } from './claim.ts';

const newPhasesOf = (scene: ClusterScene) =>
  panelsOf(scene, 'flow').flatMap(({ phases }) => phases.filter(({ isNew }) => isNew));

const arrowsFrom = (scene: ClusterScene, seat: SceneSeat, name: string | undefined) =>
  newPhasesOf(scene)
    .filter((phase) => phase.name.toLowerCase() === name)
    .flatMap(({ arrows }) => arrows.filter(({ from }) => from === scene.seats.indexOf(seat)));

/** Its cells in a table or at the end of its lane, in the rows whose labels contain `label`. */
const stateOf = (scene: ClusterScene, seat: SceneSeat, label = '') =>
  [...panelsOf(scene, 'flow'), ...panelsOf(scene, 'table')]
    .flatMap(({ rows }) => rows.filter((row) => row.label.toLowerCase().includes(label)))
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
      who.every((seat) =>
        [`${count} of `, `= ${count}`].some((text) => hasCell(stateOf(scene, seat, what), text)),
      ),
  ],
  [
    /a client sent REQUEST/,
    ({ scene }) =>
      newPhasesOf(scene).some(({ arrows }) => arrows.some(({ from }) => from === null)),
  ],
  [
    /its own vote counts|COMMITs, including its own/,
    ({ scene }) =>
      scene.seats.every((seat) => hasCell(stateOf(scene, seat), 'own + 2 = 3', 'done')),
  ],
  [
    /any two quorums share two replicas/,
    ({ scene }) =>
      ['quorum 1', 'quorum 2', 'in both'].map((label) => cellsIn(scene, label).length).join() ===
      '3,3,2',
  ],
  [
    /without an election: WHO is next/,
    ({ who, scene }) =>
      who.every((seat) => hasCell(stateOf(scene, seat, 'primary of'), 'view', 'leads')),
  ],
  [
    /(PBFT|HotStuff) needs (\d+) messages/,
    ({ scene, words: [protocol = '', count] }) =>
      panelsOf(scene, 'bars')
        .flatMap(({ bars }) => bars)
        .some(({ label, amount }) => label.toLowerCase().startsWith(protocol) && amount === count),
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
