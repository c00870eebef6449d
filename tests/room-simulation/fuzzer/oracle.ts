/** What the fuzzer remembers of a run: what people were promised, and who has left the protocol's fault model. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { GroupPicture } from '#runtime/hall/group-messages.ts';
import { agreedEpochEndOf } from '#runtime/room/epoch/base-state.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { redrawDelayMsMax } from '#ui/base/kit/redraw-scheduler.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { liarsTolerated } from '#runtime/forks/tolerance.ts';
import { RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { CoreHistories } from './groups/core-histories.ts';
import { nameOnBoard } from './groups/true-group.ts';
import type { Script } from './script/script.ts';
import { checkFiles } from './student-files.ts';
import { RudeTexts } from './rude-texts.ts';
import { WriteLedger } from './write-ledger.ts';
import type { UnfitState } from './true-cluster.ts';
import { verdictOn } from '../timeline.ts';

/** An order for a new epoch that its screen has not drawn yet. */
interface PendingOrder {
  readonly person: Person;
  readonly screen: RoomScreen;
  /** The epoch that ran before it. */
  readonly before: RoomSession['run'];
  readonly shownBy: number;
}

/** What has taken a cluster out of its protocol's fault model. */
export type Harm = 'a lesson' | 'too many lies';

/** The errors of a service that somebody has filled. */
const shortages = ['state-full', 'too-many-clients', 'too-many-in-flight', 'forgotten'];

export class FuzzOracle {
  /** The first harm. From then on safety is not checked until the final check, which has an empty epoch. */
  harm: Harm | null = null;
  /** The one member who may lie without harm. */
  liar: MemberId | null = null;
  hadLesson = false;
  /** The states of voters that have excused a missing answer. */
  readonly excusedStates = new Set<UnfitState>();
  /** `null` in a room without one, and before its lobby. */
  script: Script | null = null;
  readonly writes: WriteLedger;
  readonly rude: RudeTexts;
  /** The pictures of groups that were compared with the truth. */
  readonly truePictures: GroupPicture[] = [];
  /** Of the groups, in an experiment and once somebody has chosen to lie. */
  readonly histories = new CoreHistories();
  /** By key: the names of all who have chosen to lie. */
  readonly #liars = new Map<MemberId, string>();
  /** By cluster: all whose replicas have changed a message. */
  readonly #liarsByCluster = new Map<string, Set<MemberId>>();
  readonly #room: SimulatedRoom;
  readonly #known = new WeakSet<Genesis>();
  /** The epochs whose end a facilitator has ordered, by room and number. */
  readonly #ordered = new Set<string>();
  /** The sessions whose answers it reads. */
  readonly #heard = new WeakSet<RoomSession>();
  #pendingOrders: readonly PendingOrder[] = [];
  #hadWrongClock = false;
  #mayReadStale = false;
  #failure: RoomFailure | null = null;

  constructor(room: SimulatedRoom) {
    this.#room = room;
    this.writes = new WriteLedger(room);
    this.rude = new RudeTexts(room);
  }

  get isHarmed(): boolean {
    return this.harm !== null;
  }

  toleratesLie({ id, run }: RoomSession): boolean {
    return run !== null && toleratesLiar(run.genesis) && (this.liar ?? id) === id;
  }

  hasLied({ id }: Pick<RoomSession, 'id'>): boolean {
    return this.#liars.has(id);
  }

  /** Whether more replicas have lied in this cluster than it tolerates. With `among`, only these members count. */
  hasTooManyLiars(
    { setting, genesis, membership }: EpochRun,
    among: readonly MemberId[] = membership.members,
  ): boolean {
    const liars = among.filter((id) => this.#liarsByCluster.get(setting.cluster)?.has(id));
    return liars.length > liarsTolerated(genesis, membership.voters.length);
  }

  noteLiar(session: RoomSession): void {
    this.#liars.set(session.id, session.seat.name);
    if (this.toleratesLie(session)) this.liar = session.id;
    else this.#noteHarm('too many lies');
  }

  /** Each group gets its own liars, and most of these experiments are meant to break it. */
  noteLieExperiment(): void {
    this.#noteHarm('too many lies');
  }

  /** Lessons plant bugs, wipe disks and make several people lie. */
  noteLesson(): void {
    this.#noteHarm('a lesson');
    this.hadLesson = true;
  }

  /** A clock has run too fast or too slowly, or has stood still. */
  noteWrongClock(): void {
    this.#hadWrongClock = true;
  }

  /** A lease relies on the clocks. */
  noteLeaseRead(): void {
    this.#mayReadStale ||= this.#hadWrongClock;
  }

  /** A possible order of the only facilitator must soon have begun its epoch, or be shown as waiting. */
  async watchOrder(person: Person, order: Promise<void>): Promise<void> {
    const { screen } = person;
    if (!screen) return;
    const before = screen.session.run;
    await order;
    const shownBy = this.#room.now + redrawDelayMsMax;
    this.#pendingOrders = [...this.#pendingOrders, { person, screen, before, shownBy }];
  }

  /**
   * Reads all screens and stores.
   *
   * @throws RoomFailure if the room has broken a promise that holds at every moment
   */
  look(): void {
    if (this.#failure) throw this.#failure;
    this.#noteEpochs();
    this.#noteLies();
    this.#noteRoles();
    this.#noteHistories();
    this.#checkOrders();
    this.#checkBoards();
    if (!this.isHarmed) {
      checkFiles(this.#room);
      this.checkSafety();
    }
    if (!this.script) return;
    this.script.look();
    this.#checkEpochEnd();
    for (const person of this.#room.people) this.#watchAnswers(person);
  }

  /**
   * After a harm, call this only when all screens show an epoch that began empty.
   *
   * @throws RoomFailure for a false conviction, a fork, a lost write, a changed value, a stale read, or a history that is not linearizable
   */
  checkSafety(): void {
    this.#noteEpochs();
    const { people, world } = this.#room;
    const sessions = people.flatMap((person) => person.sessions);
    const replicas = world.inspectReplicas().filter(({ id }) => id !== this.liar);
    for (const replica of replicas) {
      const owner = sessions.find(({ id }) => id === replica.id);
      if (owner) this.writes.checkReplica(owner.seat.name, replica);
    }
    for (const cluster of new Set(replicas.map((replica) => replica.cluster)))
      this.writes.checkReads(cluster, this.#hadWrongClock ? ['local', 'lease'] : ['local']);
    for (const person of people) {
      this.writes.checkScreen(person);
      this.#checkVerdicts(person);
    }
  }

  /** What was wrong before the harm is not excused by it. */
  #noteHarm(harm: Harm): void {
    if (this.isHarmed) return;
    this.checkSafety();
    this.harm = harm;
  }

  #checkVerdicts({ name, view, screen }: Person): void {
    if (!view) return;
    const { seats, header, isForked } = view;
    const accused = seats.find(({ id, liar }) => liar === 'convicted' && id !== this.liar);
    if (accused)
      throw new RoomFailure('false conviction', `${name} sees ${accused.name} convicted`);
    if (isForked || seats.some(({ fork }) => fork))
      throw new RoomFailure('fork', `${name} sees one, with at most one liar`);
    if (this.#mayReadStale || protocolNamed(header.protocol).isUnordered) return;
    const found = verdictOn({ screen });
    if (found?.verdict === 'violation')
      throw new RoomFailure('not linearizable', `${name} reads “${found.title}”`);
  }

  /** No harm excuses this. Two keys in one group can be two witnesses, so the settled board alone is checked there. */
  #checkBoards(): void {
    const { people } = this.#room;
    const pictures = people.flatMap(({ groups }) => groups?.board?.groups ?? []);
    for (const { name, groups, screen } of people) {
      const { number = 0, members = [] } = groups?.place ?? {};
      const own = members.find(({ id }) => id === screen?.session.id);
      // After a wipe, a liar has the same name and another key.
      const hasLied = [...this.#liars.values()].some((liar) => liar.startsWith(name));
      if (!own || hasLied || (this.script?.forger.accusersIn(number) ?? 0) > 1) continue;
      const seats = pictures.flatMap((picture) => (picture.number === number ? picture.seats : []));
      if (seats.some((seat) => seat.liar === 'convicted' && seat.name === nameOnBoard(own.name)))
        throw new RoomFailure('false conviction', `a board shows ${name} convicted`);
    }
  }

  #checkOrders(): void {
    this.#pendingOrders = this.#pendingOrders.filter(({ person, screen, before }) => {
      const { session, view } = screen;
      const isDrawn = screen === person.tab.app?.screen && person.isLooking;
      const isShown = session.run !== before || view?.header.nextEpoch;
      return isDrawn && session.facilitators.length === 1 && !isShown;
    });
    const late = this.#pendingOrders.find(({ shownBy }) => this.#room.now > shownBy);
    if (!late) return;
    const detail = `no epoch has begun or waits, and the screen says “${late.screen.view?.header.problem}”`;
    throw new RoomFailure('order not shown', detail);
  }

  /** The client of an earlier person never lacks a resource. It also carries the writes of the hall. */
  #watchAnswers(person: Person): void {
    const session = person.screen?.session;
    if (!session || this.#heard.has(session)) return;
    this.#heard.add(session);
    session.listen((event) => {
      if (event.type !== 'settled' || event.result.ok || this.isHarmed) return;
      if (shortages.includes(event.result.error) && this.script?.cameEarlier(person))
        this.#failure ??= new RoomFailure('write refused', `${person.name}: ${event.result.error}`);
    });
  }

  /** The room replaces an epoch that has ended without an order, so no later check would notice. */
  #checkEpochEnd(): void {
    const sessions = this.#room.people.flatMap(({ screen }) => screen?.session ?? []);
    for (const { roomConfig } of sessions) {
      const { room, epoch = 0 } = roomConfig?.genesis?.genesis ?? {};
      this.#ordered.add(`${room} ${roomConfig?.next ? epoch : epoch - 1}`);
    }
    for (const { run, epochs, id } of this.isHarmed ? [] : sessions) {
      if (!run || this.#ordered.has(`${run.genesis.room} ${run.genesis.epoch}`)) continue;
      if (!agreedEpochEndOf(epochs.ends.reports, run, id)) continue;
      throw new RoomFailure('epoch ended', `nobody has ordered the end of ${run.genesis.epoch}`);
    }
  }

  #noteLies(): void {
    for (const { id, run, forensics } of this.#room.people.flatMap(({ sessions }) => sessions)) {
      if (!run || forensics.lies.length === 0) continue;
      const { cluster } = run.setting;
      this.#liarsByCluster.set(cluster, new Set(this.#liarsByCluster.get(cluster)).add(id));
    }
  }

  /** In an experiment, a tab lies by itself. Only a role excuses that. */
  #noteRoles(): void {
    for (const { name, groups, sessions } of this.#room.people) {
      const deal = groups?.place?.trial?.deal;
      for (const { id, run, seat, forensics } of deal ? sessions : []) {
        if (!deal || run?.setting.cluster !== deal.cluster || !forensics.isLying) continue;
        if (![deal.actor, ...deal.accomplices].includes(run.setting.voters.indexOf(id)))
          throw new RoomFailure('lie without a role', `${seat.name} lies in the tab of ${name}`);
        this.#liars.set(id, seat.name);
      }
    }
  }

  #noteHistories(): void {
    const { people, world } = this.#room;
    const isNeeded = ({ groups }: Person) => groups?.experiment || (groups && this.#liars.size > 0);
    if (!people.some(isNeeded)) return;
    for (const core of world.inspectReplicas()) this.histories.add(core);
  }

  #noteEpochs(): void {
    for (const { run } of this.#room.people.flatMap(({ sessions }) => sessions)) {
      if (run) this.#noteEpoch(run.genesis);
    }
  }

  #noteEpoch(genesis: Genesis): void {
    if (this.#known.has(genesis)) return;
    this.#known.add(genesis);
    this.writes.noteEpoch(genesis);
    // A lying disk stays through a new epoch.
    const isSeated = genesis.roster.some(({ id }) => id === this.liar);
    if (isSeated && !toleratesLiar(genesis)) this.harm ??= 'too many lies';
  }
}

function toleratesLiar({ protocol, roster }: Genesis): boolean {
  return protocolNamed(protocol).signed && roster.length >= 4;
}
