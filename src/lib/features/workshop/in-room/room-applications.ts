/** One member's part in the application of a lesson's cluster. `ui/lessons/alone/simulated-applications.ts` is the same alone. */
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
  /** Of the newest cluster that this tab has started as the presenter. It is only in memory. */
  #hillBank: HillBank | null = null;
  /** `key` names an epoch and its presenter. `driver` is `null` while its code loads. */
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

  /** `undefined` without a printer, and before its first board. */
  get board(): PrinterStatusBoard | undefined {
    return (this.#hasPrinter && this.#printer.instance?.board) || undefined;
  }

  /** Whether the presenter's tab has lost its part of the application of `run`, by a reload. */
  isLost(run: LessonRun): boolean {
    return run.epoch > 0 && settingsOf(run).banks !== undefined && !this.#hillBank;
  }

  /** The presenter ends the last application, and opens its part of the next one, before that one's epoch starts. */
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

  /** Takes the run that this member knows; `null` outside lessons. A printer follows the room config by itself. */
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
      // Its report then has no client, and the step goes on without it, as for any player that holds it up.
      .catch(() => undefined);
  }

  get #hasPrinter(): boolean {
    return activityConfigOf(this.#room.roomConfig, printerActivity) !== null;
  }
}
