/** A lie in plain words: which replicas were sent which command, and which were left out. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { LieReport, LieReportMessage } from '#runtime/tab/worker-messages.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';

/** Replicas that were sent the same. */
export interface LieReceiverGroup {
  readonly names: string;
  /** `put lunch = soup`, `no command`, `another PREPARE`, `no COMMIT`. */
  readonly got: string;
  /** `got` is a command or a value. */
  readonly isVerbatim: boolean;
}

type ReceivedText = Omit<LieReceiverGroup, 'names'>;

const namesMax = 4;

/**
 * Describes the newest lie that sent a command or a value, or else the newest that changed what was sent. Empty if no
 * lie did. Each receiver stands in one row, by the first message that it got.
 *
 * @param lies oldest first
 * @param liar is not listed, although some protocols send to themselves
 */
export function groupLieReceivers(
  lies: readonly LieReport[],
  liar: MemberId,
  name: (id: MemberId) => string,
): readonly LieReceiverGroup[] {
  const lie =
    lies.findLast(({ sent }) => sent.some(({ carries }) => carries)) ??
    lies.findLast(({ sent, instead }) => sent.length + instead.length > 0);
  if (!lie) return [];
  const gotBy = new Map<MemberId, ReceivedText>();
  const note = (receivers: readonly MemberId[], got: ReceivedText): void => {
    for (const id of receivers) if (id !== liar && !gotBy.has(id)) gotBy.set(id, got);
  };
  for (const message of lie.sent) note(message.with, describeReceived(message, lie));
  for (const message of lie.instead)
    note(message.with, { got: `no ${message.name}`, isVerbatim: false });
  const rows = new Map([...gotBy.values()].map((row) => [row.got, row]));
  return [...rows.values()].map((row) => {
    const names = [...gotBy].flatMap(([id, { got }]) => (got === row.got ? name(id) : []));
    return { names: formatShortList(names, namesMax), ...row };
  });
}

function describeReceived(message: LieReportMessage, { sent, instead }: LieReport): ReceivedText {
  if (message.carries) return { got: batchText(message.carries), isVerbatim: true };
  const versions = [...instead, ...sent].filter(({ name }) => name === message.name);
  if (versions.some(({ carries }) => carries?.command))
    return { got: 'no command', isVerbatim: false };
  const isFirst = isSame(versions[0]?.description, message.description);
  return { got: isFirst ? message.name : `another ${message.name}`, isVerbatim: false };
}
