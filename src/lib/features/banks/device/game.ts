/** The three rounds, scene by scene. `features/banks/ui/round-text.ts` has their texts. */
import type { BankSwitches, BankGame } from './messages.ts';

/** Every payment of the game. */
export const paymentAmount = 10;
export const bankRoundCount = 3;

/** The largest offset of a clock that keeps its promise, in ε. The rest of ε is for the error of measuring. */
export const honestClockSkew = 0.8;

/** A payment that a scene asks for. `payer` and `payee` are indices of the game's `participants`. */
export interface ScriptedPayment {
  readonly payer: number;
  readonly payee: number;
  /** The offset of the payer's clock, in ε. */
  readonly skew: number;
  /** Whether the teller stops after both holds, and can only walk away. */
  readonly walksAway: boolean;
}

export interface BankScene {
  readonly name: string;
  /** From 0; `null` after the rounds. */
  readonly round: number | null;
  readonly kind: 'question' | 'play' | 'verdict';
  /** `null`: it keeps the accounts of the scene before. */
  readonly switches: BankSwitches | null;
  /** A person starts the first, and the second follows as soon as that has ended. If empty, everybody may pay. */
  readonly scriptedPayments: readonly ScriptedPayment[];
}

const defaultSwitches: BankSwitches = { epsilonMs: 100, hasRecord: true, hasCommitWait: true };

const abandonedPayments: readonly ScriptedPayment[] = [
  { payer: 0, payee: 1, skew: 0, walksAway: true },
  { payer: 2, payee: 1, skew: 0, walksAway: false },
];
/** With a common account, SH8 would put the timestamps in order. */
const skewedPayments: readonly ScriptedPayment[] = [
  { payer: 0, payee: 1, skew: honestClockSkew, walksAway: false },
  { payer: 2, payee: 3, skew: -honestClockSkew, walksAway: false },
];

const question = <N extends string>(name: N, round: number) =>
  ({ name, round, kind: 'question', switches: defaultSwitches, scriptedPayments: [] }) as const;
const verdict = <N extends string>(name: N, round: number) =>
  ({ name, round, kind: 'verdict', switches: null, scriptedPayments: [] }) as const;
const play = <N extends string>(
  name: N,
  round: number | null,
  change: Partial<BankSwitches> = {},
  scriptedPayments: readonly ScriptedPayment[] = [],
) =>
  ({
    name,
    round,
    kind: 'play',
    switches: { ...defaultSwitches, ...change },
    scriptedPayments,
  }) as const;

export const bankScenes = [
  question('sumQuestion', 0),
  play('everybodyPays', 0),
  verdict('sumVerdict', 0),
  question('walkQuestion', 1),
  play('tellerAlone', 1, { hasRecord: false }, abandonedPayments),
  play('withRecord', 1, {}, abandonedPayments),
  verdict('walkVerdict', 1),
  question('orderQuestion', 2),
  play('noWait', 2, { epsilonMs: 5_000, hasCommitWait: false }, skewedPayments),
  play('longWait', 2, { epsilonMs: 5_000 }, skewedPayments),
  play('shortWait', 2, {}, skewedPayments),
  verdict('orderVerdict', 2),
  play('free', null),
] as const satisfies readonly BankScene[];

export type BankSceneName = (typeof bankScenes)[number]['name'];

export const currentBankSceneOf = ({
  scene,
}: BankGame): BankScene & { readonly name: BankSceneName } => bankScenes[scene] ?? bankScenes[0];

export const initialBankGame: BankGame = {
  scene: 0,
  ledger: 1,
  switches: defaultSwitches,
  participants: [0, 1, 2, 3],
  isAutomatic: false,
};

/** The scripted payments that the present accounts were opened for. A verdict still shows the scene before it. */
export const ledgerScriptedPaymentsOf = ({ scene }: BankGame): readonly ScriptedPayment[] =>
  bankScenes.slice(0, scene + 1).findLast(({ switches }) => switches)?.scriptedPayments ?? [];

/** The next people from the account `from` on. The two payers are here if possible. */
function participantsFrom(from: number, isHere: readonly boolean[]): BankGame['participants'] {
  const numbers = isHere.map((_, i) => (from + i) % isHere.length);
  const [first = 0, second = 1, third = 2, fourth = 3] = [
    ...numbers.filter((number) => isHere[number]),
    ...numbers.filter((number) => !isHere[number]),
  ];
  return isHere[third] || !isHere[second]
    ? [first, second, third, fourth]
    : [first, third, second, fourth];
}

/**
 * The game at the start of the scene with this place, also if it is the present one.
 *
 * @param isHere by account
 */
export function bankGameAtScene(
  game: BankGame,
  scene: number,
  isHere: readonly boolean[],
): BankGame {
  const switches = bankScenes[scene]?.switches;
  if (!switches) return { ...game, scene, isAutomatic: false };
  const participants = participantsFrom(game.participants[0], isHere);
  return { scene, ledger: game.ledger + 1, switches, participants, isAutomatic: false };
}

/** The same scene with fresh accounts and the next people. So a payer who is gone, or does not press, stops nobody. */
export const withNextBankPlayers = (game: BankGame, isHere: readonly boolean[]): BankGame => ({
  ...game,
  ledger: game.ledger + 1,
  participants: participantsFrom(game.participants[0] + 1, isHere),
});

/** A hold of the old rules must not meet a helper of the new ones, so the accounts begin anew. */
export const withBankSwitches = (game: BankGame, change: Partial<BankSwitches>): BankGame => ({
  ...game,
  ledger: game.ledger + 1,
  switches: { ...game.switches, ...change },
});
