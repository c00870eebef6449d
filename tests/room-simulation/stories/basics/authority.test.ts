/** Authority comes only from the founder: what guests, deputies, a second device and the server can do. */
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { expect, test } from 'vitest';
import { policyText, type SignedPolicy } from '#signaling/rules/signed-policy.ts';
import type { MessageToTab } from '#signaling/rules/messages.ts';
import { roomAbandonedAfterMs } from '#runtime/room/config/facilitator-presence.ts';
import { describeFacilitatorAbsence, describeFreeze } from '#ui/cluster/status/status-text.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { writeKey } from '../helpers/actions.ts';
import { epochOn, memberNamesOn, sessionOf, viewOf } from '../helpers/screen.ts';
import { expectOnScreens, inLobby, inRoom, waitFor } from '../helpers/story.ts';

const facilitatorsOn = ({ view }: Person) =>
  view?.header.facilitation.facilitators.map(({ name }) => name);
const pairingOn = (person: Person) => viewOf(person).header.facilitation.pairing;
const ordersOf = ({ screen }: Person) => present(screen).facilitatorActions;
const isFrozenOn = ({ view }: Person) => view?.header.frozen;

test('[T1] a guest cannot throw the founder out, by an order or by a goodbye', () =>
  inLobby(async (room, [ana, ben, cleo]) => {
    const session = sessionOf(cleo);
    const linksOn = ({ view }: Person) =>
      view?.members.filter(({ link }) => link?.state === 'up').length;
    await expectOnScreens(room, room.people, linksOn, 2);
    const real = await waitFor(room, 1_000, () => session.config.store.newest);
    void ordersOf(cleo).delegate(session.id);
    void ordersOf(cleo).remove(session.founder);
    const door = { ...real.policy.door, removed: [session.founder] };
    const delegation = { ...real.policy.delegation, edition: 9, deputies: [session.id] };
    for (const policy of [
      { ...real.policy, number: 999, door },
      { ...real.policy, delegation },
    ]) {
      session.network.router.broadcast({ type: 'roomConfig', signed: { ...real, policy } });
    }
    const refusedOn = (person: Person) =>
      sessionOf(person).network.guard.budgets.refused.get(session.id);
    await expectOnScreens(room, [ana, ben], refusedOn, 2);
    session.leave('a facilitator removed this member');
    cleo.tab.close();
    await expectOnScreens(room, [ana, ben], memberNamesOn, ['Ana', 'Ben']);
    await expectOnScreens(room, [ana, ben], facilitatorsOn, ['Ana']);
  }));

/** The room's next order, signed by `signer`. It opens the hall, and only facilitators stay members. */
async function hallOrderBy(room: SimulatedRoom, signer: Person): Promise<SignedPolicy> {
  const { policy, seat } = sessionOf(signer);
  const { delegation, number, door, roomConfig } = present(policy);
  const unsigned = {
    delegation,
    number: number + 1,
    door: { ...door, hall: { members: [] } },
    roomConfig,
    signerKey: bytesToHex(seat.signer.publicKey),
  };
  const signing = seat.signer.sign(utf8ToBytes(policyText(unsigned)));
  await room.pass(10);
  return { ...unsigned, signature: bytesToHex(await signing) };
}

test('[T1] a member follows the server into the hall only for an order that a facilitator has signed', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const session = sessionOf(ben);
    const sendToHall = async (policy: SignedPolicy): Promise<void> => {
      const { founder, code } = session;
      const message: MessageToTab = { type: 'inHall', code, founder, policy };
      const socket = present(present(ben.tab.page).sockets.findLast(({ isOpen }) => isOpen));
      socket.far.send(JSON.stringify(message));
      await room.pass(2_000);
    };
    const forged = await hallOrderBy(room, cleo);
    const real = await hallOrderBy(room, ana);
    for (const policy of [forged, { ...forged, signerKey: real.signerKey }]) {
      await sendToHall(policy);
      expect(ben.sessions.includes(session)).toBe(true);
    }
    await writeKey(room, ben, 'stayed');
    await sendToHall(real);
    expect(ben.sessions.includes(session)).toBe(false);
  }));

/** The founder offers a code, and `phone` sends it. Resolves when the phone shows its number. */
async function askToPair(room: SimulatedRoom, phone: Person) {
  room.facilitatorActions.offerPairing();
  const code = await waitFor(room, 1_000, () => {
    const pairing = pairingOn(room.founder);
    return pairing.step === 'offering' && pairing.code;
  });
  ordersOf(phone).askPairing(code);
  const number = await waitFor(room, 3_000, () => {
    const pairing = pairingOn(phone);
    return pairing.step === 'comparing' && pairing.number;
  });
  return { code, number };
}

test('[T1] a second device that is withdrawn at once does not ask again', () =>
  inLobby(async (room, [, , phone]) => {
    const { number } = await askToPair(room, phone);
    void room.facilitatorActions.confirmPairing(number);
    await room.pass(100);
    expect(sessionOf(phone).isFacilitator).toBe(true);
    void room.facilitatorActions.withdraw(sessionOf(phone).id);
    await room.pass(5_000);
    expect(facilitatorsOn(phone)).toEqual(['Ana']);
    expect(pairingOn(phone)).toEqual({ step: 'idle' });
  }));

test('[T1] a second device and a deputy lead at once, until the founder withdraws them', () =>
  inLobby(async (room, [ana, ben, phone]) => {
    const { code, number } = await askToPair(room, phone);
    const only = { name: phone.name, number };
    await expectOnScreens(room, [ana], pairingOn, {
      step: 'offering',
      code,
      only,
      isContested: false,
    });
    void room.facilitatorActions.confirmPairing(number);
    await expectOnScreens(room, [ana, phone], pairingOn, { step: 'idle' });
    void ordersOf(phone).start();
    await expectOnScreens(room, room.people, epochOn, 1);

    void room.facilitatorActions.delegate(sessionOf(ben).id);
    await expectOnScreens(room, room.people, ({ view }) => view?.header.facilitator, true);
    void ordersOf(ben).freeze(true);
    await expectOnScreens(room, room.people, isFrozenOn, true);

    for (const deputy of [ben, phone]) void room.facilitatorActions.withdraw(sessionOf(deputy).id);
    await expectOnScreens(room, room.people, facilitatorsOn, ['Ana']);
    await expectOnScreens(room, [ben, phone], ({ view }) => view?.header.facilitator, false);
    void ordersOf(ben).freeze(false);
    await room.pass(1_000);
    expect(room.people.map(isFrozenOn)).toEqual([true, true, true]);
  }));

test('[T1] without facilitators the cluster runs on, nobody leads it, and people move together', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const { code } = viewOf(ana).header;
    void room.facilitatorActions.freeze(true);
    await expectOnScreens(room, [ben, cleo], isFrozenOn, true);
    expect(describeFreeze(viewOf(cleo).header).reason).toMatch(/wait until Ana unfreezes it/);
    ana.tab.close();
    await room.pass(roomAbandonedAfterMs);
    const mayMove = ({ view }: Person) => view?.header.facilitation.mayMove;
    await expectOnScreens(room, [ben, cleo], mayMove, true);
    for (const { header } of [viewOf(ben), viewOf(cleo)]) {
      expect(describeFacilitatorAbsence(present(header.facilitation.absence), header)).toMatch(
        /^Ana, who runs this room, has been gone for .* The freeze has ended. The cluster runs on/,
      );
    }
    await writeKey(room, cleo, 'without', 15_000);
    expect([ben, cleo].map(facilitatorsOn)).toEqual([['Ana'], ['Ana']]);

    void ben.tab.app?.openNewRoom();
    const invitation = await waitFor(room, 5_000, () =>
      cleo.view?.header.facilitation.invitations.at(0),
    );
    expect(invitation.name).toBe('Ben');
    expect(invitation.code).not.toBe(code);
    void cleo.tab.app?.acceptInvitation(invitation);
    await expectOnScreens(room, [ben, cleo], ({ tab }) => tab.address, `#/r/${invitation.code}`);
    await expectOnScreens(room, [ben, cleo], memberNamesOn, ['Ben', 'Cleo']);
    await expectOnScreens(room, [ben, cleo], facilitatorsOn, ['Ben']);
  }));
