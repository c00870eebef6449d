/**
 * One member's part in the application of a lesson's cluster. For a lesson played alone, see
 * `simulated-applications.ts`.
 */
import type { HillBank } from '#features/banks/device/hill-bank.ts';
import type { RoomBanksDriver } from '#features/banks/in-room.ts';
import { printerActivity } from '#features/printer/activity.ts';
import type { PrinterStatusBoard } from '#features/printer/device/messages.ts';
import { openPrinter, type PrinterController } from '#features/printer/ui/controller.ts';
import {
  bankApplicationClient,
  printerApplicationClient,
  type ApplicationClient,
  type ApplicationSettings,
} from '#features/workshop/lessons/applications/applications.ts';
import { lessonOf } from '#features/workshop/lessons/content/index.ts';
import { lessonClusterOf } from '#features/workshop/lessons/lesson-run.ts';
import type { LessonRun } from '#features/workshop/lessons/messages.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { activityConfigOf } from '#runtime/room/activity.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';

function settingsOf(run: LessonRun | null): ApplicationSettings {
  const lesson = lessonOf(run);
  return lesson && run ? lessonClusterOf(lesson, run) : {};
}

export class RoomApplications {
  readonly #room: RoomHandle;
  readonly #printer: PrinterController;
  /** The Hill Bank of the newest cluster that this tab has started as the presenter. It is only in memory. */
  #hillBank: HillBank | null = null;
  /** This member's connection to the banks. `key` names an epoch and its presenter; `driver` is `null` while loading. */
  #banks: { readonly key: string; driver: RoomBanksDriver | null } | null = null;
  #settings: ApplicationSettings = {};

  constructor(room: RoomHandle, printer: PrinterController) {
    this.#room = room;
    this.#printer = printer;
  }

  get client(): ApplicationClient | null {
    return this.#settings.printer
      ? printerApplicationClient(this.#printer.instance?.printClient)
      : bankApplicationClient(this.#banks?.driver?.client);
  }

  /** The printer's status board; `undefined` without a printer, or until the first board arrives. */
  get board(): PrinterStatusBoard | undefined {
    return (this.#hasPrinter && this.#printer.instance?.board) || undefined;
  }

  /** Whether the presenter's tab has lost its part of the application of `run`, by a reload. */
  isLost(run: LessonRun): boolean {
    return run.epoch > 0 && settingsOf(run).banks !== undefined && !this.#hillBank;
  }

  /** In the presenter's tab, before a new epoch starts: closes the previous application and opens the next one. */
  async open({ printer, banks }: ApplicationSettings): Promise<void> {
    const { load } = this.#room.platform;
    this.#hillBank = null;
    if (printer) await openPrinter(this.#printer, printer);
    else if (this.#hasPrinter) await this.#printer.set(() => null);
    if (!banks) return;
    const [{ HillBank }, raft] = await load(() =>
      Promise.all([import('#features/banks/device/hill-bank.ts'), protocolNamed('raft').harness()]),
    );
    this.#hillBank = new HillBank(raft);
  }

  /** Opens or closes the banks to match `run` (`null` outside lessons). A printer follows the room config by itself. */
  follow(run: LessonRun | null): void {
    const room = this.#room;
    const { presenter } = room;
    this.#settings = settingsOf(run);
    const { banks: switches } = this.#settings;
    const isOpen = run && presenter && switches && run.epoch === room.run?.genesis.epoch;
    const key = isOpen ? `${run.epoch}/${presenter}` : undefined;
    if (key === this.#banks?.key) return;
    this.#banks?.driver?.close();
    this.#banks = key === undefined ? null : { key, driver: null };
    const banks = this.#banks;
    if (!isOpen || !banks) return;
    const players = run.cast.map(({ id }) => id);
    const hillBank = presenter === room.id ? this.#hillBank : null;
    if (!hillBank && !players.includes(room.id)) return;
    const setup = { epoch: run.epoch, presenter, players, switches, hillBank };
    room.platform
      .load(() => import('#features/banks/in-room.ts'))
      .then(({ RoomBanksDriver }) => {
        if (this.#banks === banks) banks.driver = new RoomBanksDriver(room, setup);
      })
      // If loading fails, this member reports no client. The step goes on without it, as for any stalled player.
      .catch(() => undefined);
  }

  get #hasPrinter(): boolean {
    return activityConfigOf(this.#room.roomConfig, printerActivity) !== null;
  }
}
