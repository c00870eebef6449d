<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ReplicaButtonView } from './replica-buttons.ts';

  /** A fault button of a replica. Its width does not change with its label. */
  interface Props {
    readonly button: ReplicaButtonView;
    /** Whether the popover or picker that this button opens is open. */
    readonly isOpen: boolean;
    readonly disabled?: boolean;
    readonly onPress: () => void;
  }
  const { button, isOpen, disabled = false, onPress }: Props = $props();
  // Derive primitive values, so that the button is updated only when one of them changes.
  const { control, label, icon, isOpposite } = $derived(button);
  const opens = $derived(button.press.type === 'open');
</script>

<button
  type="button"
  data-control={control}
  class={{ primary: isOpen, opposite: isOpposite && !disabled }}
  {disabled}
  aria-expanded={opens ? isOpen : undefined}
  onclick={onPress}
>
  <Icon name={icon} size={18} /><Text value={label} />
</button>

<style>
  button {
    flex: 1 1 0;
    flex-direction: column;
    gap: 0;
    min-width: 0;
    padding: 0;
    overflow: hidden;
    font-size: var(--t-xs);
    line-height: 1.15;
    letter-spacing: -0.02em;
    white-space: nowrap;
  }

  [data-control='More'] {
    flex-grow: 1.2;
  }

  @media (--very-narrow) {
    button {
      font-size: 11px;
    }
  }

  @media (--wide) {
    button {
      flex-direction: row;
      gap: var(--s1);
      font-size: clamp(var(--t-xs), 1.05vw, var(--t-m));
      letter-spacing: 0;
    }
  }

  .opposite {
    color: var(--unknown);
    background: var(--unknown-wash);
    border-color: currentColor;
  }

  .opposite[data-control='Lie'] {
    color: var(--fail);
    background: var(--fail-wash);
  }
</style>
