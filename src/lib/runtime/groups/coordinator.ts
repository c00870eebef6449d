/**
 * Manages the breakout groups. Every facilitator's tab keeps a copy of the group table. The tab that hosts the hall (or
 * would, if there were one) is the coordinator: it assigns people to groups, collects their reports, and builds the
 * board. In a guest's tab this class does nothing.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { admissionOf } from '#signaling/rules/signed-policy.ts';
import type { ExperimentResult } from '#runtime/hall/experiment-messages.ts';
import type { HallHost } from '#runtime/hall/host.ts';
import { firstFacilitatorOf } from '#runtime/room/entry/hall-hosting.ts';
import { randomBelowOf } from '#runtime/room/random.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { repeatOnClock, SleepDetector } from '#runtime/platform/clock.ts';
import type { GroupMessage } from '#runtime/room/split/messages.ts';
import {
  groupTableSchema,
  type BreakoutGroup,
  type GroupTable,
} from '#runtime/room/split/table-schema.ts';
import type { CoordinatorHandle } from '#runtime/room/split/handles.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import type {
  GroupAssignment,
  GroupBoard,
  GroupPlace,
  GroupStatus,
} from '#runtime/hall/group-messages.ts';
import { countsToCompare } from './experiments/results.ts';
import { ExperimentSupervisor } from './experiments/supervisor.ts';
import { pictureOfMembers } from './picture.ts';
import { GroupSupervisor, type SupervisorContext } from './supervisor.ts';
import { GroupTableEditor, initialGroupTable } from './table.ts';

/** How often the coordinator updates and sends the assignments. */
const tickMs = 500;
const boardEveryMs = 1_000;
/** A status expires after this time. A tab in a group sends one every 5 s. */
const silenceMs = 15_000;
/** A silent member still counts in its group for this long, so that a few locked phones give no minority the vote. */
const absenceMs = 60_000;
/** After a page load or a sleep, a tab waits this long for another facilitator's group table before it coordinates. */
const catchUpMs = 3_000;

/** What the coordinator knows of one tab. */
interface Contact {
  status: GroupStatus;
  receivedAt: number;
  reply: GroupAssignment['reply'];
  /** The assignment last sent to the tab; `null` if the tab's newest status has not been answered yet. */
  sent: GroupAssignment | null;
}

/** A participant that is connected, over a link or through the hall, and is not a bot. */
interface Attendee {
  readonly role: 'person' | 'screen' | 'facilitator';
  readonly via: 'link' | 'hall';
}

export class GroupCoordinator implements CoordinatorHandle {
  board: GroupBoard | null = null;
  readonly #session: RoomSession;
  readonly #hall: HallHost;
  readonly #contacts = new Map<MemberId, Contact>();
  #editor: GroupTableEditor | null = null;
  /** The table that was last stored and sent to the other facilitators. */
  #shared: GroupTable | null = null;
  /** The attendees at the last tick: members before hall guests, each in order of arrival. */
  #attendees: ReadonlyMap<MemberId, Attendee> = new Map();
  #supervisor = new GroupSupervisor();
  #experiment = new ExperimentSupervisor();
  /** When each member of a group last sent a status, since this tab took over or woke up. */
  #attendance: { readonly since: number; readonly heardAt: Map<MemberId, number> } | null = null;
  #stopTicks: (() => void) | null = null;
  readonly #sleep: SleepDetector;
  #awakeSince: number;
  #tickedAt = 0;
  #boardAt = -Infinity;

  constructor(session: RoomSession, hall: HallHost) {
    this.#session = session;
    this.#hall = hall;
    this.#sleep = new SleepDetector(session.clock);
    this.#awakeSince = this.#now;
  }

  async begin(): Promise<void> {
    const record = await this.#session.seat.get(this.#recordKey);
    const stored = v.safeParse(groupTableSchema, record.ok ? record.value : undefined);
    if (stored.success) this.#edit(stored.output);
    this.#session.listen((event) => this.#onSessionEvent(event));
    this.#hall.listen((event) => {
      if (event.type === 'groupStatus') this.#onStatus(event.from, event.status);
    });
  }

  get groups(): readonly BreakoutGroup[] {
    return this.#current?.table.groups ?? [];
  }

  get hadGroups(): boolean {
    return (
      this.#editor !== null && !this.#editor.table.isGathering && this.#editor.occupied.length > 0
    );
  }

  get results(): readonly ExperimentResult[] {
    return this.#editor?.table.results ?? [];
  }

  get isUnderWay(): boolean {
    const split = this.#session.roomConfig?.split;
    const table = this.#current?.table;
    if (!split?.experiment || split.isGathering) return false;
    return table?.tries !== split.tries || table.isUnderWay;
  }

  get drawable(): readonly MemberId[] {
    return idsWithRole(this.#findAttendees(), 'person');
  }

  forgetResults(): void {
    const table = this.#editor?.table;
    if (!table) return;
    const version = table.version + 1;
    this.#share(this.#edit({ ...table, version, results: [], isGathering: true }).table);
  }

  formAnew(number: number): void {
    const code = this.groups[number - 1]?.code;
    const coordinator = firstFacilitatorOf(this.#session);
    if (!code || !coordinator) return;
    if (coordinator === this.#session.id) this.#onFormAnew(code);
    else this.#session.network.router.send(coordinator, { type: 'groupAnew', code });
  }

  get #now(): number {
    return this.#session.clock.now();
  }

  get #recordKey(): string {
    return `groups/${this.#session.code}`;
  }

  /** The editor of the current split's table; `null` if this tab has no such table. */
  get #current(): GroupTableEditor | null {
    return this.#editor?.table.split === this.#session.roomConfig?.split?.id ? this.#editor : null;
  }

  #onSessionEvent(event: SessionEvent): void {
    const { isFacilitator, roomConfig, clock } = this.#session;
    if (event.type === 'groups' && isFacilitator) this.#onMessage(event.from, event.message);
    if (event.type === 'link' && event.status.state === 'up') this.#sendTable([event.status.peer]);
    if (event.type !== 'roomConfig') return;
    // A new deputy needs the results of earlier splits. It takes a table only when it knows of its own rights.
    if (!isSame(event.policy.delegation, event.policyBefore?.delegation ?? event.policy.delegation))
      clock.setTimeout(() => this.#sendTable(this.#session.facilitators), catchUpMs);
    if (isFacilitator && roomConfig?.split) {
      if (!this.#stopTicks) this.#tickedAt = this.#now;
      this.#stopTicks ??= repeatOnClock(clock, tickMs, () => this.#tick());
    } else {
      this.#stopTicks?.();
      this.#stopTicks = null;
      this.#resign();
    }
  }

  #onMessage(from: MemberId, message: GroupMessage): void {
    if (message.type === 'groupStatus') this.#onStatus(from, message.status);
    if (message.type === 'groupAnew') this.#onFormAnew(message.code);
    if (message.type === 'groupTable') this.#onTable(message.table);
  }

  #onStatus(from: MemberId, status: GroupStatus): void {
    if (status.split !== this.#session.roomConfig?.split?.id) return;
    // At a facilitator's first status, send it the table. It may be a new deputy, or may not have known of this split.
    if (!this.#contacts.has(from)) this.#sendTable([from]);
    const reply = this.#contacts.get(from)?.reply ?? null;
    this.#contacts.set(from, { status, receivedAt: this.#now, reply, sent: null });
    if (this.#current?.groupOf(from)) this.#attendance?.heardAt.set(from, this.#now);
  }

  #onFormAnew(code: string): void {
    const group = this.groups.find((one) => one.code === code);
    if (group) this.#current?.replaceFirst(group);
  }

  /** Adopts a newer table from another facilitator. It may arrive before the room config that announces its split. */
  #onTable(table: GroupTable): void {
    const own = this.#editor?.table;
    const isOfPresentSplit = table.split === this.#session.roomConfig?.split?.id;
    const isNewer = !own || outranks(table, own);
    if (own?.split === table.split ? isNewer : !this.#current && (isOfPresentSplit || isNewer))
      this.#edit(table);
  }

  #edit(table: GroupTable): GroupTableEditor {
    this.#editor = new GroupTableEditor(table, {
      below: randomBelowOf(this.#session.platform),
      isPresent: (id) => this.#attendees.has(id),
      isReady: (id) => Boolean(this.#statusOf(id)?.report),
      hasLeft: (id) => this.#hasLeft(id),
      isHealthy: (group) => this.#supervisor.isHealthy(group),
    });
    return this.#editor;
  }

  #tick(): void {
    const { id, roomConfig, facilitators } = this.#session;
    if (this.#now - this.#tickedAt + this.#sleep.takeMissedMs() > catchUpMs) {
      this.#awakeSince = this.#now;
      this.#attendance = null;
    }
    this.#tickedAt = this.#now;
    const isCatchingUp = facilitators.length > 1 && this.#now - this.#awakeSince < catchUpMs;
    const split = roomConfig?.split;
    if (!split || isCatchingUp) return;
    if (firstFacilitatorOf(this.#session) !== id) {
      this.#resign();
      return this.#share();
    }
    this.#attendees = this.#findAttendees();
    this.#attendance ??= { since: this.#now, heardAt: new Map() };
    for (const [sender, { status }] of this.#contacts) {
      if (!this.#attendees.has(sender) || status.split !== split.id) this.#contacts.delete(sender);
    }
    const isNew = !this.#current;
    const editor = this.#current ?? this.#edit(initialGroupTable(split, this.#editor?.table));
    editor.follow(split);
    // A later experiment has no gathering, so no request may change its groups.
    if (isNew && split.experiment && !split.isGathering) editor.start(this.drawable);
    this.#applyRequests(editor);
    if (editor.table.isGathering && !split.isGathering) editor.start(this.drawable);
    const unplaced = this.#placeLatecomers(editor);
    if (this.#now - this.#boardAt >= boardEveryMs) this.#review(editor, unplaced);
    this.#share();
    this.#answer(editor);
  }

  #resign(): void {
    this.board = null;
    this.#contacts.clear();
    this.#supervisor = new GroupSupervisor();
    this.#experiment = new ExperimentSupervisor();
    this.#attendance = null;
  }

  #findAttendees(): ReadonlyMap<MemberId, Attendee> {
    const session = this.#session;
    const { members, facilitators, roomConfig } = session;
    const attendees = new Map<MemberId, Attendee>();
    for (const { id, wantsSeat } of members.present()) {
      if (!session.links.isReachable(id) || roomConfig?.bots.some((bot) => bot.id === id)) continue;
      const role = facilitators.includes(id) ? 'facilitator' : wantsSeat ? 'person' : 'screen';
      attendees.set(id, { role, via: 'link' });
    }
    for (const { id, isPresent, hasSpoken, isWatching } of this.#hall.guests) {
      // Guests send messages only to the hall's host, so only the host can require `hasSpoken`.
      if (!isPresent || (this.#hall.isHost && !hasSpoken) || facilitators.includes(id)) continue;
      attendees.set(id, { role: isWatching ? 'screen' : 'person', via: 'hall' });
    }
    return new Map([...attendees].filter(([id]) => this.#isAdmitted(id)));
  }

  #isAdmitted(id: MemberId): boolean {
    return admissionOf(this.#session.policy, id) === 'admitted';
  }

  #statusOf(id: MemberId): GroupStatus | undefined {
    const contact = this.#contacts.get(id);
    return contact && this.#now - contact.receivedAt < silenceMs ? contact.status : undefined;
  }

  #hasLeft(id: MemberId): boolean {
    if (!this.#attendance || this.#statusOf(id)) return false;
    const { since, heardAt } = this.#attendance;
    return this.#now - (heardAt.get(id) ?? since) >= absenceMs;
  }

  /** Applies removals and requests to move. */
  #applyRequests(editor: GroupTableEditor): void {
    for (const { id, isDrawn } of editor.people) {
      const role = this.#attendees.get(id)?.role;
      // Remove a display-only tab from a running group only if the draw mistook it for a person. Otherwise people
      // could reset their count of group changes by switching to display-only and back.
      const isScreen = role === 'screen' && (isDrawn || editor.table.isGathering);
      if (role === 'facilitator' || isScreen || !this.#isAdmitted(id)) editor.remove(id);
    }
    for (const id of idsWithRole(this.#attendees, 'person')) {
      const contact = this.#contacts.get(id);
      const request = contact?.status.request;
      if (!contact || !request || request.attempt === contact.reply?.attempt) continue;
      contact.reply = { attempt: request.attempt, refusal: editor.move(id, request.number) };
    }
  }

  /** Places those who came after the start. Returns how many people have no group. */
  #placeLatecomers(editor: GroupTableEditor): number {
    const people = idsWithRole(this.#attendees, 'person').filter((id) => !editor.groupOf(id));
    if (editor.table.isGathering) return people.length;
    let unplaced = 0;
    for (const id of people) {
      if (this.#contacts.has(id) && (unplaced > 0 || !editor.addLatecomer(id))) unplaced++;
    }
    return unplaced;
  }

  /** Reviews the groups, and builds the board. */
  #review(editor: GroupTableEditor, unplaced: number): void {
    const { protocol, isGathering } = editor.table;
    const context: SupervisorContext = {
      protocol,
      now: this.#now,
      heals: this.#session.roomConfig?.split?.heals ?? 0,
      statusOf: (id) => this.#statusOf(id),
      hasLeft: (id) => this.#hasLeft(id),
      isAdmitted: (id) => this.#isAdmitted(id),
      nameOf: (id) => this.#session.nameOf(id),
    };
    const groups = isGathering
      ? editor.occupied.map((group) => pictureOfMembers(group, 'gathering', context))
      : this.#experiment.review(editor, this.#supervisor.review(editor, context), context);
    const { title, instances, isUnordered } = protocolNamed(protocol);
    const verb = instances ? 'decide' : isUnordered ? 'run' : 'commit';
    const counts = isGathering ? [] : countsToCompare(editor.table);
    this.board = { protocol: title, verb, groups, isGathering, unplaced, counts };
    this.#boardAt = this.#now;
  }

  /** If the group table has changed, stores it and sends it to the other facilitators. */
  #share(table = this.#current?.table): void {
    if (!table || isSame(table, this.#shared)) return;
    this.#shared = structuredClone(table);
    void this.#session.seat.put(this.#recordKey, this.#shared);
    this.#sendTable(this.#session.facilitators);
  }

  #sendTable(receivers: readonly MemberId[]): void {
    const { id: self, isFacilitator, facilitators, network } = this.#session;
    const table = this.#editor?.table;
    const others = receivers.filter((id) => id !== self && facilitators.includes(id));
    if (table && isFacilitator && others.length > 0)
      network.router.multicast(others, { type: 'groupTable', table });
  }

  /** Sends each tab its group assignment, if that has changed or the tab has sent a new status. */
  #answer(editor: GroupTableEditor): void {
    const screens = idsWithRole(this.#attendees, 'screen')
      .filter((id) => !editor.groupOf(id))
      .slice(0, groupLimits.screensMax);
    const places = new Map(
      editor.table.groups.map((group) => [group, this.#placeIn(editor.table, group)]),
    );
    for (const [id, { role, via }] of this.#attendees) {
      const contact = this.#contacts.get(id);
      if (!contact) continue;
      const group = editor.groupOf(id);
      const waitsFor = editor.table.isGathering ? 'start' : group ? null : 'place';
      const assignment: GroupAssignment = {
        split: editor.table.split,
        place: (group && places.get(group)) ?? null,
        waitsFor: role === 'person' ? waitsFor : null,
        reply: contact.reply,
        board: role === 'facilitator' || screens.includes(id) ? this.board : null,
      };
      if (isSame(assignment, contact.sent)) continue;
      contact.sent = assignment;
      if (via === 'hall') this.#hall.sendAssignment(id, assignment);
      else this.#session.network.router.send(id, { type: 'groupAssignment', assignment });
    }
  }

  #placeIn({ protocol, experiment, tries }: GroupTable, group: BreakoutGroup): GroupPlace | null {
    const { number, code, members, former, confirmed, trial } = group;
    const [first] = members;
    if (!first) return null;
    return {
      number,
      code,
      founder: first.id,
      protocol,
      members: members.map(({ id }) => ({ id, name: this.#session.nameOf(id) })),
      absent: members.map(({ id }) => id).filter((id) => !this.#attendees.has(id)),
      removed: former.filter((id) => !this.#isAdmitted(id)),
      isBroken: Boolean(confirmed?.harm),
      trial: experiment && { tries, ...trial },
    };
  }
}

const idsWithRole = (
  attendees: ReadonlyMap<MemberId, Attendee>,
  wanted: Attendee['role'],
): MemberId[] => [...attendees].flatMap(([id, { role }]) => (role === wanted ? id : []));

/** Whether `a` replaces `b`. Two partitioned coordinators may reach the same version, so the content breaks ties. */
const outranks = (a: GroupTable, b: GroupTable): boolean =>
  a.version === b.version ? canonicalJson(a) > canonicalJson(b) : a.version > b.version;
