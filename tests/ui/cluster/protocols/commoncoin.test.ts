/** What the pictures of the common coin say at the stops of its scenarios. */
import { expect, test } from 'vitest';
import {
  coinAttackScript,
  falseShareScript,
  ticksPerPart,
} from '#protocols/commoncoin/faults/schedules.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { describeCoin, coinRoundsOf } from '#ui/cluster/protocols/commoncoin/rounds.ts';
import { playTimeline } from '../../screens/alone/timeline-helpers.ts';

async function shown(script: Script, parts: number): Promise<string> {
  const until = parts * ticksPerPart;
  const { run } = await playTimeline({
    ...script,
    steps: script.steps.filter(({ at }) => at <= until),
    until,
  });
  const { round, binding, envelope } =
    coinRoundsOf(run.moments.at(-1)?.picture.seats ?? [])?.shown ?? {};
  const seals = envelope?.seals.map(({ share }) => share).join(' ');
  return `${round}: ${seals}. ${binding?.text} ${envelope && describeCoin(envelope)}`;
}

test('[CCI5] the round is bound before the coin opens, but only with CONF', async () => {
  expect(await shown(coinAttackScript, 0)).toMatch(/^1: .* still vote, .* opens? the coin\.$/);
  expect(await shown(coinAttackScript, 1)).toBe(
    '1: given given missing given. The votes are final: nothing can be decided in this round, and all will take the coin. The coin shows soup.',
  );
  expect(await shown({ ...coinAttackScript, bug: 'no-conf' }, 1)).toMatch(
    /The votes are not final: .* shows soup\.$/,
  );
});

test('[CL3] a false share is shown as such, and the envelope stays closed', async () => {
  expect(await shown(falseShareScript, 2)).toBe(
    '1: given given given false. The votes are final: only soup can still be decided in this round. Enough shares are on their way.',
  );
});
