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
  import GroupWait from '#ui/screens/groups/GroupWait.svelte';
  import { getApp } from '#app/shell/app-context.ts';
  import StartingReplicas from './StartingReplicas.svelte';

  /** What a tab shows inside a room: the screen of a member, or the hall. Outside a room it shows nothing. */
  interface Props {
    /** Whether the tab was opened by a link for watchers. */
    readonly watching?: boolean;
  }
  const { watching = false }: Props = $props();
  const app = getApp();
  const { screen, memberCode } = $derived(app);
  const large = new MediaQuery(media['not-phone']);
  const selected = $derived(
    app.screens.select(app.place, { isWatching: watching, isLarge: large.current }),
  );
  /** Whether a demo is still starting. A demo skips the lobby and starts its cluster automatically. */
  const isStarting = $derived.by(() => {
    const person = app.screens.own;
    const phase = person?.view?.header.phase ?? 'joining';
    const skipsLobby = person?.session.code === app.tabs.skipsLobbyOf;
    return skipsLobby && (phase === 'joining' || phase === 'lobby');
  });
  const onLeave = () => void goto('#/rooms');

  const { groups } = $derived(app.screens);
  const mustStayAwake = $derived.by(() => {
    if (groups) return true;
    if (!screen) return false;
    const { lessonsLoader, seatChoice, view } = screen;
    return (
      lessonsLoader.isOn ||
      seatChoice.isRemote ||
      (view?.header.phase === 'running' && view.header.seated)
    );
  });
  const wakeMethod = $derived.by(() => {
    if (!mustStayAwake) return 'none';
    // The tabs of a demo share one device, so the founder's video is enough, until a lesson may make another the wall.
    const person = app.screens.own;
    if (!person?.view?.header.isDemo || person.lessonsLoader.isOn) return 'lock or video';
    return person.session.id === person.session.founder ? 'lock or video' : 'lock';
  });
  $effect(() => {
    app.lifecycle.keepScreenOn(wakeMethod);
    return () => app.lifecycle.keepScreenOn('none');
  });
</script>

{#snippet groupWait()}
  {#if groups}
    <GroupWait
      {groups}
      hasCode={memberCode !== null}
      onChoose={(number) => app.groupActions?.choose(number)}
      {onLeave}
    />
  {/if}
{/snippet}

{#if selected.type === 'groupWait'}{@render groupWait()}{/if}
{#if selected.type === 'hall'}
  <HallPage
    handle={selected.handle}
    inviteUrl={hallInvitationUrl(app.rendezvous.site.url + roomHash(selected.handle, null))}
    signaling={app.signaling}
    isWall={selected.isWall}
    {groups}
    {groupWait}
    onHandRaised={() => untrack(() => void app.loadMembers())}
    {onLeave}
  />
{:else if selected.type === 'moving'}
  <DocumentTitle title="Entering the room" />
  <p class="entering" role="status">
    <Text
      value={
        selected.to === 'hall'
          ? 'Going back to the hall…'
          : 'You leave the hall. This device connects to the others…'
      }
    />
  </p>
{:else if selected.type !== 'outside' && screen && memberCode}
  {const mayWipe = $derived(!watching && app.screens.chosen === 0)}
  {#if isStarting}
    <StartingReplicas
      step="connecting"
      awaitedTabs={app.tabs.awaitedTabs}
      isOpenerSilent={app.tabs.opener.isSilent}
      onShowLobby={screen.view?.header.facilitator ? () => app.tabs.showLobby() : null}
    />
  {/if}
  <!-- Recreate the page when the room changes, to discard open sheets and typed text. -->
  {#key screen.session.code}
    <memberCode.RoomPage
      {screen}
      selected={selected.type === 'loading' || isStarting ? null : selected}
      {watching}
      {onLeave}
      onWipe={mayWipe ? () => void app.wipe() : null}
    />
  {/key}
{/if}
