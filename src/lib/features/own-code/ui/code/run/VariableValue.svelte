<script lang="ts">
  import { formatDifference, formatValue } from './format-values.ts';
  import { isChangedIn, type VariableState } from './variables.ts';

  /** Shows a variable's value after a step, as `old → new` if the step has changed it. */
  interface Props {
    readonly variable: VariableState;
    readonly step: number;
  }
  const { variable, step }: Props = $props();
  const { name, value, earlier } = $derived(variable);
</script>

<span class="mono" translate="no">
  <span class="name">{name}:</span>
  {#if isChangedIn(variable, step)}
    <del>{formatDifference(earlier?.value ?? null, value)}</del> → <ins>{formatValue(value)}</ins>
  {:else}
    {formatValue(value)}
  {/if}
</span>

<style>
  .mono {
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .name {
    font-weight: var(--name-weight, inherit);
  }

  del {
    color: var(--ink-soft);
    text-decoration: none;
  }

  ins {
    font-weight: var(--bold);
    color: var(--unknown);
    text-decoration: none;
  }
</style>
