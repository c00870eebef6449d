/** What a facilitator does in two banks. */
import { firstGame } from '#features/banks/device/game.ts';
import { openBanks } from '#features/banks/ui/controller.ts';
import { order, type Act } from './act.ts';
import { drawn } from './orders.ts';

export const bankActs = {
  banks: order(1, (context) => {
    const { banks } = context.screen.activities;
    if (banks.instance) return banks.instance.turn('next');
    const people = drawn(context);
    return (
      people !== null && openBanks(banks, people, { protocols: ['raft', 'raft'], game: firstGame })
    );
  }),
} satisfies Record<string, Act>;
