<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { HallStatus } from '#ui/cluster/status/hall-status.ts';

  /** Opens and closes the hall, and says what that does. */
  interface Props {
    readonly hall: HallStatus;
    readonly onSet: (isOpen: boolean) => void;
  }
  const { hall, onSet }: Props = $props();
  const id = $props.id();
</script>

<div>
  <label class="checkable">
    <input
      type="checkbox"
      checked={hall.isOpen}
      disabled={hall.fixedBecause !== null}
      aria-describedby={id}
      onchange={() => onSet(!hall.isOpen)}
    />
    <strong>Open a hall for hundreds</strong>
  </label>
  <p {id} class="small soft">
    <Text
      value={
        hall.fixedBecause ??
        'People without a seat vote, watch and raise a hand, and need no links to the others. A full room opens the hall by itself, until the crowd has left.'
      }
    />
  </p>
</div>

<style>
  strong {
    font-size: var(--t-m);
    font-weight: var(--semibold);
    color: var(--ink);
  }
</style>
