import { onTestFinished, test } from 'vitest';
import { browserMemberPlatform } from '#runtime/tab/browser-member.ts';
import { openIframePage } from '../../runtime/room/iframe-pages.ts';
import type * as memberPage from './member-page.ts';
import { platformSuite } from './platform-suite.ts';
import type { PlatformTestRig } from './platform-test-rig.ts';

const pageUrl = new URL('./member-page.ts', import.meta.url).href;

const rig: PlatformTestRig = {
  platform: browserMemberPlatform,
  // Vite's server has the signaling server as a plugin.
  origin: location.origin,
  async openPage() {
    const page = await openIframePage<typeof memberPage>(pageUrl);
    const end = (): void => page.close();
    onTestFinished(end);
    return { platform: page.module.browserMemberPlatform, end };
  },
  // No service uses this port, and browsers do not block it.
  originWithoutServer: () => 'http://127.0.0.1:4',
  wait: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
};

platformSuite((title, body) => test(title, () => body(rig)));
