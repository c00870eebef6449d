<script lang="ts">
  import { onMount, untrack, type Component } from 'svelte';
  import { page } from '$app/state';
  import Join from '#ui/screens/entry/Join.svelte';
  import Title from '#ui/base/site/Title.svelte';
  import { getOpening } from './context.ts';
  import { lastName } from '#ui/screens/entry/last-name.ts';
  import { facilitatorIn, leadsToRemote, roomName } from '#ui/base/addresses/room-name.ts';
  import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** What a scanned link shows. It asks for the name at once; the room loads while its owner types. */
  const opening = getOpening();
  const app = $derived(opening.app);
  let Arrival = $state.raw<Component | null>(null);
  let failure = $state('');
  const load = () =>
    import('./Arrival.svelte').then(
      (loaded) => (Arrival = loaded.default),
      () => (failure = 'The room did not load. Check your network, and reload this page.'),
    );
  // After the first screen is shown.
  onMount(() => void setTimeout(load));

  const facilitator = $derived(facilitatorIn(page.url.hash));
  $effect.pre(() => addVerbatimName(facilitator));

  const place = $derived(Arrival ? app?.place : undefined);
  const isOnItsWay = $derived(!place || place.at === 'home' || place.at === 'entering');
  const problem = $derived(failure || (app?.problem ?? ''));
  /** A browser that knows a name may have a seat here. It has loaded the room before, so it can wait. */
  let asksEarly = $state(lastName() === '' && !leadsToRemote(page.url.hash));
  /** The name after a press on Join, until the room's code can take it. */
  let given = $state('');

  $effect(() => {
    if (isOnItsWay) return;
    if (place?.at === 'name' && given !== '') untrack(() => void app?.join(place.code, given));
    asksEarly = false;
    given = '';
  });
</script>

{#if app && Arrival}<Arrival />{/if}
{#if asksEarly || place?.at === 'name'}
  <Join
    room={roomName(page.params.code ?? '', facilitator)}
    {problem}
    busy={given !== '' || (app?.busy ?? false)}
    onJoin={(name) => (given = name)}
  />
{:else if isOnItsWay}
  <Title title="Entering the room" />
  <p class="entering" role="status"><Text value={problem || 'Entering the room…'} /></p>
{/if}
