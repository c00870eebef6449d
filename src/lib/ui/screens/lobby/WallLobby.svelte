<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getSiteAddress } from '#ui/base/addresses/site-address-context.ts';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import QrCode from '#ui/base/kit/graphics/QrCode.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import JoinAddress from './JoinAddress.svelte';
  import RoomCode from './RoomCode.svelte';

  /** The wall before the cluster starts. It shows the invitation, and the names of the people who have joined. */
  interface Props extends Record<'notes' | 'foot', Snippet> {
    /** The title of the lecturer's own agenda, if there is one. */
    readonly title?: string;
    readonly code: string;
    readonly url: string;
    /** The names of the people who have joined, in order of arrival. */
    readonly names: readonly string[];
    /** The number of people who have joined. Pass it if the screen does not know their names. */
    readonly people?: number;
    /** Content shown below the names. */
    readonly children?: Snippet;
  }
  const { title, code, url, names, people = names.length, notes, foot, children }: Props = $props();
  const site = getSiteAddress();
  const warning = $derived(site()?.warning);

  /** The most names that are rendered. More would never fit on the wall. */
  const namesMax = 40;
  const newest = $derived(names.slice(-namesMax).toReversed());
  const count = $derived(people === 1 ? '1 person has' : `${people} people have`);
</script>

<SlideLayout isWall {notes} {foot}>
  <div class="lobby">
    <QrCode text={url} label="QR code of {url}" />
    <div class="words" {@attach fitToHeight}>
      <h1 dir="auto"><Text value={title || 'How do computers agree?'} /></h1>
      <p class="scan">
        <Text value="Scan to join" />
        <span class="soft"><Text value="room" /> <RoomCode {code} /></span>
      </p>
      <h2 class="number">
        <Text value={people === 0 ? 'Nobody has come yet' : `${count} come`} />
      </h2>
      <ul class="wrap" aria-label="Who has come, the newest first">
        {#each newest as name, i (i)}
          <li class="ellipsis" data-spare={-i}><bdi translate="no">{name}</bdi></li>
        {/each}
      </ul>
      {@render children?.()}
    </div>
    <div class="address">
      <p class="typed"><span class="soft">or type</span> <JoinAddress {url} /></p>
      {#if warning}
        <p class="small tone-unknown"><Text value={warning} /></p>
      {/if}
    </div>
  </div>
</SlideLayout>

<style>
  .lobby {
    display: grid;
    grid-template: minmax(0, 1fr) auto / min(66dvh, 42vw) minmax(0, 1fr);
    gap: 0.6em 2em;
    align-items: center;
    min-height: 0;
    padding: 1em var(--edge) 0.6em;
  }

  .words {
    display: grid;
    gap: 0.5em;
    align-content: start;
    height: min(100%, 66dvh);
    overflow: hidden;
  }

  h1 {
    font-size: max(1.7em, var(--fit, 1) * 3.4em);
    line-height: 1.1;
  }

  .scan {
    margin-bottom: 0.4em;
    font-size: 2em;
    font-weight: var(--bold);
  }

  h2 {
    font-size: 1.3em;
  }

  ul {
    gap: 0.3em;
    font-size: max(1em, var(--fit, 1) * 1.3em);
  }

  li {
    max-width: 100%;
    padding-inline: 0.6em;
    background: var(--sunken);
    border-radius: 1em;
  }

  .address {
    grid-column: span 2;
    text-align: center;
  }

  .typed {
    font-size: 1.9em;
    line-height: 1.2;
  }
</style>
