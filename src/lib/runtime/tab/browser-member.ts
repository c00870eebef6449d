/** The platform of a member's page in a browser. */
import { surveyIceAddresses } from '#runtime/mesh/webrtc/ice-survey.ts';
import { claimPeerId } from '#runtime/mesh/webrtc/peer-server-connection.ts';
import { simplePeerWebRtc } from '#runtime/mesh/webrtc/simple-peer-channel.ts';
import { startWorker } from './browser-workers.ts';
import type { MemberPlatform } from './member-platform.ts';
import { browserPagePlatform, isStoragePersisted } from '#runtime/platform/browser.ts';

export const browserMemberPlatform: MemberPlatform = {
  ...browserPagePlatform,
  startWorker,
  createPorts() {
    const { port1, port2 } = new MessageChannel();
    return [port1, port2];
  },
  webRtc: simplePeerWebRtc,
  claimPeerId,
  async deviceCapabilities(iceServers) {
    const { webRtc, kinds } = await surveyIceAddresses(iceServers);
    const persisted = await isStoragePersisted();
    return { webRtc, candidates: [...kinds], secure: isSecureContext, persisted };
  },
};
