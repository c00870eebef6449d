/** Leaves out of a recording what people wrote: their names, and all keys and values. */
import type { Line } from './lines.ts';

/** Fields whose texts are words of the protocol. */
const words = new Set(['type', 'op', 'timer', 'role', 'read', 'served', 'error', 'reason']);
/** Fields that hold what people wrote, even if it looks like a digest. */
const written = new Set(['key', 'value', 'expected', 'successor', 'store', 'data']);
/** Ids of members and of their clients, digests and signatures. */
const number = /^[0-9a-f]{32,}(?:\/[0-9a-f]+)?$/;

/** `nameOf`: another name for the member with this id. */
export function anonymous(line: Line, nameOf: (member: string) => string): Line {
  if (line.type === 'run' || line.type === 'end' || line.type === 'lies') return line;
  if (line.type === 'life') {
    const roster = line.genesis.roster.map((seat) => ({ ...seat, name: nameOf(seat.id) }));
    const genesis = { ...line.genesis, roster };
    return { ...line, name: nameOf(line.member), genesis, base: null };
  }
  if (line.type === 'disk') return { ...line, records: [] };
  if (line.type === 'proof') return { ...line, message: null };
  // A short value could be guessed from a checksum.
  const effects = line.effects.filter((effect) => typeof effect !== 'number');
  return { ...line, event: without(line.event, ''), effects: without(effects, '') };
}

function without<T>(value: T, field: string): T {
  if (typeof value === 'string') {
    const stays = words.has(field) || (number.test(value) && !written.has(field));
    return (stays ? value : '') as T;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((part: unknown) => without(part, field)) as T;
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => [name, without(part as unknown, name)]),
  ) as T;
}
