/** Two banks in a room. Ana's screen is the wall. Ben and Dan are in the first bank; Ben and Cleo have the bots. */
import { render } from 'svelte/server';
import { describe, expect, test } from 'vitest';
import { sumBalances } from '#features/banks/device/status-board.ts';
import {
  bankGameAtScene,
  initialBankGame,
  withNextBankPlayers,
  currentBankSceneOf,
  bankScenes,
  type BankSceneName,
} from '#features/banks/device/game.ts';
import { openBanks } from '#features/banks/ui/controller.ts';
import PhonePanel from '#features/banks/ui/PhonePanel.svelte';
import { describeBankScene } from '#features/banks/ui/round-text.ts';
import {
  presenceByAccount,
  describeTransfer,
  describeBanksProblem,
  type BankProtocolName,
} from '#features/banks/ui/view.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { roomsPageHash } from '../world/tab.ts';
import { requestEpoch } from './helpers/actions.ts';
import { pairRemote } from './helpers/lessons.ts';
import { sessionOf, viewOf, screenOn } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** Time for a helper to abort a transfer. */
const sceneMsMax = 25_000;
const fourPhones = { people: plainDevices(5) };

const tableOf = ({ screen }: Person) => present(screen?.activities.banks.instance);
const banksOn = ({ screen }: Person) => screen?.activities.banks.instance?.view;
const sceneOn = (person: Person) => currentBankSceneOf(tableOf(person).view.game).name;
const balancesOn = (one: Person) => banksOn(one)?.board.accounts.map(({ balance }) => balance);
const protocolsOn = (one: Person) => banksOn(one)?.board.clusters.map((bank) => bank?.protocol);

/** The words of the scene, and below them its trouble or its result. */
function captionOn(person: Person): string {
  const view = banksOn(person);
  if (!view) return '';
  const { text, result } = describeBankScene(view);
  return `${text} ${describeBanksProblem(view) || result}`;
}

function transferOn(person: Person): string {
  const view = banksOn(person);
  return view?.phone?.transfer ? describeTransfer(view.phone.transfer, view.names) : '';
}

/** The markup of *Your account*. */
function accountOn(person: Person): string {
  const model = tableOf(person);
  return render(PhonePanel, { props: { model, phone: present(model.view.phone) } }).body;
}

/** The audited sum, and that of the newest balances. */
const sumsOn = (one: Person) => [
  banksOn(one)?.board.audits.sum,
  sumBalances(balancesOn(one) ?? []),
];

const expectCaption = (room: SimulatedRoom, viewer: Person, words: string) =>
  expectText(room, () => captionOn(viewer), words, sceneMsMax);
const expectTransfer = (room: SimulatedRoom, payer: Person, words: string) =>
  expectText(room, () => transferOn(payer), words, sceneMsMax);

/** Opens the banks at `scene`, and waits until both work. The second has `protocol`, and the first Raft. */
async function startBanks(
  room: SimulatedRoom,
  scene: BankSceneName,
  protocol: BankProtocolName = 'raft',
) {
  const placeOf = ({ id }: { id: string }) =>
    room.people.findIndex((one) => sessionOf(one).id === id);
  const drawable = viewOf(room.founder).split.drawable.toSorted((a, b) => placeOf(a) - placeOf(b));
  const place = bankScenes.findIndex(({ name }) => name === scene);
  const game = bankGameAtScene(initialBankGame, place, Array<boolean>(drawable.length).fill(true));
  void openBanks(present(room.founder.screen).activities.banks, drawable, {
    protocols: ['raft', protocol],
    game,
  });
  await expectOnScreens(room, [room.founder], protocolsOn, ['raft', protocol]);
  await waitFor(room, screenWaitMsMax, () => banksOn(room.founder)?.board.audits.sum);
}

/** Goes to the next scene, which must be `scene` on all screens. */
async function turn(room: SimulatedRoom, lecturer: Person, scene: BankSceneName): Promise<void> {
  tableOf(lecturer).turn('next');
  await expectOnScreens(room, room.people, sceneOn, scene);
}

const pressForEverybody = (lecturer: Person): void =>
  tableOf(lecturer).updateGame((game) => ({ ...game, isAutomatic: true }));

function replaceParticipants(lecturer: Person): void {
  const { view, updateGame } = tableOf(lecturer);
  updateGame((game) => withNextBankPlayers(game, presenceByAccount(view.board)));
}

/** Waits until `payer` may pay, and resolves to the function that presses a button of that phone. */
async function phoneOf(room: SimulatedRoom, payer: Person) {
  await waitFor(room, screenWaitMsMax, () => banksOn(payer)?.phone?.mayPay);
  return tableOf(payer).withPhone;
}

describe('the rounds', () => {
  test('[SHS1] two groups become banks with their own protocols, and a payment crosses them', () =>
    inLobby(async (room, [wall, ben, cleo, dan, eva]) => {
      await startBanks(room, 'sumQuestion', 'zab');
      await expectOnScreens(room, room.people, screenOn, 'banks');
      expect(banksOn(wall)?.names).toEqual(['Ben', 'Cleo', 'Dan', 'Eva']);
      const groups = [ben, cleo, dan, eva].map(({ view }) => view?.header.protocol);
      expect(groups).toEqual(['raft', 'zab', 'raft', 'zab']);
      tableOf(ben).withPhone((phone) => (phone.votes[0] = 0));
      await expectOnScreens(room, [wall], (one) => banksOn(one)?.board.votes[0], [1, 0, 0]);

      await turn(room, wall, 'everybodyPays');
      (await phoneOf(room, ben))((phone) => phone.pay(1, 'nowhere'));
      await expectTransfer(room, ben, 'You paid Cleo');
      await expectOnScreens(room, room.people, balancesOn, [90, 110, 100, 100]);
      await turn(room, wall, 'sumVerdict');
      expect(banksOn(wall)?.board.votes[0]).toEqual([1, 0, 0]);

      void room.facilitatorActions.callBack();
      await expectOnScreens(
        room,
        room.people,
        ({ screen }) => screen?.activities.banks.config,
        null,
      );
      await expectOnScreens(room, [wall], ({ view }) => view?.split.disabledBecause, null);
    }, fourPhones));

  test('a teller who decides alone and walks away blocks the next payer', () =>
    inLobby(async (room, [wall, , , dan]) => {
      await startBanks(room, 'tellerAlone');
      pressForEverybody(wall);
      await expectCaption(room, wall, 'Held now: Ben and Cleo');
      await expectTransfer(room, dan, 'another transfer holds an account');
      await turn(room, wall, 'withRecord');
      await expectCaption(room, wall, 'No account is held');
    }, fourPhones));

  test('[SHS7] without commit wait, the later payment gets the earlier timestamp', () =>
    inLobby(async (room, [wall]) => {
      await startBanks(room, 'orderQuestion');
      await turn(room, wall, 'noWait');
      pressForEverybody(wall);
      await expectCaption(room, wall, 'Dan paid after Ben, but has a timestamp that is');
      for (const scene of ['longWait', 'shortWait', 'orderVerdict', 'free'] as const)
        await turn(room, wall, scene);
    }, fourPhones));
});

describe('people who come and go', () => {
  test('five people have accounts, and a latecomer only watches', () =>
    inLobby(
      async (room) => {
        await startBanks(room, 'everybodyPays');
        const late = room.invite();
        await expectOnScreens(room, [late], sumsOn, [500, 500]);
        const names = ['Ben', 'Cleo', 'Dan', 'Eva', 'Finn'];
        expect(banksOn(late)).toMatchObject({ names, phone: null, controlsGame: false });
      },
      { people: plainDevices(6) },
    ));

  test('a remote leads the game, and connects the banks when the wall is gone', () =>
    inLobby(async (room, [wall, , , dan]) => {
      const remote = await pairRemote(room);
      await startBanks(room, 'walkQuestion');
      await turn(room, wall, 'tellerAlone');
      await turn(room, remote, 'withRecord');
      wall.tab.close();
      await expectCaption(room, remote, 'The tab of Ana connects the banks, and does not answer.');
      tableOf(remote).takeOver();
      await expectCaption(room, remote, 'No account is held');
      await expectOnScreens(room, [remote], sumsOn, [400, 400]);
      replaceParticipants(remote);
      await expectCaption(room, dan, 'Cleo walks away again');
    }, fourPhones));

  test('a bank waits for the tab with its bots', () =>
    inLobby(async (room, [, , cleo, dan]) => {
      await startBanks(room, 'withRecord', 'pbft');
      const { address } = cleo.tab;
      cleo.tab.navigate(roomsPageHash);
      await expectCaption(room, dan, 'Hill Bank does not answer. Cleo must come back');
      cleo.tab.navigate(address);
      await expectCaption(room, dan, 'No account is held');
    }, fourPhones));
});

// A helper waits for 10 s, while both banks are audited all the time.
if (isFullSize)
  describe('helpers', () => {
    test('[SHS4] the hub reloads, and a helper settles the transfer of a closed tab', () =>
      inLobby(async (room, [wall, , cleo, dan]) => {
        await startBanks(room, 'free', 'zab');
        wall.tab.reload();
        await expectCaption(room, wall, 'No account is held');
        const withPhone = await phoneOf(room, dan);
        withPhone((phone) => phone.pay(3, 'after each step'));
        await expectTransfer(room, dan, 'Next it holds the second account');
        withPhone((phone) => phone.resume());
        await expectTransfer(room, dan, 'Next it takes a timestamp');
        dan.tab.close();
        (await phoneOf(room, cleo))((phone) => phone.pay(3, 'nowhere'));
        await expectTransfer(room, cleo, 'You paid Eva');
        await expectCaption(room, wall, 'No account is held');
        const statesOn = (one: Person) => banksOn(one)?.board.transfers.map(({ state }) => state);
        await expectOnScreens(room, [wall], statesOn, ['left', 'paid']);
        await expectOnScreens(room, [wall], balancesOn, [100, 90, 100, 110]);
        await expectOnScreens(room, [wall], sumsOn, [400, 400]);
      }, fourPhones));

    test('a reload ends a teller after both holds, and a helper in a bank with PBFT aborts its transfer', () =>
      inLobby(async (room, [wall, ben, cleo]) => {
        await startBanks(room, 'withRecord', 'pbft');
        expect(tableOf(cleo).hasBots).toBe(true);
        (await phoneOf(room, ben))((phone) => phone.payAsScripted());
        await expectTransfer(room, ben, 'Your teller has stopped');
        ben.tab.reload();
        await expectCaption(room, wall, 'A helper has aborted the transfer of Ben');
        expect(accountOn(ben)).toContain('You have had your turn');
      }, fourPhones));

    test('[SH5] a bank that starts empty is noticed, also after a reload of the hub, and the step starts again', () =>
      inLobby(async (room, [wall, ben]) => {
        await startBanks(room, 'withRecord');
        requestEpoch(ben, { state: 'empty' });
        await expectCaption(room, wall, 'River Bank has started empty');
        wall.tab.reload();
        await expectCaption(room, wall, 'River Bank has started empty');
        replaceParticipants(wall);
        await expectCaption(room, wall, 'No account is held');
        pressForEverybody(wall);
        await expectCaption(room, wall, 'A helper has aborted');
      }, fourPhones));
  });
