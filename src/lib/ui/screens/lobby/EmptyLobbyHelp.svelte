<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { media } from '#ui/base/kit/styles/media.ts';
  import { getPeopleSheetOpener } from '#ui/panels/people/people-sheet-context.ts';
  import { awaitsFirstGuest } from './join-help.ts';
  import JoinHelp from './JoinHelp.svelte';
  import type { LobbyView } from './lobby-view.ts';

  /** Shows the help on joining automatically when nobody has arrived for a while. */
  const { view }: { readonly view: LobbyView } = $props();

  /** The delay before the help appears: enough time to scan the code and type a name. */
  const helpAfterMs = 30_000;
  const large = new MediaQuery(media['not-phone']);
  const door = getPeopleSheetOpener();
  const isEmpty = $derived(awaitsFirstGuest(view) && !door()?.waiting);
  let hasLasted = $state(false);
  $effect(() => {
    hasLasted = false;
    if (!isEmpty) return;
    const timer = setTimeout(() => (hasLasted = true), helpAfterMs);
    return () => clearTimeout(timer);
  });
</script>

{#if hasLasted}<JoinHelp url={view.header.inviteUrl} open={large.current} />{/if}
