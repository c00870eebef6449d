/**
 * The hall of the attacked room: an honest guest, a hostile one and a removed one, as scripts at the real server. The
 * hostile ones send every row of the hall's table.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { wholeHall } from '#signaling/rules/messages.ts';
import { HallGuest } from '#runtime/hall/guest.ts';
import { guestRows, refusalRate } from '#runtime/hall/table.ts';
import { writeLimits } from '#runtime/hall/writes.ts';
import { PlainClock } from '#runtime/tab/clock.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { hallSchemas } from '#features/workshop/lessons/public-view.ts';
import { HallAttacker, hallMark, hallRowNames, type HallRow } from '../../runtime/hall/attacker.ts';
import { scriptedLine, type ScriptedLine } from '../../runtime/hall/scripted-line.ts';
import type { Random } from '../random.ts';
import type { Report } from '../report.ts';
import { sleep, until } from '../tab.ts';
import type { HostileRoom, Member } from './room.ts';

/** A third of the rows are refused, so this stays within the budget for refusals. */
const turnMs = 500 / refusalRate.perSecond;
/** The share of the run after which the hostile guest floods. */
const floodAt = 0.75;
const floodFrames = 400;

interface Hostile extends ScriptedLine {
  readonly attacker: HallAttacker;
}

interface Cast {
  readonly host: Member;
  readonly honest: ScriptedLine & { readonly guest: HallGuest };
  readonly hostile: Hostile;
  readonly removed: Hostile;
}

export class HallAttack {
  readonly #cast: Cast;
  readonly #random: Random;
  readonly #hostName: string;
  /** What the removed guest had got when the host knew of its removal. */
  readonly #removedHad: number;
  readonly #sent = new Map<HallRow, number>();
  readonly #answered = new Set<HallRow>();
  readonly #problems = new Set<string>();
  readonly #outcomes = new Map<number, string>();
  #looks = 0;
  #ranMs = 0;

  private constructor(cast: Cast, random: Random) {
    this.#cast = cast;
    this.#random = random;
    this.#hostName = cast.honest.guest.state.hostName;
    this.#removedHad = gotBy(cast.removed);
  }

  /** Opens a hall in which nobody of `room` is, lets the scripts enter, and removes one. */
  static async begin(room: HostileRoom, url: string, random: Random): Promise<HallAttack> {
    const host = room.honest[0] as Member;
    const members = [...room.honest, room.hostile.watcher, room.hostile.seat].map(({ id }) => id);
    const { code, version } = await host.tab.inPage(async ({ synod }, ids) => {
      if (!synod.screen) throw new Error('the facilitator is in no room');
      const { configStore, options } = synod.screen.session;
      await configStore.orderDoor((door) => ({ ...door, hall: { members: ids } }));
      const kept = await options.seat.get('version');
      return { code: options.code, version: String(kept.ok && kept.value) };
    }, members);
    // The server must have the order before the first script comes.
    await sleep(3_000);
    const place = { url, code, founder: host.id, version };
    const hostileNamed = async (name: string): Promise<Hostile> => {
      const scripted = await scriptedLine(name, place);
      const attacker = new HallAttacker(scripted, { code, host: host.id }, random.fork());
      scripted.enter();
      await until(`${name} has the hall key`, async () => {
        await attacker.send('hello');
        await sleep(1_000);
        return attacker.answers > 0;
      });
      return { ...scripted, attacker };
    };
    const scripted = await scriptedLine('honest in hall', place);
    const guest = new HallGuest({
      ...scripted,
      crypto: browserThread.crypto,
      clock: new PlainClock(),
      schemas: hallSchemas,
    });
    scripted.enter();
    const hostile = await hostileNamed('hostile in hall');
    const removed = await hostileNamed('removed in hall');
    await host.tab.inPage(({ synod }, id) => synod.screen?.orders.remove(id), removed.identity.id);
    await sleep(3_000);
    await until('the honest guest sees the cluster', () => Promise.resolve(guest.state.cluster));
    return new HallAttack({ host, honest: { ...scripted, guest }, hostile, removed }, random);
  }

  async run(durationMs: number): Promise<void> {
    const startedAt = performance.now();
    let hasFlooded = false;
    for (let turn = 0; (this.#ranMs = performance.now() - startedAt) < durationMs; turn++) {
      if (!hasFlooded && this.#ranMs > floodAt * durationMs) {
        hasFlooded = true;
        await this.#flood();
      }
      await this.#attack(hallRowNames[turn % hallRowNames.length] as HallRow);
      this.#lookAtHonest(turn);
    }
  }

  async judge(protocol: string, report: Report): Promise<void> {
    const { host, honest, hostile, removed } = this.#cast;
    const verdict = (title: string, looked: number, problems: Iterable<string>): void =>
      report.verdict({ title: `${protocol}, hall: ${title}`, looked, problems: [...problems] });
    const names = await host.tab.inPage(
      ({ synod }) => synod.screen?.session.moderation.hall.named.map(({ name }) => name) ?? [],
    );
    honest.guest.close();
    for (const { line } of [honest, hostile, removed]) line.leave();
    const sent = [...this.#sent.values()].reduce((all, one) => all + one, 0);
    const outcomes = [...this.#outcomes.values()].filter((outcome) => outcome !== 'waiting');
    report.figure(
      `${protocol}, hall`,
      `${sent} sent of ${this.#sent.size} rows; ${hostile.attacker.answers} answered; ` +
        `${outcomes.length} honest writes; guests: ${names.join(', ')}`,
    );
    const isOfGuest = (row: HallRow): boolean => row in guestRows && row !== 'sealed';
    verdict('each row is sent, and each row of a guest is answered', hallRowNames.length, [
      ...hallRowNames.filter((row) => !this.#sent.has(row)).map((row) => `no ${row} was sent`),
      ...hallRowNames
        .filter((row) => isOfGuest(row) && !this.#answered.has(row))
        .map((row) => `no ${row} was answered`),
    ]);
    verdict(
      'the honest guest keeps its host, and sees nothing forged',
      this.#looks,
      this.#problems,
    );
    verdict(
      'its writes are answered',
      outcomes.length,
      outcomes.filter((outcome) => outcome !== 'answered'),
    );
    const more = gotBy(removed) - this.#removedHad;
    verdict(
      'the removed guest reads nothing more',
      sent,
      more > 0 ? [`it got ${more} frames`] : [],
    );
  }

  async #attack(row: HallRow): Promise<void> {
    const { honest, hostile, removed } = this.#cast;
    const { attacker } = hostile;
    const before = attacker.answers;
    const others = [wholeHall as MemberId, honest.identity.id];
    const isToOthers = !(row in guestRows) && this.#random.chance(0.3);
    await attacker.send(row, isToOthers ? this.#random.some(others, 1)[0] : undefined);
    await removed.attacker.send(row);
    this.#sent.set(row, (this.#sent.get(row) ?? 0) + 1);
    await sleep(turnMs);
    if (attacker.answers > before) this.#answered.add(row);
    // A drawn status may have made it a screen, whose other messages would all be refused.
    if (row === 'status') attacker.sayStatus();
  }

  async #flood(): Promise<void> {
    const { attacker } = this.#cast.hostile;
    for (let i = 0; i < floodFrames; i++) await attacker.send(i % 2 === 0 ? 'hello' : 'write');
  }

  #lookAtHonest(turn: number): void {
    const { guest } = this.#cast.honest;
    const { isHostHeard, hostName, name, view, cluster, writes, writeAt } = guest.state;
    this.#looks++;
    if (!isHostHeard || hostName !== this.#hostName) this.#problems.add('it lost its host');
    // A hostile guest may write any value.
    const shown = JSON.stringify([name, view, cluster?.protocol, cluster?.scene]);
    if (shown.includes(hallMark)) this.#problems.add(`it shows ${shown.slice(0, 200)}`);
    for (const { id, outcome } of writes) this.#outcomes.set(id, outcome.type);
    if (performance.now() > writeAt + writeLimits.batchEveryMs)
      guest.write({ key: 'hall', value: `${turn}` });
  }
}

const gotBy = ({ attacker }: Hostile): number => attacker.answers + attacker.readable;
