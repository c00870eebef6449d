<script lang="ts">
  import { guards, type PrinterSwitches } from '#features/printer/device/messages.ts';
  import Choice from '#ui/base/kit/Choice.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { guardWords } from './view.ts';

  /** What keeps pages apart. A change holds from the next page on; fencing holds at once. */
  interface Props {
    readonly switches: PrinterSwitches;
    readonly onChange: (change: Partial<PrinterSwitches>) => void;
  }
  const { switches, onChange }: Props = $props();
</script>

<div class="stack tight">
  <Choice
    label="What keeps pages apart"
    options={guards.map((guard) => guardWords[guard].title)}
    chosen={guards.indexOf(switches.guard)}
    onChoose={(i) => onChange({ guard: guards[i] ?? 'lock' })}
  />
  <p class="soft small"><Explained text={guardWords[switches.guard].text} /></p>
  <label class="checkable small">
    <input
      type="checkbox"
      checked={switches.waitsAtRandom}
      onchange={({ currentTarget }) => onChange({ waitsAtRandom: currentTarget.checked })}
    />
    Wait a random time before taking the lock. Without it, all ask at once, and one wins.
  </label>
</div>
