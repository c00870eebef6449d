/** Schedules that trigger a planted bug directly. Client i sends to machine i; machine v mod 4 leads view v. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import {
  quietWorld,
  type Script,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { hotStuffLie } from './lie-ids.ts';

const fourNodeWorld: ScriptWorld = { ...quietWorld, nodes: 4, clients: 4 };

const putSteps = (at: number, client: number, count: number): ScriptStep[] =>
  Array.from({ length: count }, (_, i) => ({
    type: 'request',
    at: at + 200 * i,
    client,
    command: { op: 'put', key: 'k', value: `${client}.${i}` },
  }));

/** From tick `at` on, `machine` tells the lie `lieId` to everybody. */
const startLie = (at: number, machine: number, lieId: string): ScriptStep => ({
  type: 'turn',
  at,
  machine,
  behaviour: { what: lieId, to: null, with: [], when: null },
});

/** Machine 0 shows invalid certificates, one kind after the other. */
export const liarForgesQCs = (bug: string): Script => ({
  title: 'a liar shows invalid certificates',
  protocol: 'hotstuff',
  bug,
  world: fourNodeWorld,
  steps: [startLie(0, 0, hotStuffLie.fakeCertificates), ...putSteps(10, 1, 20)],
  until: 5_000,
});

/** Machine 3's proposals are lost: timeouts end its views. The liar leads next, and may choose an old certificate. */
export const liarExtendsStaleQC = (bug: string): Script => ({
  title: 'after each lost view a liar proposes on an old certificate',
  protocol: 'hotstuff',
  bug,
  world: fourNodeWorld,
  steps: [
    { type: 'filter', at: 0, from: 3, to: null, message: 'PROPOSAL' },
    ...putSteps(10, 1, 60),
    startLie(4_000, 0, hotStuffLie.staleCertificate),
  ].sort((a, b) => a.at - b.at) as ScriptStep[],
  until: 14_000,
});

/** A commit needs four live leaders in a row if votes go only to the next leader. Here one of four is down. */
export const nextLeaderCrashed: Script = {
  title: 'one of four is down from the beginning',
  protocol: 'hotstuff',
  bug: 'votes-lost-with-leader',
  world: fourNodeWorld,
  steps: [
    { type: 'crash', at: 0, machine: 3, write: 'lost' },
    ...putSteps(10, 1, 2),
    { type: 'heal', at: 1_000, core: [0, 1, 2] },
  ],
  until: 1_000,
};

const frequentCheckpointWorld: ScriptWorld = { ...fourNodeWorld, snapshots: { every: 5, kept: 0 } };

/** A fault-free run that passes many checkpoints. */
export const longFaultFreeRun = (bug: string): Script => ({
  title: 'a long run without faults',
  protocol: 'hotstuff',
  bug,
  world: frequentCheckpointWorld,
  steps: putSteps(10, 1, 20),
  until: 6_000,
});

/** The liar leads every fourth view, and its blocks carry a false checkpoint digest. */
export const liarNamesFalseState = (bug: string): Script => ({
  title: 'a liar names a state that nobody has',
  protocol: 'hotstuff',
  bug,
  world: frequentCheckpointWorld,
  steps: [startLie(0, 0, hotStuffLie.falseState), ...putSteps(10, 1, 20)],
  until: 6_000,
});

/** Machine 3 comes back when the blocks it lacks are deleted, and only the liar offers it a state. */
export const liarCorruptsChunks = (bug: string): Script => ({
  title: 'a liar sends a false state to a replica that is far behind',
  protocol: 'hotstuff',
  bug,
  world: frequentCheckpointWorld,
  steps: [
    startLie(0, 2, genericLie.corruptState),
    { type: 'filter', at: 0, from: 0, to: 3, message: 'STABLE' },
    { type: 'filter', at: 0, from: 1, to: 3, message: 'STABLE' },
    { type: 'cut', at: 5, from: [3], to: [0, 1, 2], bothWays: true },
    ...putSteps(10, 1, 40),
    { type: 'mend', at: 12_000, from: [0, 1, 2, 3], to: [0, 1, 2, 3] },
    ...putSteps(12_010, 1, 5),
  ],
  until: 20_000,
});
