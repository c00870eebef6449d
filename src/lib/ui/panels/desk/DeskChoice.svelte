<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import type { DeskPanelView } from './desk-panel-view.ts';

  /** Turns to the desk of another replica in reach. The driver's extra controls stand beside it. */
  interface Props {
    readonly view: DeskPanelView;
    readonly onChoose: (id: ReplicaId) => void;
    readonly children?: Snippet | undefined;
  }
  const { view, onChoose, children }: Props = $props();
  const seats = $derived(view.seats.filter(({ isInReach }) => isInReach));
  const options = $derived(
    seats.map(({ name, waiting = 0, held = 0 }) =>
      waiting + held > 0 ? `${name} (${waiting + held})` : name,
    ),
  );
</script>

{#if seats.length > 1 || children}
  <div class="tools row">
    <div class="replicas">
      <SegmentedControl
        label="Whose messages"
        {options}
        chosen={seats.findIndex(({ id }) => id === view.self)}
        onChoose={(index) => onChoose(seats[index]?.id ?? view.self)}
      />
    </div>
    {@render children?.()}
  </div>
{/if}

<style>
  .tools {
    --touch: 32px;

    align-items: start;
    padding: 0 var(--s2) var(--s1) var(--s3);
  }

  .replicas {
    flex: 1 1 auto;
    overflow-x: auto;
    scrollbar-width: thin;
  }

  .replicas > :global(*) {
    flex-wrap: nowrap;
  }

  .tools :global(button) {
    padding-inline: var(--s2);
    white-space: nowrap;
  }

  @media (--phone) {
    .tools {
      gap: var(--s1);
      padding-inline: var(--s1);
    }

    .tools :global(button) {
      min-width: 28px;
      padding-inline: var(--s1);
      font-size: var(--t-xs);
    }
  }
</style>
