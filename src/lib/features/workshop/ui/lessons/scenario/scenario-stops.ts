/** Turns a scenario into a list of stops (moments with a caption), which a lecturer steps through with *Next*. */
import type {
  Scenario,
  CaptionedStop,
  ScenarioVersion,
} from '#protocols/shared/checking/scenario.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import { agendaLimits, type SlideItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { lessonLimits } from '#features/workshop/lessons/messages.ts';
import { loadScenario, UnknownScenarioError } from '#ui/screens/alone/setups/scenarios.ts';
import { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { protocolOfScript } from '#ui/screens/alone/script/script-text.ts';

export interface ScenarioStop extends CaptionedStop {
  readonly version: ScenarioVersion;
}

/** Finds the one stop of a script without captions, such as a classic mistake: its first violation, or else its end. */
async function endOf(script: Script): Promise<CaptionedStop> {
  const timeline = new SimulationTimeline(script, await protocolOfScript(script).harness());
  const { observer } = timeline;
  const pause = createEventLoopYielder(new AbortController().signal);
  const work = timeline.play();
  while (!observer.violation && !work.next().done) await pause();
  const title = script.bug === null ? 'Without it' : 'With it';
  return observer.violation
    ? {
        title,
        at: observer.violation.at,
        text: `A checker found a violation: ${observer.violation.text}`,
      }
    : { title, at: script.until, text: 'Up to this moment, no checker has found a violation.' };
}

const cut = (script: Script, until: number): Script => ({
  ...script,
  steps: script.steps.filter(({ at }) => at <= until),
  until: Math.min(script.until, until),
});

/** Lists the moments at which playback pauses: the start, and then the stops of each version of the scenario. */
export async function scenarioStopsOf(scenario: Scenario): Promise<readonly ScenarioStop[]> {
  const { script, versions, title } = scenario;
  const { intro = `${title.replace(/\.$/, '')}. Nothing has happened yet.` } = scenario;
  const all: ScenarioStop[] = [
    { title: 'Start', at: 0, text: intro, version: versions[0] as ScenarioVersion },
  ];
  for (const version of versions) {
    // End the run without the bug at the first version's stop, so that both show the same moment.
    const until = all[1]?.at ?? Infinity;
    const stops =
      version.stops.length > 0
        ? version.stops
        : [await endOf(cut({ ...script, bug: version.bug }, until))];
    const rules = versions.length > 1 ? `${version.title}. ` : '';
    all.push(...stops.map((stop) => ({ ...stop, text: rules + stop.text, version })));
  }
  return all.slice(0, lessonLimits.stepsMax);
}

/**
 * Whether `protocol` has a scenario called `name`.
 * @throws if the code of the protocol does not load
 */
export async function scenarioExists(protocol: string, name: string): Promise<boolean> {
  try {
    await loadScenario(protocol, name);
    return true;
  } catch (error) {
    if (error instanceof UnknownScenarioError) return false;
    throw error;
  }
}

/**
 * Loads a scenario, and returns its item for a room's slides.
 * @throws UnknownScenarioError
 */
export async function scenarioSlideItem(protocol: string, name: string): Promise<SlideItem> {
  const { scenario } = await loadScenario(protocol, name);
  const { titleMax, textMax } = agendaLimits;
  const named = {
    title: scenario.title.slice(0, titleMax),
    route: `scenarios/${protocol}/${name}`,
  };
  if (scenario.tasks) return { type: 'alone', ...named };
  const stops = (await scenarioStopsOf(scenario)).map(({ title, text }) => ({
    title,
    text: text.slice(0, textMax),
  }));
  return { type: 'scenario', ...named, stops };
}
