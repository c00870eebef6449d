<script lang="ts">
  import type { SignalingView } from './signaling-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Whether the signaling server is reachable. Newcomers, relayed links and the hall need it. */
  interface Props {
    readonly signaling: SignalingView;
  }
  const { signaling }: Props = $props();
  const words = {
    connecting: 'connecting to the server',
    connected: 'server connected',
    reconnecting: 'server unreachable',
    refused: 'server refused this tab',
    none: 'alone in this tab',
  } as const;
  const bad = $derived(signaling.state === 'reconnecting' || signaling.state === 'refused');
  const hasReason = $derived(bad && signaling.text !== '');
</script>

<span class={['note small', { bad }]} role="status" title={signaling.text}>
  {#if bad}<Icon name="warning" size={16} />{/if}
  <span><Text value={words[signaling.state] + (hasReason ? ':' : '')} /></span>
  {#if hasReason}
    <span class="why"><Text value={signaling.text} /></span>
  {/if}
</span>

<style>
  .note {
    display: inline-flex;
    align-items: center;
    gap: var(--s1);
    min-width: 0;
    color: var(--ink-soft);
  }

  .bad {
    color: var(--unknown);
    font-weight: var(--semibold);
  }

  .why {
    font-weight: var(--regular);
  }
</style>
