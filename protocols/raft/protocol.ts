/** Raft with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { RaftNote } from './events.ts';
import type { RaftMessage } from './messages.ts';
import { raftOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { RaftState } from './state.ts';

export const raft: Protocol<RaftMessage, RaftState, RaftNote> = {
  ...raftOutline,
  create: (context) => createReplica(context),
};
