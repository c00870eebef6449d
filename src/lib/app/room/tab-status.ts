/** What the browser's tab says about its replica: a title and an icon. People read both while the tab is hidden. */
import { protocolNamed } from '#protocols/registry.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import {
  deviceFaults,
  roleLabelOf,
  liarLabels,
  replicaConditionLabels,
} from '#ui/cluster/model/seat-text.ts';
import { liarStatusOf } from '#runtime/cluster/seat-view.ts';
import { tabIconOf, type ReplicaSigns } from './tab-icon.ts';

export interface TabStatus {
  /** The tab's title, such as `Ana · leader`. Without a replica, and in lessons, it is like `Ana in room K7PQ2X`. */
  readonly title: string;
  /** The favicon as a `data:` URL; `null` for the site's default icon. */
  readonly icon: string | null;
}

/** A leader is shown as such only after this delay, in ms, so the title does not flicker when leaders rotate. */
const crownAfterMs = 1_000;

type Role = Pick<ReplicaSummary, 'role' | 'isPreCandidate' | 'isRecovering'>;

/** Tracks the status of a session's own replica. It builds no view and never polls, so it suits a hidden tab. */
export class TabStatusTracker {
  readonly #session: ScreenSession;
  /** The location to show in the title, such as `room K7PQ2X` or `group 3`. */
  readonly #place: string;
  readonly #onChange: (status: TabStatus) => void;
  readonly #stopListening: () => void;
  #title = '';
  /** The role to show; `null` until the replica has reported one since its start. */
  #role: Role | null = null;
  #crownTimer: TimerHandle | null = null;

  /** Calls `onChange` at once, and then with each new status. */
  constructor({ session, group }: JoinedRoom, onChange: (status: TabStatus) => void) {
    this.#session = session;
    this.#place = group ? `group ${group.place.number}` : `room ${session.code}`;
    this.#onChange = onChange;
    this.#stopListening = session.listen((event) => this.#onEvent(event));
    this.#update();
  }

  close(): void {
    this.#stopListening();
    this.#cancelCrown();
  }

  #onEvent(event: SessionEvent): void {
    const { id, machine } = this.#session;
    if (event.type === 'steps' && event.from !== id) return;
    if (event.type === 'steps') this.#onRole(event.batch.summary);
    else if (!machine || machine.condition === 'crashed') this.#onRole(null);
    this.#update();
  }

  #onRole(role: Role | null): void {
    if (role?.role !== 'leader') {
      this.#cancelCrown();
      this.#role = role;
    } else if (this.#role?.role !== 'leader') {
      this.#crownTimer ??= this.#session.clock.setTimeout(() => {
        this.#role = role;
        this.#update();
      }, crownAfterMs);
    }
  }

  #cancelCrown(): void {
    if (this.#crownTimer !== null) this.#session.clock.clear(this.#crownTimer);
    this.#crownTimer = null;
  }

  #update(): void {
    const { id, moderation } = this.#session;
    const name = moderation.nameOf(id);
    const replica = describeOwnReplica(this.#session, this.#role);
    const title = replica ? [name, ...replica.words].join(' · ') : `${name} in ${this.#place}`;
    // The title includes all that the icon shows, so the same title means the same icon.
    if (title === this.#title) return;
    this.#title = title;
    this.#onChange({ title, icon: replica && tabIconOf(replica.signs) });
  }
}

/**
 * The words and symbols for this tab's replica, faults first. `null` without a seat, and in lessons, where roles and
 * answers may be secret.
 */
function describeOwnReplica(
  session: ScreenSession,
  role: Role | null,
): { readonly words: readonly string[]; readonly signs: ReplicaSigns } | null {
  const { id, run, machine, forensics, controls } = session;
  if (!run?.seated || session.presenter || session.isSecret) return null;
  const { behaviours, lostWrites } = forensics.declarationOf(id);
  const liar = liarStatusOf(id, behaviours, forensics.archive?.convictions);
  const lie = liar ? [liarLabels[liar]] : [];
  const condition = machine?.condition ?? 'starting';
  if (condition !== 'running') {
    const mark = condition === 'starting' ? null : condition === 'paused' ? 'paused' : 'crashed';
    const words = [replicaConditionLabels[condition], ...lie];
    return { words, signs: { leads: false, liar, mark } };
  }
  const others = run.membership.members.filter((member) => member !== id);
  const cut = others.filter((peer) => session.links.cutOf(peer)).length;
  const links = cut === 0 ? [] : [cut === others.length ? 'cut off' : 'partly cut off'];
  const device = deviceFaults({ ...controls.device, hasLostWrites: lostWrites });
  const { terms } = protocolNamed(run.setting.protocol);
  const standing = run.membership.standingOf(id);
  const roleWord =
    standing === 'voter' ? (role && roleLabelOf(role, terms)) || 'replica' : standing;
  const leads = role?.role === 'leader' && terms.roles.leader !== terms.roles.follower;
  const fault = cut > 0 ? 'cut' : device.length > 0 ? 'faulty' : null;
  const mark = liar === 'convicted' ? liar : fault;
  return {
    words: [...lie, ...links, ...device.map(({ name }) => name), roleWord],
    signs: { leads, liar, mark },
  };
}
