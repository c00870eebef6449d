/** Snapshots of screens: what all screens of a room must agree on, as texts. */
import { storeReportEntriesMax } from '#runtime/room/messages.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';

export interface ScreenSnapshot {
  readonly epoch: string;
  readonly writing: string;
  readonly people: string;
  readonly faults: string;
  readonly log: string;
  readonly entries: string;
  readonly store: string;
}

type Seat = RoomView['seats'][number];

/** A seat whose tab is gone is only silent. What a screen has heard of it last depends on when that screen came. */
function faultsOf({ name, condition, stale, summary, liar, faults, clock, disk }: Seat): string {
  const convicted = liar === 'convicted' ? ' convicted' : '';
  if (condition === 'wiped') return `${name} wiped${convicted}`;
  if (stale || (summary === null && condition === 'unknown')) return `${name} silent${convicted}`;
  const marks = [
    liar,
    faults.length > 0 && `${faults.length} links`,
    clock.rate !== 1 && 'clock',
    disk?.type,
  ];
  return [name, condition, ...marks.filter(Boolean)].join(' ');
}

export function screenSnapshotOf({ header, members, seats, store }: RoomView): ScreenSnapshot {
  const { epoch, protocol, phase, frozen, locked, lies } = header;
  const next = header.nextEpoch?.epoch;
  const running = seats.filter(({ condition, stale }) => condition === 'running' && !stale);
  const sorted = (texts: readonly string[]): string => texts.toSorted().join(', ');
  return {
    epoch: JSON.stringify({ epoch, protocol, phase, next, frozen, locked, lies }),
    writing: header.writing,
    people: sorted(members.map(({ name, facilitator }) => (facilitator ? `${name}*` : name))),
    faults: seats.map(faultsOf).join(', '),
    log: running.map(({ name, summary }) => `${name} ${summary?.commitIndex}`).join(', '),
    entries: String(store.total),
    // A screen without a replica gets only the newest entries.
    store: sorted(
      store.entries.slice(0, storeReportEntriesMax).map(({ key, value }) => `${key}=${value}`),
    ),
  };
}

/** The first of `parts` in which two screens differ, in words; `null` if there is none. */
export function describeDifference(
  screens: readonly (readonly [name: string, picture: ScreenSnapshot | null])[],
  parts: readonly (keyof ScreenSnapshot)[] = [
    'epoch',
    'writing',
    'people',
    'faults',
    'log',
    'entries',
    'store',
  ],
): string | null {
  for (const part of parts) {
    const [first, ...others] = screens;
    const other = others.find(([, picture]) => picture?.[part] !== first?.[1]?.[part]);
    if (!other || !first) continue;
    return `${part}: ${[first, other].map(([name, picture]) => `${name} sees “${picture?.[part]}”`).join('; ')}`;
  }
  return null;
}

/** What a screen shows, for somebody who looks for the cause of a failure. */
export function describeScreen(view: RoomView): readonly string[] {
  const { header, members, seats, events } = view;
  const links = members.flatMap(({ name, link }) =>
    link ? `${name} ${link.state} ${link.why || link.path}` : [],
  );
  const roles = seats.map(({ name, summary }) => `${name} ${summary?.role} ${summary?.term}`);
  const parts = {
    ...screenSnapshotOf(view),
    roles: roles.join(', '),
    server: header.signaling.state,
    links: links.join(', '),
    problem: header.problem,
    events: events
      .slice(-4)
      .map(({ text }) => text)
      .join(' | '),
  };
  return Object.entries(parts).map(([part, text]) => `${part}: ${text}`);
}
