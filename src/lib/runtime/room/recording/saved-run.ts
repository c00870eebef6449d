/** *Save this run*: collects recordings into one file (lines.ts). Only a facilitator gets those of other tabs. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { budgets } from '#runtime/budget/limits.ts';
import type { RoomSession } from '../session.ts';
import { Anonymizer } from './anonymous.ts';
import { Filing, type Filed } from './filing.ts';
import { type RunLine, runVersion } from './lines.ts';
import type { ReceivedRecordings } from './recordings.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, joined, lineOf } from './text.ts';

export interface SaveProgress {
  readonly step: 'asking' | 'checking';
  /** Of `all` tabs. */
  readonly done: number;
  readonly all: number;
}

export interface SaveOptions {
  /** Whether to leave out the room's code, names, keys and values. */
  readonly anonymous: boolean;
  readonly told: (progress: SaveProgress) => void;
  /** Cancels the saving, which then rejects. */
  readonly signal: AbortSignal;
}

export interface SavedRun {
  readonly file: Bytes;
  /** With their true names, also for an anonymous file. */
  readonly missing: RunLine['missing'];
}

type Why = RunLine['missing'][number]['why'];

export async function savedRun(session: RoomSession, options: SaveOptions): Promise<SavedRun> {
  const { told, signal } = options;
  const seats = session.run?.membership.members ?? [];
  const numbers = [...(session.run?.setting.voters ?? [])];
  const numbered = (id: MemberId): string =>
    `Replica ${numbers.indexOf(id) + 1 || numbers.push(id)}`;
  const nameOf = (id: MemberId): string => session.moderation.names.get(id) ?? numbered(id);
  const anonymizer = options.anonymous ? new Anonymizer(numbered) : null;

  const answers = await answersTo(session, options);
  const filing = new Filing({ current: () => session.run?.genesis ?? null, anonymizer, signal });
  const parts: Bytes[] = [];
  const whys = new Map<MemberId, Why | null>(
    seats.map((id) => [id, session.isFacilitator ? 'left' : 'unasked']),
  );
  for (const [i, [id, answer]] of answers.entries()) {
    told({ step: 'checking', done: i, all: answers.length });
    const sender = { id, name: nameOf(id), isSelf: id === session.id };
    const filed = await filing.file(sender, answer.packed);
    for (const piece of filed.packed) parts.push(piece);
    const why = whyMissing(answer, filed);
    // A watcher need not have a recording.
    if (seats.includes(id) || answer.packed.byteLength > 0) whys.set(id, why);
  }

  const missing = [...whys].flatMap(([member, why]) =>
    why === null ? [] : { member, name: nameOf(member), why },
  );
  const head: RunLine = {
    type: 'run',
    version: runVersion,
    room: anonymizer ? '' : session.options.code,
    savedAt: session.options.clock.wallClock(),
    anonymous: options.anonymous,
    missing: missing.map(({ member, name, why }) =>
      anonymizer
        ? { member: anonymizer.idOf(member), name: numbered(member), why }
        : { member, name, why },
    ),
  };
  const file = await joined([await gzip([lineOf(head)]), ...parts]);
  signal.throwIfAborted();
  return { file, missing };
}

/** The saver's own answer comes first, then the others by size: a large one cannot use up the time of small ones. */
async function answersTo(
  { gossip: { recordings, members }, id: self, isFacilitator }: RoomSession,
  { told, signal }: SaveOptions,
): Promise<readonly (readonly [MemberId, ReceivedRecordings])[]> {
  const others = isFacilitator ? members.present().filter(({ id }) => id !== self) : [];
  let done = 0;
  let bytes = 0;
  const tell = (): void => told({ step: 'asking', done: ++done, all: others.length + 1 });
  const hasSpaceFor = (more: number): boolean => (bytes += more) <= budgets.run.bytesMax;
  const asked = others.map(async ({ id }) => {
    const answer = await recordings.of(id, { signal, hasSpaceFor });
    if (!signal.aborted) tell();
    return [id, answer] as const;
  });
  const own = { packed: await recordings.own(), isWhole: true };
  hasSpaceFor(own.packed.byteLength);
  tell();
  const answers = await Promise.all(asked);
  signal.throwIfAborted();
  return [[self, own], ...answers.sort(([, a], [, b]) => a.packed.length - b.packed.length)];
}

function whyMissing({ packed, isWhole }: ReceivedRecordings, { end }: Filed): Why | null {
  if (!isWhole) return packed.byteLength === 0 ? 'silent' : 'late';
  if (packed.byteLength === 0) return 'unrecorded';
  return end === 'whole' ? null : end;
}
