<script lang="ts">
  import { printerGuards, type PrinterSwitches } from '#features/printer/device/messages.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { printerGuardLabels } from './view.ts';

  /** The switches for the lock and for fencing. Fencing applies at once; other changes apply from the next page. */
  interface Props {
    readonly switches: PrinterSwitches;
    readonly onChange: (change: Partial<PrinterSwitches>) => void;
  }
  const { switches, onChange }: Props = $props();
</script>

<div class="stack tight">
  <SegmentedControl
    label="What keeps pages apart"
    options={printerGuards.map((guard) => printerGuardLabels[guard].title)}
    chosen={printerGuards.indexOf(switches.guard)}
    onChoose={(i) => onChange({ guard: printerGuards[i] ?? 'lock' })}
  />
  <p class="soft small"><Explained text={printerGuardLabels[switches.guard].text} /></p>
  <label class="checkable small">
    <input
      type="checkbox"
      checked={switches.waitsAtRandom}
      onchange={({ currentTarget }) => onChange({ waitsAtRandom: currentTarget.checked })}
    />
    Wait a random time before taking the lock. Without it, all ask at once, and one wins.
  </label>
</div>
