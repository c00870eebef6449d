/** Captioned scenarios of PBFT. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import { onlyOnePrepares } from './schedules.ts';
import { pbftLie } from './lie-ids.ts';

const putColour = (at: number, value: string, client = 1): ScriptStep => ({
  type: 'request',
  at,
  client,
  command: { op: 'put', key: 'colour', value },
});

const fourNodeScript = (title: string, steps: readonly ScriptStep[]): Script => ({
  title,
  protocol: 'pbft',
  bug: null,
  steps: [...steps],
  until: 1_200,
  world: { ...quietWorld, nodes: 4, clients: 4 },
});

const startLie = (
  machine: number,
  lieId: string,
  to: number[] | null,
  accomplices: number[] = [],
): ScriptAction => ({
  type: 'turn',
  machine,
  behaviour: { what: lieId, to, with: accomplices, when: null },
});

const cutLink = (machine: number, to: number[]): ScriptAction => ({
  type: 'cut',
  from: [machine],
  to,
  bothWays: true,
});

export const scenarios: readonly Scenario[] = [
  {
    name: 'two-proposals',
    title: 'A primary proposes two different commands for one slot',
    script: fourNodeScript('a primary sends two conflicting proposals', [
      ...stepsAt(0, startLie(0, pbftLie.equivocate, null)),
      putColour(10, 'teal'),
      putColour(11, 'plum'),
    ]),
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 25,
            title: 'Two proposals',
            text: 'The primary S1 lies. It waited for two commands. For slot 1, it proposes “teal” to S3, and “plum” to S2 and S4; for slot 2, the other way round. With the vote of S1, three agree on “plum” first. S3 is alone.',
            slot: 1,
          },
          {
            at: 300,
            title: 'No commit',
            text: 'S2 and S4 need one more commit, which S1 does not send them. Nothing is executed, so the replicas wait.',
          },
          {
            at: 600,
            title: 'A new view',
            text: 'They asked for view 1, with S2 as the primary. It proposed “plum” again, because somebody might have executed it, and “teal” in the next slot. All four have the same.',
          },
        ],
      },
    ],
  },
  {
    name: 'view-change',
    title: 'A view change after only one replica has executed',
    script: fourNodeScript('only the primary gets the commits, and then it crashes', [
      ...stepsAt(
        0,
        ...[1, 2, 3].map((to): ScriptAction => ({
          type: 'filter',
          from: null,
          to,
          message: 'COMMIT',
        })),
      ),
      putColour(10, 'teal'),
      { type: 'crash', at: 50, machine: 0, write: 'kept' },
      putColour(60, 'plum'),
      { type: 'unfilter', at: 510 },
    ]),
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 40,
            title: 'One has executed',
            text: 'All four have prepared “teal” in slot 1. The network lost the commits for S2, S3 and S4, so only S1 has executed it.',
            slot: 1,
          },
          {
            at: 513,
            title: 'The new view',
            text: 'S1 has crashed, and nobody knows what it executed. But the view changes prove that “teal” was prepared. So the new primary S2 must propose it for slot 1 again.',
            slot: 1,
          },
          {
            at: 560,
            title: 'The same order',
            text: 'The other three have executed “teal” in slot 1, as S1 did, and “plum” after it.',
            slot: 1,
          },
        ],
      },
    ],
  },
  {
    name: 'fork',
    title: 'Two liars of four: a fork across views',
    script: fourNodeScript('two liars let each honest replica execute another command', [
      ...stepsAt(
        0,
        startLie(1, pbftLie.voteForBoth, null, [0]),
        startLie(0, pbftLie.voteForBoth, null, [1]),
        startLie(0, pbftLie.proposeToSome, [1, 3]),
        cutLink(2, [3]),
      ),
      putColour(10, 'teal', 2),
      ...stepsAt(40, cutLink(2, [0, 1]), { type: 'vanish', client: 2 }),
      putColour(50, 'plum', 3),
    ]),
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 35,
            title: 'View 0',
            text: 'S1 and S2 lie together: one liar more than four replicas tolerate. With their votes, S3 executes “teal” in slot 1. S4 never gets that proposal.',
            slot: 1,
          },
          {
            at: 1_048,
            title: 'The fork',
            text: 'S3 is cut off. In the view change, the liars hide their votes for “teal”, so S4 executes “plum” in slot 1. Their own signatures prove that S1 and S2 lied.',
            slot: 1,
          },
        ],
      },
    ],
  },
  {
    name: 'commit-phase',
    title: 'Why a prepared command must wait for the commits',
    script: { ...onlyOnePrepares, bug: null },
    showsPicture: true,
    versions: [
      {
        title: 'Without the rule',
        bug: 'no-commit-phase',
        stops: [
          {
            at: 1_200,
            title: 'The new view',
            text: 'Only S4 prepared “pizza” in slot 1. It executed it at once, and crashed. No view change showed “pizza”, so the others have executed “soup” in slot 1.',
            slot: 1,
          },
        ],
      },
      {
        title: 'With the rule',
        bug: null,
        stops: [
          {
            at: 1_200,
            title: 'The new view',
            text: 'Only S4 prepared “pizza” in slot 1. It got no quorum of commits, and executed nothing. So “soup” in slot 1 contradicts nobody.',
            slot: 1,
          },
        ],
      },
    ],
  },
];
