<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { StageStatusTone } from './judge-text.ts';

  /** A status as an icon: a tick, a cross, a book or an empty circle. The text beside it gives the status too. */
  const { tone }: { readonly tone: StageStatusTone } = $props();
  const icons = { ok: 'check', earlier: 'check', fail: 'close', given: 'book' } as const;
</script>

<span class={tone}>
  {#if tone !== 'plain'}<Icon name={icons[tone]} size={14} />{/if}
</span>

<style>
  span {
    display: grid;
    flex: none;
    place-items: center;
    width: 20px;
    height: 20px;
    color: var(--surface);
    border-radius: 50%;
  }

  .plain,
  .earlier,
  .given {
    color: var(--ink-soft);
    background: var(--raised);
    border: 1px solid var(--line-strong);
  }

  .ok {
    background: var(--ok);
  }

  .fail {
    background: var(--fail);
  }
</style>
