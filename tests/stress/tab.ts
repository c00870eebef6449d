/** A tab of a running room, controlled by a check. */
import type { ProfileName } from '#protocols/shared/contract/timing.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type {
  TabEvidence,
  ProbedPage,
  LeaderObservation,
  TabStatus,
  WriterOptions,
} from './probe/types.ts';

/** Evaluates an expression in a page. Waits for promises, and returns the value as after JSON. */
export type PageEvaluator = (expression: string) => Promise<unknown>;

export class StressTab {
  readonly name: string;
  readonly #evaluate: PageEvaluator;

  constructor(name: string, evaluate: PageEvaluator) {
    this.name = name;
    this.#evaluate = evaluate;
  }

  /** Runs `body` in the page. It may only use its arguments and the page's own objects. */
  async inPage<A extends readonly unknown[], R>(
    body: (page: ProbedPage, ...given: A) => R,
    ...given: A
  ): Promise<Awaited<R>> {
    const list = given.map((one) => `, ${JSON.stringify(one)}`).join('');
    return (await this.#evaluate(`(${String(body)})(globalThis${list})`)) as Awaited<R>;
  }

  /** Opens a room that does not write by itself, and waits for its code. */
  async createRoom(): Promise<string> {
    await this.inPage(({ synod }, name) => synod.startRoom(name), this.name);
    const code = await this.#inside();
    await this.inPage(({ synod }) => synod.screen?.facilitatorActions.keepWriting(false));
    return code;
  }

  async joinRoom(code: string): Promise<void> {
    await this.inPage(({ synod }, room, name) => synod.join(room, name), code, this.name);
    await this.#inside();
  }

  async #inside(): Promise<string> {
    const code = await pollUntil(`${this.name} is in the room`, () =>
      this.inPage(({ synod }) => {
        if (synod.place.at === 'notice') throw new Error(JSON.stringify(synod.place));
        return synod.place.at === 'room' ? synod.place.code : null;
      }),
    );
    await this.inPage(({ probe }) => probe.attach());
    return code;
  }

  /** Number of working links. */
  linked(): Promise<number> {
    return this.inPage(({ synod }) => {
      const links = synod.screen?.session.mesh.links() ?? [];
      return links.filter(({ state }) => state === 'up').length;
    });
  }

  async startEpoch(profile: ProfileName, protocol: ProtocolName): Promise<void> {
    await this.inPage(
      async ({ synod }, chosen, rules) => {
        await synod.screen?.facilitatorActions.chooseProfile(chosen);
        await synod.screen?.facilitatorActions.chooseProtocol(rules);
        // Otherwise bots would join a small room.
        await synod.screen?.facilitatorActions.chooseSeats(1);
        await synod.screen?.facilitatorActions.start();
      },
      profile,
      protocol,
    );
  }

  status(): Promise<TabStatus> {
    return this.inPage(({ probe }) => probe.status());
  }

  /** Resolves to the wall-clock time of the crash. */
  crash(): Promise<number> {
    return this.inPage(({ probe }) => probe.crash());
  }

  restart(): Promise<void> {
    return this.inPage(async ({ synod }) => synod.screen?.session.run?.restart());
  }

  readJournal(): Promise<void> {
    return this.inPage(({ probe }) => probe.readJournal());
  }

  write(options: WriterOptions): Promise<void> {
    return this.inPage(({ probe }, wanted) => probe.write(wanted), options);
  }

  /** One more write. Resolves to the wall-clock time of its answer. */
  writeOnce(): Promise<number> {
    return this.inPage(({ writer }) => writer.once());
  }

  stopWriting(): Promise<void> {
    return this.inPage(({ probe }) => probe.stopWriting());
  }

  leaderAbove(term: number, ms: number): Promise<LeaderObservation | null> {
    return this.inPage(({ probe }, above, wait) => probe.leaderAbove(above, wait), term, ms);
  }

  evidence(): Promise<TabEvidence> {
    return this.inPage(({ probe }) => probe.evidence());
  }
}

const pollMs = 25;
/** Pauses are this many times as long as the answers took, so that the questions do not keep the tabs busy. */
const pauseToAsking = 9;
const pauseMsMax = 2_000;

export const sleep = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));

/** Repeats `ask` until the answer is neither `null` nor `false`. After a timeout, the error names `what`. */
export async function pollUntil<T>(
  what: string,
  ask: () => Promise<T | null | false>,
  ms = 60_000,
): Promise<T> {
  const deadline = performance.now() + ms;
  for (;;) {
    const askedAt = performance.now();
    const answer = await ask();
    if (answer !== null && answer !== false) return answer;
    const now = performance.now();
    if (now > deadline) throw new Error(`timeout after ${ms / 1_000} s: ${what}`);
    await sleep(Math.min(pauseMsMax, Math.max(pollMs, pauseToAsking * (now - askedAt))));
  }
}
