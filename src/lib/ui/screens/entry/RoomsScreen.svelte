<script lang="ts">
  import { onDestroy } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { SeatOfferView } from '#ui/base/kit/text/notices.ts';
  import type { SavedRoom } from '#ui/screens/saved-run/saved-room.svelte.ts';
  import LoadErrorPage from '#ui/base/site/LoadErrorPage.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { dropPlayedFile, keepPlayedFile } from '#ui/base/work/played-file.ts';
  import type { RendezvousView, RoomsScreenActions } from './entry-actions.ts';
  import ActionCard from './ActionCard.svelte';
  import DemoCards from './DemoCards.svelte';
  import { hiddenTabsSleep } from './demos.ts';
  import EntryProblem from './EntryProblem.svelte';
  import RoomCodeForm from './RoomCodeForm.svelte';
  import NameForm from './NameForm.svelte';
  import RoomsExtras from './RoomsExtras.svelte';
  import SeatOffers from './SeatOffers.svelte';

  /** The *Rooms* page, where users run a demo, or start, join or rejoin a room of real replicas. */
  interface Props {
    readonly actions: RoomsScreenActions;
    readonly offers: readonly SeatOfferView[];
    /** Explains why a seat from another version of Synod is missing from `offers`; empty if there is no such seat. */
    readonly seatVersionProblem: string;
    /** The signaling settings; `null` until the JavaScript for rooms has loaded. */
    readonly rendezvous: RendezvousView | null;
    /** Why the last attempt to start or join a room failed; empty if it did not. */
    readonly problem: string;
    /** Whether a room waits for the page's own server. The check of the device can then say more about `problem`. */
    readonly offersCheck: boolean;
    /** Whether an attempt to start or join a room is in progress. */
    readonly busy: boolean;
    /** What the user has already chosen for the new room on another page. */
    readonly brings: 'nothing' | 'protocol' | 'agenda';
    /** The id of the section that the URL points to; empty if there is none. */
    readonly anchor: string;
  }
  const {
    actions,
    offers,
    seatVersionProblem,
    rendezvous,
    problem,
    offersCheck,
    busy,
    brings,
    anchor,
  }: Props = $props();

  const startLabels = {
    nothing: 'Guests scan a code, and bots fill the free seats.',
    protocol: 'Your protocol will be chosen. Guests scan a code, and bots fill the free seats.',
    agenda: 'Your agenda will be ready in the room. Guests scan a code, and then you press “Next”.',
  } as const;

  /**
   * The demos come first, unless the user has chosen something for a new room, or is on a phone and probably wants to
   * join.
   */
  const areDemosFirst = $derived(brings === 'nothing' && !hiddenTabsSleep.current);

  /** A demo needs no server, so it may start while a room waits for one. */
  const areDemosBusy = $derived(busy && !offersCheck);

  /** The button that led to the problem may be far below it. */
  const scrollIntoView = (element: Element): void => element.scrollIntoView({ block: 'nearest' });

  /** The saved run whose player replaces this page, or `null`. */
  let saved = $state.raw<SavedRoom | null>(null);

  function showRun(room: SavedRoom, file: File) {
    saved = room;
    void keepPlayedFile(file);
  }

  function closeRun() {
    void dropPlayedFile();
    saved = null;
  }
  // This does not run at a reload.
  onDestroy(() => void dropPlayedFile());
</script>

{#if saved}
  {#await import('#ui/screens/saved-run/SavedRunPlayer.svelte') then { default: SavedRunPlayer }}
    <SavedRunPlayer {saved} onClose={closeRun} />
  {:catch}
    <LoadErrorPage />
  {/await}
{:else}
  <Page
    title="Rooms"
    section="rooms"
    lead="Every tab and every phone is a real replica, with its own key, disk and clock."
    onForgotten={actions.refresh}
  >
    <div class="stack">
      {#if problem !== ''}
        <p class="problem row wash-fail" role="alert" {@attach scrollIntoView}>
          <Icon name="warning" /><EntryProblem text={problem} {offersCheck} />
        </p>
      {/if}

      {#if areDemosFirst}<DemoCards actions={actions.demos} busy={areDemosBusy} />{/if}
      <div class="across">
        <ActionCard icon="groups" title="With other people" text={startLabels[brings]}>
          <NameForm id="starter" button="Start a room" {busy} onName={actions.start} />
        </ActionCard>
        <ActionCard icon="qr" title="Join" text="The code is on the facilitator’s screen.">
          <RoomCodeForm onFollow={actions.follow} />
        </ActionCard>
      </div>
      {#if !areDemosFirst}<DemoCards actions={actions.demos} busy={areDemosBusy} />{/if}

      <RoomsExtras
        {anchor}
        {rendezvous}
        {busy}
        onStartWorkshop={actions.startWorkshop}
        onShowRun={showRun}
      />

      {#if offers.length > 0 || seatVersionProblem !== ''}
        <ActionCard icon="person" title="Your seats in this browser">
          {#if offers.length > 0}<SeatOffers {offers} {busy} onResume={actions.resume} />{/if}
          {#if seatVersionProblem !== ''}
            <div class="listed">
              <p>
                A seat that cannot be opened
                <span class="small soft">
                  <Text value={seatVersionProblem} />
                </span>
              </p>
            </div>
          {/if}
        </ActionCard>
      {/if}
    </div>
  </Page>
{/if}

<style>
  div.stack {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
  }

  .across {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: var(--s4);
  }

  .problem {
    padding: var(--s3) var(--s4);
    border-radius: var(--radius);
    font-weight: var(--semibold);
    scroll-margin-block: var(--s4);
  }

  @media (--narrow) {
    .across {
      grid-auto-flow: row;
    }
  }
</style>
