<script lang="ts" generics="Game">
  import type { Snippet } from 'svelte';
  import Page from './Page.svelte';

  /** The page layout of the single-player games in the *Learn* section, which run on simulated clusters. */
  interface Props {
    readonly title: string;
    readonly lead: string;
    /** Resolves to the game once its protocols have loaded. Passing a new promise restarts the game. */
    readonly game: Promise<Game>;
    readonly table: Snippet<[Game]>;
    /** The choice of protocols. */
    readonly choices: Snippet;
    /** A note on how the game differs from real systems, and on what to try next. */
    readonly about: Snippet;
  }
  const { title, lead, game, table, choices, about }: Props = $props();
</script>

<Page {title} section="learn" {lead}>
  <div class="parts stack loose">
    {#await game}
      <p role="status">Starting the simulation…</p>
    {:then started}
      {#key started}{@render table(started)}{/key}
    {:catch}
      <p role="alert">The protocol did not load. Check your network, and reload.</p>
    {/await}
    <div class="row wrap loose small">{@render choices()}</div>
    <p class="about soft small">{@render about()}</p>
  </div>
</Page>

<style>
  .parts {
    grid-template-columns: minmax(0, 1fr);
  }

  .about {
    max-width: 50em;
  }
</style>
