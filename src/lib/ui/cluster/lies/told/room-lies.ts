/** What only this tab knows of the lies in one epoch of a live room. Its texts are tagged for the untrusted-text filter. */
import { type RoomProtocolName } from '#protocols/registry.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { lieComparisonSchema } from '#runtime/lie/comparison.ts';
import { lieReportSchema, type NumberedLie } from '#runtime/tab/worker-messages.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { withModeratedLiePrints } from '#ui/cluster/model/prints.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import { hasNoNews, type SeatView } from '#runtime/cluster/seat-view.ts';
import { type KnownLie, reportedLie } from './drawn-lie.ts';
import { forensicsOf, type ForensicsView } from '../evidence/forensics.ts';
import { loadLieDescriptions } from '../menu/lie-and-bug-menus.ts';
import type { LieDescription } from '../lie-text.ts';
import { FirstLies, toldLiesOf, unreachedFrom } from './told-lies.ts';
import type { ClusterPresenter, OwnLies } from '#ui/cluster/model/cluster-presenter.ts';

/** The replica that has the dock in place of this screen's own, and the lies that its tab has reported. */
export interface DockedLiar {
  readonly docked: MemberId | null;
  readonly card: {
    readonly toldLies: readonly NumberedLie[];
    readonly forensics: ForensicsView;
  } | null;
}

export class RoomLies {
  readonly #session: ScreenSession;
  readonly #presenter: ClusterPresenter;
  readonly #onLoaded: () => void;
  readonly #tagger: UntrustedTextTagger;
  readonly #firstLies = new FirstLies();
  /** The number of the last report that {@link update} has read. */
  #lastRead = 0;
  /** The descriptions of the protocol's lies. They are loaded only once this tab's replica lies; `null` until then. */
  #menu: readonly LieDescription[] | null = null;

  /** @param onLoaded called when the descriptions of the lies have loaded */
  constructor(session: ScreenSession, presenter: ClusterPresenter, onLoaded: () => void) {
    this.#session = session;
    this.#presenter = presenter;
    this.#onLoaded = onLoaded;
    this.#tagger = new UntrustedTextTagger(session.moderation);
  }

  /** Reads the replica's new reports. Call it as they arrive, because the seats say who could get them just then. */
  update(currentSeats: () => readonly SeatView[]): void {
    const { id, forensics } = this.#session;
    const fresh = forensics.lies.filter(({ number }) => number > this.#lastRead);
    this.#lastRead = fresh.at(-1)?.number ?? this.#lastRead;
    const seats = fresh.length > 0 ? currentSeats() : [];
    // Two words are told only once, after their receivers have answered. A page that has just opened may not know that yet.
    const hasWords = forensics.lying.at(-1)?.words !== undefined;
    const judged = seats.filter((seat) => !(hasWords && hasNoNews(seat)));
    this.#firstLies.update(forensics.lying, toldLiesOf(fresh, unreachedFrom(id, judged)), id);
  }

  /** The first report of each active lie that has been told, without tags. */
  get told(): readonly NumberedLie[] {
    return this.#firstLies.reports;
  }

  own(dock: DockedLiar): OwnLies | 'secret' {
    const { id, isSecret, forensics } = this.#session;
    if (isSecret) return 'secret';
    const told = this.told.map((lie) => this.#known(lie, id));
    return {
      replicas: [id, dock.docked ?? id],
      lying: forensics.lying,
      told: [...told, ...this.#reportedBy(dock)],
    };
  }

  /**
   * The lies of the replica that has the dock. A new declaration ends the picture, so these wait for theirs. Behind a cut
   * no declaration arrives, and the card alone says when the lie begins and ends.
   */
  #reportedBy({ docked, card }: DockedLiar): readonly KnownLie[] {
    if (!docked || !card) return [];
    const { forensics, links } = this.#session;
    const { lie } = this.#presenter.lieSchedule.current ?? {};
    const isDeclared = forensics.declarationOf(docked).behaviours.length > 0;
    if (!links.cutOf(docked) && !isDeclared) return [];
    const reported = card.toldLies.map((one) => this.#known(one, docked));
    const isDrawn = lie?.source === 'report' && lie.liar === docked;
    if (isDrawn && card.forensics.liar?.lying.length === 0) this.#presenter.goOn();
    return reported;
  }

  forensics(seats: readonly SeatView[]): ForensicsView {
    const { id, run, forensics, roomConfig, machine } = this.#session;
    const { ownLie, lying } = forensics;
    const { state: cluster, reports } = this.#presenter;
    if (forensics.isLying && !this.#menu) this.#loadMenu(cluster.genesis.protocol);
    const own = ownLie && {
      ...ownLie,
      sent: ownLie.sent.map((step) =>
        withModeratedLiePrints(
          this.#tagger.data(lieComparisonSchema, step, id),
          this.#session.moderation.rules,
        ),
      ),
    };
    return forensicsOf({
      cluster,
      reports,
      self: id,
      name: memberNameTag,
      lies: run?.seated ? forensics.lies.map((lie) => this.#tagged(lie)) : null,
      firstLies: this.#firstLies.reports,
      menu: this.#menu ?? [],
      seats,
      secrets: { lying, own },
      isRunning: machine?.condition === 'running',
      isLoadingLies: run?.machine?.isLoadingLies ?? false,
      mayLie: roomConfig?.lies ?? true,
    });
  }

  /** The lie's id stays without a tag, because it decides how the lie is drawn. No picture shows it. */
  #known(lie: NumberedLie, liar: MemberId): KnownLie {
    return reportedLie(liar, { ...this.#tagged(lie, liar), what: lie.what });
  }

  #tagged(lie: NumberedLie, liar = this.#session.id): NumberedLie {
    return this.#tagger.data(lieReportSchema, lie, liar);
  }

  #loadMenu(protocol: RoomProtocolName): void {
    this.#menu = [];
    const onLoad = (menu: readonly LieDescription[]): void => {
      this.#menu = menu;
      this.#onLoaded();
    };
    // A failed load is ignored here, because the page shows its own notice for it.
    const { load } = this.#session.platform;
    load(() => loadLieDescriptions(protocol)).then(onLoad, () => undefined);
  }
}
