/** The setups of a simulated cluster: for *Try alone*, a scenario, the script of a planted bug, or a link. */
import { localPaceOf } from '#protocols/shared/contract/timing.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Scenario, ScenarioVersion } from '#protocols/shared/checking/scenario.ts';
import {
  quietWorld,
  stepsAt,
  type Script,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import { familyOf, protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { jobThreadOf } from '#runtime/budget/supervisor.ts';
import { noDigestNote } from '#runtime/simulator/scripts/end-digest.ts';
import { parseScriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { checkContinuedScript } from '#runtime/simulator/scripts/dry-run.ts';
import type { StoreView } from '#ui/cluster/model/stage-picture.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import type { EpochChoice } from '#ui/panels/epoch/epoch-choice.ts';
import { watchLoading } from '#runtime/version/missing-chunks.ts';
import { autoWriterAction } from '../script/script-actions.ts';
import { protocolOfScript } from '../script/script-text.ts';
import type { SimulationSetup } from '../simulated-cluster.svelte.ts';

export interface ScenarioLink {
  readonly href: string;
  readonly title: string;
}

/** The scenarios of one protocol. */
interface Gallery {
  readonly title: string;
  readonly scenarios: readonly ScenarioLink[];
  readonly bugs: readonly ScenarioLink[];
}

/** Links to *Side by side* comparisons, which are listed among a protocol's scenarios. */
const comparisons: Partial<Record<ProtocolName, ScenarioLink>> = {
  honeybadger: {
    href: '#/compare/slow-leader/4/pbft,honeybadger',
    title: 'Beside PBFT, while somebody slows down whoever leads',
  },
};

const scenarioLink = ({ protocol }: AnyHarness, { name, title }: Scenario): ScenarioLink => ({
  href: `#/scenarios/${protocol.name}/${name}`,
  title,
});

export const scenarioLinks = (harness: AnyHarness): ScenarioLink[] =>
  harness.scenarios
    .map((one) => scenarioLink(harness, one))
    .concat(comparisons[harness.protocol.name as ProtocolName] ?? []);

/** Loads a gallery for each protocol that has scenarios. */
export async function loadScenarioGalleries(): Promise<readonly Gallery[]> {
  const all = await Promise.all(
    protocolNames.map(async (protocol): Promise<Gallery> => {
      const harness = await protocolNamed(protocol).harness();
      const bugs = bugScenariosOf(harness).map((one) => scenarioLink(harness, one));
      return { title: harness.protocol.title, scenarios: scenarioLinks(harness), bugs };
    }),
  );
  return all.filter(({ scenarios }) => scenarios.length > 0);
}

export class UnknownScenarioError extends Error {}

/**
 * Loads the setup of the scenario `name` of `protocol`.
 * @throws UnknownScenarioError if there is no such scenario
 */
export async function loadScenario(protocol: string, name: string): Promise<SimulationSetup> {
  const known = protocolNames.find((one) => one === protocol);
  const harness = known && (await protocolNamed(known).harness());
  const all = harness ? [...harness.scenarios, ...bugScenariosOf(harness)] : [];
  const scenario = all.find((one) => one.name === name);
  if (!scenario) throw new UnknownScenarioError('There is no such scenario.');
  return { scenario, at: scenario.tasks ? 'end' : 'start' };
}

/** Stands for the version in the address of a run that no link can hold. `kept-runs.ts` has that run. */
export const tabOnlyVersion = 'tab';

/**
 * Builds a setup from the untrusted script in a shared link.
 * @throws an error that says why the link cannot be played
 */
export async function setupFromLink(version: string, code: string): Promise<SimulationSetup> {
  if (version === tabOnlyVersion)
    throw new Error('This address works only in the tab that played the run.');
  const { script, endDigest, view } = parseScriptLink(version, code);
  const { scenarios } = await protocolOfScript(script).harness();
  // Find the scenario that this run started from, to restore its versions and tasks, but not its captioned stops.
  const origin = scenarios.find(
    ({ title, versions }) =>
      title === script.title && versions.some(({ bug }) => bug === script.bug),
  );
  const versions = origin?.versions.map((one) => ({ ...one, stops: [] }));
  return {
    scenario: { ...scenarioOf(script), ...(versions && { ...origin, script, versions }) },
    at: 'end',
    endDigest,
    note: endDigest ? '' : noDigestNote,
    view,
    check: (supervision) =>
      checkContinuedScript(
        script,
        (input, onMessage) => jobThreadOf(trialWorker(), input, onMessage),
        supervision,
      ),
  };
}

const trialWorker = (): Worker =>
  watchLoading(
    new Worker(new URL('../script/script-dry-run.worker.ts', import.meta.url), { type: 'module' }),
  );

export const simulatedMemberNames = [
  'Ana',
  'Ben',
  'Eva',
  'Ida',
  'Leo',
  'Max',
  'Noa',
  'Uma',
  'Zoe',
  'Kim',
];

export interface ClusterSetupOptions extends Pick<
  EpochChoice,
  'protocol' | 'profile' | 'bug' | 'switches'
> {
  /** The number of replicas, at most the length of {@link simulatedMemberNames}. */
  readonly nodes: number;
  /**
   * The keys and values that a client writes at the start. Protocols without a log get inputs instead, unless this is
   * empty.
   */
  readonly entries: StoreView['entries'];
  readonly names: readonly string[];
  /** A lie that the first replica tells at the start, in place of the `entries`. */
  readonly lie: Behaviour;
}

/** A cluster that runs by itself, with one client at each replica. */
export function clusterSetup(
  protocol: ProtocolName,
  plan: Partial<ClusterSetupOptions> = {},
): SimulationSetup {
  const {
    nodes = familyOf(protocol).demoSeats,
    profile = 'wifi',
    bug = null,
    switches = [],
  } = plan;
  const { entries = [{ key: 'hello', value: 'world' }], names = simulatedMemberNames, lie } = plan;
  const pace = localPaceOf(profile);
  const delays = pace === 'fast' ? { delayMin: 2, delayMean: 2 } : { delayMin: 20, delayMean: 5 };
  const world = {
    ...quietWorld,
    nodes,
    clients: nodes,
    pace,
    switches: [...switches],
    names: names.slice(0, nodes),
    network: { ...quietWorld.network, ...delays },
  };
  const { instances } = protocolNamed(protocol);
  const inputs = Array.from({ length: instances?.inputs === 'all' ? nodes : 1 }, (_, machine) => {
    return { type: 'propose', at: 0, machine, value: machine % 2 === 0 ? 1 : 0 } as const;
  });
  const writes = entries.map((entry): ScriptStep => ({
    type: 'request',
    at: 0,
    client: 0,
    command: { op: 'put', ...entry },
  }));
  const work = instances && entries.length > 0 ? inputs : writes;
  const steps = lie ? stepsAt(0, { type: 'turn', machine: 0, behaviour: lie }) : work;
  const title = `${protocolNamed(protocol).title}, ${nodes} ${nodes === 1 ? 'replica' : 'replicas'}`;
  return { scenario: scenarioOf({ title, protocol, bug, world, steps, until: 0 }), at: 'running' };
}

/** How far *Try alone* runs before it is shown: enough for a leader and first decisions under the profile `lecture`. */
const headStartTicks = 15_000;

/** The initial setup of *Try alone*: a cluster that is already running, slowly enough to follow each message. */
export function runningClusterSetup(protocol: ProtocolName): SimulationSetup {
  const { script } = withAutoWriter(
    clusterSetup(protocol, { profile: 'lecture', entries: [] }),
    'on',
  ).scenario;
  return { scenario: scenarioOf({ ...script, until: headStartTicks }), at: 'running' };
}

/** Adds the client that writes automatically. It belongs to no replica, so it survives the failure of any of them. */
export function withAutoWriter(setup: SimulationSetup, state: 'on' | 'off'): SimulationSetup {
  const { script } = setup.scenario;
  const { clients } = script.world;
  const world = { ...script.world, clients: clients + 1 };
  const steps = [...stepsAt(0, autoWriterAction(clients, state)), ...script.steps];
  return { ...setup, scenario: scenarioOf({ ...script, world, steps }) };
}

/** Wraps a script as a scenario without captions. A script with a planted bug also gets a version without the bug. */
export function scenarioOf(script: Script): Scenario {
  const { title, bug } = script;
  const honest: ScenarioVersion = { title: 'Without it', bug: null, stops: [] };
  const versions =
    bug === null ? [honest] : [{ title: 'With the mistake', bug, stops: [] }, honest];
  return { name: '', title, script, versions };
}

/** The first unfinished task at tick `now`. Its `since` is the tick at which the previous task was finished. */
export function scenarioTaskAt({ tasks = [] }: Scenario, { moments }: StageHistory, now: number) {
  let done = 0;
  let since = 0;
  for (const { at, picture } of tasks.length > 0 ? moments : []) {
    const replicas = picture.seats.map(({ summary }) => summary);
    if (at <= now && tasks[done]?.isDone?.(replicas)) {
      done = done + 1;
      since = at;
    }
  }
  const task = tasks[done];
  return task && { ...task, number: done + 1, since };
}

/** Builds a scenario for each planted bug, from the bug's first script. */
export const bugScenariosOf = ({ bugs }: AnyHarness): readonly Scenario[] =>
  bugs.flatMap(({ name, title, scripts: [script] }) =>
    script ? { ...scenarioOf({ ...script, title, bug: name }), name } : [],
  );
