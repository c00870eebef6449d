/**
 * All limits of the links, with the attack or the browser fact behind them. Milliseconds if a name ends in Ms, bytes if
 * it says so, otherwise counts.
 */
export const meshLimits = {
  /**
   * One data-channel message. All browsers support at most 64 KiB, and messages are not interleaved: a larger one would
   * delay the heartbeats behind it.
   */
  frameBytesMax: 16_384,
  /** One section, joined from chunks. Otherwise a peer could announce more than a page can hold. */
  sectionBytesMax: 4_194_304,
  /** Chunks of unfinished sections, of all links together. Otherwise each peer could make this page keep 32 MiB. */
  unfinishedBytesMax: 12_582_912,
  /** Sections in one frame: thousands of empty ones would cost the receiver more than the sender. */
  sectionsPerFrameMax: 1_024,
  /** Bytes in the channel's own buffer. Urgent frames cannot overtake what is there. */
  channelBytesMax: 262_144,
  /** Below this, the channel asks for more, so that it is never idle while frames wait. */
  channelRefillBytes: 65_536,
  /** Buffered here and in the channel. Above this, `send` returns `backpressure`. */
  highWaterBytes: 1_048_576,
  /** Waiting frames of one link. Otherwise a peer that never reads would fill this page's memory. */
  queueBytesMax: 8_388_608,
  /** Waiting traces of one link. The sender has to queue the rest. */
  traceQueueBytesMax: 262_144,

  /** Messages kept until there is a receiver: an honest side sends one hello and waits for ours. */
  earlyMessagesMax: 8,
  nonceBytes: 32,
  /**
   * Between two steps of a handshake. Stops strangers that hold a channel open without proving a key. Signing takes a
   * slow phone 10 ms, but if 31 tabs share two cores, a message may wait for seconds.
   */
  stepTimeoutMs: 15_000,
  /** From the last step of a negotiation to the open channel. ICE gives up after about 17 s (Chromium 156). */
  connectTimeoutMs: 15_000,
  /** For all steps of a negotiation together: 31 tabs on two busy cores take half of it. */
  connectMsMax: 60_000,

  /** Time for the last messages to leave before a connection is destroyed. */
  lingerMs: 300,
  /** When to read the path again: a check of the other end may overtake the candidate with the type of its address. */
  lateCandidateMs: 3_000,

  /** A PeerServer that has not answered after this long counts as unreachable. */
  claimTimeoutMs: 8_000,
  /** How often a tab sends itself a message to find out whether the id at the PeerServer is its own. */
  echoEveryMs: 300,
  /** If a message to itself has not come back after this long, the tab has lost the PeerServer. */
  echoTimeoutMs: 2_000,

  /** How often links are checked. */
  tickMs: 500,
  /** Longest silence of a healthy side, in a small room and in a large one. */
  heartbeatMs: { small: 1_000, large: 2_000 },
  /** The round trip is measured at least this often, even if other frames are sent. */
  roundTripEveryMs: 10_000,
  /** Three heartbeats of a small room, or one of a large one, plus some time for bad Wi-Fi. */
  suspectAfterMs: 3_500,
  /** ICE notices a dead network after 8 to 18 s, and never notices a stalled tab. */
  downAfterMs: 20_000,
  /** After this silence, which a healthy side never reaches, check the network stack at the other end. */
  livenessAfterMs: 2_600,
  /** How long an answer of the network stack counts: ICE asks every 2 s (Chromium) to 6 s (RFC 7675). */
  livenessFreshMs: 8_000,
  /** Longest wait for a silent page whose device answers. Meanwhile, what it is sent piles up in its memory. */
  asleepMsMax: 120_000,
  /** After sleep or a change of network, a link that does not answer in time is replaced. Phones need a third. */
  probeMs: 1_200,
  /** If a check runs this late, this page slept, not the others. */
  ownLagMs: 1_000,

  redialFirstMs: 500,
  redialMaxMs: 10_000,
  /** An announcement or a restart replaces a dial only if it is older than this. */
  redialFreshMs: 200,

  /**
   * If a negotiation makes no progress for this long, the server relays. People who wait longer think it is broken.
   */
  relayAfterMs: 4_000,
  /** Short, since both ends are already connected to the server. */
  relayOpenTimeoutMs: 5_000,
  /** In flight on one relayed channel. With 63 peers this is less than the server buffers for one tab. */
  relayWindowBytes: 49_152,
  /** Pauses between attempts at a direct channel while the server relays: each makes an RTCPeerConnection. */
  upgradePausesMs: [5_000, 15_000, 45_000, 120_000, 300_000],
  /** How long to wait for the last frame through the server when the direct channel is open. */
  moveTimeoutMs: 5_000,

  /** Peers that are remembered. A room holds 64, and a member that lost its disk comes back as a new one. */
  peersMax: 256,
  /**
   * Offers and dial requests accepted from one peer at once, and the pause until one more. Each costs an
   * RTCPeerConnection, of which Chromium refuses the 500th of a page, or the keys of a relayed channel.
   */
  offersBurst: 6,
  offerEveryMs: 5_000,
  /** The same for all signals. A negotiation has about ten, and the browser sends packets to each candidate. */
  signalsBurst: 128,
  signalEveryMs: 200,

  /** Sections held for one peer by faults and the timing profile. */
  heldSectionsMax: 8_192,
  heldBytesMax: 33_554_432,
  /** The longest delay that a person can set. A minute is longer than every election timeout. */
  delayMsMax: 60_000,
  /** A reordered section is held for up to this long, so that later ones overtake it. */
  reorderHoldMs: 120,
} as const;
