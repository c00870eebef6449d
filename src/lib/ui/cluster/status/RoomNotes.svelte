<script lang="ts">
  import type { RoomHeader } from './room-header.ts';
  import type { GoneBotsView, RoomMoveActions } from './facilitation.ts';
  import MoveToNewRoom from './MoveToNewRoom.svelte';
  import SignalingNote from './SignalingNote.svelte';
  import AddressChangeNote from '#ui/base/addresses/AddressChangeNote.svelte';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeClockStop } from '#ui/cluster/model/events/desk-texts.ts';
  import {
    clockStopEndText,
    describeClusterChange,
    describeFacilitatorAbsence,
    describeFreeze,
    describeGoneBots,
  } from './status-text.ts';

  /** Shows room-wide notices: errors, missing facilitators or bots, cluster changes, freezes and server loss. */
  interface Props {
    readonly header: RoomHeader;
    readonly actions: RoomMoveActions & {
      changeCluster(change: Pick<GoneBotsView, 'state'>): unknown;
      startClocks(): unknown;
    };
    /** Whether the screen has a headline, which already reports freezes, cluster changes and slowness. */
    readonly hasHeadline?: boolean;
    /** Whether this is a wall, which announces a freeze or a cluster change without the explanation. */
    readonly isWall?: boolean;
  }
  const { header, actions, hasHeadline = false, isWall = false }: Props = $props();
  const { absence, goneBots, frozenUntil, isByHand, mayMove, clockHolders } = $derived(
    header.facilitation,
  );
  const change = $derived(hasHeadline ? null : describeClusterChange(header));
  const freeze = $derived.by(() => {
    if (hasHeadline) return null;
    if (frozenUntil !== null) return describeFreeze(header);
    if (clockHolders.length === 0) return null;
    return { title: `${describeClockStop(clockHolders)}.`, reason: clockStopEndText };
  });
</script>

{#if header.problem !== ''}
  <p class="note problem row wrap" role="alert">
    <Text value={header.problem} />
  </p>
{/if}
<AddressChangeNote />
{#if absence}
  <!-- This note counts seconds, so `aria-live` is off to keep screen readers from announcing each change. -->
  <div class="note gone row wrap">
    <Icon name="warning" size={18} />
    <span class="number" role="status" aria-live="off">
      <Text value={describeFacilitatorAbsence(absence, header)} />
    </span>
    {#if mayMove}<MoveToNewRoom {header} {actions} />{/if}
  </div>
{/if}
{#if goneBots}
  <div class="note gone row wrap">
    <Icon name="bot" size={18} />
    <span role="status"><Text value={describeGoneBots(goneBots, header)} /></span>
    {#if header.facilitator && goneBots.state === 'empty'}
      <ConfirmButton
        label="Start empty with new bots"
        confirm="Lose all keys and values?"
        onConfirm={() => actions.changeCluster({ state: 'empty' })}
      />
    {:else if header.facilitator}
      <button type="button" onclick={() => actions.changeCluster({ state: 'carried' })}>
        Go on with new bots
      </button>
    {/if}
  </div>
{/if}
{#if change}
  <p class="note gone row wrap" role="status">
    <Icon name="epoch" size={18} /><span>
      <Text value="{change.title} {isWall ? '' : change.reason}" />
    </span>
  </p>
{/if}
{#if freeze}
  <p class={['note row wrap', { hand: isByHand }]} role="status">
    <Icon name="snow" size={18} /><span class="number">
      <Text value="{freeze.title} {isWall ? '' : freeze.reason}" />
    </span>
    {#if header.facilitator && frozenUntil === null}
      <button type="button" onclick={() => actions.startClocks()}>Start the clocks</button>
    {/if}
  </p>
{/if}
{#if header.slowness !== '' && !hasHeadline}
  <p class="note row wrap">
    <Icon name="clock" size={18} /><span class="number"><Text value={header.slowness} /></span>
  </p>
{/if}
{#if header.signaling.text !== '' && !header.signaling.isOnlyForInvitation}
  <p class="server"><SignalingNote signaling={header.signaling} /></p>
{/if}

<style>
  .server {
    padding: var(--s1) var(--s2);
  }

  .note {
    gap: var(--s1) var(--s2);
    padding: var(--s1) var(--s2);
    font-weight: var(--semibold);
    background: var(--sunken);
    border-radius: var(--radius);
  }

  .note span {
    flex: 1 1 12rem;
  }

  .gone > span,
  .gone > :global(svg) {
    color: var(--unknown);
  }

  .hand {
    color: var(--surface);
    background: var(--ok);
  }

  .problem {
    color: var(--fail);
    background: var(--fail-wash);
  }

  @media (--phone) {
    .note {
      font-size: var(--t-xs);
      line-height: 1.25;
    }
  }
</style>
