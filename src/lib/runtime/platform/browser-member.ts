/** The platform of a member's page in a browser. */
import { surveyAddresses } from '#runtime/mesh/webrtc/ice-survey.ts';
import { simplePeerWebRtc } from '#runtime/mesh/webrtc/simple-peer-channel.ts';
import { startWorker } from './browser-workers.ts';
import { browserPage, isPersisted } from './browser.ts';
import type { MemberPlatform } from './platform.ts';

export const browserMember: MemberPlatform = {
  ...browserPage,
  startWorker,
  createPorts() {
    const { port1, port2 } = new MessageChannel();
    return [port1, port2];
  },
  webRtc: simplePeerWebRtc,
  async deviceFacts(iceServers) {
    const { webRtc, kinds } = await surveyAddresses(iceServers);
    const persisted = await isPersisted();
    return { webRtc, candidates: [...kinds], secure: isSecureContext, persisted };
  },
};
