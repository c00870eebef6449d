/**
 * Every limit on input from outside, with the attack or overload it prevents. Numbers are counts unless their name says
 * bytes, ticks or characters.
 */
export const limits = {
  /** The largest accepted integer. It leaves room to increment: at `term = 2**53` a replica could count no further. */
  integerMax: 2 ** 52,
  /**
   * How far another replica's logical clock may be ahead of ours: more than a room counts in months. Without this limit
   * a Byzantine replica could push our clock to a value that nobody accepts.
   */
  clockLeadMax: 2 ** 40,
  /** Voters of one cluster. A mesh needs n² links, and a tally stores n ids. */
  votersMax: 31,
  /**
   * Members of a small room. In a larger room, broadcasts to everybody are most of the work, so they are sent less
   * often, and not to pages in the background.
   */
  smallRoomMax: 8,
  /** Without a limit one key or value could fill every replica's disk. */
  keyCharactersMax: 256,
  valueCharactersMax: 16_384,
  /**
   * The keys and values of one command in a room, by `commandBytesOf`. A phone that leads can send three such commands a
   * second to 24 others, with half of its uplink. The simulator and the judge do not have this limit.
   */
  roomCommandBytesMax: 1_600,
  /** The whole key-value state, so that a snapshot fits through a phone's link and an epoch change stays short. */
  stateBytesMax: 1_048_576,
  /** A member's store quota, as a fraction of the space that the others leave free: 352 KiB if it is alone. */
  storeFractionMax: 1 / 2,
  /** The bytes of the store that are guaranteed to each member. They are reserved for every possible grant. */
  storeBytesReserved: 2_048,
  /** The most members that can have their own quota at one time: twice the size of a full room. */
  grantsMax: 128,
  /** The one quota for all keys without a grant, so that Sybil identities gain nothing. */
  commonQuota: {
    /** Limits on the client table: keys without a grant, and their sessions other than the newest of each key. */
    membersMax: 64,
    olderSessionsMax: 128,
    /** The bytes of cached results, which every snapshot contains. The newest result may exceed this limit. */
    resultBytesMax: 131_072,
    storeBytesMax: 65_536,
    /** Requests that wait in a replica's pool. */
    requestsWaitingMax: 256,
  },
  /** The most sessions in the client table. Above this, the member with the most sessions loses its oldest. */
  clientSessionsMax: 4_096,
  /** Results kept for one session; a client may have this many requests in flight. */
  resultsPerClientMax: 1_024,
  /**
   * Results kept for all sessions together, since every snapshot contains them. Above this the member with the most
   * loses its oldest: otherwise a client that never acknowledges could block everybody else.
   */
  resultBytesMax: 2_097_152,
  /** Client requests in one message, so that a forwarded batch cannot allocate unlimited memory. */
  requestsPerMessageMax: 1_024,
  /** Log entries in one AppendEntries; the mesh cuts its bytes into frames. */
  entriesPerAppendMax: 1_024,
  /** Unanswered AppendEntries to one follower (R21), and new slots that a Paxos leader has in flight (MP5). */
  appendsInFlightMax: 16,
  /** Queries that wait for an index, which may never come. Above this, the member with the most loses its oldest. */
  queriesWaitingMax: 4_096,
  /** ReadIndex requests that wait at a leader. Above this it tells their senders to retry later. */
  pendingReadsMax: 4_096,
  /** Requests that a replica removed from its log and remembers, so that it can report if they return. */
  removedRequestsMax: 64,
  /** Entries that a leader accepts beyond the committed ones (R21); above this clients are told to wait. */
  uncommittedEntriesMax: 16_384,
  /** Requests that a client also sends to other replicas when no reply comes: a slow cluster must not get a flood. */
  hedgedRequestsMax: 128,
  /** Entries executed between two snapshots: keeps the log from filling the disk and makes restarts short. */
  entriesPerSnapshot: 8_192,
  /** Entries kept before a snapshot, so that a follower that is slightly behind needs no snapshot. */
  entriesBehindSnapshot: 1_024,
  /** Entries that a leader keeps for followers that catch up; one that is too slow gets another snapshot. */
  entriesForFollowersMax: 16_384,
  /** Characters of one InstallSnapshot's data: at 3 bytes each, with a configuration, below a 16 KiB frame. */
  chunkCharactersMax: 4_096,
  /** Unanswered InstallSnapshots to one follower. */
  chunksInFlightMax: 8,
  /** A whole snapshot as text. Every honest one is smaller, and a Byzantine replica's must not fill the follower's memory. */
  snapshotCharactersMax: 16_777_216,
  /** Paxos slots in use above the executed ones (MP5): a Byzantine replica must not make a new leader fill endless gaps. */
  slotsUndecidedMax: 1_024,
  /** Decided Paxos slots kept before a snapshot, so that a replica that is slightly behind needs no snapshot. */
  slotsBehindSnapshot: 256,
  /** Characters of a fetched chunk of a snapshot: at 6 bytes each, below the limit of a message. */
  fetchCharactersMax: 131_072,
  /** Bytes of entries and chunks that are resent to one replica per half election timeout: two full messages. */
  resentBytesMax: 2_097_152,
  /** Slots between PBFT's stable checkpoint and its high water mark (L): the most that one view change may list. */
  slotsInWindowMax: 32,
  /** Rounds of a binary agreement that a replica keeps beyond its own. It asks again for the messages of later ones. */
  roundsAheadMax: 16,
  /** Votes and proposals kept per signer to detect equivocation. A flood evicts only the signer's own. */
  statementsWatchedMax: 1_024,
  /** View changes and new views kept per signer to detect equivocation. Each may hold a window of certificates. */
  largeStatementsWatchedMax: 8,
  /** Pieces of evidence that a watch reports against one member: a Byzantine replica must not fill every screen. */
  evidencePerMemberMax: 16,
  /** Statements in one archive. Above this the signer with the most loses its oldest. */
  statementsArchivedMax: 16_384,
  /** STATUSes of one replica that a PBFT replica answers per half election timeout: an answer may be two messages. */
  statusesAnsweredMax: 4,
  /** NEW-VIEWs resent per half election timeout to one replica that missed one, or claims so. */
  newViewsAnsweredMax: 2,
  /** How often a Paxos acceptor reports one large vote to one replica per half election timeout. */
  votesReportedMax: 3,
  /** Bytes of batches, blocks and chunks that a BFT replica sends to one peer per half election timeout. */
  answerBytesMax: 1_572_864,
  /** Decided slots in one reply: enough that a replica with a slow link still catches up. */
  slotsPerAnswerMax: 256,
  /** Unexecuted requests of members that a replica keeps. Above this clients are told to retry later. */
  requestsWaitingMax: 16_384,
  /** A member's pool quota, as a fraction of the space that the others leave free: 2,048 requests if it is alone. */
  poolFractionMax: 1 / 8,
  /** Chunks of a fetched state: a Byzantine replica's list must not fill the memory before its digest is checked. */
  stateChunksMax: 4_224,
  /** HotStuff blocks executed between two checkpoints: keeps the stored chain from filling the disk. */
  blocksPerCheckpoint: 512,
  /** HotStuff blocks in one answer: each has a certificate that must be checked. */
  blocksPerMessageMax: 64,
  /** Past instances whose results a replica without a log keeps, in memory and on its disk. */
  instancesKept: 8,
  /** One message as JSON text: limits parsing, which happens before a schema can check anything. */
  messageBytesMax: 1_048_576,
  /** Messages in one envelope, between two flushes of one sender. */
  messagesPerEnvelopeMax: 4_096,
  /** Messages of one sender that wait for signature verification: a flood must not fill the memory. */
  arrivalsVerifyingMax: 1_024,
  /** Signatures of one sender that wait for verification, unless a single message has more. */
  signaturesVerifyingMax: 8_192,
  /** Signatures of one sender that are verified at a time, so that a flood cannot take the whole processor. */
  verifyingAtOnceMax: 16,
  /** The most votes whose verification is deferred, in case earlier ones make a quorum. Further votes are not deferred. */
  votesWaitingMax: 4_096,
  /** The cache of verified signatures. Each signer has its own, so nobody can evict the entries of another. */
  recentStatements: { keysMax: 31, signaturesMax: 512, charactersMax: 1_024 },
  /** The cache of verified client requests. Each client key has its own, so a client evicts only its own entries. */
  recentRequests: { keysMax: 256, signaturesMax: 64, charactersMax: 1_024 },
  /**
   * The cache of verified aggregates. Each set of signers has its own, so a Byzantine replica cannot evict those of a
   * quorum.
   */
  recentAggregates: { keysMax: 64, signaturesMax: 64, charactersMax: 1_024 },
  /** A thread's cache of checked public keys: checking a new one takes a millisecond, and anybody can make up keys. */
  checkedKeysMax: 1_024,
  /** Envelopes waiting for a replica that is paused, frozen or slow. Above this the oldest is dropped. */
  inboxEnvelopesMax: 8_192,
} as const;
