/** A simulated cluster, in which one person controls every replica. */
import type { Page } from '@playwright/test';
import { myReplicaPanel, openMenuItem } from './controls.ts';
import { expect } from './expect.ts';
import { buttonNamed, press } from './room.ts';

/** Gives the dock to the replica `name`, by a press on the ring. */
export async function controlReplica(page: Page, name: string): Promise<void> {
  const title = myReplicaPanel(page).getByRole('heading', { level: 2 });
  const wanted = `${name}’s replica`;
  if ((await title.textContent()) === wanted) return;
  await press(page.locator(`section[aria-label=Cluster] [role=button][aria-label^="${name},"]`));
  await press(page.getByRole('dialog', { name }).getByRole('button', { name: `Control ${name}` }));
  await expect(title).toHaveText(wanted);
}

/** Starts another cluster. `choose` changes its plan in the sheet. */
export async function changeCluster(page: Page, choose: () => Promise<void>): Promise<void> {
  await press(await openMenuItem(page, 'Menu', 'Change the cluster…'));
  await choose();
  await press(page.getByRole('dialog').getByRole('button', { name: /^Start / }));
  await expect(buttonNamed(page, 'Branches')).toBeVisible();
}
