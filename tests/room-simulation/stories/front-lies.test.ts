/**
 * In a demo, somebody starts the second or the third lie that *Lie…* offers. The liar's ring must draw it, and the
 * headline must give a result that the cores have. first-lie.test.ts has the first lie.
 */
import { describe, expect, test } from 'vitest';
import { seatsForOneFault } from '#protocols/registry.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { pressRun } from '../demo.ts';
import { startMenuLie } from '../fuzzer/first-lie-check.ts';
import { headlineTextOn } from '../fuzzer/headline-check.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { sendCommand } from './helpers/actions.ts';
import { convictedNamesOn, replicaSummaryOf, viewOf } from './helpers/screen.ts';
import { expectText, screenWaitMsMax, waitFor } from './helpers/story.ts';

interface Cast {
  readonly liar: Person;
  readonly other: Person;
  /** The term and the commit index of `other` before the lie. */
  readonly before: { readonly term: number; readonly commitIndex: number };
}

const hasNewTerm = ({ other, before }: Cast): boolean => replicaSummaryOf(other).term > before.term;

/** What the liar reads, and what is then true of an honest replica. */
const results = {
  conviction: {
    words: /^You are convicted/,
    isTrue: ({ liar, other }: Cast) => convictedNamesOn(other).includes(liar.name),
  },
  election: {
    words: /(Nobody leads|leads|You lead) now\./,
    isTrue: hasNewTerm,
  },
  // A false leader that lacks a committed entry also makes its victims stop.
  'election or harm': {
    words: /(Nobody leads|leads|You lead) now\.|detected false data/,
    isTrue: (cast: Cast) =>
      hasNewTerm(cast) ||
      viewOf(cast.other).seats.some(({ summary }) => summary?.role === 'stopped'),
  },
  'no harm': {
    words: /^You [^.]*\. The others go on\./,
    isTrue: ({ other, before }: Cast) => replicaSummaryOf(other).commitIndex > before.commitIndex,
  },
};

const rows = [
  ['raft', 'leader', 1, 'election'],
  ['raft', 'leader', 2, 'election'],
  ['raft', 'follower', 1, 'election'],
  ['raft', 'follower', 2, 'election or harm'],
  ['pbft', 'leader', 1, 'conviction'],
  ['pbft', 'leader', 2, 'election'],
  ['pbft', 'follower', 1, 'conviction'],
  ['pbft', 'follower', 2, 'no harm'],
  ['hotstuff', 'leader', 1, 'no harm'],
  ['hotstuff', 'leader', 2, 'conviction'],
  ['hotstuff', 'follower', 1, 'no harm'],
  ['hotstuff', 'follower', 2, 'conviction'],
] as const;

const leadsOn = (person: Person): boolean =>
  viewOf(person).seats.some((seat) => seat.mine && isLeading(seat));

/** If the lie waits in a room that does not write, the liar does what its headline asks for, and nothing else. */
async function pressAsTold(room: SimulatedRoom, liar: Person): Promise<void> {
  await room.pass(2_000);
  if (viewOf(liar).lie) return;
  await expectText(room, () => headlineTextOn(liar), /Write (a word|a few words) to trigger it\./);
  const words = headlineTextOn(liar).includes('a few') ? ['soup', 'rice', 'pasta'] : ['soup'];
  for (const word of words) {
    sendCommand(liar, `put lunch = ${word}`);
    await room.until(2_000, () => viewOf(liar).lie);
  }
}

describe.each(bySuiteSize({ quick: [false], full: [false, true] }))(
  'with automatic writes: %s',
  (keepsWriting) => {
    test.each(rows)(
      '%s: a %s tells the lie at place %i, and sees %s',
      (name, role, place, result) =>
        SimulatedRoom.play(1, async (room) => {
          await pressRun(room, name, Array<'opens'>(seatsForOneFault(name) - 1).fill('opens'));
          await waitFor(room, screenWaitMsMax, () =>
            room.people.every(({ view }) => view?.store.total),
          );
          void room.facilitatorActions.keepWriting(keepsWriting);
          await room.pass(3_000);
          const liar = await waitFor(room, screenWaitMsMax, () =>
            room.people.find((one) => leadsOn(one) === (role === 'leader')),
          );
          const other = present(room.people.find((one) => one !== liar));
          const cast = { liar, other, before: replicaSummaryOf(other) };

          expect(startMenuLie(liar, place)).not.toBeNull();
          if (!keepsWriting) await pressAsTold(room, liar);
          await waitFor(room, screenWaitMsMax, () => viewOf(liar).lie);
          await expectText(room, () => headlineTextOn(liar), results[result].words);
          await waitFor(room, screenWaitMsMax, () => results[result].isTrue(cast));
        }),
    );
  },
);
