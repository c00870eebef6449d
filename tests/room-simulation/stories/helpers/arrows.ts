/** Checks the arrows of *Steps* against the whole messages in the recordings of a saved run. */
import type { Effect, Json } from '#protocols/shared/contract/replica.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import {
  isChronicleLine,
  parseSavedRunLine,
  type SavedRunLine,
} from '#runtime/room/recording/saved-run-format.ts';
import type { SpaceTimePoint, SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
import { present } from '../../../setup/present.ts';

/** Signatures are added after the step. */
const contentOf = (message: unknown): string =>
  canonicalJson(
    JSON.parse(
      JSON.stringify(message, (key, value: unknown) => (key === 'signature' ? undefined : value)),
    ) as Json,
  );

/**
 * A busy replica shows only a sample of its steps, so an arrow is `missing` only if its sender is drawn.
 *
 * @param text a saved run of one epoch
 */
export function countArrowsAgainst(text: string, { chart }: SpaceTimeView) {
  const incarnations = new Map<string, Extract<SavedRunLine, { type: 'step' }>[]>();
  let key = '';
  for (const line of text
    .trim()
    .split('\n')
    .filter((one) => !isChronicleLine(one))
    .map(parseSavedRunLine)) {
    if (line.type === 'life') {
      key = `${line.member} ${line.incarnation}`;
      incarnations.set(key, []);
    } else if (line.type === 'step') present(incarnations.get(key)).push(line);
  }
  const lineOf = ({ seat, incarnation, event }: SpaceTimePoint) =>
    event && incarnations.get(`${seat} ${incarnation}`)?.[event.number - 1];
  const counts = { right: 0, wrong: 0, missing: 0 };
  for (const point of chart.points) {
    const cause = point.event?.cause;
    if (cause?.type !== 'receive' || cause.from === point.seat || !cause.message.heavy) continue;
    const receipt = lineOf(point);
    if (!receipt) continue;
    const content = contentOf(receipt.event['message']);
    const isSender = (other: SpaceTimePoint): boolean =>
      ((lineOf(other)?.effects ?? []) as Effect<unknown, unknown>[]).some(
        (one) =>
          one.type === 'send' && one.to.includes(point.seat) && contentOf(one.message) === content,
      );
    if (point.cause) counts[isSender(point.cause) ? 'right' : 'wrong']++;
    else if (chart.of(cause.from).some(isSender)) counts.missing++;
  }
  return counts;
}
