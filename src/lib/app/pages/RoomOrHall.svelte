<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { goto } from '$app/navigation';
  import { roomHash } from '#ui/base/addresses/addresses.ts';
  import { hallInvitationUrl } from '#ui/base/addresses/invitation-params.ts';
  import HallPage from '#features/workshop/ui/hall/HallPage.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getApp } from '#app/shell/app-context.ts';
  import StartingReplicas from './StartingReplicas.svelte';

  /** What a tab shows inside a room: the screen of a member, or the hall. Outside a room it shows nothing. */
  interface Props {
    /** Opened by a link to watch. */
    readonly watching?: boolean;
  }
  const { watching = false }: Props = $props();
  const app = getApp();
  const { screen, memberCode } = $derived(app);
  const large = new MediaQuery(media['not-phone']);
  const selected = $derived(
    app.screens.select(app.place, { isWatching: watching, isLarge: large.current }),
  );
  /** A demo starts its cluster by itself. */
  const isStarting = $derived.by(() => {
    const [person] = app.screens.all;
    const phase = person?.view?.header.phase ?? 'joining';
    const skipsLobby = person?.session.options.code === app.tabs.skipsLobbyOf;
    return skipsLobby && (phase === 'joining' || phase === 'lobby');
  });
  const onLeave = () => void goto('#/rooms');
</script>

{#if selected.type === 'hall'}
  <HallPage
    handle={selected.handle}
    inviteUrl={hallInvitationUrl(app.rendezvous.site.url + roomHash(selected.handle, null))}
    signaling={app.signaling}
    isWall={selected.isWall}
    onHandRaised={() => untrack(() => void app.loadMembers())}
    {onLeave}
  />
{:else if selected.type === 'moving'}
  <DocumentTitle title="Entering the room" />
  <p class="entering" role="status">
    <Text
      value={selected.to === 'hall'
        ? 'Going back to the hall…'
        : 'You leave the hall. This device connects to the others…'}
    />
  </p>
{:else if selected.type !== 'outside' && screen && memberCode}
  {@const mayWipe = !watching && app.screens.chosen === 0}
  {#if isStarting}<StartingReplicas awaitedTabs={app.tabs.awaitedTabs} />{/if}
  <memberCode.RoomPage
    {screen}
    selected={selected.type === 'loading' || isStarting ? null : selected}
    {watching}
    {onLeave}
    onWipe={mayWipe ? () => void app.wipe() : null}
  />
{/if}
