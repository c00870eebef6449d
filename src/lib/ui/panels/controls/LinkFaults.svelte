<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import {
    noLinkFault,
    type LinkFaultChange,
    type LinkFault,
  } from '#runtime/controls/link-fault.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import LinkFaultEditor from './LinkFaultEditor.svelte';
  import { describeLinkFault } from '#ui/cluster/model/link-text.ts';

  /** The faults that this tab puts on its links to its peers. One peer is open at a time. */
  interface Props {
    readonly peers: readonly SeatView[];
    readonly faults: readonly LinkFault[];
    readonly controls: ReplicaControls;
  }
  const { peers, faults, controls }: Props = $props();
  const onChange = (fault: LinkFaultChange) => controls.perform({ type: 'setLink', fault });
  let opened = $state<ReplicaId | null>(null);
  const faultOf = $derived(new Map(faults.map((fault) => [fault.peer, fault])));
</script>

<section class="stack" aria-label="My links">
  <ul class="stack tight">
    {#each peers as peer (peer.id)}
      {@const fault = faultOf.get(peer.id) ?? noLinkFault(peer.id)}
      {@const faultSummary = describeLinkFault(fault)}
      <li class:open={opened === peer.id}>
        <div class="link">
          <button
            class="quiet name"
            type="button"
            aria-expanded={opened === peer.id}
            onclick={() => (opened = opened === peer.id ? null : peer.id)}
          >
            <span class="turn"><Icon name="down" size={16} /></span>
            <span class="to ellipsis" translate="no">{peer.name}</span>
            <span class="small words" class:hurt={faultSummary !== ''}>
              <Text value={faultSummary === '' ? 'no fault' : faultSummary} />
            </span>
          </button>
          <button
            class="cut"
            type="button"
            aria-pressed={fault.cut === 'both'}
            aria-label={fault.cut === 'both'
              ? `Heal the cut to ${peer.name}`
              : `Cut off ${peer.name}`}
            onclick={() => onChange({ peer: peer.id, cut: fault.cut === 'both' ? null : 'both' })}
          >
            <Icon name={fault.cut === 'both' ? 'heal' : 'cut'} /><Text
              value={fault.cut === 'both' ? 'Heal' : 'Cut'}
            />
          </button>
        </div>
        {#if opened === peer.id}<LinkFaultEditor {fault} name={peer.name} {onChange} />{/if}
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

  .link {
    display: flex;
    gap: var(--s2);
  }

  .name {
    flex: 1;
    min-width: 0;
    justify-content: flex-start;
    padding-inline: var(--s1);
  }

  .to {
    flex: none;
    max-width: 9em;
  }

  .words {
    flex: 1;
    min-width: 0;
    font-weight: var(--regular);
    color: var(--ink-faint);
    text-align: right;
    line-height: 1.2;
  }

  .hurt {
    color: var(--fail);
    font-weight: var(--semibold);
  }

  .turn {
    display: grid;
    rotate: -90deg;
    color: var(--ink-faint);
  }

  .open .turn {
    rotate: none;
  }

  .cut {
    flex: none;
    min-width: 92px;
    padding-inline: var(--s3);
  }
</style>
