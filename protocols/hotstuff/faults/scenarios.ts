/** Captioned scenarios of HotStuff. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import {
  quietWorld,
  stepsAt,
  type Script,
  type ScriptAction,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import { hotStuffLie } from './lie-ids.ts';
import { timers } from '../state.ts';

const putColour = (at: number, value: string): ScriptStep => ({
  type: 'request',
  at,
  client: 1,
  command: { op: 'put', key: 'colour', value },
});

const clientPut = (client: number, value: string) =>
  ({ type: 'request', client, command: { op: 'put', key: 'x', value } }) as const;

const startLie = (lieId: string): ScriptAction => ({
  type: 'turn',
  machine: 1,
  behaviour: { what: lieId, to: null, with: [], when: null },
});

/** Script steps that expire the view timer of `machines`; by default of all but S1. */
const timeoutSteps = (at: number, machines = [1, 2, 3]): ScriptStep[] =>
  stepsAt(
    at,
    ...machines.map((machine) => ({ type: 'ring', machine, timer: timers.view }) as const),
    { type: 'deliverAll' },
  );

/** A leader proposes a conflicting branch. The clocks are frozen, so a lesson can play this slowly. */
const conflictingBranchScript: Script = {
  title: 'a leader proposes a branch without the block that one replica has committed',
  protocol: 'hotstuff',
  bug: 'lock-not-checked',
  world: { ...quietWorld, nodes: 4, clients: 4 },
  until: 1_500,
  steps: [
    ...stepsAt(
      0,
      { type: 'freeze' },
      { type: 'filter', from: 3, to: 1, message: 'PROPOSAL' },
      { type: 'filter', from: 0, to: null, message: 'PROPOSAL' },
    ),
    ...stepsAt(100, clientPut(0, 'pizza'), { type: 'deliverAll' }),
    ...stepsAt(
      600,
      { type: 'link', machine: 0, peers: [1, 2, 3], cut: 'both', faults: null },
      { type: 'unfilter' },
    ),
    ...stepsAt(700, startLie(hotStuffLie.staleCertificate), clientPut(1, 'soup')),
    ...timeoutSteps(800),
    // The liar's own vote is for its honest block. That vote is lost, and then the liar copies the vote of S3.
    { type: 'filter', at: 900, from: 1, to: null, message: 'VOTE' },
    ...timeoutSteps(900),
    ...stepsAt(1_100, { type: 'unfilter' }, startLie(hotStuffLie.voteForBoth)),
    ...timeoutSteps(1_100, [2]),
    ...timeoutSteps(1_300),
  ],
};

export const scenarios: readonly Scenario[] = [
  {
    name: 'three-chain',
    title: 'A three-chain commits a block',
    intro:
      'Each leader proposes one block, and puts the quorum certificate for the block before into it. Follow the block with “teal”.',
    script: {
      title: 'four leaders in turn commit one command',
      protocol: 'hotstuff',
      bug: null,
      world: { ...quietWorld, nodes: 4, clients: 4 },
      until: 33,
      steps: [putColour(10, 'teal')],
    },
    showsPicture: true,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 21,
            title: 'One-chain',
            text: 'The block of view 2 carries the certificate for “teal”. That certifies “teal”, but does not yet lock or commit it.',
          },
          {
            at: 27,
            title: 'Two-chain',
            text: 'The block of view 3 carries a second certificate in a row. Every replica that sees it locks the block with “teal”.',
          },
          {
            at: 33,
            title: 'Three-chain',
            text: 'The blocks of views 1, 2 and 3 are certified, and each is the parent of the next. So every replica commits “teal”.',
          },
        ],
      },
    ],
  },
  {
    name: 'lock',
    title: 'The lock saves a decision',
    script: {
      title: 'a leader leaves out a block that one replica has committed',
      protocol: 'hotstuff',
      bug: 'paper-pacemaker',
      world: { ...quietWorld, nodes: 4, clients: 4 },
      until: 4_200,
      steps: [
        { type: 'filter', at: 0, from: 3, to: 1, message: 'PROPOSAL' },
        putColour(10, 'teal'),
        { type: 'cut', at: 32, from: [0], to: [1, 2, 3], bothWays: true },
        { type: 'crash', at: 40, machine: 0, write: 'kept' },
        { type: 'unfilter', at: 40 },
        {
          type: 'turn',
          at: 70,
          machine: 1,
          behaviour: {
            what: hotStuffLie.staleCertificate,
            to: null,
            with: [],
            when: { from: 0, until: 5 },
          },
        },
        putColour(70, 'plum'),
      ],
    },
    versions: [
      {
        title: '',
        bug: 'paper-pacemaker',
        stops: [
          {
            at: 60,
            title: 'One has committed',
            text: 'Only S1 has the third certificate, so only S1 commits “teal”. Then it crashes. S3 and S4 have seen two certificates: they are locked on the block with “teal”.',
          },
          {
            at: 925,
            title: 'A lying leader',
            text: 'S2 lies: its block leaves out “teal”. S3 and S4 are locked, and refuse to vote. Here, as in the paper, only the lock stops this block. In a room, the timeouts would expose it too.',
          },
          {
            at: 4_200,
            title: 'The end',
            text: 'An honest leader has continued from the locked block. “teal” is the first command of every replica, and “plum” follows.',
          },
        ],
      },
    ],
  },
  {
    name: 'next-leader',
    title: 'A leader crashes, and the next one goes on',
    script: {
      title: 'one of four leaders crashes between two commands',
      protocol: 'hotstuff',
      bug: null,
      world: { ...quietWorld, nodes: 4, clients: 4 },
      until: 2_000,
      steps: [
        putColour(10, 'teal'),
        { type: 'crash', at: 300, machine: 3, write: 'kept' },
        putColour(310, 'plum'),
      ],
    },
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 100,
            title: 'Leaders take turns',
            text: 'Leaders take turns: S2, S3, S4 and S1 have proposed one block each. Three certificates in a row committed “teal”.',
          },
          {
            at: 803,
            title: 'A lost view',
            text: 'S4 has crashed. Votes that were sent to it are lost, and it proposes nothing in its view. The others give up such a view after a while.',
          },
          {
            at: 1_600,
            title: 'Committed',
            text: 'Three leaders that work are enough: “plum” is committed.',
          },
        ],
      },
    ],
  },
  {
    name: 'no-lock',
    title: 'Without the lock, one liar causes a fork',
    script: conflictingBranchScript,
    showsPicture: true,
    versions: [
      {
        title: 'Without the rule',
        bug: 'lock-not-checked',
        stops: [
          {
            at: 1_500,
            title: 'The other branch',
            text: 'Only S1 committed “pizza”, and was then cut off. S2 lied: it proposed “soup” on a branch without “pizza”. S3 and S4 ignored their locks, voted, and have committed “soup” in its place. Here, as in the paper, timeouts prove no certificate.',
          },
        ],
      },
      {
        title: 'With the rule',
        bug: 'paper-pacemaker',
        stops: [
          {
            at: 1_500,
            title: 'The other branch',
            text: 'Only S1 committed “pizza”, and was then cut off. S2 lied: it proposed “soup” on a branch without “pizza”. S3 and S4 were locked, and refused to vote. So “pizza” keeps its place.',
          },
        ],
      },
    ],
  },
];
