/** Reads the words of a screen about the cluster, and its logs. */
import { protocolNamed } from '#protocols/registry.ts';
import { batchText } from '#lib/ui/model/batch-text.ts';
import { deviceWords, standing } from '#lib/ui/model/seat-words.ts';
import { outlook, vitalsSentence } from '#lib/ui/status/words.ts';
import { present } from '../../../setup/present.ts';
import type { Classroom } from '../../classroom.ts';
import type { Person } from '../../person.ts';
import { seatOn, viewOf } from './screen.ts';
import { expectWithin, screensMsMax } from './story.ts';

const termsOn = (viewer: Person) => protocolNamed(viewOf(viewer).header.protocol).terms;

export const epochOn = ({ view }: Person) => view?.header.epoch;

/** `5 seats, 4 heard, 3 needed`. */
export const vitalsOn = ({ view }: Person) => view && vitalsSentence(view.header);

/** What that means while nobody lies: `1 more may crash`. */
export const outlookOn = (viewer: Person): string =>
  outlook(viewOf(viewer).header, termsOn(viewer), 0).text;

/** The words below the node of `owner`, without a duration: `leader`, `crashed`, `stale`. */
export function standingOn(viewer: Person, owner: { readonly name: string }) {
  const seat = seatOn(viewer, owner);
  return seat && standing(seat, termsOn(viewer)).replace(/ \d.*/, '');
}

/** What is wrong with the clock and the disk of `owner`: `slow clock 1/100×`. */
export function deviceOn(viewer: Person, owner: Person) {
  const seat = seatOn(viewer, owner);
  return seat && deviceWords(seat);
}

/** The log of each seat, oldest entry first: `3/2 put a = 1`. */
const logsOn = ({ view }: Person): string[][] =>
  (view?.seats ?? []).map(({ summary }) =>
    (summary?.log ?? []).map(({ index, term, batch }) => {
      const state = index <= (summary?.commitIndex ?? 0) ? '' : ', not committed';
      return `${index}/${term} ${batchText(batch)}${state}`;
    }),
  );

/** Waits until all `viewers` show one committed log for all seats, and resolves to it. */
export async function expectSameLogs(room: Classroom, viewers: readonly Person[]) {
  const look = () => {
    const logs = new Set(viewers.flatMap(logsOn).map((log) => log.join('\n')));
    return [...logs].map((log) => log !== '' && !log.includes('not committed'));
  };
  await expectWithin(room, screensMsMax, look, [true]);
  return present(logsOn(present(viewers[0]))[0]);
}
