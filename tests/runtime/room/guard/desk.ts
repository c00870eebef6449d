/** A guard with a manual clock, and a record of what it lets pass. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Section } from '#runtime/mesh/transport.ts';
import { Guard } from '#runtime/room/guard/guard.ts';
import type { Typed } from '#runtime/room/guard/sections.ts';
import type { SenderRole } from '#runtime/room/guard/rule.ts';
import { isOf, traceRows, type MessageType } from '#runtime/room/guard/table.ts';
import { table } from './app-table.ts';
import { ManualClock } from '../../mesh/manual-clock.ts';

export const member = (n: number) => n.toString(16).padStart(32, '0') as MemberId;

/** A section of this row with `bytes` bytes. With `unpacked`, it says that it is packed and will have so many. */
export function sectionWith(type: MessageType, bytes = 40, unpacked?: number): Section {
  const kind = table.roomSchemas.has(type) ? 'room' : isOf(traceRows, type) ? 'trace' : type;
  const head = kind === type ? '' : `{"type":"${type}"`;
  const all = new Uint8Array(bytes).fill(0x20);
  new TextEncoder().encodeInto(head, all);
  if (unpacked !== undefined) {
    all[head.length] = 0;
    new DataView(all.buffer).setUint32(head.length + 1, unpacked, true);
  }
  return { kind: kind as Section['kind'], bytes: all };
}

export class Desk {
  readonly clock = new ManualClock();
  /** Members without an entry have every role. */
  readonly roles = new Map<MemberId, readonly SenderRole[]>();
  readonly passed: (Typed & { readonly from: MemberId })[] = [];
  readonly muted: MemberId[] = [];
  redraws = 0;
  isWorkerReady: (from: MemberId) => boolean = () => true;
  readonly guard = new Guard({
    self: member(0),
    table,
    clock: this.clock,
    rolesOf: (id) => this.roles.get(id) ?? ['facilitator', 'seat'],
    isReady: (from) => this.isWorkerReady(from),
    muted: (id) => this.muted.push(id),
    changed: () => this.redraws++,
  });

  send(from: MemberId, section: Section, times = 1): void {
    for (let i = 0; i < times; i++) {
      this.guard.fromLink(from, section, (message) => this.passed.push({ ...message, from }));
    }
  }

  refusalsOf(id: MemberId): number {
    return this.guard.budgets.refused.get(id) ?? 0;
  }
}
