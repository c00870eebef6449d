<script lang="ts">
  import { onMount, tick } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { playedFile } from '#ui/base/work/played-file.ts';
  import RunFileLoader from '#ui/screens/saved-run/RunFileLoader.svelte';
  import type { SavedRoom } from '#ui/screens/saved-run/saved-room.svelte.ts';
  import ActionCard from './ActionCard.svelte';
  import type { RendezvousView } from './entry-actions.ts';
  import NameForm from './NameForm.svelte';
  import RendezvousPicker from './RendezvousPicker.svelte';

  /** The less used features of the page *Rooms*: three links, each of which opens a card. */
  interface Props {
    /** The id of the card to open, taken from the URL. */
    readonly anchor: string;
    /** The signaling settings; `null` until the JavaScript for rooms has loaded. */
    readonly rendezvous: RendezvousView | null;
    readonly busy: boolean;
    readonly onStartWorkshop: (name: string) => void;
    readonly onShowRun: (room: SavedRoom, file: File) => void;
  }
  const { anchor, rendezvous, busy, onStartWorkshop, onShowRun }: Props = $props();

  const titles = {
    workshops: 'Prepare a workshop',
    'saved-run': 'Play a saved run',
    rendezvous: 'How the tabs find each other',
  };
  const hasOwnServer = $derived(rendezvous?.hasOwnServer ?? null);
  const links = $derived(
    Object.entries(titles).filter(([id]) => id !== 'rendezvous' || hasOwnServer !== null),
  );
  /**
   * The card opened by the URL or a press; empty if the user closed it. Loading the JavaScript for rooms does not reset
   * it.
   */
  let chosen = $derived(anchor in titles ? anchor : null);
  /**
   * Without a Synod server, rooms use a third-party PeerServer. Show that card by default, so that users know
   * beforehand.
   */
  const shown = $derived(chosen ?? (hasOwnServer === false ? 'rendezvous' : ''));

  let loader: RunFileLoader;
  onMount(async () => {
    // Whoever comes anew to this address wants the rooms.
    const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    const file = arrival?.type === 'navigate' ? null : await playedFile();
    if (!file) return;
    chosen = 'saved-run';
    await loader.watch(file);
  });

  async function show(id: string) {
    chosen = id;
    await tick();
    document.getElementById(id)?.scrollIntoView({ block: 'nearest' });
  }
</script>

<svelte:window ondrop={() => show('saved-run')} />

<div class="links wrap">
  {#each links as [id, title] (id)}
    <button
      class="quiet small"
      type="button"
      aria-expanded={shown === id}
      onclick={() => show(shown === id ? '' : id)}
    >
      <Text value={title} />
    </button>
  {/each}
</div>

{#if shown === 'workshops'}
  <ActionCard id="workshops" icon="book" title={titles.workshops}>
    <ol class="stack soft">
      <li><a href="#/preflight">Check this device</a> in the network of the hall.</li>
      <li>
        Start the workshop of 45 minutes, and show this screen on the projector. Everybody scans its
        code.
      </li>
      <li>
        Press <strong>Next</strong>, again and again. The menu also has a longer workshop,
        <a href="#/agendas">your own agenda</a>, and <a href="#/learn">single lessons</a>.
      </li>
    </ol>
    <NameForm id="lecturer" button="Start the workshop" {busy} onName={onStartWorkshop} />
    <GuideLink to="first-workshop" title="Your first workshop" />
  </ActionCard>
{:else if shown === 'rendezvous' && rendezvous}
  <ActionCard id="rendezvous" icon="link" title={titles.rendezvous}>
    <RendezvousPicker {rendezvous} />
    <GuideLink to="hosting" title="Hosting Synod" />
  </ActionCard>
{/if}
<!-- This card stays mounted while hidden, because a file may be dropped anywhere on the page. -->
<div hidden={shown !== 'saved-run'} onchangecapture={() => show('saved-run')}>
  <ActionCard id="saved-run" icon="record" title="Saved runs">
    <RunFileLoader bind:this={loader} onShow={onShowRun} />
    <GuideLink to="leading-a-workshop#saving-a-run" title="Saving a run" />
  </ActionCard>
</div>

<style>
  .links {
    gap: 0 var(--s2);
    margin-block: calc(-1 * var(--s2));
    padding-inline: var(--s2);
  }

  button {
    padding-inline: var(--s3);
    color: var(--ink-soft);
    font-weight: var(--regular);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }

  button[aria-expanded='true'] {
    color: var(--ink);
  }

  ol {
    padding-left: 1.3em;
    list-style: decimal;
  }
</style>
