<script lang="ts">
  import {
    noLinkFault,
    type LinkFaultChange,
    type LinkFault,
  } from '#runtime/controls/link-fault.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** All faults that people can put on one link. Each control takes effect at once. */
  interface Props {
    readonly fault: LinkFault;
    /** The name of the peer. */
    readonly name: string;
    /** Receives only the changed fields, because `fault` may not include the previous change yet. */
    readonly onChange: (change: LinkFaultChange) => void;
  }
  const { fault, name, onChange }: Props = $props();
  const id = $props.id();

  const cutOptions: readonly { cut: LinkFault['cut']; label: string }[] = [
    { cut: null, label: 'None' },
    { cut: 'both', label: 'Both ways' },
    { cut: 'out', label: 'What I send' },
    { cut: 'in', label: 'What I hear' },
  ];

  type SliderField = 'delayMs' | 'jitterMs' | 'loss' | 'duplicate' | 'reorder';
  const sliders: readonly {
    field: SliderField;
    label: string;
    max: number;
    step: number;
    unit: 'ms' | '%';
  }[] = [
    { field: 'delayMs', label: 'Delay', max: 3_000, step: 50, unit: 'ms' },
    { field: 'jitterMs', label: 'Jitter, plus or minus', max: 1_000, step: 25, unit: 'ms' },
    { field: 'loss', label: 'Loss', max: 1, step: 0.05, unit: '%' },
    { field: 'duplicate', label: 'Sent twice', max: 1, step: 0.05, unit: '%' },
    { field: 'reorder', label: 'Out of order', max: 1, step: 0.05, unit: '%' },
  ];
  /** Converts a slider's value to the fault's unit: a slider has a probability from 0 to 1, a fault has it per mille. */
  const scales = { ms: 1, '%': 1_000 } as const;
  const formatValue = (value: number, unit: 'ms' | '%') =>
    unit === 'ms' ? `${value} ms` : `${Math.round(value * 100)} %`;
  const setField = (field: SliderField, value: number) =>
    onChange({ peer: fault.peer, [field]: Math.round(value) });
</script>

<div class="editor stack tight">
  <fieldset>
    <legend class="small"><Text value="Cut the link to {name}" /></legend>
    {#each cutOptions as option (option.label)}
      <label class={{ chosen: fault.cut === option.cut }}>
        <input
          class="unseen"
          type="radio"
          name="{id}-cut"
          checked={fault.cut === option.cut}
          onchange={() => onChange({ peer: fault.peer, cut: option.cut })}
        />
        <Text value={option.label} />
      </label>
    {/each}
  </fieldset>
  {#each sliders as slider (slider.field)}
    {const value = $derived(fault[slider.field] / scales[slider.unit])}
    <div class="dial">
      <label for="{id}-{slider.field}"><Text value={slider.label} /></label>
      <output class={['number small', { hurt: value > 0 }]} for="{id}-{slider.field}">
        <Text value={formatValue(value, slider.unit)} />
      </output>
      <input
        id="{id}-{slider.field}"
        type="range"
        min="0"
        max={slider.max}
        step={slider.step}
        {value}
        aria-valuetext={formatValue(value, slider.unit)}
        oninput={({ currentTarget }) =>
          setField(slider.field, currentTarget.valueAsNumber * scales[slider.unit])
        }
      />
    </div>
  {/each}
  <button class="quiet" type="button" onclick={() => onChange(noLinkFault(fault.peer))}>
    Heal this link
  </button>
</div>

<style>
  .editor {
    padding: var(--s1) var(--s3) var(--s2);
  }

  fieldset {
    display: grid;
    grid-template-columns: repeat(4, 1fr);
    gap: 0;
    padding-bottom: var(--s2);
  }

  legend {
    padding-bottom: var(--s1);
  }

  fieldset label {
    display: grid;
    place-items: center;
    min-height: var(--touch);
    padding: 0 var(--s1);
    font-size: var(--t-xs);
    line-height: 1.15;
    text-align: center;
    color: var(--ink);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-right-width: 0;
    cursor: pointer;
  }

  fieldset label:first-of-type {
    border-radius: var(--radius) 0 0 var(--radius);
  }

  fieldset label:last-of-type {
    border-right-width: 1px;
    border-radius: 0 var(--radius) var(--radius) 0;
  }

  fieldset label.chosen {
    color: var(--surface);
    background: var(--ink);
    border-color: var(--ink);
  }

  fieldset label:focus-within {
    outline: 2.5px solid var(--ok);
    outline-offset: 2px;
  }

  .dial {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: end;
  }

  .dial input {
    grid-column: 1 / -1;
    min-height: 36px;
  }

  .hurt {
    color: var(--fail);
    font-weight: var(--semibold);
  }
</style>
