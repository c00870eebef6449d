<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { getApp } from '#app/shell/app-context.ts';
  import OpenInTabButton from './OpenInTabButton.svelte';

  /** Says why a demo has bots, until each has given its seat to a tab. */
  const { seats }: { readonly seats: readonly SeatView[] } = $props();
  const { tabs } = getApp();
  let standIns = $derived(seats.filter(({ id, bot }) => bot !== '' && tabs.isStandIn(id)));

  function dismiss() {
    tabs.forgetStandIns();
    standIns = [];
  }
</script>

{#if standIns[0]}
  <aside class="row small" aria-label="Blocked tabs">
    <p class="soft">
      <Text
        value={standIns.length === 1
          ? 'The browser blocked a tab, so a bot has that seat.'
          : `The browser blocked ${standIns.length} tabs, so bots have those seats.`}
      />
    </p>
    <OpenInTabButton seat={standIns[0]} />
    <button class="dismiss quiet icon" type="button" aria-label="Keep the bots" onclick={dismiss}>
      <Icon name="close" size={16} />
    </button>
  </aside>
{/if}

<style>
  aside {
    --touch: 30px;
    line-height: 1.25;
  }

  aside :global(button) {
    flex: none;
  }

  @media (--very-narrow) {
    .dismiss {
      display: none;
    }
  }
</style>
