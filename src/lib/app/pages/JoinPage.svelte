<script lang="ts">
  import { onMount, untrack, type Component } from 'svelte';
  import { page } from '$app/state';
  import JoinScreen from '#ui/screens/entry/JoinScreen.svelte';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { hasEnteredRoom } from '#ui/screens/entry/last-used-name.ts';
  import {
    parseFacilitatorName,
    isRemoteInvitation,
    roomDisplayName,
  } from '#ui/base/addresses/invitation-params.ts';
  import { peerServerHostsOf, peerServerNamedBy } from '#ui/base/addresses/peer-server-params.ts';
  import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
  import AskBeforeContact from './AskBeforeContact.svelte';
  import EnteringRoom from './EnteringRoom.svelte';

  /** The page that an invitation link opens. It asks for a name at once, and loads the room while the user types. */
  const appContext = getAppContext();
  const app = $derived(appContext.app);
  let EnterRoom = $state.raw<Component | null>(null);
  let failure = $state('');
  const load = () =>
    import('./EnterRoom.svelte').then(
      (loaded) => (EnterRoom = loaded.default),
      () => (failure = 'The room did not load. Check your network, and reload this page.'),
    );
  // Load the room's modules only after the first screen is shown.
  onMount(() => void setTimeout(load));

  const facilitator = $derived(parseFacilitatorName(page.url.hash));
  $effect.pre(() => addVerbatimName(facilitator));

  const place = $derived(EnterRoom ? app?.place : undefined);
  const isEntering = $derived(!place || place.at === 'home' || place.at === 'entering');
  const problem = $derived(failure || (app?.problem ?? ''));
  const offersCheck = $derived(app?.waitsForOwnServer ?? false);
  /**
   * Whether to ask for the name before the room has loaded. A returning browser waits instead: it may already have a
   * seat here, and it has the modules cached.
   */
  let asksEarly = $state(!hasEnteredRoom() && !isRemoteInvitation(page.url.hash));
  /** The name submitted with Join. It is held here until the room's modules have loaded and ask for it. */
  let submittedName = $state('');

  $effect(() => {
    if (isEntering) return;
    if (place?.at === 'name' && submittedName !== '')
      untrack(() => void app?.join(place.code, submittedName));
    asksEarly = false;
    submittedName = '';
  });
</script>

<AskBeforeContact entersAtOnce={isRemoteInvitation(page.url.hash)}>
  {#if app && EnterRoom}<EnterRoom />{/if}
  {#if asksEarly || place?.at === 'name'}
    <JoinScreen
      room={roomDisplayName(page.params.code ?? '', facilitator)}
      hosts={peerServerHostsOf(peerServerNamedBy(page.url.hash), page.url.href)}
      {problem}
      {offersCheck}
      busy={submittedName !== '' || (app?.busy ?? false)}
      onJoin={(name) => (submittedName = name)}
    />
  {:else if isEntering}
    <EnteringRoom {problem} {offersCheck} />
  {/if}
</AskBeforeContact>
