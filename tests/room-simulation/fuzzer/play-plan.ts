/** Plays one room: opens it, lets its people act, ends the faults, and checks its promises. */
import { SeededRandom } from '#runtime/simulator/random.ts';
import { SimulatedRoom, RoomFailure, type RoomSetup } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { venues, type VenueName } from '../world/venue.ts';
import { fuzzActions } from './acts/index.ts';
import { CommitCountCheck } from './commit-count-check.ts';
import { checkFaces } from './face-check.ts';
import { checkForecasts } from './forecast-check.ts';
import { checkFirstLie, findNonVoter } from './first-lie-check.ts';
import { BoardCheck } from './groups/board-check.ts';
import { LookBackCheck } from './look-back-check.ts';
import { FuzzOracle, type Harm } from './oracle.ts';
import { describeScreen } from './screen-snapshots.ts';
import { roomSetupOfSeed, fuzzStepsOfSeed, type FuzzPlan, type FuzzStep } from './plan.ts';
import { rareStatesIn, type RareState } from './rare-states.ts';
import { RecoveryCheck, type RecoveryResult } from './recovery.ts';
import { ScriptCheck } from './script/script-check.ts';
import { scriptSetupOfSeed, seedHasScript, type ScriptSetup } from './script/script-setup.ts';
import { Script } from './script/script.ts';
import { startDemo, withStalls } from './starts.ts';
import { openRightFiles } from './student-files.ts';
import type { UnfitState } from './true-cluster.ts';
import { SavedRunCheck } from './saved-run-check.ts';

/** Somebody who is away comes back for their step, and waits this long for the screen, in ms. */
const returnMs = 3_000;
const doublePressMs = 80;
/** A seed gives up after so many steps that were not possible. */
const drawsMax = 1_000;

export interface FuzzRunResult {
  /** With the steps that were possible. It plays the same run again. */
  readonly plan: FuzzPlan;
  readonly failure: { readonly kind: string; readonly message: string } | null;
  readonly recovered: RecoveryResult | null;
  readonly reached: readonly RareState[];
  /** What has excused a part of the run from the protocol's promises; `null` if nothing has. */
  readonly excusedBy: Harm | null;
  /** The states of voters that have excused a missing answer. */
  readonly excusedStates: readonly UnfitState[];
  /** Equal in equal runs. */
  readonly digest: string;
}

/** Gets a line for each step, and the screens at the end. */
export type StepLogger = (line: string) => void;

class Player {
  readonly taken: FuzzStep[] = [];
  /** The steps before a harm, if a write was acknowledged during them. */
  beforeHarm: readonly FuzzStep[] = [];
  readonly reached = new Set<RareState>();
  readonly savedRun: SavedRunCheck;
  readonly lookBack: LookBackCheck;
  readonly #room: SimulatedRoom;
  readonly #oracle: FuzzOracle;
  readonly #commitCounts: CommitCountCheck;
  readonly #narrate: StepLogger | undefined;

  constructor(room: SimulatedRoom, narrate?: StepLogger) {
    this.#room = room;
    this.#oracle = new FuzzOracle(room);
    this.#narrate = narrate;
    this.savedRun = new SavedRunCheck(room);
    this.lookBack = new LookBackCheck(room);
    this.#commitCounts = new CommitCountCheck(room, this.#oracle);
    room.onPoll = () => {
      this.#oracle.look();
      this.#commitCounts.look();
      this.savedRun.look();
      for (const name of rareStatesIn(room, this.#oracle, this.reached)) this.reached.add(name);
    };
  }

  get harm(): Harm | null {
    return this.#oracle.harm;
  }

  get excusedStates(): readonly UnfitState[] {
    return [...this.#oracle.excusedStates];
  }

  /** Opens the room, and starts its first epoch unless the acts begin in the lobby. */
  start({ setup, script }: Pick<FuzzPlan, 'setup' | 'script'>): Promise<void> {
    const start = () =>
      setup.beginning === 'demo' ? startDemo(this.#room, setup) : this.#startRoom(setup, script);
    return setup.isSlow ? withStalls(this.#room, start) : start();
  }

  async #startRoom(setup: FuzzPlan['setup'], script: ScriptSetup | null): Promise<void> {
    const room = this.#room;
    if (script) await this.#openWithScript(setup, script);
    else await room.open(setup);
    if (setup.protocol === 'own') openRightFiles(room);
    if (setup.beginning === 'lobby') room.chooseCluster(setup);
    else await room.startEpoch(setup);
    this.#oracle.script?.noteEarlier();
  }

  async #openWithScript(setup: RoomSetup, script: ScriptSetup): Promise<void> {
    const room = this.#room;
    const first = script.comesAfter ?? setup.people.length;
    await room.open({ ...setup, people: setup.people.slice(0, first) });
    this.#oracle.script = new Script(room, script);
    if (script.comesAfter !== null) await this.#oracle.script.enterLobby();
    await room.gather(setup.people.slice(first), 0);
    if (script.isSeated) await this.#oracle.script.takeSeat();
  }

  /** Takes `step` if it is possible, or if its person had to come back for it. Otherwise nothing happens. */
  async take(step: FuzzStep): Promise<boolean> {
    const room = this.#room;
    const { isHarmed, writes } = this.#oracle;
    if (!isHarmed && writes.acknowledged.length > 0) this.beforeHarm = [...this.taken];
    const person = this.#personFor(step);
    const wasAway = !person.isLooking && fuzzActions[step.act].by !== 'whoever';
    if (wasAway) {
      this.taken.push(step);
      this.#tell(`${person.name} comes back`);
      person.comeBack();
      await room.until(returnMs, () => person.view ?? person.guest ?? person.groups?.isAnswered);
    }
    const context = { room, oracle: this.#oracle, person, choice: step.choice };
    const act = (): boolean =>
      fuzzActions[step.act].run({ ...context, random: new SeededRandom(step.choice, '') });
    if (!act()) return false;
    if (!wasAway) this.taken.push(step);
    this.#tell(
      `${fuzzActions[step.act].by === 'whoever' ? 'somebody' : person.name}: ${step.act}${step.isDouble ? ', twice' : ''}`,
    );
    if (step.isDouble) await room.pass(doublePressMs);
    if (step.isDouble && person.isLooking) act();
    await room.pass(Math.max(step.pauseMs, fuzzActions[step.act].lastsMs ?? 0));
    await fuzzActions[step.act].check?.(context);
    this.lookBack.look(person);
    return true;
  }

  async takeAll(steps: readonly FuzzStep[]): Promise<void> {
    for (const step of steps) await this.take(step);
  }

  async recover(): Promise<RecoveryResult> {
    if (this.#room.people.some(({ groups }) => groups)) {
      this.#tell('the founder reads the board, and heals the groups');
      await new BoardCheck(this.#room, this.#oracle).run();
    }
    this.#tell('the faults end');
    const { script } = this.#oracle;
    const recovered = script
      ? await new ScriptCheck(script, this.#oracle, (line) => this.#tell(line)).run()
      : await new RecoveryCheck(this.#room, this.#oracle).run();
    await this.#commitCounts.expectAllCounted();
    await checkFaces(this.#room);
    // The crash of a voter may end the view, and so hide from the check of the first lie that a backup has left it.
    const nonVoter = findNonVoter(
      this.#room,
      this.#room.people.filter(({ view }) => view?.header.seated),
    );
    const tried = await checkForecasts(this.#room, this.#oracle, nonVoter);
    this.#tell(`the forecast that was tried: ${tried}`);
    return recovered;
  }

  tellScreens(): void {
    for (const { name, view, place, groups } of this.#room.people) {
      this.#tell(`${name} sees ${view ? '' : `the page “${place?.at}”`}`);
      if (groups) this.#narrate?.(`             groups: ${JSON.stringify(groups)}`);
      if (view) for (const line of describeScreen(view)) this.#narrate?.(`             ${line}`);
    }
  }

  #personFor({ act, who }: FuzzStep): Person {
    const { people, founder } = this.#room;
    const leads = (person: Person) => person === founder || person.view?.header.facilitator;
    const able = fuzzActions[act].by === 'facilitator' ? people.filter(leads) : people;
    return able[who % able.length] as Person;
  }

  #tell(line: string): void {
    this.#narrate?.(`${(this.#room.now / 1_000).toFixed(2).padStart(7)} s  ${line}`);
  }
}

/** What a run has thrown, as plain data. */
export function failureOf(error: unknown): FuzzRunResult['failure'] {
  if (error instanceof RoomFailure) return { kind: error.kind, message: error.message };
  return { kind: 'exception', message: String((error as Error).stack) };
}

type Play = Omit<FuzzPlan, 'steps'> & {
  act(player: Player): Promise<void>;
  /** Whether the run stays unsaved. Saving has budgets in real time. */
  readonly isUnsaved?: boolean;
};

function playOnce({ seed, setup, script, act, isUnsaved }: Play, narrate?: StepLogger) {
  const story = async (room: SimulatedRoom) => {
    const player = new Player(room, narrate);
    let recovered: RecoveryResult | null = null;
    let failure: FuzzRunResult['failure'] = null;
    try {
      await player.start({ setup, script });
      await act(player);
      recovered = await player.recover();
      await checkFirstLie(room, seed);
      player.lookBack.compareAll();
      narrate?.(`Look back says the same of ${player.lookBack.compared} moments.`);
      const compared = isUnsaved ? 0 : await player.savedRun.run();
      narrate?.(`The saved run has the same verdict in ${compared} periods.`);
    } catch (error) {
      failure = failureOf(error);
    }
    if (narrate) player.tellScreens();
    const plan = { seed, setup, script, steps: player.taken };
    const run: FuzzRunResult = {
      plan,
      failure,
      recovered,
      reached: [...player.reached],
      excusedBy: player.harm,
      excusedStates: player.excusedStates,
      digest: room.world.digest,
    };
    return { run, beforeHarm: player.beforeHarm };
  };
  return SimulatedRoom.play(seed, story, venues[setup.venue]);
}

/**
 * Some losses show only when the faults have ended, and a harmed room then begins empty. So the steps before the harm are
 * played again, as a run of their own.
 */
async function play(what: Play, narrate?: StepLogger): Promise<FuzzRunResult> {
  const { run, beforeHarm } = await playOnce(what, narrate);
  if (run.failure || !run.excusedBy || beforeHarm.length === 0) return run;
  narrate?.(`The same room again, with only the acts before ${run.excusedBy}:`);
  const { run: earlier } = await playOnce(
    { ...what, act: (player) => player.takeAll(beforeHarm) },
    narrate,
  );
  return earlier.failure ? earlier : run;
}

export function playFuzzPlan(
  plan: FuzzPlan & Pick<Play, 'isUnsaved'>,
  narrate?: StepLogger,
): Promise<FuzzRunResult> {
  return play({ ...plan, act: (player) => player.takeAll(plan.steps) }, narrate);
}

export interface FuzzSeedOptions {
  /** How many acts must really happen. */
  readonly acts: number;
  readonly protocol?: FuzzPlan['setup']['protocol'] | undefined;
  /** By default a third of the seeds are in a classroom. */
  readonly venue?: VenueName | undefined;
  /** Whether the room has a script. By default a third of the seeds have one. */
  readonly hasScript?: boolean | undefined;
  /** Whether the room splits into groups early. By default a fifth of the seeds do. */
  readonly hasGroups?: boolean | undefined;
}

/** A campaign about groups spends its time in them. The ordinary one also splits rooms that cost more. */
const protocolAroundGroups = (seed: number) => (seed % 4 === 0 ? 'pbft' : 'raft');
const keysBesideGroupsMax = 12;

/** Also resolves to the acts that happened. */
export async function playFuzzSeed(seed: number, options: FuzzSeedOptions, narrate?: StepLogger) {
  const { venue, hasGroups, hasScript = seedHasScript(seed) } = options;
  const protocol = options.protocol ?? (hasGroups ? protocolAroundGroups(seed) : undefined);
  const setup = roomSetupOfSeed(seed, { protocol, venue, hasScript });
  const keysMax = hasGroups ? keysBesideGroupsMax : Infinity;
  const script = hasScript ? scriptSetupOfSeed(seed, setup.people.length, keysMax) : null;
  const happened: FuzzStep[] = [];
  const act = async (player: Player): Promise<void> => {
    const steps = fuzzStepsOfSeed(seed, script, setup.beginning, options);
    let wasPossible = true;
    for (let draws = 0; happened.length < options.acts; draws++) {
      if (draws === drawsMax) throw new RoomFailure('stuck', 'nobody can do anything');
      const step: FuzzStep = steps.next(wasPossible).value;
      wasPossible = await player.take(step);
      if (wasPossible) happened.push(step);
    }
  };
  const run = await play({ seed, setup, script, act }, narrate);
  return { ...run, happened };
}
