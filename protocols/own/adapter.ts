/** Wraps a student's Raft file as a replica. It supplies what the file leaves out: clients, redirects, sessions and execution. */
import { type ClientRequest, isQuery } from '#protocols/shared/contract/service/client.ts';
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Event, Replica, Write } from '#protocols/shared/contract/replica.ts';
import { FileError } from '#protocols/shared/contract/sandbox.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import type { FileAction, FileCall, FileStatus, FileStep, OpenFile, RunningFile } from './calls.ts';
import type { OwnMessage } from './messages.ts';
import type { OwnNote } from './outline.ts';
import { storedLogLength } from './records.ts';
import { commandOf, type OwnState, decodeRequest } from './state.ts';

type OwnEffect = Effect<OwnMessage, OwnNote>;

const requestKey = ({ client, seq }: ClientRequest): string => `${client} ${seq}`;

export interface FileOptions {
  readonly openFile: OpenFile;
  /** Called after every call into the file, even a failed one. Console output goes only here. */
  onStep?(call: FileCall, step: FileStep): void;
}

/** A replica that runs a student's file. If the file fails, `step` throws a `FileError`, and the replica halts. */
export class OwnReplica implements Replica<OwnMessage, OwnState, OwnNote> {
  readonly state: OwnState;
  readonly #context: ReplicaContext;
  readonly #options: FileOptions;
  #file: RunningFile | null = null;
  #effects: OwnEffect[] = [];
  /** The effects that set the running timers. */
  readonly #runningTimers = new Map<string, OwnEffect>();
  /** The requests that the file has appended as the leader of this term, and has not committed yet. */
  readonly #appendedRequests = new Set<string>();

  constructor(context: ReplicaContext, options: FileOptions) {
    this.#context = context;
    this.#options = options;
    const { self, voters } = context;
    this.state = {
      self,
      voters,
      role: 'follower',
      term: 0,
      leader: null,
      votedFor: null,
      votes: [],
      committedCommands: [],
      diskRecords: new Map(),
    };
  }

  step(event: Event<OwnMessage>): readonly OwnEffect[] {
    this.#effects = [];
    switch (event.type) {
      case 'start':
        this.state.diskRecords = new Map(event.durable);
        // Ask the host for the seed of `Math.random`. It arrives as an event, so a replay gets the same seed.
        return [{ type: 'ask', job: { type: 'flip', below: 2 ** 32 } }];
      case 'answer':
        if (event.answer.type === 'flipped') this.#startFile(event.answer.value);
        break;
      case 'wake':
        // The host drops all timers after a sleep. A student's file does not expect that, so set them again.
        return [...this.#runningTimers.values()];
      case 'timeout':
        if (this.#runningTimers.delete(event.timer))
          this.#callFile({ type: 'timer', name: event.timer });
        break;
      case 'receive': {
        const from = this.#replicaNumberOf(event.from);
        if (from === 0) break;
        this.#countVote(event.from, event.message);
        this.#callFile({ type: 'message', from, message: event.message });
        break;
      }
      case 'request':
        for (const request of event.requests) if (!isQuery(request)) this.#serveRequest(request);
        break;
      case 'unverified':
      case 'operate':
        break;
    }
    return this.#effects;
  }

  /** Closes the student's file. A replica that is never closed is garbage-collected with its sandbox. */
  close(): void {
    this.#file?.close();
    this.#file = null;
    this.#runningTimers.clear();
  }

  /** The replica's number in the student's API, from 1; 0 for a non-member. */
  #replicaNumberOf(id: ReplicaId): number {
    return this.state.voters.indexOf(id) + 1;
  }

  #startFile(seed: number): void {
    const { self, voters, timing } = this.#context;
    const me = this.#replicaNumberOf(self);
    this.#file = this.#options.openFile({
      me,
      others: voters.map((_, i) => i + 1).filter((number) => number !== me),
      timing: {
        heartbeat: timing.heartbeatTicks,
        electionMin: timing.electionTicksMin,
        electionMax: timing.electionTicksMax,
      },
      seed,
      diskRecords: this.state.diskRecords,
      isTraced: false,
    });
    this.#callFile({ type: 'start' });
  }

  #countVote(from: ReplicaId, message: OwnMessage): void {
    const { role, term, votes } = this.state;
    const isVote = message.type === 'Vote' && message.granted && message.term === term;
    if (role === 'candidate' && isVote && !votes.includes(from))
      this.state.votes = [...votes, from];
  }

  #serveRequest(request: ClientRequest): void {
    const { role, leader, self } = this.state;
    const outcome = this.#context.service.outcomeOf(request);
    if (outcome) return this.#replyToClient(request, outcome);
    if (role === 'leader') return this.#propose(request);
    // A file that has stepped down may still report itself as the leader. Do not redirect the client to it.
    const redirect = leader === self ? null : leader;
    this.#effects.push({
      type: 'reply',
      to: request.client,
      reply: {
        type: 'refused',
        seq: request.seq,
        reason: redirect ? 'not-leader' : 'no-leader',
        leader: redirect,
      },
    });
  }

  /**
   * Passes a request to the student's file, unless the file has appended it already. If each retry of a client became
   * an entry, the log of a slow file would grow faster than the file can commit it.
   */
  #propose(request: ClientRequest): void {
    const key = requestKey(request);
    if (this.#appendedRequests.has(key)) return;
    this.#appendedRequests.add(key);
    const length = storedLogLength(this.state.diskRecords);
    this.#callFile({ type: 'request', command: commandOf(request) });
    if (storedLogLength(this.state.diskRecords) <= length) this.#appendedRequests.delete(key);
  }

  #replyToClient({ client, seq }: ClientRequest, { index, result }: RequestOutcome): void {
    const { leader } = this.state;
    this.#effects.push({
      type: 'reply',
      to: client,
      reply: { type: 'done', seq, index, result, leader },
    });
  }

  /** Calls the file and emits its effects. Disk writes come first, so they are durable before any send (K2). */
  #callFile(call: FileCall): void {
    if (!this.#file) return;
    const step = this.#file.call(call);
    this.#options.onStep?.(call, step);
    if (step.failure) {
      this.close();
      throw new FileError(step.failure.text, step.failure.line);
    }
    this.#persist(step.writes);
    this.#applyStatus(step.status);
    for (const action of step.actions) this.#performAction(action);
  }

  #persist(writes: readonly Write[]): void {
    if (writes.length === 0) return;
    for (const write of writes)
      if (write.type === 'put') this.state.diskRecords.set(write.key, write.value);
    this.#effects.push({ type: 'persist', writes });
  }

  #applyStatus({ role, term, leader }: FileStatus): void {
    const { state } = this;
    const isNew = role !== state.role || term !== state.term;
    if (isNew) state.votes = role === 'candidate' ? [state.self] : [];
    if (term !== state.term) state.votedFor = null;
    if (role !== 'follower') state.votedFor = state.self;
    if (isNew && role !== 'follower') {
      this.#effects.push({
        type: 'note',
        note: { note: role === 'leader' ? 'leads' : 'stands', term },
      });
    }
    if (isNew) this.#appendedRequests.clear();
    state.role = role;
    state.term = term;
    state.leader = leader === null ? null : (state.voters[leader - 1] ?? null);
  }

  #performAction(action: FileAction): void {
    switch (action.type) {
      case 'send': {
        const to = this.state.voters.slice(action.to - 1, action.to);
        const { message } = action;
        if (message.type === 'Vote' && message.granted) this.state.votedFor = to[0] ?? null;
        this.#effects.push({ type: 'send', to, message });
        break;
      }
      case 'setTimer': {
        const { name: timer, min: ticksMin, max: ticksMax } = action;
        const effect = { type: 'setTimer', timer, ticksMin, ticksMax } as const;
        this.#runningTimers.set(timer, effect);
        this.#effects.push(effect);
        break;
      }
      case 'cancelTimer':
        this.#runningTimers.delete(action.name);
        this.#effects.push({ type: 'cancelTimer', timer: action.name });
        break;
      case 'commit':
        this.#execute(action.index, action.command);
        break;
      case 'print':
        break;
    }
  }

  #execute(index: number, command: string | null): void {
    const { service } = this.#context;
    this.state.committedCommands.push(command);
    const request = decodeRequest(command);
    if (!request) {
      this.#effects.push({
        type: 'apply',
        index,
        command: null,
        result: { ok: true, value: null },
      });
      return;
    }
    this.#appendedRequests.delete(requestKey(request));
    const wasStopped = service.isStopped;
    const outcome = service.execute(request, index);
    const writer = ownerOf(request.client);
    this.#effects.push({
      type: 'apply',
      index,
      command: request.command,
      writer,
      result: outcome.result,
    });
    if (service.isStopped && !wasStopped) {
      this.#effects.push({
        type: 'note',
        note: { note: 'epochEnded', index, digest: service.digest() },
      });
    }
    if (this.state.role === 'leader') this.#replyToClient(request, outcome);
  }
}
