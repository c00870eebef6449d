/** The summary that every driver gives to screens: the core's own, and the last write of its store. */
import {
  lastWriteCharactersMax,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';

export function summarizeReplica<S>(
  protocol: Pick<ProtocolOutline<unknown, S, unknown>, 'summarize' | 'instances'>,
  state: S,
  { store }: Service,
): ReplicaSummary {
  const summary = protocol.summarize(state);
  if (protocol.instances) return summary;
  const { key, value } = store.lastWrite;
  const prefix = value?.slice(0, lastWriteCharactersMax).toWellFormed() ?? null;
  return { ...summary, lastWrite: { key, value: prefix } };
}
