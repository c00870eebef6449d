/** Builds the buttons that appear when the headline reports a failure in students' protocol code. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import type { HeadlineRemedy } from '#ui/cluster/headline/line.ts';
import type { RoomActions, RoomView } from './room-view.ts';

/**
 * The buttons that fix the files of the `blamed` replicas: switch to the sample, or edit your own.
 * @param onEdit opens the editor; `null` on a wall, which offers no editing
 */
export function fileRemediesOf(
  { seats, header, files }: Pick<RoomView, 'seats' | 'header' | 'files'>,
  blamed: readonly ReplicaId[],
  { giveSample }: Pick<RoomActions, 'giveSample'>,
  onEdit: (() => void) | null,
): readonly HeadlineRemedy[] {
  const named = seats.filter(
    ({ id }) => blamed.includes(id) && files.claims.get(id)?.runs !== 'sample',
  );
  const own = onEdit && named.find(({ mine }) => mine);
  const remedies: HeadlineRemedy[] = [];
  const [first] = named;
  if (header.facilitator && first && named.some((seat) => seat !== own)) {
    const whom = named.length === 1 ? bidiIsolate(first.name) : 'them';
    const onPress = () => giveSample(named.map(({ id }) => id));
    remedies.push({ label: `Give ${whom} the sample`, onPress });
  } else if (own) {
    remedies.push({ label: 'Use the sample', onPress: () => giveSample([own.id]) });
  }
  if (own && own.bot === '') remedies.push({ label: 'Edit', onPress: onEdit });
  return remedies;
}
