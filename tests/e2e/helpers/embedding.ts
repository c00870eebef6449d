/** Puts Synod into the frames of a foreign page. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Frame, Page } from '@playwright/test';
import { present } from '../../setup/present.ts';
import { buttonNamed, press } from './room.ts';

/** Opens a page of another site with `html` in it. Resolves to its frames. */
export async function foreignPage(page: Page, html: string): Promise<Frame[]> {
  const server = createServer((_request, response) => {
    response.setHeader('Content-Type', 'text/html');
    response.end(`<!doctype html><link rel="icon" href="data:,"><input autofocus>${html}`);
  });
  await once(server.listen(0), 'listening');
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  server.close();
  server.closeAllConnections();
  const frames = await page.locator('iframe').elementHandles();
  return Promise.all(frames.map(async (frame) => present(await frame.contentFrame())));
}

export async function sharedIframe(page: Page, address: string): Promise<string> {
  await page.goto(address);
  await press(buttonNamed(page, 'Share'));
  return page.getByLabel('This HTML shows it').inputValue();
}
