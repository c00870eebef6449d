/** Which part of a session handles which message, and what these parts send over a new link. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { configSummaryOf, mayOutrankConfig } from './config/config-summary.ts';
import type { GossipItem } from './gossip/gossip.ts';
import type { GossipSummary } from './gossip/messages.ts';
import type { ForensicsMessage, RoomMessage } from './messages.ts';
import type { MessageRoutes } from './router.ts';
import type { RoomSession } from './session.ts';
import type { SessionEvent } from './session-events.ts';

/** The handler for each message type; a missing one does not compile. `emit` notifies the session's listeners. */
export function messageRoutesOf(
  session: RoomSession,
  emit: (event: SessionEvent) => void,
): MessageRoutes {
  const toForensics = (from: MemberId, message: ForensicsMessage) =>
    session.forensics.receive(from, message);
  return {
    // The room and its people.
    roomConfig: (from, { signed }) => {
      session.echoes.onConfigFrom(from, configSummaryOf(signed));
      return session.configStore.offer(signed);
    },
    member: (from, message) => session.presence.onIntroduction(from, message),
    device: (from, report) => session.presence.onDevice(from, report),
    pairRequest: (from, message) => session.pairing.onMessage(from, message),
    pairAnswer: (from, message) => session.pairing.onMessage(from, message),
    rollCallAnswer: (from, message) => emit({ type: 'rollCall', from, message }),
    rollCallStatus: (from, message) => emit({ type: 'rollCall', from, message }),
    invitation: (from, message) => session.invitations.onInvitation(from, message),
    seats: (from, claim) => session.seatClaims.onClaim(from, claim),
    overspent: (from, report) => session.floodReports.onReport(from, report),

    announcement: (from, { summary }) => session.gossip.onAnnouncement(from, summary),
    announcedWanted: (from, { summary }) => session.gossip.onWanted(from, summary),

    groupStatus: (from, message) => emit({ type: 'groups', from, message }),
    groupAssignment: (from, message) => emit({ type: 'groups', from, message }),
    groupTable: (from, message) => emit({ type: 'groups', from, message }),
    groupAnew: (from, message) => emit({ type: 'groups', from, message }),

    // User actions.
    faults: (from, message) => session.reporter.onFaults(from, message),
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
    detailWanted: (from, { detail }) => session.traceSender.onDetailWanted(from, detail),
    keyframeWanted: (from) => session.traceSender.onKeyframeWanted(from),

    // Epoch changes and state transfer.
    ended: (from, end) => session.ends.onReport(from, end),
    stateWanted: (from, message) => session.baseStates.onMessage(from, message),
    state: (from, message) => session.baseStates.onMessage(from, message),
    pieceWanted: (from, message) => session.baseStates.onMessage(from, message),
    piece: (from, message) => session.baseStates.onMessage(from, message),
    shareKeyWanted: (from) => session.shareKeys.answer(from),
    shareKey: (from, { shareKey }) => session.shareKeys.onShareKey(from, shareKey),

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
  const items = [
    ...session.files.gossipItems(),
    ...(session.isSecret ? [] : session.forensics.gossipItems()),
  ];
  const signed = session.signedConfig;
  if (!signed) return items;
  return [{ summary: configSummaryOf(signed), message: { type: 'roomConfig', signed } }, ...items];
}

/** Gives an announced summary to its part of the session. Returns whether that part lacks the message. */
export function routeGossipSummary(
  session: RoomSession,
  from: MemberId,
  summary: GossipSummary,
): boolean {
  switch (summary.type) {
    case 'roomConfig':
      session.echoes.onConfigFrom(from, summary);
      return mayOutrankConfig(summary, session.signedConfig);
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
    ...session.gossip.catchUpMessages(peer),
    ...session.reporter.catchUpMessages(),
    ...session.traceReceiver.catchUpMessages(),
    ...session.seatClaims.catchUpMessages(),
    ...session.floodReports.catchUpMessages(),
    ...session.files.catchUpMessages(),
    ...(session.isSecret ? [] : session.forensics.catchUpMessages()),
    ...session.clockStop.catchUpMessages(),
    ...session.ends.catchUpMessages(),
    ...session.operations.catchUpMessages(),
    ...session.writer.idle.catchUpMessages(),
  ];
}
