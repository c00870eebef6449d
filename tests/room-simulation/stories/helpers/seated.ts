/** Begins stories in which it matters who has which seat, because the seats take turns to lead. */
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { RoomSetup } from '../../classroom.ts';
import { inLobby, people, screensMsMax, waitFor } from './story.ts';

type Story = Parameters<typeof inLobby>[0];

interface Rules extends Partial<Pick<RoomSetup, 'pace' | 'switches'>> {
  readonly protocol: RoomProtocolName;
  /** By default, four. */
  readonly seats?: number;
}

/** Plays `story` in a running room whose seats are in the order Ana, Ben, Cleo, Dan. All have heard each other. */
export function inSeats(rules: Rules, story: Story, seed = 1): Promise<void> {
  const { protocol, pace = 'wifi', switches = [], seats = 4 } = rules;
  const start: Story = async (room) => {
    const { founder, orders } = room;
    const linked = () => founder.view?.members.filter(({ hasLinked }) => hasLinked).length;
    while (room.people.length < seats) {
      room.invite();
      await waitFor(room, screensMsMax, () => linked() === room.people.length);
    }
    void orders.chooseProtocol(protocol);
    void orders.chooseProfile(pace);
    for (const name of switches) void orders.turnSwitch(name, true);
    void orders.start();
    await waitFor(room, screensMsMax, () =>
      room.people.every(
        ({ view }) => view?.seats.filter(({ summary }) => summary).length === seats,
      ),
    );
    await story(room, [...room.people] as unknown as Parameters<Story>[1]);
  };
  return inLobby(start, { people: people(1) }, seed);
}
