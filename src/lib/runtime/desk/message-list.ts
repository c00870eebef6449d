/**
 * The recent and the held messages of one replica. Equal messages share a row. So do routine messages of one kind between
 * the same replicas: their row has the newest. A row's id follows from its content, so a script can name it.
 */
import crc from 'crc-32';
import type { Direction } from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';

/** The bounds of a desk's memory. Sizes are characters of JSON. */
export const listLimits = {
  /** Rows that are not held: routine ones, and others. Beyond a limit, the oldest go. */
  routine: { rowsMax: 64, charactersMax: 250_000 },
  recent: { rowsMax: 80, charactersMax: 2_000_000 },
  /** Older rows stay while their kind has no more than `perKindMax`, so that votes do not push out a NEW-VIEW. */
  rare: { rowsMax: 48, perKindMax: 4 },
  /** Beyond a limit, a message that should be held is lost, as in a full queue. */
  held: { rowsPerSenderMax: 32, charactersMax: 4_000_000 },
} as const;

/** The kind of a light message that the protocol's terms call its heartbeat. */
export const heartbeatKind = 'Heartbeat';

export interface DeskRow {
  readonly id: string;
  readonly direction: Direction;
  readonly kind: string;
  readonly isRoutine: boolean;
  /** The envelope in which it travelled last, with no other message. */
  readonly envelope: Envelope<unknown>;
  readonly message: unknown;
  readonly characters: number;
  /** Its sender, or all its receivers. */
  readonly peers: readonly ReplicaId[];
  /** Those of `peers` for which it is held, and those for which it was dropped and has not travelled since. */
  readonly heldFor: readonly ReplicaId[];
  readonly droppedFor: readonly ReplicaId[];
  /** How often it came from, or went to, the first of `peers`. */
  readonly count: number;
  /** `edited`: a person made it. `refused`: it came in an envelope with an invalid signature. */
  readonly mark: 'edited' | 'refused' | null;
}

type Shelf = 'held' | 'recent' | 'routine';
/** The rows, each list oldest first. A list that has not changed stays the same object. */
export type DeskRows = Readonly<Record<Shelf, readonly DeskRow[]>>;

type Describer = Pick<ProtocolOutline<unknown, unknown, unknown>, 'summarizeMessage' | 'terms'>;

/** The kind by which *Stop at* chooses `message`, and whether it is routine: light, and with no signed statement. */
export function classifyMessage(
  protocol: Describer,
  message: unknown,
): Pick<DeskRow, 'kind' | 'isRoutine'> {
  const { name, heavy } = safeMessageSummary(protocol, message);
  const isRoutine = !heavy && !Object.hasOwn(message as object, 'statement');
  const isHeartbeat = isRoutine && name === protocol.terms.heartbeatMessage;
  return { kind: isHeartbeat ? heartbeatKind : name, isRoutine };
}

const shelfOf = ({ heldFor, isRoutine }: DeskRow): Shelf =>
  heldFor.length > 0 ? 'held' : isRoutine ? 'routine' : 'recent';

const charactersIn = (rows: readonly DeskRow[]): number =>
  rows.reduce((sum, { characters }) => sum + characters, 0);

export const joined = <T>(a: readonly T[], b: readonly T[]): T[] => [...new Set([...a, ...b])];

export const without = <T>(all: readonly T[], some: readonly T[]): T[] =>
  all.filter((one) => !some.includes(one));

/** The rows that `rows`, oldest first, no longer have room for. */
function surplusOf(rows: readonly DeskRow[], rowsMax: number): readonly DeskRow[] {
  const { rowsMax: rareMax, perKindMax } = listLimits.rare;
  const counts = new Map<string, number>();
  let rare = 0;
  return rows.toReversed().filter(({ direction, kind }, age) => {
    const count = (counts.get(direction + kind) ?? 0) + 1;
    counts.set(direction + kind, count);
    return age >= rowsMax && (count > perKindMax || ++rare > rareMax);
  });
}

export class MessageList {
  rows: DeskRows = { held: [], recent: [], routine: [] };
  /** The row that a person has open. It stays, however many others follow. */
  pinned: string | null = null;
  readonly #protocol: Describer;
  readonly #byId = new Map<string, DeskRow>();

  constructor(protocol: Describer) {
    this.#protocol = protocol;
  }

  get(id: string): DeskRow | undefined {
    return this.#byId.get(id);
  }

  /** The row for the one message in `envelope`, merged with that of an equal message. It is not {@link put} yet. */
  rowFor(direction: Direction, peers: readonly ReplicaId[], envelope: Envelope<unknown>): DeskRow {
    const kind = classifyMessage(this.#protocol, envelope.messages[0]);
    return this.#merged({ direction, peers, envelope, ...kind });
  }

  /** Lists a message that a person has made. It is never routine, so that no true heartbeat takes its row. */
  addEdited(peers: readonly ReplicaId[], envelope: Envelope<unknown>): DeskRow {
    const { kind } = classifyMessage(this.#protocol, envelope.messages[0]);
    const row = this.#merged({ direction: 'out', peers, envelope, kind, isRoutine: false });
    this.put({ ...row, mark: 'edited' });
    return row;
  }

  #merged(
    parts: Pick<DeskRow, 'direction' | 'peers' | 'envelope' | 'kind' | 'isRoutine'>,
  ): DeskRow {
    const { direction, peers, envelope, kind, isRoutine } = parts;
    const [message] = envelope.messages;
    const json = JSON.stringify(message);
    const owner = isRoutine || direction === 'in' ? peers.join() : '';
    let id = `${direction}-${(crc.str(owner + (isRoutine ? kind : json)) >>> 0).toString(16)}`;
    let known = this.get(id);
    const isOther = (row: DeskRow): boolean =>
      isRoutine ? !row.isRoutine || row.kind !== kind : !isSame(row.message, message);
    // A sender can choose its checksum, but must not take over the row of another message or sender.
    for (let i = 1; known && (isOther(known) || (owner && known.peers.join() !== owner)); i++) {
      id = `${id.split(' ')[0]} ${i}`;
      known = this.get(id);
    }
    const isRepeat = !known || peers.includes(known.peers[0] as ReplicaId);
    return {
      ...parts,
      id,
      message,
      characters: json.length,
      peers: known ? joined(known.peers, peers) : peers,
      heldFor: known?.heldFor ?? [],
      droppedFor: without(known?.droppedFor ?? [], peers),
      count: (known?.count ?? 0) + (isRepeat ? 1 : 0),
      mark: known?.mark === 'edited' ? 'edited' : null,
    };
  }

  /** Whether `row` fits among the held ones. Each sender has its own share of rows, so a flood cannot take all. */
  hasRoomToHold(row: DeskRow): boolean {
    const others = this.rows.held.filter(({ id }) => id !== row.id);
    const ofSender = others.filter(
      ({ direction, peers }) =>
        direction === row.direction && (direction === 'out' || peers[0] === row.peers[0]),
    );
    const { rowsPerSenderMax, charactersMax } = listLimits.held;
    return (
      ofSender.length < rowsPerSenderMax && charactersIn(others) + row.characters <= charactersMax
    );
  }

  /** Adds `row`, or replaces the row with its id. That keeps its place, unless it becomes held, is let go, or is rare. */
  put(row: DeskRow): void {
    const old = this.get(row.id);
    const shelf = shelfOf(row);
    const rows = this.rows[shelf];
    const place = old ? rows.indexOf(old) : -1;
    const isRare = shelf !== 'held' && place < rows.length - listLimits[shelf].rowsMax;
    this.#byId.set(row.id, row);
    if (place >= 0 && !isRare) this.#set(shelf, rows.with(place, row));
    else {
      if (old) this.#remove(old);
      this.#set(shelf, [...this.rows[shelf], row]);
    }
    if (shelf !== 'held') this.#trim(shelf);
  }

  #trim(shelf: 'routine' | 'recent'): void {
    const { rowsMax, charactersMax } = listLimits[shelf];
    const surplus = this.rows[shelf].length > rowsMax ? surplusOf(this.rows[shelf], rowsMax) : [];
    for (const row of surplus) if (row.id !== this.pinned) this.#forget(row);
    while (charactersIn(this.rows[shelf]) > charactersMax) {
      const oldest = this.rows[shelf].find(({ id }) => id !== this.pinned);
      if (!oldest) return;
      this.#forget(oldest);
    }
  }

  #forget(row: DeskRow): void {
    this.#remove(row);
    this.#byId.delete(row.id);
  }

  #remove(row: DeskRow): void {
    const shelf = shelfOf(row);
    this.#set(shelf, this.rows[shelf].toSpliced(this.rows[shelf].indexOf(row), 1));
  }

  #set(shelf: Shelf, rows: readonly DeskRow[]): void {
    this.rows = { ...this.rows, [shelf]: rows };
  }
}
