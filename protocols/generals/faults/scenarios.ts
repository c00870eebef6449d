/** Captioned scenarios of the generals. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import * as schedules from './schedules.ts';

function scenario(
  name: string,
  script: Script,
  intro: string,
  [reports, decision]: readonly [string, string],
): Scenario {
  const stops = [
    { at: 900, title: 'The reports', text: reports },
    { at: 5_500, title: 'The decision', text: decision },
  ];
  return { name, title: script.title, intro, script, versions: [{ title: '', bug: null, stops }] };
}

export const scenarios: readonly Scenario[] = [
  scenario('three-generals', schedules.threeGenerals, 'Ana orders the attack. Ben lies about it.', [
    'Eva heard “attack” from Ana, and “Ana said: retreat” from Ben. She cannot tell which of them lies.',
    'On a tie, Eva retreats. She has disobeyed an honest commander. No other rule would save her in every case.',
  ]),
  scenario('fourth-general', schedules.fourGenerals, 'Ben lies again, but Ida is there too.', [
    'Eva and Ida each have two “attack” against one “retreat”.',
    'Both attack, as Ana ordered. They still cannot tell who lied, and they do not need to.',
  ]),
  scenario('two-signed-orders', schedules.twoOrders, 'Ana signs a different order for each.', [
    'Ben and Eva have shown each other what they got. Both hold two orders with Ana’s signature, and these convict her.',
    'With two orders, both retreat. With signatures, three generals are enough.',
  ]),
  scenario('last-round', schedules.lastRound, 'Ana and Ben both lie. There are two rounds.', [
    'Ana signed “retreat” for Ben only. Ben shows it to Eva, but not to Ida. Eva has no round left to pass it on.',
    'Eva retreats, and Ida attacks. Two liars need three rounds, even with signatures.',
  ]),
  scenario('one-more-round', schedules.oneMoreRound, 'Ana and Ben lie again, in three rounds.', [
    'Ben shows the second order only to Eva. This time she has a round left, and shows it to Ida.',
    'Both know two orders, and both retreat.',
  ]),
  scenario('slow-network', schedules.slowNetwork, 'All four are honest. Two links are slow.', [
    'Ben has not heard Ana within the assumed time. He takes that for “retreat”, and reports it.',
    'Ida has not heard Eva in time either, and retreats alone. To a general, a late message looks like a lie.',
  ]),
];
