/** Plays a run, and records its trace. */
import type { DiskChange } from '#protocols/own/calls.ts';
import type { OwnEntry } from '#protocols/own/messages.ts';
import { fieldsIn } from '#protocols/own/records.ts';
import type {
  Film,
  FilmCause,
  FilmDiskChange,
  FilmMessage,
  FilmReplica,
  FilmStep,
} from '../film.ts';
import type { JudgedRun, RunStep } from '../run.ts';
import type { JudgedCluster, JudgedFiles, JudgedReplica, MadeCall, Posted } from './cluster.ts';
import { playSteps, type RunWatcher } from './player.ts';

/** A healing shows so many of its first calls that change something. */
const changesShownMax = 8;

/** The cluster at one time. */
interface Still {
  readonly at: number;
  readonly replicas: readonly FilmReplica[];
}

interface Shot extends MadeCall, Still {
  readonly isRepeat: boolean;
  /** The time that has passed at the replica since its call before. */
  readonly waitedMs: number;
  readonly logBefore: readonly OwnEntry[];
}

/** The calls that become one step of the trace. */
interface Take extends Still {
  /** `null`: the cause of its first call. */
  readonly cause: FilmCause | null;
  readonly replica: number | null;
  readonly shots: readonly Shot[];
  readonly cutOff: readonly number[];
}

export function filmOf(judged: JudgedFiles, run: JudgedRun): Film {
  const camera = new Camera();
  const { failure, skipped } = playSteps(judged, run, camera);
  const takes = withFewHeartbeats([...camera.start, ...camera.takes]);
  const last = camera.takes.at(-1);
  // A replica that has been silent for too long breaks a rule between two calls.
  if (
    failure?.replica &&
    last &&
    ['stands', 'heartbeats'].includes(failure.rule) &&
    (last.replica !== failure.replica || last.cause?.type !== 'timer')
  ) {
    const cause = { type: 'timer', names: [], waitedMs: camera.still.at - last.at } as const;
    takes.push({ ...last, ...camera.still, cause, replica: failure.replica, shots: [] });
  }
  const steps = stepsOf(takes, camera.start.length);
  return {
    run,
    start: steps.slice(0, camera.start.length),
    steps: steps.slice(camera.start.length),
    failure,
    skipped: skipped.length,
  };
}

class Camera implements RunWatcher {
  readonly start: Take[] = [];
  readonly takes: Take[] = [];
  /** After the last step. */
  still: Still = { at: 0, replicas: [] };
  #shots: Shot[] = [];
  /** By replica. */
  readonly #disks: Record<string, string>[] = [];
  readonly #calledAt: number[] = [];

  onCall(call: MadeCall, cluster: JudgedCluster): void {
    const replica = cluster.replica(call.id);
    if (call.step.writes.length > 0) this.#disks[call.id] = diskOf(replica);
    this.#shots.push({
      ...call,
      ...this.#stillOf(cluster),
      isRepeat: (call.posted?.arrivals ?? 0) > 1,
      waitedMs: replica.clock - (this.#calledAt[call.id] ?? 0),
      logBefore: (this.#shots.at(-1) ?? this.still).replicas[call.id - 1]?.log ?? [],
    });
    this.#calledAt[call.id] = replica.clock;
  }

  onStep(step: RunStep | null, cluster: JudgedCluster): void {
    const shots = this.#shots;
    const before = this.still;
    this.#shots = [];
    this.still = this.#stillOf(cluster);
    if (step === null) this.start.push(...shots.map((shot) => takeOf(shot, [])));
    else if (step.type === 'heal') {
      const among = cluster.ids.filter((id) => step.among.includes(id));
      const cutOff = cluster.ids.filter((id) => !among.includes(id));
      this.takes.push({
        ...before,
        cause: { type: 'heal', among },
        replica: null,
        shots: [],
        cutOff,
      });
      this.takes.push(...folded(shots, before, cutOff));
    } else {
      const names = shots.flatMap(({ input }) => (input.type === 'timer' ? input.name : []));
      const waited = { type: 'timer', names, waitedMs: this.still.at - before.at } as const;
      const replica = step.type === 'deliver' ? step.to : step.replica;
      this.takes.push({
        ...this.still,
        cause: step.type === 'wait' ? waited : null,
        replica,
        shots,
        cutOff: [],
      });
    }
  }

  #stillOf({ now, replicas }: JudgedCluster): Still {
    return {
      at: now,
      replicas: replicas.map(({ id, observed, timers, clock }) => ({
        ...observed,
        disk: this.#disks[id] ?? {},
        timers: [...timers.values()].map(({ name, due }) => ({ name, leftMs: due - clock })),
      })),
    };
  }
}

function diskOf({ records, observed }: JudgedReplica): Record<string, string> {
  const fields = [...fieldsIn(records)].filter(([, value]) => value !== undefined);
  return Object.fromEntries(
    fields.map(([name, value]) => [name, JSON.stringify(name === 'log' ? observed.log : value)]),
  );
}

function takeOf(shot: Shot, cutOff: readonly number[]): Take {
  const { at, replicas, id } = shot;
  return { at, replicas, cause: null, replica: id, shots: [shot], cutOff };
}

/**
 * A healing can have thousands of calls. Its trace shows the first ones that change something, and the last one of each kind
 * at each replica, which is the loop in which a stuck cluster turns. The calls between them become stretches.
 */
function folded(shots: readonly Shot[], start: Still, cutOff: readonly number[]): Take[] {
  const changes = shots.filter((shot, i) => hasChanged(shots[i - 1] ?? start, shot));
  const shown = new Set(changes.slice(0, changesShownMax));
  const lastOfKind = new Map<string, Shot>();
  for (const shot of shots.slice(Math.floor(shots.length / 2))) {
    lastOfKind.set(`${shot.id} ${shot.posted?.message.type ?? shot.input.type}`, shot);
  }
  for (const shot of lastOfKind.values()) shown.add(shot);

  const takes = shots.map((shot) => takeOf(shot, cutOff));
  return withStretches(takes, start, (i) => shown.has(shots[i] as Shot));
}

/** A leader that waits for a whole timeout sends many heartbeats. If they are lost, a trace shows the first and the last. */
function withFewHeartbeats(takes: readonly Take[]): Take[] {
  return withStretches(takes, { at: 0, replicas: [] }, (i) => {
    const { replica, shots, replicas } = takes[i] as Take;
    const isWait = (one: Take | undefined) =>
      one?.cause?.type === 'timer' && one.replica === replica;
    if (![i - 1, i, i + 1].every((near) => isWait(takes[near]))) return true;
    const isLeader = replicas[(replica as number) - 1]?.role === 'leader';
    const matters = (shot: Shot) =>
      hasChanged(takes[i - 1] as Take, shot) || shot.sent.some(({ arrivals }) => arrivals > 0);
    return !isLeader || shots.some(matters);
  });
}

/** Two or more groups in a row that are not shown become one stretch. The last group must be shown. */
function withStretches(
  all: readonly Take[],
  start: Still,
  isShown: (i: number) => boolean,
): Take[] {
  const takes: Take[] = [];
  let hidden: Take[] = [];
  for (const [i, take] of all.entries()) {
    if (!isShown(i)) {
      hidden.push(take);
      continue;
    }
    const last = hidden.at(-1);
    if (last && hidden.length === 1) takes.push(last);
    else if (last) {
      const shots = hidden.flatMap((one) => one.shots);
      const ms = last.at - (takes.at(-1) ?? start).at;
      takes.push({
        ...last,
        cause: { type: 'stretch', ms, calls: shots.length },
        replica: null,
        shots,
      });
    }
    takes.push(take);
    hidden = [];
  }
  return takes;
}

function hasChanged(before: Still, { id, replicas }: Shot): boolean {
  const old = before.replicas[id - 1] as FilmReplica;
  const { role, term, log, committed } = replicas[id - 1] as FilmReplica;
  return role !== old.role || term !== old.term || log !== old.log || committed !== old.committed;
}

/** @param starts the number of groups that belong to the start */
function stepsOf(takes: readonly Take[], starts: number): FilmStep[] {
  /** By message: the group that sent it, and the last one that delivers it. */
  const ways = new Map<Posted, { readonly sent: number; arrived: number | null }>();
  for (const [i, { shots }] of takes.entries()) {
    for (const { posted, sent } of shots) {
      for (const one of sent) ways.set(one, { sent: i, arrived: null });
      const way = posted && ways.get(posted);
      if (way) way.arrived = i;
    }
  }
  const messageOf = (posted: Posted): FilmMessage => {
    const { id, from, to, message, arrivals } = posted;
    const sentIn = Math.max(-1, (ways.get(posted)?.sent ?? 0) - starts);
    return { id, from, to, message, sentIn, isLost: arrivals === 0 };
  };
  return takes.map(({ cause, replica, at, replicas, cutOff, shots: all }, i) => {
    const shots = replica === null ? [] : all;
    const actions = shots.flatMap(({ step }) => step.actions);
    const flying = [...ways].filter(([, { sent, arrived }]) =>
      arrived === null ? sent === i && replica !== null : sent <= i && i < arrived,
    );
    return {
      cause: cause ?? causeOf(shots, messageOf),
      replica,
      at,
      lines: [...new Set(shots.flatMap(({ step }) => step.lines))].sort((a, b) => a - b),
      diskChanges: diskChangesOf(shots),
      prints: actions.flatMap((action) => (action.type === 'print' ? action.text : [])),
      sent: shots.flatMap(({ sent }) => sent.map(messageOf)),
      commits: actions.flatMap((one) =>
        one.type === 'commit' ? { index: one.index, command: one.command } : [],
      ),
      timers: shots.flatMap(({ timers }) => timers),
      replicas,
      inFlight: flying.map(([posted]) => messageOf(posted)),
      cutOff,
    };
  });
}

function causeOf(shots: readonly Shot[], messageOf: (posted: Posted) => FilmMessage): FilmCause {
  const { input, posted, isRepeat, waitedMs } = shots[0] as Shot;
  switch (input.type) {
    case 'start':
    case 'restart':
      return { type: input.type };
    case 'timer':
      return { type: 'timer', names: [input.name], waitedMs };
    case 'request':
      return {
        type: 'request',
        commands: shots.flatMap((one) => (one.input.type === 'request' ? one.input.command : [])),
      };
    case 'message': {
      const whole = messageOf(posted as Posted);
      const entriesLeftOff = entryCount(whole) - entryCount(input);
      return {
        type: 'message',
        arrived: { ...whole, message: input.message },
        isRepeat,
        entriesLeftOff,
      };
    }
  }
}

const entryCount = ({ message }: Pick<Posted, 'message'>): number =>
  message.type === 'Append' ? message.entries.length : 0;

/** One change for each field, from before the first call to after the last. */
function diskChangesOf(shots: readonly Shot[]): FilmDiskChange[] {
  const changes = new Map<string, FilmDiskChange>();
  for (const shot of shots) {
    for (const change of shot.step.changes.map((one) => diskChangeOf(one, shot))) {
      changes.set(change.name, { ...change, before: (changes.get(change.name) ?? change).before });
    }
  }
  return [...changes.values()];
}

function diskChangeOf(change: DiskChange, { id, replicas, logBefore }: Shot): FilmDiskChange {
  const json = (value: unknown) => (value === undefined ? null : JSON.stringify(value));
  const line = change.lines.at(-1) ?? null;
  if (change.type === 'field')
    return { name: change.name, before: json(change.before), after: json(change.after), line };
  return { name: 'log', before: json(logBefore), after: json(replicas[id - 1]?.log), line };
}
