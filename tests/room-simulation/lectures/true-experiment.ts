/** Judges one try of an experiment by the cores in their workers, and not by any report or screen. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { offeredWords } from '#runtime/controls/sample-commands.ts';
import { groupQuorum } from '#runtime/groups/rules.ts';
import {
  experiments,
  type ExperimentName,
  type ToldLie,
} from '#runtime/hall/experiment-messages.ts';
import { CoreHistories } from '../fuzzer/groups/core-histories.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';

export interface TrueOutcome {
  readonly number: number;
  readonly seats: number;
  /** The replicas that are set to lie. */
  readonly liars: readonly MemberId[];
  /** Whether the cluster has replaced its leader, lost its quorum, or forked among its honest replicas. */
  readonly hasEffect: boolean;
}

/** The running cores of the group's cluster on this person's device. */
const coresOn = ({ device, screen }: Person) =>
  [...device.replicas]
    .flatMap((replica) => replica.inspect() ?? [])
    .filter(({ cluster }) => cluster === screen?.session.run?.setting.cluster);

export class TrueExperiment {
  readonly name: ExperimentName;
  readonly #room: SimulatedRoom;
  readonly #histories = new CoreHistories();
  /** By the cluster. */
  readonly #leaders = new Map<string, Set<MemberId>>();
  /** The first sample word in each replica's copy. */
  readonly #words = new Map<MemberId, string>();

  constructor(room: SimulatedRoom, name: ExperimentName) {
    this.#room = room;
    this.name = name;
  }

  /** Reads the cores. Call it more often than they take snapshots. */
  look(): void {
    for (const core of this.#people.flatMap(coresOn)) {
      const { id, cluster, summary } = core;
      this.#histories.add(core);
      const leaders = this.#leaders.get(cluster) ?? new Set();
      if (summary.role === 'leader') this.#leaders.set(cluster, leaders.add(id));
      const written = summary.log.flatMap(({ index, batch: { command } }) =>
        index <= summary.commitIndex && command?.op === 'put' ? command.value : [],
      );
      const word = [...written, core.read('lunch')].find((one) =>
        offeredWords.some((offered) => offered === one),
      );
      if (word && !this.#words.has(id)) this.#words.set(id, word);
    }
  }

  /** The outcome in each group whose people are awake. */
  get outcomes(): readonly TrueOutcome[] {
    this.look();
    const numbers = new Set(this.#people.flatMap(({ groups }) => groups?.place?.number ?? []));
    return [...numbers].sort((a, b) => a - b).map((number) => this.#outcomeIn(number));
  }

  /** The words in the honest copies of `lie`: as its picture draws them, and as the cores have them. */
  copiesIn({ seats, words }: ToldLie) {
    const honest = seats.filter(({ id, role }) => id && role === 'honest');
    return {
      drawn: honest.map(({ says }) => (says === null ? undefined : offeredWords[words[says]])),
      real: honest.map(({ id }) => (id ? this.#words.get(id) : undefined)),
    };
  }

  get #people(): readonly Person[] {
    return this.#room.people.filter(
      ({ groups, screen, device }) =>
        !device.isAsleep &&
        groups?.experiment?.name === this.name &&
        groups.experiment.trial &&
        screen?.session.code === groups.place?.code,
    );
  }

  #outcomeIn(number: number): TrueOutcome {
    const table = this.#people.filter(({ groups }) => groups?.place?.number === number);
    const { cluster = '', voters = [] } = table[0]?.screen?.session.run?.setting ?? {};
    const liars = table
      .flatMap(({ sessions }) => sessions)
      .filter(({ run, forensics }) => run?.setting.cluster === cluster && forensics.isLying)
      .map(({ id }) => id);
    const running = table.flatMap(coresOn);
    const honest = voters.filter((id) => !liars.includes(id));
    const effects = {
      'leader-crash': () =>
        running.some(({ summary }) => summary.role === 'leader') &&
        [...(this.#leaders.get(cluster) ?? [])].some((id) => !running.some((one) => one.id === id)),
      'lost-quorum': () =>
        running.length < groupQuorum(experiments[this.name].protocol, voters.length),
    };
    const hasEffect =
      this.name === 'leader-crash' || this.name === 'lost-quorum'
        ? effects[this.name]()
        : this.#histories.hasForked(cluster, honest);
    return { number, seats: voters.length, liars, hasEffect };
  }
}
