/** A guard with a manual clock, and a record of what it lets pass. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { MessageGuard } from '#runtime/room/guard/guard.ts';
import type { ClassifiedSection } from '#runtime/room/guard/sections.ts';
import type { SenderRole } from '#runtime/room/guard/message-rule.ts';
import {
  hasRuleIn,
  traceMessageRules,
  type MessageType,
} from '#runtime/room/guard/message-table.ts';
import { appMessageTable } from './app-message-table.ts';
import { ManualClock } from '../../mesh/manual-clock.ts';

export const numberedMemberId = (n: number) => n.toString(16).padStart(32, '0') as MemberId;

/** A section of this row with `bytes` bytes. With `unpacked`, it says that it is packed and will have so many. */
export function sectionOfSize(type: MessageType, bytes = 40, unpacked?: number): FrameSection {
  const kind = appMessageTable.roomSchemas.has(type)
    ? 'room'
    : hasRuleIn(traceMessageRules, type)
      ? 'trace'
      : type;
  const head = kind === type ? '' : `{"type":"${type}"`;
  const all = new Uint8Array(bytes).fill(0x20);
  new TextEncoder().encodeInto(head, all);
  if (unpacked !== undefined) {
    all[head.length] = 0;
    new DataView(all.buffer).setUint32(head.length + 1, unpacked, true);
  }
  return { kind: kind as FrameSection['kind'], bytes: all };
}

export class GuardFixture {
  readonly clock = new ManualClock();
  /** Members without an entry have every role. */
  readonly roles = new Map<MemberId, readonly SenderRole[]>();
  readonly passed: (ClassifiedSection & { readonly from: MemberId })[] = [];
  readonly muted: MemberId[] = [];
  redraws = 0;
  isWorkerReady: (from: MemberId) => boolean = () => true;
  readonly guard = new MessageGuard({
    self: numberedMemberId(0),
    table: appMessageTable,
    clock: this.clock,
    rolesOf: (id) => this.roles.get(id) ?? ['facilitator', 'seat'],
    isReady: (from) => this.isWorkerReady(from),
    muted: (id) => this.muted.push(id),
    changed: () => this.redraws++,
  });

  send(from: MemberId, section: FrameSection, times = 1): void {
    for (let i = 0; i < times; i++) {
      this.guard.fromLink(from, section, (message) => this.passed.push({ ...message, from }));
    }
  }

  refusalsOf(id: MemberId): number {
    return this.guard.budgets.refused.get(id) ?? 0;
  }
}
