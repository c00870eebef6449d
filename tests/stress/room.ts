/** A room of real tabs: opens it, puts it under load, waits until it is idle, and collects the evidence. */
import type { ProfileName } from '#protocols/shared/contract/timing.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { TabEvidence, TabStatus } from './probe/types.ts';
import { sleep, pollUntil, type StressTab } from './tab.ts';

/** Waiting times in ms. The machine may be busy with other things. */
const linkMsMax = 240_000;
const restMsMax = 120_000;
/** Longer than the 250 ms between two updates of the store on a screen. */
const storeMs = 1_000;

export interface WriteLoad {
  /** Writes in flight per tab. */
  readonly inFlight: number;
  /** Mean pause in ms between an answer and the next write. */
  readonly thinkMs: number;
}

/** Keys per tab: few enough that a screen shows the whole store. */
const keysPerTab = 32;

export class StressRoom {
  readonly tabs: readonly StressTab[];

  private constructor(tabs: readonly StressTab[]) {
    this.tabs = tabs;
  }

  /** Puts `tabs` into a room, waits until all are linked with each other, and starts an epoch with a seat for each. */
  static async gather(
    tabs: readonly StressTab[],
    profile: ProfileName,
    protocol: ProtocolName = 'raft',
  ): Promise<StressRoom> {
    const [facilitator, ...others] = tabs;
    if (!facilitator) throw new Error('a room needs a tab');
    const code = await facilitator.createRoom();
    for (const tab of others) await tab.joinRoom(code);
    for (const tab of tabs) {
      const full = async () => (await tab.linked()) === tabs.length - 1;
      await pollUntil(`${tab.name} is linked with everybody`, full, linkMsMax);
    }
    const room = new StressRoom(tabs);
    await facilitator.startEpoch(profile, protocol);
    await room.atRest();
    return room;
  }

  statuses(): Promise<TabStatus[]> {
    return Promise.all(this.tabs.map((tab) => tab.status()));
  }

  async startWriting({ inFlight, thinkMs }: WriteLoad): Promise<void> {
    for (const tab of this.tabs) {
      await tab.write({ tag: tab.name, inFlight, thinkMs, keys: keysPerTab });
    }
  }

  /** Waits until every replica runs and follows one leader. */
  async steady(): Promise<TabStatus> {
    return this.until('every replica follows one leader', async () => {
      const all = await this.statuses();
      const leader = all.find(({ role }) => role === 'leader');
      const agreed = all.every((s) => s.term === leader?.term && s.leader === leader.id);
      return leader && agreed ? leader : null;
    });
  }

  /** Waits until every replica has committed all entries and every write is answered. */
  async atRest(): Promise<void> {
    const resting = async (): Promise<boolean> => {
      const all = await this.statuses();
      const last = all[0]?.lastIndex;
      return all.every(
        ({ role, commitIndex, lastIndex, submitted, answered }) =>
          role !== null && lastIndex === last && commitIndex === last && submitted === answered,
      );
    };
    await this.until('the room is at rest', resting, restMsMax);
  }

  /** Like {@link pollUntil}; an error also describes the state of every tab. */
  async until<T>(what: string, ask: () => Promise<T | null | false>, ms?: number): Promise<T> {
    try {
      return await pollUntil(what, ask, ms);
    } catch (error) {
      const tabs = (await this.statuses()).map((status, i) => {
        const { condition, role, term, commitIndex, lastIndex, submitted, answered } = status;
        const log = `committed ${commitIndex} of ${lastIndex}, answered ${answered} of ${submitted}`;
        return `  ${this.tabs[i]?.name}: ${condition}, ${role} of term ${term}, ${log}`;
      });
      throw new Error(`${String(error)}\n${tabs.join('\n')}`, { cause: error });
    }
  }

  /** Ends the load, restarts crashed replicas, waits until the room is idle, and collects all evidence. */
  async settle(): Promise<TabEvidence[]> {
    for (const tab of this.tabs) {
      await tab.stopWriting();
      if ((await tab.status()).condition === 'crashed') await tab.restart();
    }
    await this.steady();
    await this.atRest();
    await sleep(storeMs);
    return Promise.all(this.tabs.map((tab) => tab.evidence()));
  }

  tabOf(id: string, statuses: readonly TabStatus[]): StressTab {
    const tab = this.tabs[statuses.findIndex((status) => status.id === id)];
    if (!tab) throw new Error(`nobody is ${id}`);
    return tab;
  }
}
