<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import type { SeatOfferView } from '#ui/base/kit/text/notices.ts';
  import RunFileLoader from '#ui/screens/saved-run/RunFileLoader.svelte';
  import type { SavedRoom } from '#ui/screens/saved-run/replay-file.ts';
  import LoadErrorPage from '#ui/base/site/LoadErrorPage.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RendezvousView, RoomsScreenActions } from './entry-actions.ts';
  import ActionCard from './ActionCard.svelte';
  import RoomCodeForm from './RoomCodeForm.svelte';
  import RendezvousPicker from './RendezvousPicker.svelte';
  import NameForm from './NameForm.svelte';
  import SeatOffers from './SeatOffers.svelte';

  /** The page *Rooms*: every way into a room of real replicas. */
  interface Props {
    readonly actions: RoomsScreenActions;
    readonly offers: readonly SeatOfferView[];
    /** The sentence for a seat of another version, which is not among `offers`; empty if there is none. */
    readonly seatVersionProblem: string;
    /** `null` until the code of rooms is loaded. */
    readonly rendezvous: RendezvousView | null;
    /** Why the last try did not work; empty if it did. */
    readonly problem: string;
    /** Whether a try is under way. */
    readonly busy: boolean;
    /** What the person brings from another page, for the new room. */
    readonly brings?: 'nothing' | 'agenda' | 'file';
  }
  const {
    actions,
    offers,
    seatVersionProblem,
    rendezvous,
    problem,
    busy,
    brings = 'nothing',
  }: Props = $props();

  const startLabels = {
    nothing:
      'You choose the protocol and the pace. Guests scan a code, and bots fill the free seats.',
    agenda:
      'Your agenda will be ready in the room. Guests scan a code, and then you press “Your agenda”.',
    file: 'Your seat will run your file, beside bots or guests with theirs. It also comes along if you join such a room.',
  } as const;

  /** The saved run that is shown instead. */
  let saved = $state.raw<SavedRoom | null>(null);
</script>

{#if saved}
  {#await import('#ui/screens/saved-run/SavedRunPlayer.svelte') then { default: SavedRunPlayer }}
    <SavedRunPlayer {saved} onClose={() => (saved = null)} />
  {:catch}
    <LoadErrorPage />
  {/await}
{:else}
  <Page
    title="Rooms"
    section="rooms"
    lead="In a room, every tab and every phone is a real replica, with its own key, disk and clock."
    onForgotten={actions.refresh}
  >
    <div class="stack">
      {#if problem !== ''}
        <p class="problem row wash-fail" role="alert">
          <Icon name="warning" /><Text value={problem} />
        </p>
      {/if}

      <div class="across">
        <ActionCard icon="groups" title="Start a room" text={startLabels[brings]}>
          <NameForm id="starter" button="Start a room" {busy} onName={actions.start} />
        </ActionCard>
        <ActionCard
          icon="qr"
          title="Join a room"
          text="The code is on the facilitator’s screen. You give your name in the next step."
        >
          <RoomCodeForm onFollow={actions.follow} />
        </ActionCard>
        <ActionCard
          icon="screen"
          title="Only one laptop?"
          text="Three tabs of this browser become three real replicas of Raft. They get their names and start by themselves. Close one tab, and watch the other two go on."
        >
          <button type="button" disabled={busy} onclick={actions.openThreeTabs}>
            Open three tabs
          </button>
        </ActionCard>
      </div>

      {#if offers.length > 0 || seatVersionProblem !== ''}
        <ActionCard icon="person" title="Your seats in this browser">
          {#if offers.length > 0}<SeatOffers {offers} {busy} onResume={actions.resume} />{/if}
          {#if seatVersionProblem !== ''}
            <div class="listed">
              <p>
                A seat that cannot be opened <span class="small soft">
                  <Text value={seatVersionProblem} />
                </span>
              </p>
            </div>
          {/if}
        </ActionCard>
      {/if}

      <div class="across">
        <ActionCard id="workshops" icon="book" title="Run a workshop">
          <ol class="stack soft">
            <li><a href="#/preflight">Check this device</a> in the network of the hall.</li>
            <li><Text value="Start a room, and show its QR code on the projector." /></li>
            <li>
              Press <strong>Lessons</strong> in the room. Choose a whole workshop,
              <a href="#/agendas">your own agenda</a>, or
              <a href="#/learn">one of the lessons</a>. Everybody guesses on their phone, and then
              tries it.
            </li>
          </ol>
        </ActionCard>
        <ActionCard id="saved-run" icon="record" title="Saved runs">
          <RunFileLoader onShow={(room) => (saved = room)} />
        </ActionCard>
      </div>

      {#if rendezvous && rendezvous.hasOwnServer !== null}
        <ActionCard icon="link" title="How the tabs find each other">
          <RendezvousPicker {rendezvous} />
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
  }

  ol {
    padding-left: 1.3em;
    list-style: decimal;
  }

  @media (--narrow) {
    .across {
      grid-auto-flow: row;
    }
  }
</style>
