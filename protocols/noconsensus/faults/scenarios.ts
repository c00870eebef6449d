/** Captioned scenarios of the store. `tests/protocols/noconsensus/scenarios.long.test.ts` checks what they say. */
import type { Scenario, CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import {
  conflictFreeChat,
  clockAhead,
  nonMonotonicRead,
  conflictingCas,
  smallerSideWaits,
  conflictingWrites,
} from './schedules.ts';

const singleVersion = (...stops: CaptionedStop[]): Scenario['versions'] => [
  { title: '', bug: null, stops },
];

export const scenarios: readonly Scenario[] = [
  {
    name: 'two-lunches',
    title: 'Both sides write, and the later stamp wins',
    script: conflictingWrites,
    versions: singleVersion(
      {
        at: 90,
        title: 'Two lunches',
        text: 'The network is split into two and three. The three wrote soup, and then the two wrote pizza. Both writes were acknowledged at once.',
      },
      {
        at: 520,
        title: 'One lunch',
        text: 'The network has healed, and repair has spread pizza to all. It has the later stamp, so it wins from the smaller side. Nobody tells the client of S3 that its soup is gone.',
      },
    ),
  },
  {
    name: 'one-car',
    title: 'Both sides sell the last car',
    script: conflictingCas,
    versions: singleVersion(
      {
        at: 90,
        title: 'Sold twice',
        text: 'The network is split. On each side, a client bought the car with compare-and-swap. Both found “for sale”, so both succeeded.',
      },
      {
        at: 490,
        title: 'One owner',
        text: 'All copies now say “sold to S3”, but two clients have paid. No order of the commands explains both answers: they are not linearizable.',
      },
    ),
  },
  {
    name: 'clock-ahead',
    title: 'A clock that is ahead beats a later write',
    script: clockAhead,
    versions: singleVersion(
      {
        at: 90,
        title: 'Soup',
        text: 'The network is fine, but the clock of S1 is 10 s ahead. Its client wrote soup with that time as its stamp, and all five have it.',
      },
      {
        at: 220,
        title: 'Still soup',
        text: 'Later, the client of S3 wrote pizza, got its acknowledgement, and read soup. Its stamp was lower. No true clock can change this key for 10 s.',
      },
    ),
  },
  {
    name: 'smaller-side-waits',
    title: 'With majorities, the smaller side waits',
    script: smallerSideWaits,
    versions: singleVersion(
      {
        at: 990,
        title: 'One answer',
        text: 'The three have stored soup, and its client has its answer. Pizza is on only two disks, so its client waits, as it would under Raft.',
      },
      {
        at: 2_020,
        title: 'Healed',
        text: 'The client has repeated pizza, with its first stamp, and has its answer now. That stamp is later than that of soup, so all hold pizza.',
      },
    ),
  },
  {
    name: 'new-then-old',
    title: 'Majorities are not enough: a read goes back in time',
    script: nonMonotonicRead,
    versions: singleVersion(
      {
        at: 29,
        title: 'New',
        text: 'All had soup. The write of pizza has reached only S1. A read asked a majority that includes S1, and got pizza.',
      },
      {
        at: 45,
        title: 'Old',
        text: 'A later read asked S2 and S3, which are a majority too. It got soup. The first read wrote nothing back, so these answers are not linearizable.',
      },
    ),
  },
  {
    name: 'chat',
    title: 'A chat loses nothing',
    script: conflictFreeChat,
    versions: singleVersion(
      {
        at: 90,
        title: 'Two chats',
        text: 'The network is split, and both sides write. Each line has its own key: its writer and a number.',
      },
      {
        at: 490,
        title: 'One chat',
        text: 'All five have all four lines. No two writes had the same key, so this data needs no consensus.',
      },
    ),
  },
];
