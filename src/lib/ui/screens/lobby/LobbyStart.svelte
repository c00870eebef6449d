<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { familyOf } from '#protocols/registry.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { taglines, timeoutsTitle } from '#ui/panels/epoch/epoch-text.ts';
  import FaultTolerance from '#ui/panels/epoch/FaultTolerance.svelte';
  import SizeWarning from '#ui/panels/epoch/SizeWarning.svelte';
  import LobbySettings from './LobbySettings.svelte';
  import { describeOwnPart } from './lobby-text.ts';
  import type { LobbyActions, LobbyView } from './lobby-view.ts';
  import StartButton from './StartButton.svelte';

  /** The lobby's card with the settings and *Start*. Guests see what happens next. On a phone, settings open in a sheet. */
  interface Props {
    readonly view: LobbyView;
    readonly actions: LobbyActions;
  }
  const { view, actions }: Props = $props();
  const { header, seatPlan } = $derived(view);
  const phone = new MediaQuery(media.phone);
  let isOpen = $state(false);
</script>

{#snippet settings()}
  {#if !header.facilitator}
    <p>
      <strong><Text value="{header.protocolTitle}:" /></strong>
      <Text value={taglines[header.protocol] ?? familyOf(header.protocol).promise} />
    </p>
  {/if}
  <LobbySettings {view} {actions} />
{/snippet}

<div class="choices">
  {#if !header.facilitator}
    <div class="stack tight">
      <h2 class="number"><Text value={describeOwnPart(view)} /></h2>
      <p class="soft">
        <Text
          value="{header.facilitation.absence === null
            ? `${header.facilitatorName || 'The facilitator'} starts the cluster.`
            : ''}
          Keep this page open, and your device awake.
          {header.recorded ? 'This room records all commands.' : ''}"
        />
      </p>
    </div>
  {/if}
  {#if phone.current}
    <button class="settings" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
      <Icon name="sliders" /><Text value="Settings" />
      <span class="soft ellipsis">
        <Text value="{header.protocolTitle}, {timeoutsTitle(header.chosenProfile)}" />
      </span>
    </button>
  {:else}
    {@render settings()}
  {/if}
</div>
{#if header.facilitator || !phone.current}
  <div class="go stack tight">
    <FaultTolerance protocol={header.protocol} size={seatPlan.size} switches={header.switches} />
    {#if header.facilitator}
      <SizeWarning protocol={header.protocol} size={seatPlan.size} />
      <StartButton {view} onStart={actions.start} />
    {/if}
  </div>
{/if}

{#if isOpen}
  <Sheet title="Settings" onClose={() => (isOpen = false)}>{@render settings()}</Sheet>
{/if}

<style>
  .choices {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    align-content: start;
    min-height: 0;
    padding: var(--pad) var(--pad) 0;
    overflow: auto;
    scrollbar-width: thin;
  }

  h2 {
    font-size: var(--t-l);
  }

  .settings .soft {
    flex: 1;
    font-weight: var(--regular);
    text-align: right;
  }

  .go {
    padding: var(--s1) var(--pad) var(--pad);
  }

  @media (--phone) {
    .choices {
      flex: auto;
      gap: var(--s2);
      font-size: var(--t-s);
    }

    .choices:not(:has(+ .go)) {
      padding-bottom: var(--pad);
    }

    h2,
    .settings {
      font-size: var(--t-m);
    }
  }
</style>
