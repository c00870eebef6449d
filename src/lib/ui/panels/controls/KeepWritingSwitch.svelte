<script lang="ts">
  /** Whether the cluster's clients write by themselves. */
  interface Props {
    readonly isOn: boolean;
    readonly onChange: (isOn: boolean) => void;
  }
  const { isOn, onChange }: Props = $props();
</script>

<button
  class="quiet"
  type="button"
  role="switch"
  aria-checked={isOn}
  onclick={() => onChange(!isOn)}
>
  <i aria-hidden="true"></i><span>Keep writing</span>
</button>

<style>
  button {
    padding-inline: var(--s2);
    white-space: nowrap;
  }

  i {
    flex: none;
    width: 34px;
    height: 20px;
    padding: 2px;
    border: 1.5px solid currentColor;
    border-radius: 10px;
  }

  i::after {
    display: block;
    height: 100%;
    aspect-ratio: 1;
    background: currentColor;
    border-radius: 50%;
    content: '';
  }

  [aria-checked='true'] i {
    background: currentColor;
  }

  [aria-checked='true'] i::after {
    margin-left: auto;
    background: var(--surface);
  }
</style>
