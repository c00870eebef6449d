/** Schedules that trigger a mistake. Client i talks to machine i; machine v leads view v. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import {
  quietWorld,
  stepsAt,
  type Script,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { pbftLie } from './lie-ids.ts';
import { timers } from '../state.ts';

const fourNodeWorld: ScriptWorld = { ...quietWorld, nodes: 4, clients: 4 };

const putSteps = (at: number, client: number, count = 1): ScriptStep[] =>
  Array.from({ length: count }, (_, i) => ({
    type: 'request',
    at: at + 20 * i,
    client,
    command: { op: 'put', key: 'k', value: `${client}.${i}` },
  }));

/** `machine` tells the lie `lieId` from the beginning, to everybody. */
const startLie = (machine: number, lieId: string): ScriptStep => ({
  type: 'turn',
  at: 0,
  machine,
  behaviour: { what: lieId, to: null, with: [], when: null },
});

const isolateNode = (machine: number, at: number): ScriptStep => ({
  type: 'cut',
  at,
  from: [machine],
  to: [0, 1, 2, 3].filter((i) => i !== machine),
  bothWays: true,
});

/** A slot is committed in view 0 and proposed again in view 1, where nobody prepares it. View 2 must still know it. */
export const preparedTwoViewsAgo: Script = {
  title: 'two view changes in a row, with nothing prepared in between',
  protocol: 'pbft',
  bug: 'forgets-prepared',
  world: fourNodeWorld,
  steps: [
    ...putSteps(10, 1),
    isolateNode(0, 200),
    { type: 'filter', at: 200, from: null, to: null, message: 'PREPARE' },
    ...putSteps(210, 1),
  ],
  until: 8_000,
};

/** Machine 3 gets the COMMITs of a slot, but no PREPARE. Then the primary crashes, and the next view needs machine 3. */
export const commitsWithoutPrepares: Script = {
  title: 'one replica misses the prepares of a slot, and then the primary crashes',
  protocol: 'pbft',
  bug: 'commits-for-prepares',
  world: fourNodeWorld,
  steps: [
    { type: 'filter', at: 0, from: null, to: 3, message: 'PREPARE' },
    // A host verifies a third COMMIT of the others only if it arrives twice (`relevanceOf`).
    ...[0, 1, 2].map((machine): ScriptStep => {
      const faults = { delay: 0, jitter: 0, loss: 0, duplicate: 1_000, reorder: 0 };
      return { type: 'link', at: 0, machine, peers: [3], cut: null, faults };
    }),
    ...putSteps(10, 1),
    { type: 'crash', at: 200, machine: 0, write: 'kept' },
    ...putSteps(210, 1),
    { type: 'heal', at: 300, core: [1, 2, 3] },
  ],
  until: 300,
};

const clientPut = (client: number, value: string) =>
  ({ type: 'request', client, command: { op: 'put', key: 'x', value } }) as const;

/** Only machine 3 prepares “pizza”, and no view change shows it. The clocks stand still, so a lesson can play it slowly. */
export const onlyOnePrepares: Script = {
  title: 'only one replica prepares a slot, and then it crashes',
  protocol: 'pbft',
  bug: 'no-commit-phase',
  world: fourNodeWorld,
  steps: [
    ...stepsAt(
      0,
      { type: 'freeze' },
      { type: 'filter', from: null, to: 1, message: 'PRE-PREPARE' },
      ...[0, 1, 2].map((to) => ({ type: 'filter', from: null, to, message: 'PREPARE' }) as const),
    ),
    ...stepsAt(100, clientPut(3, 'pizza'), { type: 'deliverAll' }),
    ...stepsAt(600, { type: 'crash', machine: 3, write: 'kept' }, { type: 'vanish', client: 3 }),
    ...stepsAt(700, clientPut(1, 'soup')),
    ...stepsAt(
      800,
      { type: 'dropAll' },
      { type: 'unfilter' },
      ...[1, 2].map((machine) => ({ type: 'ring', machine, timer: timers.request }) as const),
    ),
    { type: 'deliverAll', at: 1_000 },
  ],
  until: 1_200,
};

/** View 0 commits a slot; its primary is cut off; the primary of view 1 proposes the null request there. */
export const liarSendsFalseNewView: Script = {
  title: 'the proposals of a new primary do not match its view changes',
  protocol: 'pbft',
  bug: 'new-view-not-recomputed',
  world: fourNodeWorld,
  steps: [
    startLie(1, pbftLie.falseNewView),
    ...putSteps(10, 1),
    isolateNode(0, 200),
    ...putSteps(210, 2),
  ],
  until: 4_000,
};

/** After a real checkpoint, one of the view changes claims a later one that does not exist. */
export const liarClaimsCheckpoint: Script = {
  title: 'a view change claims a later checkpoint, with the proof of another',
  protocol: 'pbft',
  bug: 'checkpoint-not-proven',
  world: { ...fourNodeWorld, snapshots: { every: 2, kept: 0 } },
  steps: [
    startLie(2, pbftLie.unprovenCheckpoint),
    ...putSteps(10, 1, 6),
    isolateNode(0, 400),
    ...putSteps(410, 1),
    { type: 'heal', at: 4_000, core: [0, 1, 2, 3] },
  ],
  until: 4_000,
};

/** The number of view changes in the script. With seven replicas, a timeout that is never reset grows 64-fold by then. */
const viewChangeCount = 22;

/** The tick at which the primary of `view` is cut off. It allows for a timeout that doubles with every third view. */
const isolationTick = (view: number): number =>
  view === 0 ? 600 : isolationTick(view - 1) + 2_000 + 600 * 2 ** Math.floor((view - 1) / 3);

/** Seven machines. One primary after the other is cut off, but each view makes progress. Then two in a row crash. */
export const manyViewChanges: Script = {
  title: 'many view changes, each followed by progress, and then two crashed primaries in a row',
  protocol: 'pbft',
  bug: 'patience-never-reset',
  world: { ...quietWorld, nodes: 7, clients: 7 },
  steps: [
    ...Array.from({ length: viewChangeCount }, (_, view): ScriptStep[] => {
      const primary = view % 7;
      const at = isolationTick(view);
      const others = Array.from({ length: 7 }, (__, i) => i).filter((i) => i !== primary);
      return [
        { type: 'cut', at, from: [primary], to: others, bothWays: true },
        ...putSteps(at + 10, (view + 1) % 7),
        { type: 'mend', at: isolationTick(view + 1) - 500, from: [primary], to: others },
      ];
    }).flat(),
    { type: 'crash', at: isolationTick(viewChangeCount), machine: 1, write: 'lost' },
    { type: 'crash', at: isolationTick(viewChangeCount), machine: 2, write: 'lost' },
    ...putSteps(isolationTick(viewChangeCount) + 10, 3),
    { type: 'heal', at: isolationTick(viewChangeCount) + 100, core: [0, 3, 4, 5, 6] },
  ],
  until: isolationTick(viewChangeCount) + 100,
};

// Schedules in which one machine lies. The honest rules refuse the lie; without the check it is accepted.

/** While honest machines still move to view 1, a liar asks for view 2, 3, 4 and so on. */
export const viewChangeSpam: Script = {
  title: 'the primary is cut off, and one replica asks for ever later views',
  protocol: 'pbft',
  bug: 'joins-largest-view',
  world: fourNodeWorld,
  steps: [
    startLie(3, pbftLie.spamViewChanges),
    ...putSteps(10, 1, 8),
    isolateNode(0, 400),
    ...putSteps(410, 2),
  ],
  until: 4_000,
};

/** The primary of view 0 returns when the others are in view 1. It receives nothing, and proposes with a wrong view. */
export const oldPrimaryProposes: Script = {
  title: 'the primary of an earlier view proposes in the next',
  protocol: 'pbft',
  bug: 'anyone-proposes',
  world: fourNodeWorld,
  steps: [
    startLie(0, genericLie.mutate),
    ...putSteps(10, 1),
    isolateNode(0, 200),
    ...putSteps(210, 1),
    { type: 'mend', at: 2_000, from: [0], to: [1, 2, 3] },
    { type: 'cut', at: 2_000, from: [1, 2, 3], to: [0], bothWays: false },
    ...putSteps(2_010, 0, 10),
  ],
  until: 4_000,
};

/** The primary equivocates, and the honest machine 1 gets both batches. */
export const primaryProposesTwice: Script = {
  title: 'a primary proposes two batches for one slot, both to the same backup',
  protocol: 'pbft',
  bug: 'second-proposal-taken',
  world: fourNodeWorld,
  steps: [
    {
      type: 'turn',
      at: 0,
      machine: 0,
      behaviour: { what: pbftLie.equivocate, to: [2], with: [1], when: null },
    },
    ...putSteps(10, 0, 3),
  ],
  until: 2_000,
};

export const liarRepeatsPrepare: Script = {
  title: 'a view change contains a certificate with one prepare twice',
  protocol: 'pbft',
  bug: 'prepares-counted-by-number',
  world: fourNodeWorld,
  steps: [
    startLie(2, pbftLie.duplicateSignature),
    ...putSteps(10, 1),
    isolateNode(0, 200),
    ...putSteps(210, 1),
  ],
  until: 4_000,
};

export const liarRepeatsCheckpoint: Script = {
  title: 'a view change counts one signature of its checkpoint twice',
  protocol: 'pbft',
  bug: 'checkpoints-counted-by-number',
  world: { ...fourNodeWorld, snapshots: { every: 2, kept: 0 } },
  steps: [
    startLie(2, pbftLie.duplicateSignature),
    ...putSteps(10, 1, 6),
    isolateNode(0, 400),
    ...putSteps(410, 1),
  ],
  until: 4_000,
};
