/** The orders of a room's facilitators. Each is a new charter. In the tab of a guest they do nothing. */
import type { BanksOrder } from '#lib/banking/messages.ts';
import type { PrinterOrder, PrinterSwitches } from '#lib/printing/messages.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { MemberId } from '#protocols/contract/ids.ts';
import { switchesProblem, withSwitch } from '#protocols/contract/switches.ts';
import type { PaceChoice } from '#protocols/contract/timing.ts';
import type { Door } from '#signaling/rules/authority.ts';
import { deal } from '#lib/host/crypto/threshold-bls.ts';
import { countAfter, signGenesis, type Charter, type Sides } from './charter.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import {
  type Genesis,
  genesisDigest,
  isSharing,
  rosterProblem,
  type RosterSeat,
} from '../epoch/genesis.ts';
import { agreedEndOf, type EndReport } from '../epoch/base-state.ts';
import { drawNames, type Moderate, moderatedMax } from '../moderation/orders.ts';
import { linkedMax, roomNow } from '../relays/relays.ts';
import type { RoomSession } from '../session.ts';
import type { Drawn } from '../epoch/split.ts';

/** The code of a room that `runner` will run, and that is not open yet. */
export type CodeFor = (runner: MemberId) => string;

export interface EpochPlan {
  readonly protocol: RoomProtocolName;
  /** Members who get a seat, in the order of the ring. */
  readonly seats: readonly RosterSeat[];
  readonly profile: PaceChoice;
  /** `carried`: with the state of the running epoch, which needs that epoch's quorum. `empty`: without any state. */
  readonly state: 'carried' | 'empty';
  /** The bug that all replicas have, by its name in the harness; `null`: none. */
  readonly bug: string | null;
  /** The names of the protocol's switches that are on. */
  readonly switches: readonly string[];
}

export type OrderOutcome = { readonly ok: true } | { readonly ok: false; readonly error: string };

/** How long to wait for the old cluster to commit its `stop`, in client retries. */
const stopRetriesMax = 4;
/** But at least this long, in ms: slow devices need seconds, also at the fast pace. */
const stopMsMin = 10_000;

export class Facilitator {
  readonly #session: RoomSession;
  readonly #codeFor: CodeFor;
  /** Whether this tab has ordered relays. */
  #relays = false;
  /** Whether an order that draws names is being written. */
  #isDrawing = false;

  constructor(session: RoomSession, codeFor: CodeFor) {
    this.#session = session;
    this.#codeFor = codeFor;
    session.listen(() => {
      if (!session.isFacilitator) return;
      this.#relayWhenMany();
      this.#drawForNewcomers();
    });
  }

  /** Whether this tab may give orders. */
  get isOpen(): boolean {
    return this.#session.isFacilitator;
  }

  /** Founder only: `member` may give all orders from now on, but cannot remove a facilitator or delegate. */
  delegate(member: MemberId): Promise<void> {
    return this.#session.gossip.keeper.delegate((deputies) => [...deputies, member]);
  }

  /**
   * Founder only: `deputy` is a guest again. No order that it signs from now on holds, whatever its number. Those of its
   * bots that have a seat stay until the next epoch, because the quorum may need them.
   */
  async withdraw(deputy: MemberId): Promise<void> {
    const { gossip, run } = this.#session;
    await gossip.keeper.delegate((deputies) => deputies.filter((id) => id !== deputy));
    if (this.#session.facilitators.includes(deputy)) return;
    const seated = run?.membership.members ?? [];
    await this.#order(({ bots }) => ({
      bots: bots.filter(({ id, tab }) => tab !== deputy || seated.includes(id)),
    }));
  }

  /** `change` is called again if another facilitator's order came between, so it must have no effects. */
  changeDoor(change: (before: Door) => Door): Promise<void> {
    return this.#session.gossip.keeper.orderDoor(change);
  }

  setProfile(profile: PaceChoice): Promise<void> {
    return this.#order(() => ({ profile }));
  }

  /** Resets the switches to off, as in the paper. */
  setProtocol(protocol: RoomProtocolName): Promise<void> {
    return this.#order(() => ({ protocol, switches: [] }));
  }

  turnSwitch(name: string, on: boolean): Promise<void> {
    return this.#order(({ protocol, switches }) => ({
      switches: withSwitch(switches, name, on, protocolNamed(protocol).switches),
    }));
  }

  /** Whether people may make their own replicas lie. If not, lying replicas stop at once. */
  allowLies(lies: boolean): Promise<void> {
    return this.#order(() => ({ lies }));
  }

  /** Whether the room is recorded. If not, all tabs delete what they have. */
  record(recorded: boolean): Promise<void> {
    return this.#order(() => ({ recorded }));
  }

  conductLessons(conductor: MemberId | null): Promise<void> {
    return this.#order(() => ({ conductor }));
  }

  /** `null` puts the printer away. */
  setPrinter(printer: PrinterOrder | null): Promise<void> {
    return this.#order(() => ({ printer }));
  }

  switchPrinter(change: Partial<PrinterSwitches>): Promise<void> {
    return this.#order(({ printer }) => (printer ? { printer: { ...printer, ...change } } : {}));
  }

  freeze(frozen: boolean): Promise<void> {
    return this.#order(() => ({
      frozen: frozen ? this.#session.options.clock.wallClock() : null,
      byHand: false,
    }));
  }

  /** A freeze through which people let single steps of their replicas pass. */
  playByHand(): Promise<void> {
    return this.#order(() => ({ frozen: this.#session.options.clock.wallClock(), byHand: true }));
  }

  /** Cuts all links between two sides, until the next partition, healing or epoch. */
  partition(partition: Sides): Promise<void> {
    return this.#order(() => ({ partition }));
  }

  /** Ends the faults of all links. Crashed replicas stay crashed: only their own people restart them. */
  healAll(): Promise<void> {
    return this.#order(({ heals }) => ({ heals: countAfter(heals), partition: null }));
  }

  /** Gives or takes back names, hides values, or blanks the wall. */
  moderate(change: Moderate): Promise<void> {
    return this.#order(({ moderation }) => ({
      moderation: { ...moderation, ...change(moderation) },
    }));
  }

  /** Sends all drawn members to the rooms of their groups. The first member of each group runs its room. */
  async split(
    groups: readonly (readonly Drawn[])[],
    banks: BanksOrder | null = null,
  ): Promise<void> {
    const drawn = groups.flatMap((members) =>
      members[0] ? [{ code: this.#codeFor(members[0].id as MemberId), members: [...members] }] : [],
    );
    await this.#order(() => ({ split: { groups: drawn }, banks }));
  }

  /** Splits the room into two banks, with this tab as their hub. Accounts alternate between the banks. */
  openBanks(owners: readonly Drawn[], plan: Pick<BanksOrder, 'protocols' | 'game'>): Promise<void> {
    const groups = [0, 1].map((bank) => owners.filter((_, account) => account % 2 === bank));
    const people = owners.map(({ id }) => id);
    return this.split(groups, {
      ...plan,
      people,
      tab: this.#session.id,
      startedAt: this.#session.options.clock.wallClock(),
    });
  }

  changeBanks(change: (banks: BanksOrder) => BanksOrder): Promise<void> {
    return this.#order(({ banks }) => (banks ? { banks: change(banks) } : {}));
  }

  /** Calls everybody back to this room. */
  callBack(): Promise<void> {
    return this.#order(() => ({ split: null, banks: null }));
  }

  /** Starts the first or the next epoch. Nobody has to join again. */
  async startEpoch(plan: EpochPlan): Promise<OrderOutcome> {
    const charter = this.#session.charter;
    if (!charter) return { ok: false, error: 'The room is not open yet.' };
    const problem =
      rosterProblem(plan.protocol, plan.seats.length, plan.switches) ??
      switchesProblem(plan.switches, protocolNamed(plan.protocol).switches) ??
      shareKeysProblem(plan);
    if (problem) return { ok: false, error: problem };
    const running = charter.genesis?.genesis ?? null;
    let carried: Genesis['carried'] = null;
    // The copies of an unordered epoch may differ, so none of them is its state (NC10).
    if (running && plan.state === 'carried' && !protocolNamed(running.protocol).isUnordered) {
      // An epoch without clients cannot change the state. It passes on the one that it got.
      const hasClients = !protocolNamed(running.protocol).instances;
      const end = hasClients ? await this.#end(running) : running.carried;
      if (!end && hasClients) return { ok: false, error: cannotEnd };
      carried = end && { cluster: genesisDigest(running), index: end.index, state: end.state };
    }
    const genesis: Genesis = {
      version: 1,
      room: charter.room,
      epoch: countAfter(running?.epoch ?? 0),
      protocol: plan.protocol,
      protocolVersion: protocolNamed(plan.protocol).version,
      profile: plan.profile,
      roster: isSharing(plan.protocol, plan.switches)
        ? [...plan.seats]
        : plan.seats.map(({ id, publicKey, name }) => ({ id, publicKey, name })),
      ...(protocolNamed(plan.protocol).isDealt && {
        deal: deal(
          plan.seats.map(({ publicKey }) => publicKey),
          this.#session.options.platform.randomBytes,
        ),
      }),
      carried,
      bug: plan.bug,
      switches: [...plan.switches],
      createdAt: this.#session.options.clock.wallClock(),
    };
    const signed = await signGenesis(genesis, this.#session.options.seat.signer);
    await this.#order((before) => {
      // Another facilitator has started an epoch meanwhile.
      if (before.genesis?.signature !== charter.genesis?.signature) return {};
      const { protocol, profile, switches } = genesis;
      // Drop the bots of other tabs that no longer have a seat.
      const isSeated = (id: string): boolean => plan.seats.some((seat) => seat.id === id);
      const bots = before.bots.filter(({ id, tab }) => tab === this.#session.id || isSeated(id));
      const ended = { frozen: null, byHand: false, partition: null };
      return { genesis: signed, protocol, profile, switches, bots, ...ended };
    });
    const isStarted = this.#session.charter?.genesis?.signature === signed.signature;
    return isStarted ? { ok: true } : { ok: false, error: notStarted };
  }

  /**
   * In a room too large for links between all, members without a seat hear by relay. That is never undone: people come
   * back, and links should not be made and dropped for each of them.
   */
  #relayWhenMany(): void {
    const { charter } = this.#session;
    if (this.#relays || !charter || charter.relayed) return;
    if (roomNow(this.#session).present.length <= linkedMax) return;
    this.#relays = true;
    void this.#order(() => ({ relayed: true }));
  }

  /** Two newcomers may draw the same name. The charter says who was first, so that all screens agree. */
  #drawForNewcomers(): void {
    const { charter, gossip } = this.#session;
    const drawn = new Set(charter?.moderation.drawn);
    if (drawn.size === 0 || drawn.size >= moderatedMax || this.#isDrawing) return;
    const people = gossip.members.present().map(({ id }) => id);
    if (people.every((id) => drawn.has(id))) return;
    this.#isDrawing = true;
    const drawing = this.moderate((before) => (before.drawn ? drawNames(people)(before) : {}));
    void drawing.finally(() => (this.#isDrawing = false));
  }

  #order(change: (charter: Charter) => Partial<Charter>): Promise<void> {
    return this.#session.gossip.keeper.order(change);
  }

  /** Makes the cluster commit its `stop`, and waits until enough replicas report the same final index and state. */
  async #end(running: Genesis): Promise<EndReport | null> {
    const session = this.#session;
    const { run } = session;
    if (!run) return null;
    const found = this.agreedEnd(run);
    if (found) return found;
    run.submit({ op: 'stop', successor: `epoch ${running.epoch + 1}` });
    const { clock } = session.options;
    const waitMs = Math.max(stopMsMin, stopRetriesMax * run.setting.timing.clientRetryTicks);
    return new Promise((resolve) => {
      const done = (end: EndReport | null): void => {
        stopListening();
        clock.clear(deadline);
        resolve(end);
      };
      const stopListening = session.listen(() => {
        const end = this.agreedEnd(run);
        if (end) done(end);
      });
      const deadline = clock.setTimeout(() => done(this.agreedEnd(run)), waitMs);
    });
  }

  /** Where the epoch ended; `null`: it goes on. */
  agreedEnd(run: EpochRun): EndReport | null {
    return agreedEndOf(this.#session.gossip.ends, run, this.#session.id);
  }
}

/** Why these seats lack BLS keys, in words, or `null`. Seats here have a key only if its proofs are valid. */
function shareKeysProblem({ protocol, switches, seats }: EpochPlan): string | null {
  if (!isSharing(protocol, switches)) return null;
  const without = seats.filter(({ shareKey }) => shareKey === undefined);
  if (without.length === 0) return null;
  const names = without.map(({ name }) => name).join(', ');
  return `These have not proved their BLS keys yet: ${names}. Try again, or use list certificates.`;
}

const notStarted =
  'The epoch did not start: another facilitator was faster, or you no longer lead this room.';

const cannotEnd =
  'The running cluster could not commit its end: it has no quorum or no leader. ' +
  'Heal the room and try again, or start the next epoch empty.';
