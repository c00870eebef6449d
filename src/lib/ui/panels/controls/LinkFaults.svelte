<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { FaultAction, ReplicaControls } from '#runtime/controls/actions.ts';
  import {
    noLinkFault,
    type LinkFaultChange,
    type LinkFault,
  } from '#runtime/controls/link-fault.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import LinkFaultEditor from './LinkFaultEditor.svelte';
  import { describeLinkFault } from '#ui/cluster/model/link-text.ts';

  /** The faults that this tab puts on its links to its peers. One peer is open at a time. */
  interface Props {
    readonly peers: readonly SeatView[];
    readonly faults: readonly LinkFault[];
    readonly controls: ReplicaControls<FaultAction>;
  }
  const { peers, faults, controls }: Props = $props();
  const onChange = (fault: LinkFaultChange) => controls.perform({ type: 'setLink', fault });
  let opened = $state<ReplicaId | null>(null);
  const faultOf = $derived(new Map(faults.map((fault) => [fault.peer, fault])));
</script>

<section class="stack" aria-label="My links">
  <ul class="stack tight">
    {#each peers as peer (peer.id)}
      {const fault = $derived(faultOf.get(peer.id) ?? noLinkFault(peer.id))}
      {const faultSummary = $derived(describeLinkFault(fault))}
      <li class={{ open: opened === peer.id, hurt: faultSummary !== '' }}>
        <Disclosure
          title={peer.name}
          summary={faultSummary || 'no fault'}
          bind:isOpen={() => opened === peer.id, (isOpen) => (opened = isOpen ? peer.id : null)}
        >
          {#snippet action()}
            <button
              class="cut"
              type="button"
              aria-pressed={fault.cut === 'both'}
              aria-label={
                fault.cut === 'both' ? `Heal the cut to ${peer.name}` : `Cut off ${peer.name}`
              }
              onclick={() => onChange({ peer: peer.id, cut: fault.cut === 'both' ? null : 'both' })}
            >
              <Icon name={fault.cut === 'both' ? 'heal' : 'cut'} /><Text
                value={fault.cut === 'both' ? 'Heal' : 'Cut'}
              />
            </button>
          {/snippet}
          <LinkFaultEditor {fault} name={peer.name} {onChange} />
        </Disclosure>
      </li>
    {/each}
  </ul>
  {#if faults.length > 0}
    <button type="button" onclick={() => controls.perform({ type: 'healLinks' })}>
      <Icon name="heal" />Heal all my links
    </button>
  {/if}
</section>

<style>
  li {
    border-radius: var(--radius);
  }

  li.open {
    background: var(--sunken);
  }

  li :global(.toggle) {
    padding-inline: var(--s1);
    font-weight: var(--semibold);
    overflow-wrap: anywhere;
  }

  li :global(.summary) {
    flex-basis: 5em;
    font-size: var(--t-s);
    line-height: 1.2;
  }

  .hurt :global(.summary) {
    color: var(--fail);
    font-weight: var(--semibold);
  }

  .cut {
    flex: none;
    min-width: 92px;
    padding-inline: var(--s3);
  }
</style>
