<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ReplicaButtonView } from './replica-buttons.ts';

  /** One of the six buttons of a replica. */
  interface Props {
    readonly button: ReplicaButtonView;
    /** Whether its choice is open. */
    readonly isOpen: boolean;
    readonly describedBy: string;
    readonly onPress: () => void;
  }
  const { button, isOpen, describedBy, onPress }: Props = $props();
  // Plain values, so that the button is updated only when one of them changes.
  const { control, label, icon, isOpposite } = $derived(button);
  const opens = $derived(button.press.type === 'open');
</script>

<!-- The second click of a double click would undo the first. -->
<button
  type="button"
  data-control={control}
  class:primary={isOpen}
  class:opposite={isOpposite}
  aria-expanded={opens ? isOpen : undefined}
  aria-describedby={opens ? undefined : describedBy}
  onclick={({ detail }) => detail < 2 && onPress()}
>
  <Icon name={icon} /><Text value={label} />
</button>

<style>
  button {
    flex-direction: column;
    gap: 2px;
    min-width: 0;
    min-height: 56px;
    padding: 2px;
    font-size: 0.875rem;
    line-height: 1.1;
  }

  .opposite {
    color: var(--unknown);
    background: var(--unknown-wash);
    border-color: currentColor;
  }

  .opposite[data-control='Crash'] {
    grid-column: span 2;
  }

  .opposite[data-control='Lie'] {
    color: var(--fail);
    background: var(--fail-wash);
  }

  @media (--short) {
    button {
      min-height: 48px;
    }
  }
</style>
