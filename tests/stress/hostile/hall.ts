/**
 * The hall of the attacked room: an honest guest, a hostile one and a removed one, as scripts at the real server. The
 * hostile ones send every row of the hall's table.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { hallBroadcastId } from '#signaling/rules/messages.ts';
import { HallGuest } from '#runtime/hall/guest.ts';
import { guestMessageRules } from '#runtime/hall/message-table.ts';
import { hallWriteLimits } from '#runtime/hall/write-queue.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { hallContentSchemas } from '#features/workshop/lessons/public-view.ts';
import {
  HallAttacker,
  attackerTextPrefix,
  hallMessageTypes,
  type HallMessageType,
} from '../../runtime/hall/attacker.ts';
import {
  openScriptedConnection,
  type ScriptedConnection,
} from '../../runtime/hall/scripted-connection.ts';
import type { SeededRandom } from '../random.ts';
import type { StressReport } from '../stress-report.ts';
import { sleep, pollUntil } from '../tab.ts';
import type { HostileRoom, MemberTab } from './room.ts';

/** The server passes on no more. A third of the rows are refused, which is within the host's budget for refusals. */
const turnMs = 1_000 / signalingRates.framesPerGuest.perSecond;
/** The share of the run after which the hostile guest floods. */
const floodAt = 0.75;
const floodFrames = 400;

interface Hostile extends ScriptedConnection {
  readonly attacker: HallAttacker;
}

interface Participants {
  readonly host: MemberTab;
  readonly honest: ScriptedConnection & { readonly guest: HallGuest };
  readonly hostile: Hostile;
  readonly removed: Hostile;
}

export class HallAttack {
  readonly #participants: Participants;
  readonly #random: SeededRandom;
  readonly #hostName: string;
  /** What the removed guest had got when the host knew of its removal. */
  readonly #removedHad: number;
  readonly #sent = new Map<HallMessageType, number>();
  readonly #answered = new Set<HallMessageType>();
  readonly #problems = new Set<string>();
  readonly #outcomes = new Map<number, string>();
  #looks = 0;
  #ranMs = 0;

  private constructor(participants: Participants, random: SeededRandom) {
    this.#participants = participants;
    this.#random = random;
    this.#hostName = participants.honest.guest.state.hostName;
    this.#removedHad = gotBy(participants.removed);
  }

  /** Opens a hall in which nobody of `room` is, lets the scripts enter, and removes one. */
  static async begin(room: HostileRoom, url: string, random: SeededRandom): Promise<HallAttack> {
    const host = room.honest[0] as MemberTab;
    const members = [...room.honest, room.hostile.watcher, room.hostile.seat].map(({ id }) => id);
    const { code, version } = await host.tab.inPage(async ({ synod }, ids) => {
      if (!synod.screen) throw new Error('the facilitator is in no room');
      const { config, seat, code } = synod.screen.session;
      await config.store.updateDoor((door) => ({ ...door, hall: { members: ids } }));
      const kept = await seat.get('version');
      return { code, version: String(kept.ok && kept.value) };
    }, members);
    // The server must have the order before the first script comes.
    await sleep(3_000);
    const place = { url, code, founder: host.id, version };
    const hostileNamed = async (name: string): Promise<Hostile> => {
      const scripted = await openScriptedConnection(name, place);
      const attacker = new HallAttacker(scripted, { code, host: host.id }, random.fork());
      scripted.enter();
      await pollUntil(`${name} has the hall key`, async () => {
        await attacker.send('hello');
        await sleep(1_000);
        return attacker.answers > 0;
      });
      return { ...scripted, attacker };
    };
    const scripted = await openScriptedConnection('honest in hall', place);
    const guest = new HallGuest({
      ...scripted,
      crypto: browserThreadPlatform.crypto,
      clock: new PlainClock(),
      schemas: hallContentSchemas,
    });
    scripted.enter();
    const hostile = await hostileNamed('hostile in hall');
    const removed = await hostileNamed('removed in hall');
    await host.tab.inPage(
      ({ synod }, id) => synod.screen?.facilitatorActions.remove(id),
      removed.identity.id,
    );
    await sleep(3_000);
    await pollUntil('the honest guest sees the cluster', () =>
      Promise.resolve(guest.state.cluster),
    );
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
      await this.#attack(hallMessageTypes[turn % hallMessageTypes.length] as HallMessageType);
      this.#lookAtHonest(turn);
    }
  }

  async judge(protocol: string, report: StressReport): Promise<void> {
    const { host, honest, hostile, removed } = this.#participants;
    const verdict = (title: string, checked: number, problems: Iterable<string>): void =>
      report.verdict({ title: `${protocol}, hall: ${title}`, checked, problems: [...problems] });
    const names = await host.tab.inPage(
      ({ synod }) => synod.screen?.session.moderation.hall.named.map(({ name }) => name) ?? [],
    );
    honest.guest.close();
    for (const { connection } of [honest, hostile, removed]) connection.leave();
    const sent = [...this.#sent.values()].reduce((all, one) => all + one, 0);
    const outcomes = [...this.#outcomes.values()].filter((outcome) => outcome !== 'waiting');
    report.figure(
      `${protocol}, hall`,
      `${sent} sent of ${this.#sent.size} rows; ${hostile.attacker.answers} answered; ` +
        `${outcomes.length} honest writes; guests: ${names.join(', ')}`,
    );
    const isOfGuest = (row: HallMessageType): boolean =>
      row in guestMessageRules && row !== 'sealed';
    verdict('each row is sent, and each row of a guest is answered', hallMessageTypes.length, [
      ...hallMessageTypes.filter((row) => !this.#sent.has(row)).map((row) => `no ${row} was sent`),
      ...hallMessageTypes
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

  async #attack(row: HallMessageType): Promise<void> {
    const { honest, hostile, removed } = this.#participants;
    const { attacker } = hostile;
    const before = attacker.answers;
    const others = [hallBroadcastId as MemberId, honest.identity.id];
    const isToOthers = !(row in guestMessageRules) && this.#random.chance(0.3);
    await attacker.send(row, isToOthers ? this.#random.some(others, 1)[0] : undefined);
    await removed.attacker.send(row);
    this.#sent.set(row, (this.#sent.get(row) ?? 0) + 1);
    await sleep(turnMs);
    if (attacker.answers > before) this.#answered.add(row);
    // A drawn status may have made it a screen, whose other messages would all be refused.
    if (row === 'status') attacker.sendStatus();
  }

  async #flood(): Promise<void> {
    const { attacker } = this.#participants.hostile;
    for (let i = 0; i < floodFrames; i++) await attacker.send(i % 2 === 0 ? 'hello' : 'write');
  }

  #lookAtHonest(turn: number): void {
    const { guest } = this.#participants.honest;
    const { isHostReachable, hostName, name, view, cluster, writes, writeAt } = guest.state;
    this.#looks++;
    if (!isHostReachable || hostName !== this.#hostName) this.#problems.add('it lost its host');
    // A hostile guest may write any value.
    const shown = JSON.stringify([name, view, cluster?.protocol, cluster?.scene]);
    if (shown.includes(attackerTextPrefix)) this.#problems.add(`it shows ${shown.slice(0, 200)}`);
    for (const { id, outcome } of writes) this.#outcomes.set(id, outcome.type);
    if (performance.now() > writeAt + hallWriteLimits.batchEveryMs)
      guest.write({ key: 'hall', value: `${turn}` });
  }
}

const gotBy = ({ attacker }: Hostile): number => attacker.answers + attacker.readable;
