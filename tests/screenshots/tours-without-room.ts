/** The screens that need no room. Simulated clusters stand still at a fixed moment, so their pictures are exact. */
import type { Page } from '@playwright/test';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { families, type ProtocolName } from '#protocols/registry.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { protocolOfScript } from '#ui/screens/alone/script/script-text.ts';
import { withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { runningClusterSetup, loadScenario } from '#ui/screens/alone/setups/scenarios.ts';
import { controlReplica } from '../e2e/helpers/alone.ts';
import { readSharedLink } from '../e2e/helpers/navigation.ts';
import {
  pressInFileMenu,
  setEditorText,
  sourceWithoutHeartbeats,
} from '../e2e/helpers/code-page.ts';
import { controlButton, openMenuItem } from '../e2e/helpers/controls.ts';
import { replicaOnRing } from '../e2e/helpers/demo.ts';
import { closeDetails, openDetails } from '../e2e/helpers/details.ts';
import { pressInMoreFaults, buttonNamed, openMyLinks, press } from '../e2e/helpers/room.ts';
import { answerTextOf } from '../features/workshop/lessons/lesson-text.ts';
import type { ScreenshotTour } from './screenshotter.ts';
import { closeTimeline, openTimeline } from '../e2e/helpers/timeline.ts';

/** Playing the scripts of a comparison takes a while. */
const slowly = { timeout: 120_000 };

/** Loads the page anew, so that nothing of the last screen is left, and waits for `text`. */
async function open(page: Page, address: string, text: string | RegExp): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`/${address}`);
  await page.getByText(text).filter({ visible: true }).first().waitFor();
  await page.waitForLoadState('networkidle');
}

/** Shows what *Try alone* opens with, standing still. */
async function openAlone(page: Page, protocol: ProtocolName): Promise<void> {
  await openScript(page, runningClusterSetup(protocol).scenario.script);
}

async function openScript(page: Page, script: Script): Promise<void> {
  const stored = await withEndDigest(script, await protocolOfScript(script).harness());
  await open(page, scriptLinkOf(stored) ?? '', 'More faults');
}

async function openScenario(page: Page, path: string): Promise<void> {
  await open(page, `#/scenarios/${path}`, 'More faults');
}

async function goToLastStop(page: Page): Promise<void> {
  const stop = page.getByRole('radiogroup', { name: 'Stops' }).getByRole('radio').last();
  await press(stop);
  await stop.and(page.getByRole('radio', { checked: true })).waitFor();
}

const pages: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await open(page, '', 'Real Raft, simulated');
  await screenshotter.screen(page, 'live-home');
  await open(page, '#/rooms', 'How the tabs find each other');
  await screenshotter.screen(page, 'rooms');
  await open(page, '#/tabs/group/Ben', 'This tab has no room');
  await screenshotter.screen(page, 'tab-without-room');
  await open(page, '#/run/1/damaged', 'This run cannot be played');
  await screenshotter.screen(page, 'notice');
  await open(page, '#/about', 'Synod');
  await screenshotter.screen(page, 'about');
  await open(page, '#/learn', 'The short path');
  await screenshotter.screen(page, 'learn');
  await open(page, '#/search?q=certificate', 'The best matches');
  await screenshotter.screen(page, 'search');
  await open(page, '#/guides/first-workshop', 'The day before');
  await screenshotter.screen(page, 'guide');
  await open(page, '#/protocols', 'CometBFT');
  await screenshotter.screen(page, 'protocols');
  await open(page, '#/protocols/pbft', 'isPrepared');
  await screenshotter.screen(page, 'protocol');
  await open(page, '#/scenarios', /^Figure 8: on a majority/);
  await screenshotter.screen(page, 'scenarios');
  await open(page, '#/r/K7PQ2X', 'Your name');
  await screenshotter.screen(page, 'join');
  await open(page, '#/scenarios/raft/unknown', 'There is no such scenario');
  await screenshotter.screen(page, 'not-found');
  await open(page, 'embed.html#/scenarios/raft/lost-write', 'Open in Synod');
  await screenshotter.screen(page, 'embedded-scenario');
  await screenshotter.on('slide', page, 'embedded-scenario');
  await open(page, 'embed.html#/alone/pbft', 'Open in Synod');
  await screenshotter.on('slide', page, 'live-embedded-alone');
  await open(page, 'embed.html#/lessons/who-takes-over', 'Open in Synod');
  await screenshotter.screen(page, 'embedded-lesson');
  await screenshotter.on('slide', page, 'embedded-lesson');
  await open(page, '#/lessons/who-takes-over', 'Guess first');
  await press(buttonNamed(page, 'Share'));
  await screenshotter.screen(page, 'live-share');
  await open(page, '#/about', 'Synod');
  await page.route('**/_app/immutable/**', (route) => route.abort());
  await press(page.getByRole('link', { name: 'Protocols' }).first());
  await page.getByText('A part of Synod did not load').waitFor();
  await screenshotter.screen(page, 'missing-part');
  await page.unrouteAll();
  await open(page, '#/preflight', 'Look again');
  await screenshotter.screen(page, 'live-preflight');
};

const explore: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await open(page, '#/explore', 'Classic mistakes');
  await screenshotter.screen(page, 'explore');
  await open(page, '#/generals', 'Try all 16 rules');
  await press(buttonNamed(page, 'Try all 16 rules'));
  await screenshotter.screen(page, 'three-generals');
  await open(page, '#/network', 'Play this phase for me');
  await press(buttonNamed(page, 'Play this phase for me'));
  await screenshotter.screen(page, 'network-game');
  await open(page, '#/compare/leader-crashes/3/raft,vr', 'n = 3');
  await page.getByText('were measured').waitFor(slowly);
  await screenshotter.screen(page, 'comparison');
};

const protocols: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  for (const { forms } of families) {
    const [{ name }] = forms;
    await openAlone(page, name);
    await screenshotter.screen(page, `alone-${name}`);
    await screenshotter.inspector(page, `alone-${name}`, ['Log']);
  }
};

const sheets: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await openAlone(page, 'pbft');
  await press(buttonNamed(page, 'Partition'));
  await screenshotter.screen(page, 'partition');
  await press(buttonNamed(page, 'Heal'));
  await screenshotter.sheet(await openMenuItem(page, 'Menu', 'Legend'), 'legend');
  const changeCluster = await openMenuItem(page, 'Menu', 'Change the cluster…');
  await screenshotter.sheet(changeCluster, 'change-cluster-alone');
  const logs = await openDetails(page, 'Log');
  await screenshotter.sheet(logs.locator('[data-word][role]').first(), 'glossary');
  await closeDetails(page);
  // This popover closes when the window changes its size.
  await press(replicaOnRing(page, 'Ben'));
  await screenshotter.on('laptop', page, 'replica-popover');
  await press(page.getByRole('dialog').getByRole('button', { name: 'Details' }));
  await screenshotter.screen(page, 'seat');
  await openDetails(page, 'Measured');
  await screenshotter.screen(page, 'measures');
  await closeDetails(page);
  await openTimeline(page);
  await page.getByText(/One order explains/).waitFor();
  await screenshotter.screen(page, 'timeline');
  await closeTimeline(page);
  await press(page.getByRole('textbox', { name: /^Command/ }));
  await screenshotter.screen(page, 'commands');
  await page.keyboard.press('Escape');
  await press(buttonNamed(page, 'Look back'));
  await screenshotter.screen(page, 'time-bar');
  await press(buttonNamed(page, 'Show the log'));
  await press(controlButton(page, 'Lie…'));
  await buttonNamed(page, 'Start lying').waitFor();
  await screenshotter.screen(page, 'lie-menu');
  await press(buttonNamed(page, 'Other lies'));
  await press(buttonNamed(page, 'More lies'));
  await screenshotter.screen(page, 'lie-menu-all');
  await page.keyboard.press('Escape');
  await press((await openMyLinks(page)).locator('[aria-expanded]').first());
  await screenshotter.screen(page, 'my-links');
};

const clocks: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await openAlone(page, 'raft');
  await pressInMoreFaults(page, 'Clock…');
  await screenshotter.screen(page, 'clock-choice');
  await press(page.getByRole('radio', { name: '+10 s' }).first());
  await press(buttonNamed(page, 'Run my clock at 1/100×'));
  await buttonNamed(page, 'Reset clock').waitFor();
  await screenshotter.screen(page, 'clock-set');
};

const disks: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await openAlone(page, 'raft');
  await pressInMoreFaults(page, 'Disk…');
  await screenshotter.screen(page, 'disk-choice');
  await press(page.getByRole('radio', { name: 'Slow' }));
  await screenshotter.screen(page, 'disk-choice-slow');
  const { script } = (await loadScenario('raft', 'lying-disk')).scenario;
  for (const [name, until] of Object.entries({ kept: 290, lost: 390, fork: 690 })) {
    const steps = script.steps.filter(({ at }) => at <= until);
    await openScript(page, { ...script, steps, until });
    await controlReplica(page, 'S2');
    await screenshotter.screen(page, `disk-${name}`);
  }
};

const scenarios: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  for (const path of ['pbft/fork', 'vr/whose-log', 'tendermint/lock-opens', 'hotstuff/lock']) {
    const name = `scenario-${path.replace('/', '-')}`;
    await openScenario(page, path);
    await goToLastStop(page);
    await screenshotter.screen(page, name);
  }
  await openScenario(page, 'raft/lost-write');
  await goToLastStop(page);
  await openDetails(page, 'Steps');
  await press(buttonNamed(page, 'Fill the screen'));
  await press(page.getByRole('dialog').getByRole('button', { name: /leads term 2/ }));
  await press(buttonNamed(page, 'State before and after'));
  await page.getByRole('row', { name: /^Role/ }).waitFor();
  await screenshotter.screen(page, 'diagram');
  await page.keyboard.press('Escape');
  await closeDetails(page);
  await openScenario(page, 'raft/figure-8-by-hand');
  await press(buttonNamed(page, 'Let it expire: Stand for election'));
  await screenshotter.screen(page, 'by-hand');
  await openScenario(page, 'raft/figure-8');
  await goToLastStop(page);
  await openDetails(page, 'Events');
  await screenshotter.sheet(
    buttonNamed(page, 'Compare two branches'),
    'branches',
    /What decided it/,
  );
};

const lesson: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  const guess = answerTextOf(whoTakesOverLesson, 0, 'wrong');
  await open(page, '#/lessons/who-takes-over', guess);
  await screenshotter.screen(page, 'lesson-question');
  await press(buttonNamed(page, guess));
  await press(buttonNamed(page, 'Ana: Crash'));
  await buttonNamed(page, 'Next step').waitFor(slowly);
  await screenshotter.screen(page, 'live-lesson-alone');
  await screenshotter.on('sideways', page, 'live-lesson-alone');
};

const code: ScreenshotTour = async (context, screenshotter) => {
  const page = await context.newPage();
  await open(page, '#/code', 'No type errors');
  await screenshotter.screen(page, 'code');
  await press(buttonNamed(page, 'What you can call'));
  await screenshotter.screen(page, 'code-calls');
  await press(buttonNamed(page, 'raft.ts'));
  await setEditorText(page, sourceWithoutHeartbeats);
  await press(buttonNamed(page, 'Check'));
  await buttonNamed(page, 'Play this run again').waitFor(slowly);
  await screenshotter.screen(page, 'code-failure');
  await pressInFileMenu(page, 'Share a link');
  await screenshotter.screen(page, 'live-code-link');
  const link = await readSharedLink(page, 'Link to this file');
  await press(buttonNamed(page, 'Close'));
  await setEditorText(page, '// Another text');
  await pressInFileMenu(page, 'Earlier texts');
  await screenshotter.screen(page, 'code-earlier');
  await open(page, new URL(link).hash, 'This text came from a link');
  await screenshotter.screen(page, 'code-from-link');
  await setEditorText(page, codeSkeletonOf(4));
  await press(buttonNamed(page, 'Check'));
  await page.getByText('Stage 1 is given by a skeleton').waitFor(slowly);
  await screenshotter.screen(page, 'code-given');
};

export const toursWithoutRoom = {
  pages,
  explore,
  protocols,
  sheets,
  clocks,
  disks,
  scenarios,
  lesson,
  code,
};
