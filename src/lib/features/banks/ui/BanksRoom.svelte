<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { currentBankSceneOf } from '#features/banks/device/game.ts';
  import ConfirmButton from '#ui/base/kit/ConfirmButton.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import BanksOverview from './BanksOverview.svelte';
  import type { RoomBanksModel } from './room-model.svelte.ts';
  import GameControls from './GameControls.svelte';
  import PhonePanel from './PhonePanel.svelte';
  import { describeBankScene } from './round-text.ts';
  import SceneCaption from './SceneCaption.svelte';

  /** Two banks in a room: a phone for a person with an account, and the wall on every other large screen. */
  interface Props {
    readonly model: RoomBanksModel;
    readonly onControls: (() => void) | null;
    readonly onEnd: () => void;
  }
  const { model, onControls, onEnd }: Props = $props();

  const { view } = $derived(model);
  const large = new MediaQuery(media['not-phone']);
  const isWall = $derived(view.phone === null && large.current);
</script>

{#snippet captionText()}<SceneCaption {model} />{/snippet}

<SlideLayout {isWall} {...isWall && { caption: captionText }}>
  {#snippet head()}
    <h1>Two banks</h1>
    <p class="soft"><Text value={describeBankScene(view).title} /></p>
  {/snippet}
  {#if isWall}
    <BanksOverview {view} isWall />
  {:else}
    <div class="both">
      <div class="stack">
        <section aria-label="Now">{@render captionText()}</section>
        {#if view.phone && currentBankSceneOf(view.game).kind === 'play'}
          <PhonePanel {model} phone={view.phone} />
        {:else if !view.phone && !view.controlsGame}
          <p class="soft">
            You watch. Only those who had a seat when the banks opened have an account.
          </p>
        {/if}
        {#if model.hasBots}
          <p class="soft small">Keep this tab open: it also runs the bots of your bank.</p>
        {/if}
      </div>
      <BanksOverview {view} />
    </div>
  {/if}
  {#snippet foot()}
    {#if view.controlsGame}<PeopleButton isTool />{/if}
    <button class="quiet" type="button" onclick={onControls}>Controls</button>
    {#if view.controlsGame}
      <ConfirmButton label="End the game" confirm="Close both banks?" onConfirm={onEnd} />
      <span class="gap"></span>
      {#if view.problem}
        <button type="button" onclick={model.takeOver}>Connect the banks here</button>
      {/if}
      <GameControls {model} />
    {/if}
  {/snippet}
</SlideLayout>

<style>
  .both {
    display: grid;
    grid-template-columns: 24rem minmax(0, 1fr);
    gap: var(--s4) var(--s5);
    align-content: start;
    align-items: start;
    padding: 0 var(--edge) var(--s4);
    font-size: 1rem;
  }

  .gap {
    flex: 1;
  }

  @media (max-width: 60rem) {
    .both {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
