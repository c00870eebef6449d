<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { hiddenTabsSleep } from '#ui/screens/entry/demos.ts';
  import { getApp } from '#app/shell/app-context.ts';
  import { openTab } from '#app/tabs/open-tab.ts';

  /** Opens a tab that takes the seat of a bot. It shows nothing where that cannot work. */
  const { seat }: { readonly seat: SeatView } = $props();
  const app = getApp();

  const isOffered = $derived.by(() => {
    const [person] = app.screens.all;
    const header = app.screen?.view?.header;
    if (!person || !header || seat.bot === '' || seat.membership !== 'voter') return false;
    // A lesson chooses its own seats, and a locked room or a group lets no new tab in.
    const isClosed = person.lessons.isOn || header.locked || header.group !== null;
    return person.session.isFacilitator && !isClosed && !hiddenTabsSleep.current;
  });

  function open() {
    const { ticket, isBlocked } = openTab();
    app.tabs.expectTab(ticket, seat.id);
    if (isBlocked) app.screen?.setProblem('The browser blocked the tab. Allow pop-ups here.');
  }
</script>

{#if isOffered}
  <button class="compact" type="button" onclick={open}>
    <Icon name="open" size={16} />Open in a tab
  </button>
{/if}
