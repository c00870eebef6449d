/** Guests who do not obey while the room is split. */
import { expect, test, vi } from 'vitest';
import type { GroupFollower } from '#runtime/groups/follower.ts';
import { signGenesis, signRoomConfig, type RoomConfig } from '#runtime/room/config/room-config.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { performAction } from './helpers/actions.ts';
import {
  expectCommittingGroups,
  groupWaitMsMax,
  peopleInGroup,
  splitIntoGroups,
} from './helpers/groups.ts';
import { sessionOf } from './helpers/screen.ts';
import { enterWithKeys } from './helpers/scripted-keys.ts';
import { expectOnScreens, inLobby, plainDevices, waitFor } from './helpers/story.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';

/** Five guests, of whom the story gets the three of group 1. */
const inGroup = (
  story: (room: SimulatedRoom, first: Person, second: Person, third: Person) => Promise<void>,
) =>
  inLobby(
    async (room) => {
      await splitIntoGroups(room, 'raft', [3, 2]);
      const [first, second, third] = peopleInGroup(room, 1);
      await story(room, present(first), present(second), present(third));
    },
    { people: plainDevices(6) },
  );

test('[T1] a phone refuses each order of its first member that a group does not need', () =>
  inGroup(async (room, first, second) => {
    const { id, config, network, seat } = sessionOf(first);
    const { signer } = seat;
    const { roomConfig, policy } = present(config.store.newest);
    const victim = sessionOf(second);
    const isFollowed = async (
      change: Partial<RoomConfig> | Promise<Partial<RoomConfig>>,
      door = policy.door,
    ) => {
      const terms = { delegation: policy.delegation, number: policy.number + 1, door };
      void Promise.resolve(change)
        .then((fields) => signRoomConfig({ ...roomConfig, ...fields }, terms, signer))
        .then((signed) => network.router.broadcast({ type: 'roomConfig', signed }));
      await room.pass(500);
      return victim.policy?.number === terms.number;
    };
    expect(await isFollowed({ frozen: 1 })).toBe(false);
    expect(await isFollowed({ partition: [[id], [victim.id]] })).toBe(false);
    expect(await isFollowed({ presenter: id })).toBe(false);
    expect(await isFollowed({ bots: [{ id: victim.id, tab: id, name: 'Bot 1' }] })).toBe(false);
    expect(await isFollowed({}, { ...policy.door, removed: [victim.id] })).toBe(false);
    const changes: Partial<Genesis>[] = [
      { protocol: 'vr' },
      { profile: { tripMs: 5_000 } },
      { repeatsLie: true },
      { autoSwitches: ['pre-vote'] },
    ];
    for (const change of changes) {
      const changed = { ...present(roomConfig.genesis).genesis, ...change };
      const next = { draft: { ...changed, epoch: changed.epoch + 1 }, bots: [], toHall: [] };
      const signed = signGenesis(changed, signer).then((genesis) => ({ genesis }));
      expect([await isFollowed(signed), await isFollowed({ next })]).toEqual([false, false]);
    }
    expect(await isFollowed({})).toBe(true);

    const read = vi.spyOn(victim.recordings.incarnations, 'read');
    network.router.send(victim.id, { type: 'recordingWanted', first: 0 });
    await room.pass(1_000);
    expect(read).not.toHaveBeenCalled();
  }));

if (isFullSize) {
  test('a phone ends a forbidden lie and drops a removed person, although its first member repeats no order', () =>
    inGroup(async (room, first, second, third) => {
      const { config } = sessionOf(first);
      for (const method of ['update', 'updateDoor', 'updateWithDoor'] as const)
        vi.spyOn(config.store, method).mockResolvedValue();
      performAction(second, {
        type: 'setDevice',
        device: { disk: { type: 'lying' } },
      });
      void room.facilitatorActions.allowLies(false);
      await expectOnScreens(room, [second], (on) => sessionOf(on).controls.device.disk, null);

      const { id } = sessionOf(third);
      // This tab does not leave its group when it is removed.
      vi.spyOn(present(third.tab.app?.groupActions) as GroupFollower, 'close').mockReturnValue();
      void room.facilitatorActions.remove(id);
      await room.pass(2_000);
      expect(sessionOf(second).network.relays.messenger.linked()).toEqual([sessionOf(first).id]);
    }));

  test('a person whom the first member calls a bot keeps the name on the wall', () =>
    inGroup(async (room, first, second) => {
      const { config, run, seat } = sessionOf(first);
      const { genesis } = present(run);
      const seatNames = genesis.roster.map(({ id }, i) => ({ id, name: `Bot ${i}` }));
      void signGenesis({ ...genesis, epoch: 9 }, seat.signer).then((signed) =>
        config.store.update(() => ({ genesis: signed, seatNames })),
      );
      await room.pass(5_000);
      expect(second.view?.header.epoch).toBe(9);
      await expectCommittingGroups(room, [3, 2]);
    }));

  test('a person who has moved cannot become a screen, to get the board and more moves', () =>
    inLobby(async (room, [, ben]) => {
      const inBigRoom = sessionOf(ben);
      await splitIntoGroups(room, 'raft', [1, 1]);
      const number = ben.groups?.place?.number === 1 ? 2 : 1;
      ben.tab.app?.groupActions?.choose(number);
      await room.pass(2_000);
      inBigRoom.presence.setWantsSeat(false);
      await room.pass(2_000);
      expect(ben.groups).toMatchObject({ place: { number }, board: null });
    }));

  test('a first member who starts no cluster is replaced', () =>
    inGroup(async (room, first, second) => {
      const old = sessionOf(first);
      void room.facilitatorActions.setGroupProtocol('vr');
      const isInNewRoom = () => first.sessions[0] !== old && first.sessions[0]?.founder === old.id;
      for (let ms = 0; ms < 5_000 && !isInNewRoom(); ms++) await room.pass(1);
      vi.spyOn(sessionOf(first).config.store, 'updateWithDoor').mockResolvedValue();
      await waitFor(room, groupWaitMsMax, () => second.groups?.place?.founder !== old.id);
      await expectCommittingGroups(room, [3, 2]);
    }));

  test('a person among earlier keys that never enter their groups gets a cluster, and a removal frees their places', () =>
    inLobby(
      async (room) => {
        void room.facilitatorActions.setHall(true);
        const keys = await enterWithKeys(room, 'Key', 9);
        const ben = room.invite();
        await waitFor(room, groupWaitMsMax, () => ben.guest?.state.name);
        void room.facilitatorActions.split({ protocol: 'raft', instruction: '' });
        await waitFor(room, 30_000, () => ben.view?.store.total);
        for (const { id } of keys) void room.facilitatorActions.remove(id);
        await expectCommittingGroups(room, [1]);
      },
      { people: plainDevices(1) },
    ));
}
