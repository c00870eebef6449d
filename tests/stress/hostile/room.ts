/** A room with four honest tabs and three hostile ones. The hostile tabs have a browser of their own. */
import type { Page } from '@playwright/test';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ProfileName } from '#protocols/shared/contract/timing.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { StressBrowser } from '../browser.ts';
import type { SeededRandom } from '../random.ts';
import { StressRoom } from '../room.ts';
import { StressTab, pollUntil } from '../tab.ts';
import type { AttackPlan, AttackerRole } from './attacker.ts';
import type { HostilePage } from './page.ts';

/** With the hostile seat these are four, so f = 1. One more honest tab watches. */
const honestSeats = 3;
const linkMsMax = 120_000;
/** A tab that does not answer for this long has frozen or crashed. That ends the check. */
const frozenMs = 30_000;

export const attackerRoles: readonly AttackerRole[] = ['watcher', 'seat', 'removed'];
const hostileNames = ['hostile watcher', 'hostile seat', 'hostile guest'];
/** Free texts in the forged traces of this attacker begin with it. */
export const attackerMarkerOf = (role: AttackerRole): string => `§${role[0]}`;

export interface MemberTab {
  readonly tab: StressTab;
  readonly id: MemberId;
}

export interface HostileRoom {
  /** The first is the facilitator, and the last has no seat. */
  readonly honest: readonly (MemberTab & { readonly page: Page })[];
  readonly hostile: Readonly<Record<AttackerRole, MemberTab>>;
}

/** Like {@link StressTab.inPage}, for a page with the script of page.ts. */
export const inHostilePage = <A extends readonly unknown[], R>(
  { tab }: MemberTab,
  body: (page: HostilePage, ...given: A) => R,
  ...given: A
): Promise<Awaited<R>> => tab.inPage(body as Parameters<typeof tab.inPage<A, R>>[0], ...given);

export interface HostileRoomOptions {
  readonly protocol: ProtocolName;
  readonly profile: ProfileName;
  /** page.ts, bundled. */
  readonly script: string;
}

/** Adds the script of page.ts to `tabs`, and a time limit to every question. */
async function prepared(
  browser: StressBrowser,
  tabs: readonly StressTab[],
  script: string,
): Promise<StressTab[]> {
  for (const page of browser.pages) await page.evaluate(script);
  return tabs.map(
    ({ name }, i) =>
      new StressTab(name, (expression) =>
        inTime(name, (browser.pages[i] as Page).evaluate(expression)),
      ),
  );
}

function inTime(name: string, answer: Promise<unknown>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const frozen = new Error(`the tab of ${name} has not answered for ${frozenMs / 1_000} s`);
    const timer = setTimeout(() => reject(frozen), frozenMs);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

export async function openHostileRoom(
  browsers: Readonly<Record<'honest' | 'hostile', StressBrowser>>,
  { protocol, profile, script }: HostileRoomOptions,
): Promise<HostileRoom> {
  const honest = await prepared(
    browsers.honest,
    await browsers.honest.tabs(honestSeats + 1),
    script,
  );
  const others = await browsers.hostile.tabs(attackerRoles.length, 'hidden', hostileNames);
  const [watcher, seat, removed] = (await prepared(browsers.hostile, others, script)) as [
    StressTab,
    StressTab,
    StressTab,
  ];
  const all = [...honest, watcher, seat, removed];
  const seats = [...honest.slice(0, honestSeats), seat];
  await StressRoom.gather(seats, profile, protocol);
  const code = await seat.inPage(({ synod }) => synod.screen?.session.code ?? '');
  for (const tab of all) if (!seats.includes(tab)) await tab.joinRoom(code);
  for (const tab of all) {
    const isReady = async () =>
      (await tab.linked()) === all.length - 1 &&
      (await tab.inPage(({ synod }) => Boolean(synod.screen?.session.run)));
    await pollUntil(`${tab.name} is linked with everybody`, isReady, linkMsMax);
  }
  const memberOf = async (tab: StressTab) => ({ tab, id: (await tab.status()).id as MemberId });
  return {
    honest: await Promise.all(
      honest.map(async (tab, i) => ({
        ...(await memberOf(tab)),
        page: browsers.honest.pages[i] as Page,
      })),
    ),
    hostile: {
      watcher: await memberOf(watcher),
      seat: await memberOf(seat),
      removed: await memberOf(removed),
    },
  };
}

/**
 * Starts the attacks, and removes one attacker. That one goes on over the links that it keeps. The hostile watcher also
 * gets its key, and forwards messages that are signed with it.
 */
export async function beginAttack(
  { honest, hostile }: HostileRoom,
  random: SeededRandom,
): Promise<void> {
  const attackers = attackerRoles.map((role) => hostile[role].id);
  for (const member of honest) {
    await inHostilePage(
      member,
      ({ hostile, synod }, ids) => {
        if (synod.screen) hostile.monitor = new hostile.TabMonitor(synod.screen, ids);
      },
      attackers,
    );
  }
  const begin = (member: MemberTab, role: AttackerRole, forwardsFor: AttackPlan['forwardsFor']) =>
    inHostilePage(
      member,
      ({ hostile, synod }, plan) => {
        if (!synod.screen) throw new Error('the attacker is in no room');
        const attacker = new hostile.Attacker(synod.screen.session, plan);
        hostile.attackers.push(attacker);
        hostile.attacks.push(attacker.attack());
      },
      {
        role,
        forwardsFor,
        seed: random.fork().seed,
        mark: attackerMarkerOf(role),
        targets: honest.map(({ id }) => id),
      },
    );
  const key = await hostile.removed.tab.inPage(({ synod }) => [
    ...(synod.screen?.session.seat.identity.secretKey ?? []),
  ]);
  for (const role of attackerRoles) await begin(hostile[role], role, null);
  const { id } = hostile.removed;
  await honest[0]?.tab.inPage(
    ({ synod }, guest) => synod.screen?.facilitatorActions.remove(guest),
    id,
  );
  for (const member of honest) {
    await pollUntil(`${member.tab.name} knows of the removal`, () =>
      member.tab.inPage(
        ({ synod }, guest) => synod.screen?.session.door.removed.includes(guest) ?? false,
        id,
      ),
    );
    // Until now it was a watcher.
    await inHostilePage(member, ({ hostile }, guest) => hostile.monitor?.acceptedFrom(guest), id);
  }
  await begin(hostile.watcher, 'removed', key);
}

/** Only the tab's own attacker floods. */
export const setFlooding = (member: MemberTab, isFlooding: boolean): Promise<void> =>
  inHostilePage(
    member,
    ({ hostile: { attackers } }, is) => {
      if (attackers[0]) attackers[0].isFlooding = is;
    },
    isFlooding,
  );

/**
 * Presses the key for help, and closes its sheet again. Resolves to the ms from the moment at which the browser got the key
 * to the frame that shows the sheet. The page measures it, so the delays of this script do not count.
 */
export async function measureKeyLatency(page: Page): Promise<number> {
  const timeout = frozenMs;
  await page.bringToFront();
  const timing = await page.evaluateHandle(() => ({
    ms: new Promise<number>((resolve) => {
      const onKey = ({ timeStamp }: KeyboardEvent): void => {
        const onFrame = (): void => {
          if (!document.querySelector('dialog[open]')) return void requestAnimationFrame(onFrame);
          // A task after the frame's callbacks runs when the frame is drawn.
          setTimeout(() => resolve(performance.now() - timeStamp));
        };
        requestAnimationFrame(onFrame);
      };
      addEventListener('keydown', onKey, { capture: true, once: true });
    }),
  }));
  await page.keyboard.press('?');
  await page.waitForFunction(() => document.querySelector('dialog[open]'), null, { timeout });
  const ms = await timing.evaluate((one) => one.ms);
  await timing.dispose();
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => !document.querySelector('dialog[open]'), null, { timeout });
  return ms;
}
