<script lang="ts">
  import Wordmark from '#ui/base/kit/graphics/Wordmark.svelte';
  import PeopleButton from './PeopleButton.svelte';

  /** The neutral page that a wall shows while a facilitator has blanked it. It contains no text from guests. */
  interface Props {
    /** Shows the wall again. It is `null` on guests' screens, which get no such button. */
    readonly onShow: (() => void) | null;
  }
  const { onShow }: Props = $props();
</script>

<main>
  <div class="middle">
    <Wordmark />
    <h1>We will be back in a moment</h1>
    <p class="soft">The room goes on.</p>
  </div>
  {#if onShow}
    <div class="row">
      <PeopleButton />
      <button class="quiet" type="button" onclick={onShow}>Show the wall</button>
    </div>
  {/if}
</main>

<style>
  main {
    display: grid;
    grid-template-rows: 1fr auto;
    min-height: 100dvh;
    padding: var(--s2) var(--s4);
  }

  .middle {
    display: grid;
    gap: 0.6em;
    place-content: center;
    justify-items: center;
    font-size: clamp(1.1rem, 2vw, 2rem);
    text-align: center;
  }

  h1 {
    font-size: 1.8em;
  }
</style>
