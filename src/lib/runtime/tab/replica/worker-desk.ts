/** The message desk in a replica's worker. The worker loads this only when a person first opens the desk. */
import { deskLieId, type DeskAct } from '#protocols/shared/checking/desk-act.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { Desk, type DeskContext } from '#runtime/desk/desk.ts';
import { without } from '#runtime/desk/message-list.ts';
import type { FreezeInputGate } from '#runtime/host/time/freeze-input-gate.ts';
import type { RunningTimer } from '#runtime/host/time/timers.ts';
import { describeDesk, type WaitingInput } from '../describe-desk.ts';
import type { DeskView, DeskWatch } from '../desk-view.ts';
import type { FromReplicaWorker, LieReport } from '../worker-messages.ts';
import type { EpochProtocol } from './core-factory.ts';
import { describeLie } from './make-liar.ts';

/** The limit on waiting messages shown per sender, so that one sender's flood does not hide the messages of others. */
const perSenderMax = 6;

export interface WorkerDeskContext extends Omit<DeskContext, 'onDeed' | 'onLie'> {
  readonly protocol: EpochProtocol;
  readonly gate: FreezeInputGate<unknown>;
  /** The timers that a person may let expire now. */
  readonly timers: () => readonly RunningTimer[];
  readonly post: (message: FromReplicaWorker) => void;
  readonly tell: (lie: LieReport) => void;
}

export class WorkerDesk {
  readonly desk: Desk;
  readonly #context: WorkerDeskContext;
  #watch: DeskWatch | null = null;
  #published: DeskView | null = null;

  constructor(context: WorkerDeskContext) {
    const { protocol, post, tell } = context;
    this.#context = context;
    this.desk = new Desk({
      ...context,
      onDeed: (deed) => post({ type: 'deed', deed }),
      onLie: (lie) => {
        const report = 'harness' in protocol && describeLie(protocol, deskLieId, lie);
        if (report) tell(report);
      },
    });
  }

  /** Whether messages must pass the desk: a screen has it open, or it may hold or change one. */
  get isInUse(): boolean {
    return this.#watch !== null || this.desk.isArmed;
  }

  get isShown(): boolean {
    return this.#watch !== null && !this.#watch.isHidden;
  }

  watch(watch: DeskWatch | null): void {
    this.#watch = watch;
    this.#published = null;
    this.desk.pin(watch?.opened ?? null);
  }

  /** Performs `act`. The rows that it names may also be messages that wait in a frozen room. */
  perform(act: DeskAct<ReplicaId>): void {
    const { protocol, gate } = this.#context;
    if (!('ids' in act)) {
      if ('harness' in protocol || !('changes' in act)) this.desk.perform(act);
      return;
    }
    const waiting = (gate.held ?? []).flatMap(({ id }) => (act.ids.includes(`${id}`) ? id : []));
    if (act.type === 'deliver') gate.pass(waiting);
    else gate[act.type](waiting);
    this.desk.perform({ ...act, ids: without(act.ids, waiting.map(String)) });
  }

  /** Posts the view, if a screen shows it and it has changed. */
  publish(): void {
    if (!this.isShown) return;
    const { protocol, gate, timers, post } = this.#context;
    const waiting = this.#waiting();
    const scene = {
      waiting,
      waitingOmitted: (gate.held?.length ?? 0) - waiting.length,
      timers: timers().map(({ name, leftTicks }) => ({ name, leftTicks })),
      opened: this.#watch?.opened ?? null,
      mayEdit: 'harness' in protocol,
    };
    const view = describeDesk(this.desk.state, scene, this.#context);
    if (!isSame(view, this.#published)) post({ type: 'desk', view });
    this.#published = view;
  }

  #waiting(): WaitingInput[] {
    const counts = new Map<MemberId, number>();
    return (this.#context.gate.held ?? []).flatMap(({ id, from, arrival }): WaitingInput | [] => {
      const before = counts.get(from) ?? 0;
      counts.set(from, before + 1);
      if (before >= perSenderMax) return [];
      const acts: WaitingInput['acts'] =
        'envelope' in arrival ? ['deliver', 'drop', 'repeat'] : ['deliver'];
      return { id: `${id}`, state: 'waiting', acts, from, arrival };
    });
  }
}
