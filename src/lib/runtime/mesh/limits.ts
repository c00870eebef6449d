/**
 * All limits of the links, each with the attack or the browser behaviour that motivates it. The unit is in the name
 * (`Ms`, `Bytes`); other values are counts.
 */
export const meshLimits = {
  /**
   * The maximum size of one data-channel message. The portable limit is 64 KiB, but messages are not interleaved, so a
   * larger one would delay the heartbeats behind it.
   */
  frameBytesMax: 16_384,
  /** The largest section after reassembly from chunks. Otherwise a peer could announce more than a page can hold. */
  sectionBytesMax: 4_194_304,
  /** The most bytes of partly received sections, over all links. Otherwise each peer could make this page keep 32 MiB. */
  unfinishedBytesMax: 12_582_912,
  /** The most sections in one frame: thousands of empty ones would cost the receiver more than the sender. */
  sectionsPerFrameMax: 1_024,
  /**
   * A lane may send while less than this of its own bytes is in the channel's buffer (outbox.ts). The windows are small,
   * because no frame can overtake a buffered one. On a saturated link, they are the lanes' shares.
   */
  laneWindowBytes: { control: 256, room: 65_536, work: 262_144, carried: 131_072, trace: 12_288 },
  /** `send` returns `backpressure` when a link's queues and its channel together buffer this much. */
  highWaterBytes: 1_048_576,
  /** A lane drops sends while this much waits in it. Otherwise a peer that never reads would fill this page's memory. */
  queueBytesMax: 8_388_608,
  /** The same for the lane of traces. The sender must keep further traces itself. */
  traceQueueBytesMax: 262_144,

  /** The most messages buffered before a receiver is set. An honest peer sends one hello and waits for ours. */
  earlyMessagesMax: 8,
  nonceBytes: 32,
  /**
   * The timeout for each step of a handshake, so that an unauthenticated peer cannot hold a channel open. Signing takes
   * a slow phone 10 ms, but if 31 tabs share two CPU cores, a message may wait for seconds.
   */
  stepTimeoutMs: 15_000,
  /** The timeout from a negotiation's last step to the open channel. ICE gives up after about 17 s (Chromium 156). */
  connectTimeoutMs: 15_000,
  /** The time limit of a whole negotiation. With 31 tabs on two busy CPU cores, it takes half of this. */
  connectMsMax: 60_000,

  /** Time for the last messages to leave before a connection is destroyed. */
  lingerMs: 300,
  /** The ICE path is read again after this delay, because the candidate that reveals its type may arrive late. */
  lateCandidateMs: 3_000,

  /** A PeerServer that has not answered after this long counts as unreachable. */
  claimTimeoutMs: 8_000,
  /** How often a tab sends itself a message to find out whether the id at the PeerServer is its own. */
  echoEveryMs: 300,
  /** A tab considers the PeerServer lost if a message that it sent to itself has not come back after this long. */
  echoTimeoutMs: 2_000,

  /** How often links are checked. */
  tickMs: 500,
  /** The heartbeat interval of an idle link, in a small room and in a large one. */
  heartbeatMs: { small: 1_000, large: 2_000 },
  /** The round trip is measured at least this often, even if other frames are sent. */
  roundTripEveryMs: { small: 2_000, large: 10_000 },
  /** After a longer round trip, the link is measured as often as in a small room. The timeouts depend on it. */
  slowRoundTripMs: 500,
  /** If the peer has been silent for this long since a consensus message, a ping goes with the next one. */
  unansweredMs: 200,
  /** A link is `suspect` after this silence: three heartbeats of a small room or one of a large, plus slack for Wi-Fi. */
  suspectAfterMs: 3_500,
  /** A link is closed after this silence. ICE notices a dead network after 8 to 18 s, but never a stalled tab. */
  downAfterMs: 20_000,
  /** After this much silence, which a healthy peer never reaches, we check whether its network stack still answers. */
  livenessAfterMs: 2_600,
  /** How long an ICE response proves that the device is alive. ICE checks every 2 s (Chromium) to 6 s (RFC 7675). */
  livenessFreshMs: 8_000,
  /** The longest wait for a silent page whose device still answers. Meanwhile, our messages pile up in its memory. */
  asleepMsMax: 120_000,
  /**
   * After sleep or a network change, a link is replaced unless it answers within this time, plus the round trip of
   * a far link. Phones need a third of it.
   */
  probeMs: 1_200,
  /** If a periodic check runs this late, we assume that this page slept, and do not blame peers for the silence. */
  ownLagMs: 1_000,

  redialFirstMs: 500,
  redialMaxMs: 10_000,
  /** Debounces redials: a dial younger than this is not replaced when the peer is announced or links restart. */
  redialFreshMs: 200,

  /** Fall back to the relay after this long without progress. With a longer wait, users think that the page is broken. */
  relayAfterMs: 4_000,
  /** The timeout for opening a relayed channel. It is short, since both ends are already connected to the server. */
  relayOpenTimeoutMs: 5_000,
  /** The flow-control window of one relayed channel. The windows of 63 peers fit in the server's buffer for one tab. */
  relayWindowBytes: 49_152,
  /** Pauses between attempts at a direct channel while the server relays: each makes an RTCPeerConnection. */
  upgradePausesMs: [5_000, 15_000, 45_000, 120_000, 300_000],
  /** A direct link's silence is reported through the server after this long, and again at this interval. */
  stalledAfterMs: 10_000,
  /** After such a report, a ping has this long. A data channel needs up to 3 s to notice the end of an outage. */
  stallProbeMs: 4_000,
  /**
   * How long a pair avoids direct channels after the first, the second and each later one that opened and then stalled.
   * The count starts again when the pair has not avoided them for the longest of these times.
   */
  avoidDirectMs: [30_000, 240_000, 600_000],
  /** The size of a hello that tests a path: two full packets of a data channel. Some tunnels drop only those. */
  paddedHelloBytes: 2_400,
  /** If no hello comes for this long, the channel may be open only at this end. Less than `relayAfterMs`. */
  helloOverdueMs: 2_000,
  /** When a link moves from the relay to a direct channel, it waits this long for the last relayed frame. */
  moveTimeoutMs: 5_000,

  /** The most peers that a mesh remembers. A room holds 64, and a member that lost its disk returns as a new peer. */
  peersMax: 256,
  /**
   * The rate limit on one peer's offers and dial requests. Each costs a key agreement for a relayed channel, or an
   * RTCPeerConnection; Chromium refuses the 500th of those in a page.
   */
  offersBurst: 6,
  offerEveryMs: 5_000,
  /**
   * The rate limit on all signals of one peer. A negotiation has about ten; each candidate makes the browser send
   * packets.
   */
  signalsBurst: 128,
  signalEveryMs: 200,

  /** The most sections that injected faults and the timing profile may delay for one peer. */
  heldSectionsMax: 8_192,
  heldBytesMax: 33_554_432,
  /** The longest delay that a person can set. A minute is longer than every election timeout. */
  delayMsMax: 60_000,
  /** A reordered section is held for up to this long, so that later ones overtake it. */
  reorderHoldMs: 120,
} as const;
