<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { sceneIn } from '#features/banks/device/game.ts';
  import ConfirmButton from '#ui/base/kit/ConfirmButton.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import Slide from '#ui/cluster/stage/Slide.svelte';
  import BanksPicture from './BanksPicture.svelte';
  import type { BanksInRoom } from './in-room.svelte.ts';
  import LeadButtons from './LeadButtons.svelte';
  import PhonePanel from './PhonePanel.svelte';
  import { sceneWords } from './rounds.ts';
  import SceneCaption from './SceneCaption.svelte';

  /** Two banks in a room: a phone for a person with an account, and the wall on every other large screen. */
  interface Props {
    readonly table: BanksInRoom;
    readonly onControls: (() => void) | null;
    readonly onEnd: () => void;
  }
  const { table, onControls, onEnd }: Props = $props();

  const { view } = $derived(table);
  const large = new MediaQuery(media['not-phone']);
  const isWall = $derived(view.phone === null && large.current);
</script>

{#snippet words()}<SceneCaption {table} />{/snippet}

<Slide {isWall} {...isWall && { caption: words }}>
  {#snippet head()}
    <h1>Two banks</h1>
    <p class="soft"><Text value={sceneWords(view).title} /></p>
  {/snippet}
  {#if isWall}
    <BanksPicture {view} isWall />
  {:else}
    <div class="both">
      <div class="stack">
        <section aria-label="Now">{@render words()}</section>
        {#if view.phone && sceneIn(view.game).kind === 'play'}
          <PhonePanel {table} phone={view.phone} />
        {:else if !view.phone && !view.leads}
          <p class="soft">
            You watch. Only those who had a seat when the banks opened have an account.
          </p>
        {/if}
        {#if table.hasBots}
          <p class="soft small">Keep this tab open: it also runs the bots of your bank.</p>
        {/if}
      </div>
      <BanksPicture {view} />
    </div>
  {/if}
  {#snippet foot()}
    {#if view.leads}<PeopleButton isTool />{/if}
    <button class="quiet" type="button" onclick={onControls}>Controls</button>
    {#if view.leads}
      <ConfirmButton label="End the game" confirm="Close both banks?" onConfirm={onEnd} />
      <span class="gap"></span>
      {#if view.problem}
        <button type="button" onclick={table.takeOver}>Connect the banks here</button>
      {/if}
      <LeadButtons {table} />
    {/if}
  {/snippet}
</Slide>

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
