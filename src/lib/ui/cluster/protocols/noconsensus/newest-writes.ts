/** Lists a replica's newest writes. The log strip shows them instead of entries, because this protocol has no log. */
import { detailOf } from '#protocols/noconsensus/summary.ts';
import type { ProtocolUiParts } from '#ui/cluster/protocols/protocol-ui.ts';

export const newestWritesOf: ProtocolUiParts['newestWrites'] = (summary) =>
  (detailOf(summary)?.newest ?? []).map(({ command, time }) => ({
    key: 'key' in command ? command.key : '',
    value: 'value' in command ? command.value : null,
    time,
  }));
