<script lang="ts">
  import LiveClusterView from '../slide/LiveClusterView.svelte';
  import type { AloneLessonPlayer } from './alone-lesson-player.svelte.ts';

  /** The running cluster of a lesson alone, or its printer. */
  const { alone }: { readonly alone: AloneLessonPlayer } = $props();
  const { view, printer } = $derived(alone);
</script>

{#if printer && (view.look === 'paper' || view.look === 'sessions')}
  {#await import('#features/printer/ui/PrinterStatusView.svelte') then { default: PrinterStatusView }}
    <PrinterStatusView {...printer} only={view.look} />
  {:catch}
    <p role="alert">The picture did not load. Check your network, and reload.</p>
  {/await}
{:else}
  <LiveClusterView header={null} picture={alone.picture} look={view.look} />
{/if}
