/** The screens that need no room. Simulated clusters stand still at a fixed moment, so their pictures are exact. */
import type { Page } from '@playwright/test';
import { families, type ProtocolName } from '#protocols/registry.ts';
import { scriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { atWork, scenarioNamed } from '#ui/screens/alone/scenarios.ts';
import { fileMenu, setText, withoutHeartbeats } from '../e2e/helpers/code.ts';
import { control } from '../e2e/helpers/controls.ts';
import { lever, myLinks, press } from '../e2e/helpers/room.ts';
import type { Tour } from './camera.ts';

/** Playing the scripts of a comparison takes a while. */
const slowly = { timeout: 120_000 };

const button = (page: Page, name: RegExp) => page.getByRole('button', { name }).first();

/** Loads the page anew, so that nothing of the last screen is left, and waits for `text`. */
async function open(page: Page, address: string, text: string | RegExp): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`/${address}`);
  await page.getByText(text).filter({ visible: true }).first().waitFor();
  await page.waitForLoadState('networkidle');
}

/** Shows what *Try alone* opens with, standing still. */
async function openAlone(page: Page, protocol: ProtocolName): Promise<void> {
  const link = scriptLink(atWork(protocol).scenario.script);
  await open(page, link ?? '', 'Real protocol code');
}

async function openScenario(page: Page, path: string): Promise<void> {
  await open(page, `#/scenarios/${path}`, 'Real protocol code');
}

async function goToLastStop(page: Page): Promise<void> {
  const stop = page.getByRole('radiogroup', { name: 'Stops' }).getByRole('radio').last();
  await press(stop);
  await stop.and(page.getByRole('radio', { checked: true })).waitFor();
}

const pages: Tour = async (context, camera) => {
  const page = await context.newPage();
  await open(page, '', 'Real Raft, simulated');
  await camera.screen(page, 'live-home');
  await open(page, '#/rooms', 'Through this server');
  await camera.screen(page, 'rooms');
  await open(page, '#/tabs/group/Ben', 'Open tab 1');
  await camera.screen(page, 'three-tabs');
  await open(page, '#/run/1/damaged', 'This run cannot be played');
  await camera.screen(page, 'notice');
  await open(page, '#/about', 'Synod');
  await camera.screen(page, 'about');
  await open(page, '#/learn', 'The short path');
  await camera.screen(page, 'learn');
  await open(page, '#/protocols', 'CometBFT');
  await camera.screen(page, 'protocols');
  await open(page, '#/protocols/pbft', 'isPrepared');
  await camera.screen(page, 'protocol');
  await open(page, '#/scenarios', /^Figure 8: on a majority/);
  await camera.screen(page, 'scenarios');
  await open(page, '#/r/K7PQ2X', 'Your name');
  await camera.screen(page, 'join');
  await open(page, '#/scenarios/raft/unknown', 'There is no such scenario');
  await camera.screen(page, 'not-found');
  await open(page, 'embed.html#/scenarios/raft/lost-write', 'Open in Synod');
  await camera.screen(page, 'embedded-scenario');
  await open(page, 'embed.html#/lessons/who-takes-over', 'Open in Synod');
  await camera.screen(page, 'embedded-lesson');
  await open(page, '#/lessons/who-takes-over', 'Guess first');
  await press(lever(page, 'Share'));
  await camera.screen(page, 'live-share');
  await open(page, '#/about', 'Synod');
  await page.route('**/_app/immutable/**', (route) => route.abort());
  await press(page.getByRole('link', { name: 'Protocols' }).first());
  await page.getByText('A part of Synod did not load').waitFor();
  await camera.screen(page, 'missing-part');
  await page.unrouteAll();
  await open(page, '#/preflight', 'Look again');
  await camera.screen(page, 'live-preflight');
};

const exhibits: Tour = async (context, camera) => {
  const page = await context.newPage();
  await open(page, '#/generals', 'Answer first.');
  await press(button(page, /^I attack/));
  await press(lever(page, 'Try all 16 rules'));
  await camera.screen(page, 'three-generals');
  await open(page, '#/network', 'Play this phase for me');
  await press(lever(page, 'Play this phase for me'));
  await camera.screen(page, 'network-game');
  await open(page, '#/compare/leader-crashes/3/raft,vr', 'n = 3');
  await page.getByText('were measured').waitFor(slowly);
  await camera.screen(page, 'comparison');
};

const protocols: Tour = async (context, camera) => {
  const page = await context.newPage();
  for (const { forms } of families) {
    const [{ name }] = forms;
    await openAlone(page, name);
    await camera.screen(page, `alone-${name}`);
    await camera.panels(page, `alone-${name}`, /^(?!\s*(Mine|Write|Input|State|Events|Run))/);
  }
};

const sheets: Tour = async (context, camera) => {
  const page = await context.newPage();
  await openAlone(page, 'pbft');
  await camera.panels(page, 'controls');
  await camera.sheet(lever(page, 'Cut the network in two…'), 'partition');
  await camera.sheet(lever(page, 'Legend'), 'legend');
  await camera.sheet(button(page, /^Ben, /), 'seat');
  await camera.sheet(lever(page, 'New epoch'), 'new-epoch-alone');
  await camera.sheet(page.locator('[data-word][role]').first(), 'glossary');
  await press(lever(page, 'Measured'));
  await press(lever(page, 'Check what clients saw'));
  await page.getByText(/One order explains/).waitFor();
  await camera.screen(page, 'measures');
  await press(lever(page, 'Close'));
  await press(control(page, 'Lie…'));
  await lever(page, 'Start lying').waitFor();
  await camera.screen(page, 'lie-menu');
  await press(lever(page, 'More lies'));
  await camera.screen(page, 'lie-menu-all');
  await press(control(page, 'Lie…'));
  await press((await myLinks(page)).locator('[aria-expanded]').first());
  await camera.screen(page, 'my-links');
};

const clocks: Tour = async (context, camera) => {
  const page = await context.newPage();
  await openAlone(page, 'raft');
  await press(lever(page, 'Clock…'));
  await camera.screen(page, 'clock-choice');
  await press(page.getByRole('radio', { name: '+10 s' }).first());
  await press(lever(page, 'Run my clock at 1/100×'));
  await lever(page, 'Reset clock').waitFor();
  await camera.screen(page, 'clock-set');
};

const disks: Tour = async (context, camera) => {
  const page = await context.newPage();
  await openAlone(page, 'raft');
  await press(lever(page, 'Disk…'));
  await camera.screen(page, 'disk-choice');
  await press(page.getByRole('radio', { name: 'Slow' }));
  await camera.screen(page, 'disk-choice-slow');
  const { script } = (await scenarioNamed('raft', 'lying-disk')).scenario;
  for (const [name, until] of Object.entries({ kept: 290, lost: 390, fork: 690 })) {
    const steps = script.steps.filter(({ at }) => at <= until);
    await open(page, scriptLink({ ...script, steps, until }) ?? '', 'lying disk');
    await press(page.getByRole('radio', { name: 'S2', exact: true }));
    await camera.screen(page, `disk-${name}`);
  }
};

const scenarios: Tour = async (context, camera) => {
  const page = await context.newPage();
  for (const path of ['pbft/fork', 'vr/whose-log', 'tendermint/lock-opens', 'hotstuff/lock']) {
    const name = `scenario-${path.replace('/', '-')}`;
    await openScenario(page, path);
    await goToLastStop(page);
    await camera.screen(page, name);
  }
  await openScenario(page, 'raft/lost-write');
  await goToLastStop(page);
  await press(lever(page, 'Steps and messages'));
  await press(page.getByRole('dialog').getByRole('button', { name: /leads term 2/ }));
  await press(lever(page, 'State before and after'));
  await page.getByRole('row', { name: /^Role/ }).waitFor();
  await camera.screen(page, 'diagram');
  await openScenario(page, 'raft/figure-8-by-hand');
  await press(page.locator('section[aria-label=S1] button', { hasText: 'Stand for election' }));
  await camera.screen(page, 'by-hand');
  await openScenario(page, 'raft/figure-8');
  await goToLastStop(page);
  await camera.sheet(lever(page, 'Compare two branches'), 'branches', /What decided it/);
};

const lesson: Tour = async (context, camera) => {
  const page = await context.newPage();
  await open(page, '#/lessons/who-takes-over', 'Nobody, until Ana is back.');
  await camera.screen(page, 'lesson-question');
  await press(lever(page, 'Nobody, until Ana is back.'));
  await press(lever(page, 'Ana: Crash'));
  await lever(page, 'Next step').waitFor(slowly);
  await camera.screen(page, 'live-lesson-alone');
  await camera.panels(page, 'live-lesson-alone');
};

const code: Tour = async (context, camera) => {
  const page = await context.newPage();
  await open(page, '#/code', 'No type errors');
  await camera.screen(page, 'code');
  await press(lever(page, 'What you can call'));
  await camera.screen(page, 'code-calls');
  await press(lever(page, 'raft.ts'));
  await setText(page, withoutHeartbeats);
  await press(lever(page, 'Check'));
  await lever(page, 'Play this run again').waitFor(slowly);
  await camera.screen(page, 'code-failure');
  await fileMenu(page, 'Share a link');
  await camera.screen(page, 'live-code-link');
  const link = await page.getByLabel('Link to this file').inputValue();
  await press(lever(page, 'Close'));
  await setText(page, '// Another text');
  await fileMenu(page, 'Earlier texts');
  await camera.screen(page, 'code-earlier');
  await open(page, new URL(link).hash, 'This text came from a link');
  await camera.screen(page, 'code-from-link');
};

export const toursWithoutRoom = {
  pages,
  exhibits,
  protocols,
  sheets,
  clocks,
  disks,
  scenarios,
  lesson,
  code,
};
