/** A lecturer's screens: the own agenda, and then a hall of 300 with its wall, a guest and the remote. */
import type { Page } from '@playwright/test';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { ScriptedGuest } from '../bench/live/hall/scripts.ts';
import { makeAgenda, startRoomWithAgenda } from '../e2e/helpers/agenda.ts';
import { expect } from '../e2e/helpers/expect.ts';
import { enterHall, hallSwitch, placeForScripts } from '../e2e/helpers/hall.ts';
import { answerOf } from '../features/workshop/lessons/words.ts';
import { pairRemote } from '../e2e/helpers/remote.ts';
import { lever, press } from '../e2e/helpers/room.ts';
import type { Camera, Tour } from './camera.ts';

const tap = (page: Page, name: string) => press(lever(page, name));

const title = 'Week 5: quorums';
const question = 'How many of five servers may fail, so that the others still agree?';
const items = [
  {
    question,
    answers: ['One', 'Two', 'Three', 'All but the leader'],
    right: 1,
    why: 'Three are left, and they are a majority.',
    note: 'Let them talk in pairs.',
  },
  { lesson: twoAreLeft.title },
  { sentence: 'Next week: what if a server lies?' },
];

const agenda: Tour = async (context, camera) => {
  const page = await context.newPage();
  await makeAgenda(page, title, items);
  await camera.screen(page, 'agenda-editor');
  await camera.sheet(lever(page, 'Add lessons'), 'agenda-catalog');
  await tap(page, 'Handout');
  await camera.screen(page, 'agenda-handout');
  await page.goto('/#/agendas');
  await camera.screen(page, 'agendas');
};

const firstNames = ['Amara', 'Bo', 'Chiara', 'Dmitri', 'Élodie', 'Farid', 'Gus', 'Hyun-woo'];
const nameOf = (i: number): string =>
  `${firstNames[i % firstNames.length]} ${1 + Math.floor(i / firstNames.length)}`;

interface Lecture {
  readonly code: string;
  readonly wall: Page;
  readonly remote: Page;
  readonly guest: Page;
  readonly scripts: readonly ScriptedGuest[];
}

async function allScreens({ wall, remote, guest }: Lecture, camera: Camera, moment: string) {
  await camera.on('projector', wall, `live-lecture-${moment}-wall`);
  await camera.on('small-phone', remote, `live-lecture-${moment}-remote`);
  await camera.on('small-phone', guest, `live-lecture-${moment}-guest`);
}

/** Runs in the page. */
const presentInHall = () => globalThis.synod.screen?.view?.hall.count;

async function vote({ wall, scripts }: Lecture, text: string): Promise<void> {
  await expect.poll(() => scripts.filter(({ askedAt }) => !askedAt.has(text)).length).toBe(0);
  for (const [i, script] of scripts.entries()) script.vote(text, [1, 0, 1, 2, 1, 0, 1][i % 7] ?? 0);
  await wall.getByText(`${scripts.length} of 300 have answered`).waitFor();
}

/** Scripts cannot take seats. So they leave after the own question, and bots play the lesson with the guest. */
async function lead(lecture: Lecture, camera: Camera): Promise<void> {
  const { code, wall, remote, guest, scripts } = lecture;
  await tap(guest, 'Raise my hand');
  await remote.getByText('1 raised hand').waitFor();
  await remote.getByRole('heading', { name: title }).waitFor();
  await allScreens(lecture, camera, 'lobby');
  await tap(remote, 'Start the agenda');
  await vote(lecture, question);
  await allScreens(lecture, camera, 'question');
  await press(remote.getByRole('button', { name: /^People/ }));
  await camera.on('small-phone', remote, 'live-lecture-people');
  await tap(remote, 'Close');
  await tap(guest, 'Three');
  await tap(remote, 'Go on');
  await guest.getByText('your answer', { exact: true }).waitFor();
  await allScreens(lecture, camera, 'answer');

  for (const script of scripts) script.leave();
  await expect.poll(() => wall.evaluate(presentInHall)).toBe(1);
  await tap(remote, `Next: ${twoAreLeft.title}`);
  await guest.getByRole('button', { name: 'Help' }).waitFor();
  await tap(guest, answerOf(twoAreLeft, 0, 'wrong'));
  await tap(remote, 'Go on');
  await tap(guest, 'Crash');
  await wall.getByRole('region', { name: 'Picture of the result' }).waitFor();
  const latecomer = await wall.context().newPage();
  await enterHall(latecomer, `/#/r/${code}`, 'Cleo');
  await allScreens({ ...lecture, guest: latecomer }, camera, 'result');
  await tap(latecomer, 'More');
  await camera.on('small-phone', latecomer, 'live-lecture-more');
}

const hall: Tour = async (context, camera) => {
  const wall = await context.newPage();
  await makeAgenda(wall, title, items);
  const code = await startRoomWithAgenda(wall);
  await press(hallSwitch(wall));
  await press(wall.getByRole('radio', { name: /Be a screen/ }));
  const remote = await pairRemote(wall, code);
  const guest = await context.newPage();
  await enterHall(guest, `/#/r/${code}`, 'Ben');
  const place = await placeForScripts(wall);
  const scripts = await Promise.all(
    Array.from({ length: 299 }, (_, i) => ScriptedGuest.create(place, nameOf(i))),
  );
  try {
    for (const script of scripts) script.enter();
    await wall.getByText(/\b30\d people/).waitFor();
    await lead({ code, wall, remote, guest, scripts }, camera);
  } finally {
    for (const script of scripts) script.leave();
  }
};

export const toursOfLectures: Readonly<Record<string, Tour>> = { agenda, hall };
