/** The largest report, assignment and table fit their messages: over a link, and in the hall. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { offeredWords } from '#runtime/controls/sample-commands.ts';
import { experimentNames, type ToldLie, type Trial } from '#runtime/hall/experiment-messages.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import type { GroupAssignment, GroupPicture, GroupStatus } from '#runtime/hall/group-messages.ts';
import { guestMessageRules, hostMessageRules } from '#runtime/hall/message-table.ts';
import { hallGuestMessageSchema } from '#runtime/hall/messages.ts';
import { bytesOfJson } from '#runtime/host/wire/wire.ts';
import { roomMessageRules } from '#runtime/room/guard/message-table.ts';
import { groupMessageSchemas } from '#runtime/room/split/messages.ts';
import type { GroupTable } from '#runtime/room/split/table-schema.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';

const { groupsMax, seatsMax, formerMax, nameCharactersMax } = groupLimits;
const counter = 2 ** 52;
const code = 'K7PQ2X';
const cluster = 'a'.repeat(16);
const ids = [...roster(seatsMax)];
const seats = [...ids.keys()];
const words = [offeredWords.length - 1, offeredWords.length - 2] as const;
const eachGroup = <T>(group: T): T[] => Array.from({ length: groupsMax }, () => group);

const lie: ToldLie = {
  group: groupsMax,
  words,
  quorum: seatsMax,
  seats: ids.map((id) => ({ id, role: 'accomplice', told: null, says: null, isConvicted: false })),
};
const trial: Trial = {
  deal: { cluster, actor: null, accomplices: seats, victims: seats, away: seats, crashed: seats },
  outcome: { hasEffect: false, hasFurtherLiars: false },
  lie,
};
const counts = experimentNames.map((experiment) => ({
  experiment,
  clusters: groupsMax,
  withEffect: groupsMax,
  apart: { clusters: groupsMax, broken: groupsMax },
}));

const kB = (message: object): number => bytesOfJson(message).length / 1_000;

function expectToFit<Message extends { readonly type: keyof typeof roomMessageRules }>(
  message: Message,
): void {
  expect(v.safeParse(v.variant('type', groupMessageSchemas), message).issues).toBeUndefined();
  expect(kB(message)).toBeLessThan(roomMessageRules[message.type].kB);
}

test('the report of a tab that runs all seven replicas', () => {
  const status: GroupStatus = {
    split: 2 ** 32,
    request: { attempt: counter, number: 'new' },
    report: {
      code,
      healing: { heals: counter, hasFailed: false },
      cluster: {
        id: cluster,
        seats: ids,
        replicas: seats.map((seat) => ({
          seat,
          condition: 'starting',
          leader: null,
          commits: false,
          lies: false,
          says: words[0],
        })),
        convicted: seats,
        liars: seatsMax,
        harm: 'stopped',
        isNext: false,
        told: words,
        wasInterrupted: true,
      },
    },
  };
  expectToFit({ type: 'groupStatus', status });
  const vote = { turn: counter, answer: 0 };
  const inHall = {
    type: 'status',
    state: counter,
    vote,
    hand: counter,
    isWatching: false,
    group: status,
  };
  expect(v.safeParse(hallGuestMessageSchema, inHall).issues).toBeUndefined();
  expect(kB(inHall)).toBeLessThan(guestMessageRules.status.kB);
});

test('an assignment with a place and a full board', () => {
  const picture: GroupPicture = {
    number: groupsMax,
    state: 'no quorum',
    seats: ids.map(() => ({
      name: '語'.repeat(nameCharactersMax),
      condition: 'starting',
      liar: 'convicted',
    })),
    leader: null,
    unseated: seatsMax,
    isDone: true,
  };
  const protocol = 'p'.repeat(64);
  const assignment: GroupAssignment = {
    split: 2 ** 32,
    place: {
      number: groupsMax,
      code,
      founder: r(0),
      protocol,
      members: ids.map((id) => ({ id, name: '語'.repeat(24) })),
      absent: ids,
      removed: roster(formerMax),
      isBroken: false,
      trial: { tries: counter, ...trial },
    },
    waitsFor: 'start',
    reply: { attempt: counter, refusal: 'too many moves' },
    board: {
      protocol,
      verb: 'commit',
      groups: eachGroup(picture),
      isGathering: false,
      unplaced: counter,
      counts,
    },
  };
  expectToFit({ type: 'groupAssignment', assignment });
  // The rest of an update keeps the space that it has beside the largest assignment.
  expect(kB(assignment) + 4).toBeLessThan(hostMessageRules.update.kB);
});

test('a table of full groups, with a lie in each and the results of all experiments', () => {
  const table: GroupTable = {
    split: 2 ** 32,
    version: counter,
    protocol: 'basichotstuff',
    isGathering: false,
    heals: counter,
    experiment: 'pbft-conspiracy',
    tries: counter,
    isUnderWay: false,
    results: counts.map((count) => ({ count, example: lie })),
    groups: eachGroup({
      number: groupsMax,
      code,
      members: ids.map((id) => ({
        id,
        moves: 3,
        isDrawn: false,
        hasFailed: false,
        keepsVote: false,
      })),
      former: [...roster(formerMax)],
      confirmed: { digest: cluster, harm: 'stopped' },
      isHealing: false,
      trial,
    }),
  };
  expectToFit({ type: 'groupTable', table });
});
