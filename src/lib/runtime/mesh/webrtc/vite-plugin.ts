/**
 * Takes Google's STUN server and the TURN servers of the PeerJS project out of PeerJS. When it loads, it makes one
 * RTCPeerConnection with them to detect features, and no option of it can prevent that.
 */
import type { Plugin } from 'vite';

/** The list in PeerJS's `DEFAULT_CONFIG`. */
const defaultServersPattern = /iceServers: \[\s*\{\s*urls: "stun:[^]*?\],(?=\s*sdpSemantics)/;

export const peerJsWithoutServers: Plugin = {
  name: 'synod-peerjs-without-servers',
  transform: {
    // The second form is the file that the development server has bundled in advance.
    filter: { id: /\/peerjs\/dist\/bundler\.mjs$|\/deps\/peerjs\.js/ },
    handler(code) {
      const changed = code.replace(defaultServersPattern, 'iceServers: [],');
      if (/["'](?:stun|turn):\w/.test(changed))
        this.error('PeerJS still names a STUN or TURN server.');
      return { code: changed, map: null };
    },
  },
};
