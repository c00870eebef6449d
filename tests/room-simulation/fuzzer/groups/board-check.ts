/** Lets a split room settle. Then everybody must have a place, and the founder's board must be true of each honest group. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { GroupPicture } from '#runtime/hall/group-messages.ts';
import { isBrokenGroup } from '#runtime/groups/picture.ts';
import type { Person } from '../../person.ts';
import { RoomFailure, type SimulatedRoom } from '../../simulated-room.ts';
import { deadlines, startProbe } from '../headline-check.ts';
import type { FuzzOracle } from '../oracle.ts';
import { falseOutcomeIn } from './false-outcome.ts';
import { TrueGroup } from './true-group.ts';

/** Time to replace dead connections and a first member, and then to commit, in ms. */
const boardMsMax = 90_000;
/** Time for all groups to do an experiment in which nobody presses, in ms. The lecturer waits no longer. */
const experimentMsMax = 180_000;
/** Pages have loaded, and the last press has reached them, in ms. */
const loadMs = 2_000;

/** Writes that began while the board made one claim about one cluster. */
interface ClaimTest {
  readonly claim: string;
  readonly since: number;
  readonly hasCommitted: () => boolean;
}

export class BoardCheck {
  readonly #room: SimulatedRoom;
  readonly #oracle: FuzzOracle;
  /** By the number of the group. */
  readonly #tests = new Map<number, ClaimTest>();
  #isHealed = false;

  constructor(room: SimulatedRoom, oracle: FuzzOracle) {
    this.#room = room;
    this.#oracle = oracle;
  }

  /**
   * The network and the founder come back, and a gathering ends. Sleepers sleep on, and all that people have done to their replicas stays.
   *
   * @throws RoomFailure if a place or a picture stays false
   */
  async runWithFaults(): Promise<void> {
    const room = this.#room;
    room.world.server.start();
    for (const person of room.people) {
      person.setNetwork('online');
      person.device.channelBytesMax = {};
    }
    await this.#expectTruth([room.founder]);
  }

  /** The same. Then nobody presses anything, and yet each group with a person who is awake must get a true outcome. */
  async runExperiment(): Promise<void> {
    const room = this.#room;
    const isWaiting = ({ groups }: Person): boolean => {
      const { place, experiment } = groups ?? {};
      const keys = this.#oracle.script?.keys ?? [];
      const hasKey = place?.members.some(({ id }) => keys.some((key) => key.id === id));
      return Boolean(place && experiment && !experiment.trial?.outcome && !hasKey);
    };
    await this.runWithFaults();
    if (!this.#awake.some(isWaiting)) return;
    await room.until(experimentMsMax, () => !this.#awake.some(isWaiting));
    const late = this.#awake.find(isWaiting);
    if (late)
      throw new RoomFailure('no outcome', `${late.name} has ${JSON.stringify(late.groups)}`);
    await this.runWithFaults();
  }

  /** The same. Then the founder heals all groups, everybody comes back, and the groups must commit. */
  async run(): Promise<void> {
    await this.runExperiment();
    if (this.#isWhole) return;
    void this.#room.facilitatorActions.healGroups();
    this.#isHealed = true;
    await this.#expectTruth(this.#room.people);
  }

  /** A deputy's call may arrive at any time. */
  get #isWhole(): boolean {
    return this.#room.founder.screen?.session.roomConfig?.split === null;
  }

  /** The members of each group, by its number − 1. */
  get #table(): readonly (readonly MemberId[])[] {
    return this.#room.founder.view?.split.groups ?? [];
  }

  /** Those whose pages run, and whom the room has let in. The script's tabs run the real code too. */
  get #awake(): readonly Person[] {
    const { people, founder } = this.#room;
    const code = founder.screen?.session.code;
    return [...people, ...(this.#oracle.script?.tabs ?? [])].filter(({ tab, device, place }) => {
      const isOutside = place?.at === 'notice' || place?.at === 'name';
      const isLetIn = !isOutside && tab.app?.signaling.state !== 'waiting';
      return (
        tab.state === 'open' && !device.isAsleep && tab.address.includes(`/${code}`) && isLetIn
      );
    });
  }

  async #expectTruth(returning: readonly Person[]): Promise<void> {
    const room = this.#room;
    const comeBack = (): void => {
      for (const person of returning) person.comeBack();
      if (room.founder.tab.app?.screens.chosen) room.founder.tab.app.screens.choose(0);
      const plan = room.founder.view?.split.plan;
      if (plan?.isGathering) void room.facilitatorActions.split(plan);
    };
    comeBack();
    await room.pass(loadMs);
    this.#tests.clear();
    const confirmed = new Set<string>();
    for (const end = room.now + boardMsMax; !this.#isWhole; await room.pass(500)) {
      comeBack();
      const failure = this.#wrongPlace() ?? this.#wrongPicture(confirmed);
      if (!failure) return;
      if (room.now >= end) throw failure;
    }
  }

  #wrongPlace(): RoomFailure | null {
    const { view, groups } = this.#room.founder;
    if (!view?.split.plan || !groups?.board || groups.board.isGathering)
      return new RoomFailure('no board', `the founder has ${JSON.stringify(groups)}`);
    const { protocol, instruction } = view.split.plan;
    for (const person of this.#awake) {
      const { name, memberId, screen, groups: state } = person;
      const wrong = (what: string) => new RoomFailure('place', `${name} ${what}`);
      if (state?.instruction !== instruction) return wrong(`reads “${state?.instruction}”`);
      const [members, second] = this.#table.filter((ids) => memberId && ids.includes(memberId));
      const { place } = state;
      const due = members ? [this.#table.indexOf(members) + 1, protocol, members] : null;
      const told = place && [place.number, place.protocol, place.members.map(({ id }) => id)];
      if (second) return wrong('is in two groups');
      if (!isSame(told, due))
        return wrong(`has ${JSON.stringify(told)}, not ${JSON.stringify(due)}`);
      if (place && screen?.session.code !== place.code) return wrong('is not in that room');
      if (!place && wantsPlace(person) && groups.board.unplaced === 0) return wrong('has none');
    }
    return null;
  }

  /** @param confirmed the groups whose picture was found true, by their members. It grows */
  #wrongPicture(confirmed: Set<string>): RoomFailure | null {
    const everybody = this.#awake;
    const pictures = this.#room.founder.groups?.board?.groups ?? [];
    const failures = this.#table.flatMap((ids, i) => {
      const awake = everybody.filter(({ memberId }) => memberId && ids.includes(memberId));
      const forgers = ids.filter((id) => this.#oracle.script?.forger.speaksFor(id)).length;
      const isHonest = forgers === 0 || forgers < awake.length;
      if (ids.length === 0 || !isHonest || confirmed.has(ids.join())) return [];
      const picture = pictures.find(({ number }) => number === i + 1);
      const truth = picture ? this.#differenceFrom(picture, awake) : 'it has members';
      if (truth === null) {
        confirmed.add(ids.join());
        if (picture && awake.length > 0) this.#oracle.truePictures.push(picture);
        return [];
      }
      const kind = this.#isHealed ? 'board after healing' : 'board';
      return new RoomFailure(kind, `group ${i + 1} is ${JSON.stringify(picture)}, but ${truth}`);
    });
    return failures[0] ?? null;
  }

  #differenceFrom(picture: GroupPicture, awake: readonly Person[]): string | null {
    if (!awake[0]) return picture.state === 'silent' ? null : 'nobody is awake';
    const run = awake[0].screen?.session.run;
    const apart = awake.find(
      ({ screen }) => !run || screen?.session.run?.setting.cluster !== run.setting.cluster,
    );
    if (!run || apart) return `${apart?.name} is not in its cluster`;
    const group = new TrueGroup(this.#room, awake, run, this.#oracle.histories);
    const { faulty, unseated } = group;
    if (faulty && this.#isHealed) return `${faulty.name ?? 'a bot'} still has a fault`;
    const isBroken = isBrokenGroup(picture);
    if (isBroken && this.#isHealed) return 'it was healed';
    const { name, trial } = awake[0].groups?.experiment ?? {};
    // The next epoch needs a cluster that commits, and waits for the outcome of an experiment.
    const keepsSeats = Boolean(faulty) || isBroken || Boolean(trial?.deal && !trial.outcome);
    if (unseated[0] && !keepsSeats) return `${unseated[0].name} has no seat`;
    if (Boolean(picture.isDone) !== Boolean(trial?.outcome)) return 'its phones disagree';
    const falseOutcome =
      name && trial && falseOutcomeIn(trial, name, group, this.#oracle.histories);
    if (falseOutcome) return `its trial is ${JSON.stringify(trial)}, and ${falseOutcome}`;
    const difference = group.differenceFrom(picture);
    if (difference !== null || isBroken) return difference;
    if (this.#isHealed && picture.state !== 'commits') return 'it was healed';
    return this.#testClaim(picture, group);
  }

  /** All running replicas write. `null` once that has borne out whether the group commits. After a healing, each write must. */
  #testClaim({ number, state }: GroupPicture, { run, running }: TrueGroup): string | null {
    const room = this.#room;
    const claim = `${run.setting.cluster} ${running.length} ${state}`;
    const test = this.#tests.get(number);
    const hasCommitted = test?.claim === claim && test.hasCommitted();
    if (hasCommitted && state === 'commits') return null;
    const isOver = test?.claim === claim && room.now - test.since >= deadlines.silenceMs;
    if (isOver && !hasCommitted && state !== 'commits') return null;
    if (test?.claim !== claim || (isOver && hasCommitted)) {
      const probes = running.flatMap((session) => startProbe(room, session, this.#oracle) ?? []);
      this.#tests.set(number, {
        claim,
        since: room.now,
        hasCommitted: () => {
          const answered = probes.filter((probe) => probe.isCommitted()).length;
          return answered > 0 && (!this.#isHealed || answered === probes.length);
        },
      });
    }
    return state === 'commits' ? 'no write commits' : 'a write commits';
  }
}

/** For somebody who is in no group. */
const wantsPlace = ({ screen, link }: Person): boolean =>
  screen
    ? !screen.session.isFacilitator && screen.session.presence.wantsSeat
    : !link.includes('watch');
