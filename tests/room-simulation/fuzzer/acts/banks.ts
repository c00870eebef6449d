/** What a facilitator does in two banks. */
import { initialBankGame } from '#features/banks/device/game.ts';
import { openBanks } from '#features/banks/ui/controller.ts';
import { facilitatorFuzzAction, type FuzzAction } from './fuzz-action.ts';
import { shuffledGroupCandidates } from './facilitator.ts';

export const bankFuzzActions = {
  banks: facilitatorFuzzAction(1, (context) => {
    const { banks } = context.screen.activities;
    if (banks.instance) return banks.instance.turn('next');
    const people = shuffledGroupCandidates(context);
    return (
      people !== null &&
      openBanks(banks, people, { protocols: ['raft', 'raft'], game: initialBankGame })
    );
  }),
} satisfies Record<string, FuzzAction>;
