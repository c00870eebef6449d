/** Takes a member from epoch to epoch, and gives each event of the running epoch's workers to the part that handles it. */
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { genesisDigest, type Genesis } from '#runtime/membership/genesis.ts';
import type { ReplicaMachineState } from '#runtime/tab/replica/replica-machine.ts';
import { LieRepeater } from '../accountability/repeated-lie.ts';
import { ShareKeyCollector } from '../accountability/share-key-collector.ts';
import type { RoomSession } from '../session.ts';
import type { PartOptions } from '../session-options.ts';
import { BaseStateStore } from './base-state-store.ts';
import { EpochEndReports } from './epoch-end-reports.ts';
import { type EpochEvent, EpochRun } from './epoch-run.ts';
import { hastenFirstElection } from './first-election.ts';
import { MembershipExchange } from './membership-exchange.ts';
import { OrderSender } from './order-sender.ts';

export class RoomEpochs {
  /** The running epoch; `null` before the first one. */
  run: EpochRun | null = null;
  /** Whether this member's replica runs, is paused or has crashed; `null` without a replica. */
  machine: ReplicaMachineState | null = null;
  readonly baseStates: BaseStateStore;
  readonly ends: EpochEndReports;
  readonly seatClaims: MembershipExchange;
  readonly shareKeys: ShareKeyCollector;
  readonly orderSender: OrderSender;
  readonly lieRepeater: LieRepeater;
  readonly #session: RoomSession;

  constructor(session: RoomSession, options: PartOptions) {
    this.#session = session;
    this.baseStates = new BaseStateStore({ ...options, ends: () => this.ends.reports });
    this.ends = new EpochEndReports(session);
    this.seatClaims = new MembershipExchange({
      ...options,
      storage: options.platform.browserStorage,
      isFacilitator: (member) => session.facilitators.includes(member),
      changed: () => this.#onMembershipChange(),
    });
    this.shareKeys = new ShareKeyCollector(session);
    this.orderSender = new OrderSender(session);
    this.lieRepeater = new LieRepeater(session);
  }

  /** Ends the running epoch and begins that of `genesis`, unless they are the same. */
  enter(genesis: Genesis): void {
    if (this.run && genesisDigest(this.run.genesis) === genesisDigest(genesis)) return;
    const session = this.#session;
    const { mesh, operations } = session;
    operations.end();
    this.run?.close();
    this.machine = null;
    // Link faults end with their cluster. The next may have other members, or give this tab no seat and so no *Reconnect*.
    mesh.heal();
    mesh.setBaseDelay(timingOf(genesis.profile).flightTicks);
    const run = new EpochRun(genesis, session, (event) => this.#onEvent(run, event));
    this.run = run;
    this.seatClaims.begin(run);
    operations.begin(run);
    session.forensics.begin(run);
    hastenFirstElection(session, run);
    run.setTime(session.time);
    run.setDevice(session.controls.device);
    const { carried } = genesis;
    if (carried) this.baseStates.serve(carried.state);
    void run.begin((stopped) =>
      carried ? this.baseStates.obtain(carried.state, { signal: stopped }) : Promise.resolve(null),
    );
    session.emit({ type: 'epoch', run });
    session.traces.reporter.onEpoch();
  }

  close(): void {
    this.lieRepeater.close();
    this.run?.close();
  }

  #onMembershipChange(): void {
    const { mesh, controls, changed } = this.#session;
    // A tab without a seat has no button that ends its link faults.
    if (!this.run?.seated && mesh.ownFaults.length > 0) controls.perform({ type: 'healLinks' });
    changed();
  }

  #onEvent(run: EpochRun, event: EpochEvent): void {
    const { network, traces, desk, operations, forensics, files, emit, changed } = this.#session;
    const { reporter } = traces;
    switch (event.type) {
      case 'send':
        for (const { to, sections } of event.dispatches) {
          for (const member of to) network.relays.messenger.send(member, sections);
        }
        return;
      case 'condition':
        this.machine = event.state;
        if (['crashed', 'halted'].includes(event.state.condition)) desk.onReplicaDown();
        reporter.report();
        return changed();
      case 'desk':
      case 'deed':
      case 'receipt':
      case 'waiting':
        return desk.onReplicaEvent(event);
      case 'unstored':
        // Tell the others at once about the first unstored write. Later counts go with the regular report.
        return reporter.reportChange((event.unstored?.writes ?? 0) > 1 ? 'own screen' : 'all');
      case 'trace':
        return traces.publish(run, event);
      case 'store':
        operations.onExecuted(event.clients);
        if (event.isCrowded) this.orderSender.onCrowded();
        return reporter.onStore(run, event);
      case 'ended':
        return void this.ends.reportOwn(run.setting.cluster, event);
      case 'called':
      case 'requested':
        return operations.onOwnEvent(event);
      case 'settled':
        operations.onOwnEvent(event);
        return emit(event);
      case 'stepped':
      case 'watched':
        return emit(event);
      case 'refused':
        return network.refuse(event.from, event.as);
      case 'read':
        return network.guard.tick();
      case 'behaved':
      case 'statementsRefused':
        return changed();
      case 'prints':
        return files.addPrints(event.lines);
      default:
        return forensics.onReplicaEvent(event);
    }
  }
}
