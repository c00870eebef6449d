/** Which part of a session handles which message, and what these parts send over a new link. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { GossipItem } from './gossip/gossip.ts';
import type { GossipSummary } from './gossip/messages.ts';
import type { ForensicsMessage, RoomMessage } from './messages.ts';
import type { MessageRoutes } from './router.ts';
import type { RoomSession } from './session.ts';

/** The handler for each message type; a missing one does not compile. */
export function messageRoutesOf(session: RoomSession): MessageRoutes {
  const { emit } = session;
  const toForensics = (from: MemberId, message: ForensicsMessage) =>
    session.forensics.receive(from, message);
  return {
    // The room and its people.
    roomConfig: (from, { signed }) => session.config.onConfig(from, signed),
    member: (from, message) => session.presence.onIntroduction(from, message),
    device: (from, report) => session.presence.onDevice(from, report),
    pairRequest: (from, message) => session.config.pairing.onMessage(from, message),
    pairAnswer: (from, message) => session.config.pairing.onMessage(from, message),
    rollCallAnswer: (from, message) => emit({ type: 'rollCall', from, message }),
    rollCallStatus: (from, message) => emit({ type: 'rollCall', from, message }),
    invitation: (from, message) => session.presence.invitations.onInvitation(from, message),
    seats: (from, claim) => session.epochs.seatClaims.onClaim(from, claim),
    overspent: (from, report) => session.network.floodReports.onReport(from, report),

    announcement: (from, { summary }) => session.network.gossip.onAnnouncement(from, summary),
    announcedWanted: (from, { summary }) => session.network.gossip.onWanted(from, summary),

    groupStatus: (from, message) => emit({ type: 'groups', from, message }),
    groupAssignment: (from, message) => emit({ type: 'groups', from, message }),
    groupTable: (from, message) => emit({ type: 'groups', from, message }),
    groupAnew: (from, message) => emit({ type: 'groups', from, message }),

    // User actions.
    faults: (from, message) => session.traces.reporter.onFaults(from, message),
    stepped: () => session.freeze.prolong(),
    lookBack: (from, order) => emit({ ...order, from }),
    active: (from, message) => session.writer.onActive(from, message),
    fileClaim: (from, message) => session.files.onMessage(from, message),
    sampleOrder: (from, message) => session.files.onMessage(from, message),
    fileOffer: (from, message) => session.files.onMessage(from, message),

    // The message desk.
    receipt: (from, message) => session.desk.onReceipt(from, message),
    deeds: (from, message) => session.desk.onDeeds(from, message),
    clockStop: (from, message) => session.clockStop.onClaim(from, message),

    // Traces.
    detailWanted: (from, { detail }) => session.traces.sender.onDetailWanted(from, detail),
    keyframeWanted: (from) => session.traces.sender.onKeyframeWanted(from),

    // Epoch changes and state transfer.
    ended: (from, end) => session.epochs.ends.onReport(from, end),
    stateWanted: (from, message) => session.epochs.baseStates.onMessage(from, message),
    state: (from, message) => session.epochs.baseStates.onMessage(from, message),
    pieceWanted: (from, message) => session.epochs.baseStates.onMessage(from, message),
    piece: (from, message) => session.epochs.baseStates.onMessage(from, message),
    shareKeyWanted: (from) => session.epochs.shareKeys.answer(from),
    shareKey: (from, { shareKey }) => session.epochs.shareKeys.onShareKey(from, shareKey),

    declared: toForensics,
    diskLost: toForensics,
    evidence: toForensics,
    fork: toForensics,
    slotsWanted: toForensics,
    slots: toForensics,
    certificateWanted: toForensics,
    certificate: toForensics,

    operations: (from, message) => session.operations.onReport(from, message),
    operationsWanted: (from, message) => session.operations.onWanted(from, message),

    // Recordings, which are fetched on request.
    recordingWanted: (from, message) => session.recordings.onMessage(from, message),
    recording: (from, message) => session.recordings.onMessage(from, message),
  };
}

/** The large messages, which a peer gets only if it lacks them. */
export function gossipItemsOf(session: RoomSession): readonly GossipItem[] {
  return [session.config, session.files, session.forensics].flatMap((part) => part.gossipItems());
}

/** Gives an announced summary to its part of the session. Returns whether that part lacks the message. */
export function routeGossipSummary(
  session: RoomSession,
  from: MemberId,
  summary: GossipSummary,
): boolean {
  switch (summary.type) {
    case 'roomConfig':
      return session.config.onSummary(from, summary);
    case 'fileOffer':
      return session.files.lacksOffer(from, summary);
    case 'evidence':
    case 'fork':
      return session.forensics.onSummary(from, summary);
  }
}

/** The messages to send over a new link, so that the peer learns what it may have missed. */
export function catchUpMessagesOf(session: RoomSession, peer: MemberId): readonly RoomMessage[] {
  return [
    ...session.network.gossip.catchUpMessages(peer),
    ...session.traces.reporter.catchUpMessages(),
    ...session.traces.receiver.catchUpMessages(),
    ...session.epochs.seatClaims.catchUpMessages(),
    ...session.network.floodReports.catchUpMessages(),
    ...session.files.catchUpMessages(),
    ...session.forensics.catchUpMessages(),
    ...session.clockStop.catchUpMessages(),
    ...session.epochs.ends.catchUpMessages(),
    ...session.operations.catchUpMessages(),
    ...session.writer.idle.catchUpMessages(),
  ];
}
