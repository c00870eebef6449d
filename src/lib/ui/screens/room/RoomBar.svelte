<script lang="ts" module>
  /** A button that returns to a lesson, an activity or the wall, or from a bot's screen to the user's own. */
  export interface BackButton {
    readonly label: string;
    readonly onPress: () => void;
  }
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import ClusterStatus from '#ui/panels/layout/ClusterStatus.svelte';
  import TopBar from '#ui/panels/layout/TopBar.svelte';
  import FacilitatorTools, {
    type FacilitatorTool,
    facilitatorTools,
  } from '#ui/panels/facilitator/FacilitatorTools.svelte';
  import { addsPhones } from './guests/guest-view.ts';
  import RoomBadges from './RoomBadges.svelte';
  import RoomMenu from './RoomMenu.svelte';
  import type { RoomSheet } from './RoomSheets.svelte';
  import { shownMomentOf, type RoomActions, type RoomView } from './room-view.ts';

  /** The bar of a running room: its code, the status of the cluster on the stage, a facilitator's tools, and the menu. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly back: BackButton | null;
    readonly lessons: Snippet;
    readonly menuItems: Snippet;
    readonly onSheet: (sheet: RoomSheet) => void;
  }
  const { view, actions, back, lessons, menuItems, onSheet }: Props = $props();
  const { header } = $derived(view);
  const timeTravel = getTimeTravel();
  const moment = $derived(shownMomentOf(view, timeTravel()));
  const wide = new MediaQuery(media.wide);
  const phone = new MediaQuery(media.phone);
  const showsCode = $derived(!header.group && (!back || !phone.current));
  /** A demo's bar has no tools for workshops. A frozen demo shows the way back. */
  const inBar = $derived.by((): readonly FacilitatorTool[] => {
    if (!wide.current) return [];
    if (!header.isDemo) return facilitatorTools;
    return header.frozen ? ['partition', 'freeze'] : ['partition'];
  });
  const inMenu = $derived(facilitatorTools.filter((tool) => !inBar.includes(tool)));
</script>

{#snippet toolButtons(tools: readonly FacilitatorTool[])}
  {#if header.facilitator}
    <FacilitatorTools {tools} {header} seats={view.seats} {actions} {lessons} />
  {/if}
{/snippet}
{#snippet menuTools()}{@render toolButtons(inMenu)}{/snippet}

<TopBar>
  <h1 class="unseen">
    <Text value={header.group ? `Group ${header.group.number}` : `Room ${header.code}`} />
  </h1>
  {#if back}
    <button class="back primary" type="button" onclick={back.onPress}>
      <Icon name="earlier" size={18} /><span class="ellipsis"><Text value={back.label} /></span>
    </button>
  {/if}
  {#if showsCode && addsPhones(header)}
    <button
      class={['invite', { quiet: phone.current }]}
      type="button"
      aria-haspopup="dialog"
      onclick={() => onSheet('invite')}
    >
      <Icon name="qr" size={18} /><Text value={phone.current ? 'Add a phone' : 'Add your phone'} />
    </button>
  {:else if showsCode}
    <button
      class={['invite code', { quiet: phone.current }]}
      type="button"
      aria-label="Room {header.code}: show code and QR"
      aria-haspopup="dialog"
      onclick={() => onSheet('invite')}
    >
      <Icon name="qr" size={18} /><span translate="no">{header.code}</span>
    </button>
  {/if}
  <ClusterStatus {moment}><RoomBadges header={moment.header} /></ClusterStatus>
  {#snippet tools()}
    {@render toolButtons(inBar)}
    <RoomMenu
      {view}
      {actions}
      tools={inMenu.length > 0 ? menuTools : undefined}
      offersKeepWriting={!wide.current}
      offersInvite={!showsCode}
      {menuItems}
      {onSheet}
    />
  {/snippet}
</TopBar>

<style>
  button {
    flex: none;
    padding-inline: var(--s3);
  }

  .code {
    font-family: var(--mono);
    font-weight: var(--bold);
    letter-spacing: 0.04em;
  }

  .back {
    gap: var(--s1);
    max-width: 75%;
    min-height: 34px;
    padding-left: var(--s1);
  }

  @media (--phone) {
    /* Adds a margin if no button precedes the status, as in a group's room. */
    h1 + :global(:not(button)) {
      margin-left: var(--s3);
    }

    .invite {
      padding-inline: var(--s2);
    }
  }
</style>
