/** What the log strip shows of a replica without a log. */
import { detailOf } from '#protocols/noconsensus/summary.ts';
import type { ProtocolUiParts } from '#ui/cluster/protocols/protocol-ui.ts';

export const newestWritesOf: ProtocolUiParts['newestWrites'] = (summary) =>
  (detailOf(summary)?.newest ?? []).map(({ command, time }) => ({
    key: 'key' in command ? command.key : '',
    value: 'value' in command ? command.value : null,
    time,
  }));
