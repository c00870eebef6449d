import { onTestFinished, test } from 'vitest';
import { browserMember } from '#runtime/platform/browser-member.ts';
import { openPage } from '../../runtime/room/pages.ts';
import type * as memberPage from './member-page.ts';
import { platformSuite } from './platform-suite.ts';
import type { Rig } from './rig.ts';

const pageUrl = new URL('./member-page.ts', import.meta.url).href;

const rig: Rig = {
  platform: browserMember,
  // Vite's server has the signaling server as a plugin.
  origin: location.origin,
  async openPage() {
    const page = await openPage<typeof memberPage>(pageUrl);
    const end = (): void => page.close();
    onTestFinished(end);
    return { platform: page.module.browserMember, end };
  },
  // No service uses this port, and browsers do not block it.
  originWithoutServer: () => 'http://127.0.0.1:4',
  wait: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
};

platformSuite((title, body) => test(title, () => body(rig)));
