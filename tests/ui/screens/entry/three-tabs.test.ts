/** How the tabs of *Open three tabs* find each other. */
import { expect, onTestFinished, test } from 'vitest';
import {
  ThreeTabsChannel,
  threeTabsNames,
  type ThreeTabsName,
} from '#ui/screens/entry/three-tabs.ts';

function open(group: string, name: ThreeTabsName) {
  let present: readonly ThreeTabsName[] = [name];
  const tab = new ThreeTabsChannel(group, name, {
    onPresent: (all) => (present = all),
    onInvited: () => undefined,
  });
  onTestFinished(() => tab.close());
  return { tab, sees: () => present.toSorted() };
}

test('a tab that is closed is missed, and finds the others again after a reload', async () => {
  const ana = open('reload', 'Ana');
  const ben = open('reload', 'Ben');
  const eva = open('reload', 'Eva');
  for (const { sees } of [ana, ben, eva]) await expect.poll(sees).toEqual(threeTabsNames);
  eva.tab.close();
  for (const { sees } of [ana, ben]) await expect.poll(sees).toEqual(['Ana', 'Ben']);
  await expect.poll(open('reload', 'Eva').sees).toEqual(threeTabsNames);
});

test('a room may open after its person has left the page', () => {
  const { tab } = open('left', 'Eva');
  tab.close();
  expect(() => tab.invite('#/r/K7PQ2X')).not.toThrow();
});
