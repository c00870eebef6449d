<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** A button that needs two presses: the first only changes the label. Leaving the button or Esc cancels. */
  interface Props {
    readonly label: string;
    readonly confirm: string;
    readonly onConfirm: () => void;
    readonly disabled?: boolean;
    readonly describedBy?: string | undefined;
  }
  const { label, confirm, onConfirm, disabled = false, describedBy }: Props = $props();
  let armed = $state(false);

  function press(event: MouseEvent) {
    if (armed) onConfirm();
    // If the button is inside a menu, the menu must stay open for the second press.
    else event.stopPropagation();
    armed = !armed;
  }
</script>

<button
  type="button"
  class={{ danger: armed }}
  {disabled}
  aria-describedby={describedBy}
  onclick={press}
  onblur={() => (armed = false)}
  onkeydown={(event) => {
    if (event.key === 'Escape' && armed) {
      event.stopPropagation();
      event.preventDefault();
      armed = false;
    }
  }}
>
  <Text value={armed ? confirm : label} />
</button>
