import { defineSubcommand } from '#cli/program.ts';

export const coinAttackCommand = () =>
  defineSubcommand('coin-attack', {
    summary: 'Plays the attack on the common coin',
    details:
      'It plays CCS1 against the real core, without the CONF phase and with it, on the same coins.',
    example: 'npm run lab -- coin-attack',
    exitStatus: { 0: 'both cases were played' },
  }).action(async () => {
    const { playCoinAttack } = await import('./play-coin-attack.ts');
    playCoinAttack();
  });
